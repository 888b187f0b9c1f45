import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ["`new RaftNode(context, log)`", "`RaftNode(context, log)`"],
    ["`onMessage(from, message)`", "`on_message(sender, message)`"],

    ["erases the node's fields", "erases the node's attributes"],
  ],
  hints: [
    ["peers.length", "len(peers)"],
    [
      "Always update the fields",
      "Write a dataclass `Saved` for the term and the vote.\nAlways update the attributes",
    ],
    ["{ term, votedFor }", "Saved(term, votedFor)"],
  ],
} satisfies Wording;
