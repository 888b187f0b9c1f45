import { type Exercise, MISSPELLED_TIMER } from "@/engine/mod.ts";

export default {
  title: "A payment that happens once",
  unit: "Services",
  order: 1,
  summary: "Charge every order exactly once, although messages get lost and machines crash.",
  minutes: 40,
  needs: [],
  checkHints: {
    "charged": [
      {
        needsRecipe: true,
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
        needsRecipe: true,
        when: ["crash"],
        text:
          "A crash can come between saving an order and acting on it. Does the restarted node finish that work?",
      },
      {
        needsRecipe: true,
        when: ["loss", "no timer"],
        text:
          "A message was lost. Does the shop keep a timer running for every open order, however long it takes?",
      },
      MISSPELLED_TIMER,
      {
        when: ["loss"],
        unless: ["no timer"],
        text:
          "Look at when the shop's timer fires. Can a long outage or a new order postpone that?",
      },
      "Follow the order from the shop. Where does it get stuck, and what is each node waiting for then?",
    ],
    "charged-once": [
      {
        needsRecipe: true,
        when: ["crash"],
        text:
          "A retry after a crash must get the same line of the books. Is that line on the disk before the order is charged?",
      },
      "Look at the step with the second charge. What did the bank know about the order then, and how did it choose the line?",
    ],
    "confirmed": [
      {
        needsRecipe: true,
        when: ["crash"],
        text:
          "Look at the disks at the crash. Was the order already closed before `context.reply`, or does nothing pick it up again?",
      },
      {
        needsRecipe: true,
        when: ["loss"],
        text:
          "The bank's answer can get lost. Does the shop ask again, and does the bank answer a repeated request, too?",
      },
      MISSPELLED_TIMER,
      "Follow the order from its charge. What keeps the shop from calling `context.reply` with the id of the customer's command?",
    ],
    "paid-means-charged": [
      {
        when: ["crash"],
        text:
          "Look at what the crash left on the disk. What made this order look charged, although `context.apply` never got it?",
      },
      "Work backward from the shop's reply. What made the shop think that this very order was charged?",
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
        needsRecipe: true,
        when: ["crash before saving"],
        text:
          "A crash prevented a save. Does the disk show a line as taken from before `context.apply` on?",
      },
      {
        when: ["crash"],
        text:
          "Look at the steps before and after the crash. What made the bank think that this line was free?",
      },
      "Only the bank calls `context.apply`, with a line for each order, and the order exactly as the customer placed it.",
    ],
  },
} satisfies Exercise;
