// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  requests_are_charges: {
    fails: "retries",
    why: "It reports a request that arrives again.",
    edits: [[`== "charge":`, `== "request":`], [`== "charge" and`, `== "request" and`]],
  },
  double_charges_only: {
    fails: "too-early",
    why: "It ignores confirmations.",
    edits: [[`== "confirm" and not is_charged`, `== "order" and is_charged`]],
  },
  list_in_a_set: {
    fails: "no-exception",
    why: "A list cannot be an item of a set.",
    edits: [["order = (shop, number)", "order = [shop, number]"]],
  },
} satisfies Mutants;
