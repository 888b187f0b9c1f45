// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  counts_down: {
    why: "Hands out the blocks from high ids to low ones.",
    edits: [
      ["as number | undefined ?? 1;", "as number | undefined ?? 1e12;"],
      ["first + count", "first - count"],
      ["send(from, { id, first })", "send(from, { id, first: first - count })"],
    ],
  },
  leaves_gaps: {
    why: "Leaves ids unused between two blocks.",
    edits: [["first + count", "first + count + 1000"]],
  },
  retries_slowly: {
    why: "Asks again only just in time for the deadline.",
    edits: [["RETRY_MS = 100", "RETRY_MS = 1800"]],
  },
  waits_before_asking: {
    why: "Sends even the first request from a timer.",
    edits: [[
      "body.count);\n    this.ask(id);",
      "body.count);\n    this.context.setTimer(id, 10);",
    ]],
  },
} satisfies Variants;
