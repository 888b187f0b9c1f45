import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ["onLeader", "on_leader"],
    ["of the type", "of the class"],
    ["other types", "other classes"],
  ],
  hints: [["this.leaders", "self.leaders"]],
} satisfies Wording;
