// hidden: truthlab-hidden-7f3a
import type { Families } from "@/lib/families.ts";

export default {
  forgets_vote: {
    does: "forgets its vote in a crash",
    mutants: ["forgets_vote_in_crash", "loads_term_only"],
  },
  ignores_logs: {
    does: "votes without comparing the logs",
    mutants: ["any_log_will_do", "grants_to_higher_without_log"],
  },
} satisfies Families;
