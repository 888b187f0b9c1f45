import type { Puzzle } from "../puzzle_files.ts";

export default {
  title: "One order for everybody",
  order: 3,
  about:
    "All users of a chat see the posts in the same order, since n1 gives each post its place. " +
    "Messages may overtake each other, but none gets lost.",
  mistakes: {
    forgets_itself: {
      fails: "everybody-shows",
      why: "n1 sends the post to all other nodes, but not to itself, so its own user sees nothing.",
      edits: [["[this.context.id, ...this.context.peers]", "this.context.peers"]],
    },
    everybody_chooses: {
      fails: "same-order",
      why: "Each node chooses the places of its own posts. Two posts can get the same place, and " +
        "each node shows the one that arrives first.",
      edits: [[`this.context.send("n1", {`, `this.context.send(this.context.id, {`]],
    },
    shows_one_at_most: {
      fails: "everybody-shows",
      why: "When a missing post arrives, the node shows this post only. The posts that were " +
        "waiting for it stay hidden.",
      edits: [["while (this.posts.has(", "if (this.posts.has("]],
    },
    shows_at_once: {
      fails: "same-order",
      why: "The node shows each post when it arrives, and never looks at its place.",
      edits: [[
        `    this.posts.set(place, text);
    while (this.posts.has(this.shown + 1)) {
      this.shown += 1;
      this.context.note("shows", this.posts.get(this.shown));
    }
`,
        `    this.posts.set(place, text);
    this.shown += 1;
    this.context.note("shows", text);
`,
      ]],
    },
  },
} satisfies Puzzle;
