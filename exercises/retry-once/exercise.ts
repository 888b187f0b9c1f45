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
          "A message was lost, and a crash deletes all fields and timers. Is the order on the shop's disk, and what sends it again?",
      },
      {
        when: ["crash before saving"],
        text:
          "A crash prevented a save. Had the node already sent something that made the order look done?",
      },
      {
        when: ["crash"],
        text:
          "A crash can come between saving an order and acting on it. Does the restarted node finish that work?",
      },
      {
        when: ["loss", "no timer"],
        text:
          "A message was lost. Does the shop keep a timer running for every open order, however long it takes?",
      },
      {
        when: ["loss"],
        text:
          "Look at when the shop repeats its request. Can a long outage or a new order postpone that?",
      },
      "Follow the order from the shop. Does it reach the bank, and if so, why does the bank not treat it as new?",
    ],
    "charged-once": [
      {
        when: ["crash"],
        text:
          "A retry after a crash must get the same line of the books. Is that line on the disk before the order is charged?",
      },
      "Look at the step with the second charge. What did that node have on record about the order, and why did it take the order for new?",
    ],
    "confirmed": [
      {
        when: ["crash"],
        text:
          "Look at the disks at the crash. Was the order already closed before `context.reply`, or does nothing pick it up again?",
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
          "Look at what the crash left on the disk. What made this order look charged, although `context.apply` never got it?",
      },
      "Work backward from the shop's reply. Had the bank answered for this very order, and if so, why without charging it?",
    ],
    "survives-crashes": [
      {
        when: ["crash"],
        text:
          "Look at what the crash left on the disk. Does the order look finished, unknown or open to each node, and who picks it up again?",
      },
    ],
    "right-lines": [
      {
        when: ["crash before saving"],
        text:
          "A crash prevented a save. Does the disk show a line as taken from before `context.apply` on?",
      },
      {
        when: ["crash"],
        text: "Does a restarted node load everything that decides the next line of the books?",
      },
      "Only the bank calls `context.apply`, with a line for each order, and the order exactly as the customer placed it.",
    ],
  },
} satisfies Exercise;
