import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "A payment that happens once",
  unit: "Services",
  order: 1,
  summary: "Charge every order exactly once, although messages get lost and machines crash.",
  minutes: 40,
  points: 15,
  needs: [],
  checkHints: {
    "charged": [
      {
        when: ["crash", "loss"],
        text:
          "A request was lost, and a crash deletes all fields and timers. Does a restarted shop send its open orders again?",
      },
      {
        when: ["crash before saving"],
        text:
          "The crash came before everything was saved. Had the node already sent something that made the order look done?",
      },
      {
        when: ["crash"],
        text:
          "A crash can come between saving an order and acting on it. Does the restarted node finish that work?",
      },
      {
        when: ["loss", "no timer"],
        text:
          "A message was lost, and no retry is scheduled. Does the shop keep asking for every open order, however long it takes?",
      },
      {
        when: ["loss"],
        text:
          "Look at when the shop repeats the lost request. Can a long outage or a new order postpone that?",
      },
      "Nothing was lost, so follow the request to the bank. Why does the bank not treat it as a new order?",
    ],
    "charged-once": [
      {
        when: ["crash"],
        text:
          "A retry after a crash must get the same line of the books. Is that line on the disk before the order is charged?",
      },
      "Any request may be a retry, even much later. Does the bank recognize the number of every order that it has charged?",
    ],
    "confirmed": [
      {
        when: ["crash"],
        text:
          "Had the shop removed the order from its disk before `context.reply`? Reply first, since replying twice is allowed.",
      },
      {
        when: ["loss"],
        text:
          "The bank's answer can get lost. Does the shop ask again, and does the bank answer a repeated request, too?",
      },
      "When the bank's answer arrives, the shop must call `context.reply` with the id of the customer's command.",
    ],
    "paid-means-charged": [
      {
        when: ["crash"],
        text:
          "After the restart, this order passed for charged. What on the disk made it look so, although `context.apply` never got it?",
      },
      "The shop may confirm only an order that the bank's answer names, and the bank may answer only after `context.apply`.",
    ],
    "survives-crashes": [
      {
        when: ["crash"],
        text:
          "After a crash, a node has only what it saved, and no timers. Does `onStart` pick up every order that was not finished?",
      },
    ],
    "right-lines": [
      {
        when: ["crash before saving"],
        text:
          "The crash came before everything was saved. Does the disk show a line as taken from before `context.apply` on?",
      },
      {
        when: ["crash"],
        text:
          "After the restart, a line of the books was used again. Does the node load everything that decides the next line?",
      },
      "Only the bank calls `context.apply`, with a line for each order, and the order exactly as the customer placed it.",
    ],
  },
} satisfies Exercise;
