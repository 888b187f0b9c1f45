// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  steps_of_twenty: {
    why: "A write is 20 ms ahead of the one that it replaces, and the smaller name wins a tie.",
    edits: [
      ["this.written.time + 1", "this.written.time && this.written.time + 20"],
      ["state.writer > writer", "state.writer < writer"],
    ],
  },
} satisfies Variants;
