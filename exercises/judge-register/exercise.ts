import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "As if there were one copy",
  unit: "Judge it",
  order: 5,
  summary: "Write a monitor that finds out whether a replicated register is linearizable.",
  minutes: 60,
  points: 20,
  needs: [],
  checkHints: {
    "made-up-value":
      "A read can only come next in an order if it returned the value that the register has at that point. Does your search fail when no remaining command can come next?",
    "old-value":
      "The write had been answered before the read was called, so the read comes after it in every order. Which values can the register have then?",
    "overlap":
      "A command takes effect at any moment between its call and its answer. Does your monitor try every order of overlapping commands?",
    "no-answer":
      "A write without an answer may take effect at any time after its call, or never, but at most once. Two writes of the same name are still two writes.",
    "correct": [
      {
        when: ["label: false alarm"],
        text:
          'Find an order of the commands that explains these answers, starting from `"nobody"`. At which event does your monitor rule that order out?',
      },
      "No order of the commands explains these answers. Print the order that your monitor accepts, and check each read in it.",
    ],
    "own-copies":
      "Does your monitor compare each read with the values that are still possible, and not with all that were ever written?",
    "back-again":
      "Each read is fine on its own here, but not both together. Once a read has returned the new value, the write has taken effect, even if it has no answer yet.",
    "two-writes":
      "Each write takes effect at most once, and all reads must agree on the order. Does a read rule out the orders that it contradicts?",
    "carried-out-again":
      "A write has taken effect by the time it is answered, and cannot do so again. Does your monitor still treat it as open after its answer?",
    "lost-write":
      "A write that was answered has taken effect. After its answer, drop every explanation in which it has not.",
  },
} satisfies Exercise;
