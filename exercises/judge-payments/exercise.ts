import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "Charged exactly once",
  unit: "Judge it",
  order: 3,
  summary: "Write a monitor that reports customers who pay twice, or not at all.",
  minutes: 20,
  points: 5,
  needs: [],
  checkHints: {
    "charged-twice":
      "The bank charges when there is an event of the kind `charge`. What must your monitor remember to notice the second one?",
    "retry":
      "A shop that gets no answer has to ask again. That is a second `request`, and not a second `charge`.",
    "two-shops":
      "Each shop counts its own orders, so two shops have an order 1. What identifies an order?",
    "not-charged":
      "When a shop confirms an order, the bank must have charged it before. Does your monitor look at the kind `confirm`?",
    "same-price":
      "Two orders may have the same price, and counting charges does not tell you which order was charged. An order is identified by its shop and its number.",
    "retries": [
      {
        when: ["label: false alarm", "similar ids"],
        text:
          "An order is identified by its shop and its number. Can your monitor mix up the orders of two shops with similar names?",
      },
      {
        when: ["label: false alarm"],
        text:
          "Only a second `charge`, or a `confirm` before any `charge`, breaks a promise. What does your monitor have on record for this order?",
      },
      "A second `charge`, or a `confirm` before any `charge`, breaks a promise for every order, even a free or finished one. Why does your monitor skip this one?",
    ],
    "confirmed-again":
      "A shop may confirm a charged order any number of times. Only an order's own `charge` may change whether your monitor counts it as charged.",
    "every-request":
      "Requests may repeat, but charges may not. Does your monitor remember each order's first `charge`, and report the second one immediately?",
    "after-a-crash":
      "A second `charge` of the same order breaks the promise, whatever happened in between.",
    "late-request":
      "An order can be charged again long after it was confirmed. Does your monitor still remember the first charge then?",
    "too-early":
      "At each `confirm`, check that there has been a `charge` of this very order. An `order` or a `request` is not enough.",
  },
} satisfies Exercise;
