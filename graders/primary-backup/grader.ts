// hidden: truthlab-hidden-7f3a
import { type Suite } from "@/engine/mod.ts";
import { CHECKS, EXPORTS } from "@/exercises/primary-backup/checks.ts";
import { FAILOVER_PLAN, HEALTHY_PLAN, PUBLIC_PLANS } from "@/exercises/primary-backup/examples.ts";
import { WORLD } from "@/exercises/primary-backup/world.ts";
import { RECOVERY_PLANS, SAFETY_PLANS } from "./attack_plans.ts";
import { BATCH_PLANS } from "./batch_edges.ts";
import { HISTORY_PLAN, SCRIPTED_PLANS } from "./scripts.ts";
import { SWARM_PLAN } from "./swarm.ts";
import { EMPTY_BACKUP_PLAN, nothingLostOrVanished } from "./vanished_write.ts";

const commonPlans = [...PUBLIC_PLANS, ...SCRIPTED_PLANS, SWARM_PLAN];
const progressPlans = [...commonPlans, ...RECOVERY_PLANS];
const safetyPlans = [...commonPlans, ...SAFETY_PLANS, ...BATCH_PLANS, HISTORY_PLAN];

export const suite: Suite = {
  slug: "primary-backup",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "acknowledges": HEALTHY_PLAN.name,
      "answers": HEALTHY_PLAN.name,
      "nothing-lost": FAILOVER_PLAN.name,
    },
    safetyRules: ["once", "nothing-lost", "fresh-reads", "one-copy"],
  },
  // A lost write often breaks `once` and `one-copy` too, so they come after the clearer checks.
  checks: [
    { ...CHECKS.acknowledges, plans: progressPlans },
    { ...CHECKS.answers, plans: progressPlans },
    {
      ...CHECKS.nothingLost,
      plans: [...safetyPlans, { plan: EMPTY_BACKUP_PLAN, monitor: nothingLostOrVanished }],
    },
    { ...CHECKS.freshReads, plans: safetyPlans },
    { ...CHECKS.once, plans: safetyPlans },
    { ...CHECKS.oneCopy, plans: safetyPlans },
  ],
};
