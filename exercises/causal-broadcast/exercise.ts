import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "Causal broadcast",
  unit: "Clocks",
  order: 3,
  summary: "Deliver every post to every node, and never an answer before its question.",
  minutes: 45,
  needs: ["vector-clock"],
  checkHints: {
    "everybody-delivers": [
      {
        unless: ["delivery"],
        text:
          "No message has arrived anywhere. Does the author deliver its own post, and send it to every peer in time?",
      },
      {
        when: ["long wait", "reordering"],
        fromStage: 2,
        text: "A post may wait a very long time for its causes. Does your node keep it until then?",
      },
      "Follow the missing post: was it never sent to this node, dropped there, or is it still held? If it's held, what does it wait for, and when is that checked?",
    ],
    "once": [
      {
        when: ["long run"],
        text:
          "A copy can arrive after any number of other posts. Does your node still recognize it then?",
      },
      {
        when: ["duplicate"],
        text:
          "The network duplicated a message. How does your node recognize a post that it has already delivered, or is still holding back?",
      },
      "The network duplicated nothing. How did the post get to `context.apply` a second time, and which check should have stopped it?",
    ],
    "order-of-writing": [
      {
        when: ["long wait"],
        text:
          "A missing post may only be delayed. Does your node wait for it, however long that takes?",
      },
      "Compare what the later post carries with what this node had really delivered. Why did the earlier post look delivered, or not needed?",
    ],
    "causes-first": [
      {
        when: ["fails on a timer"],
        text:
          "A timer released this post. Time says nothing about its causes: the node must wait until it has delivered them.",
      },
      {
        when: ["long run"],
        text:
          "It takes a long run to get here. Does your node limit how many posts it holds, or how many causes it tracks?",
      },
      "A post must wait for everything that its author had delivered, from every node. Does the early post carry all of that, and does the receiver check it all?",
    ],
    "only-posts":
      "Pass `context.apply` the post exactly as it was in `command.body`, with its id and its whole text. Your own fields belong in the message around it.",
    "numbered":
      "The first argument of `context.apply` counts all deliveries of this node, whoever wrote the posts. It starts at 1.",
    "no-exception: Cannot apply":
      "Check the place that you pass to `context.apply`: the first delivery has place 1.",
  },
} satisfies Exercise;
