import type { Exercise } from "@/engine/mod.ts";

const FALSE_ALARM = {
  when: ["label: false alarm"],
  text:
    "Print this event's kind, and the record that your monitor looks up. Does that record show just the charges of this very shop and number?",
} as const;
const MISSED =
  "Print what your monitor has on record for this order at the missed event. Is the record wrong, or does the check skip it?";

export default {
  title: "A checker for payments",
  unit: "Judge it",
  order: 3,
  summary: "Write a monitor that reports customers who pay twice, or not at all.",
  minutes: 20,
  needs: [],
  checkHints: {
    "charged-twice": [
      FALSE_ALARM,
      "The bank charges when there is an event of the kind `charge`. What must your monitor remember to notice the second one?",
    ],
    "retry": [FALSE_ALARM, MISSED],
    "two-shops":
      "Print what your monitor looks up at this event. Does it belong to this very order, with the same shop and the same number?",
    "not-charged":
      "At a `confirm`, what does your monitor look up? Only a `charge` of this very order counts, and not an `order` or a `request`.",
    "same-price":
      "Two orders may have the same price, and counting charges does not tell you which order was charged. An order is identified by its shop and its number.",
    "retries": [FALSE_ALARM, MISSED],
    "confirmed-again":
      "A shop may confirm a charged order any number of times. Only an order's own `charge` may change whether your monitor counts it as charged.",
    "every-request": [FALSE_ALARM, MISSED],
    "after-a-crash": [FALSE_ALARM, MISSED],
    "late-request":
      "An order can be charged again long after it was confirmed. Does your monitor still remember the first charge then?",
    "too-early":
      "At each `confirm`, check that there has been a `charge` of this very order. An `order` or a `request` is not enough.",
  },
} satisfies Exercise;
