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
    "charged":
      "If the request stops coming, check that the shop keeps retrying at short intervals, even while new orders arrive. It must do so after its own restart, too. If it arrives, find out why the bank takes it for done. The bank may have crashed after it saved the order, but before `context.apply`.",
    "charged-once":
      "A request may be a retry, even much later. Does the bank still recognize the order's number then? For a retry after a crash to get the same line, that line must be on the disk before the order is charged.",
    "confirmed":
      "The bank's answer may get lost, so the shop must keep asking, and the bank must answer a repeated request, too. If the shop crashed, look at the order of its calls: had it removed the order from its disk before `context.reply`? Replying twice is allowed.",
    "paid-means-charged":
      "The shop may confirm only the order that the bank's answer names. The bank may answer only after `context.apply`. If it crashed, an order can be on its disk without being in the books.",
    "survives-crashes":
      "After a crash, a node has only what it saved, and no timers. Does the shop send its open orders again when it starts? Does the bank charge an order that it saved just before it crashed?",
    "right-lines":
      "If a line was used twice, the bank forgot that it was taken. A crash can come between `context.apply` and `context.save`, so which must be first? Also check that only the bank calls `context.apply`, with the order exactly as the customer placed it.",
  },
} satisfies Exercise;
