import type { Puzzle } from "../puzzle_files.ts";

export default {
  title: "Spreading news",
  order: 1,
  about: "Users tell their nodes the news. Every node shows all news to its user once, and tells " +
    "the other nodes, in case a link is broken.",
  mistakes: {
    only_first_news: {
      fails: "everybody-shows",
      why: "The node only checks whether it knows any news, so it ignores everything after the " +
        "first piece of news.",
      edits: [["if (this.known.has(text)) return;", "if (this.known.size > 0) return;"]],
    },
    never_remembers: {
      fails: "once",
      why: "The node never remembers what it has shown. When the news comes back from another " +
        "node, it shows it again and sends it again, forever.",
      edits: [["    this.known.add(text);\n", ""]],
    },
    first_peer_only: {
      fails: "everybody-shows",
      why: "Each node tells only one other node. With three nodes, n1 and n2 tell each other, " +
        "and n3 never hears anything.",
      edits: [["of this.context.peers)", "of this.context.peers.slice(0, 1))"]],
    },
  },
} satisfies Puzzle;
