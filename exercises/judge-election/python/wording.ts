import type { Wording } from "@/lib/wording.ts";

export default {
  task: [
    ["onLeader", "on_leader"],
    ["of the type", "of the class"],
    ["other types", "other classes"],
  ],
  hints: [["this.leaders", "self.leaders"]],
} satisfies Wording;
