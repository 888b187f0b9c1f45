import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "Causal broadcast",
  unit: "Clocks",
  order: 3,
  summary: "Deliver every post to every node, and never an answer before its question.",
  minutes: 45,
  points: 15,
  needs: ["vector-clock"],
  checkHints: {
    "everybody-delivers":
      "Find out whether the missing post was never sent, was dropped as a duplicate, or is still held back. If it is held back, compare what it waits for with what the node has delivered: having delivered more is fine. Each delivery can make other posts ready, so check all held posts again. If you send posts in batches, each batch must leave in time, even while new posts arrive.",
    "once":
      "A copy of a post may arrive much later, or while the first copy is still held back. How does your node recognize it in both cases? Check that an author does not deliver its own post a second time.",
    "order-of-writing":
      "Messages overtake each other, even on the same link. What does a post carry, so that a receiver notices that an earlier post of the same author is missing? It has to wait for that one, however long it takes.",
    "causes-first":
      "Look at what the early post carried: does it cover everything that its author had delivered, from every node? Then look at the receiver: it must wait until it has delivered all of that, however long it takes.",
    "only-posts":
      "Pass `context.apply` the post exactly as it was in `command.body`, with its id and its whole text. Your own fields belong in the message around it.",
    "numbered":
      "The first argument of `context.apply` counts all deliveries of this node, whoever wrote the posts. It starts at 1.",
    "no-exception: Cannot apply":
      "Check the place that you pass to `context.apply`: the first delivery has place 1.",
  },
} satisfies Exercise;
