import type { Exercise } from "@/engine/mod.ts";

const FALSE_ALARM = {
  when: ["label: false alarm"],
  text:
    "Print the cause that your monitor thinks is missing. Had the author really seen it before writing, and has the reader neither read nor written it?",
} as const;

export default {
  title: "A checker for causal order",
  unit: "Judge it",
  order: 4,
  summary: "Write a monitor that reports posts which are delivered before their causes.",
  minutes: 30,
  needs: [],
  checkHints: {
    "answer-first":
      "Print what your monitor has stored as this post's causes, and as seen by this reader. Do both match the run, and does it compare them?",
    "second-first":
      "A user has also seen what she wrote herself. Nobody may read her second post before the first.",
    "own-question": [FALSE_ALARM],
    "concurrent": [FALSE_ALARM],
    "read-later":
      "The causes of a post are fixed when it is written. If you store the author's set without copying it, it keeps growing with everything that the author reads later.",
    "correct": [
      {
        when: ["long run", "label: not reported"],
        text: "A cause can be very old. Does your monitor keep every post?",
      },
      FALSE_ALARM,
      "Work out what the author had seen when writing this post, and what the reader has seen. Which of the two sets is different in your monitor?",
    ],
    "again":
      "A node may deliver a post twice, or to its own author. Neither changes the causes of the post, and neither makes up for another post that is missing.",
    "author-order":
      "Users have also seen what they wrote themselves. An author's first post is therefore a cause of the second one.",
    "two-causes":
      "Everything that the author had seen is a cause, whoever wrote it. One missing cause is enough for a report, so check all of them.",
  },
} satisfies Exercise;
