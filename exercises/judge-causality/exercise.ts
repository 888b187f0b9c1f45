import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "No answer before its question",
  unit: "Judge it",
  order: 4,
  summary: "Write a monitor that reports posts which are delivered before their causes.",
  minutes: 30,
  points: 10,
  needs: [],
  checkHints: {
    "answer-first":
      "When the answer was written, its author had seen the question. Does your monitor remember that for the post, and compare it with what this reader has seen?",
    "second-first":
      "A user has also seen what she wrote herself. Nobody may read her second post before the first.",
    "own-question":
      "A node need not deliver a post to its author, but the author has still seen it. Does your monitor record that at the `broadcast`?",
    "concurrent":
      "Neither author had seen the other's post, so nodes may deliver the two in either order. Why does your monitor take one for a cause?",
    "read-later":
      "The causes of a post are fixed when it is written. If you store the author's set without copying it, it keeps growing with everything that the author reads later.",
    "correct": [
      { when: ["long run"], text: "A cause can be very old. Does your monitor keep every post?" },
      {
        when: ["label: false alarm"],
        text:
          "The reader had seen every cause of this post, counting the posts that she wrote herself. Which one does your monitor think is missing?",
      },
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
