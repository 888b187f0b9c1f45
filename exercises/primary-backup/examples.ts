import { scriptedPlan, type Suite } from "@/engine/mod.ts";
import { CHECKS, EXPORTS } from "./checks.ts";
import {
  append,
  AWAIT_ANSWERS,
  cluster,
  expectPrimary,
  failOver,
  get,
  put,
  read,
  RECOVER,
} from "./cluster.ts";
import { RANDOM_PLANS } from "./random_plans.ts";
import { STAGE_PLANS } from "./stage_plans.ts";
import { WORLD } from "./world.ts";

export const HEALTHY_PLAN = scriptedPlan(
  "a healthy cluster",
  cluster(2),
  `${RECOVER}
  ${put("n2", "c1", "+tea")}
  ${append("n2", "c2", "+milk")}
  ${get("n2", "c3")}
  ${AWAIT_ANSWERS}`,
);

const alonePlan = scriptedPlan(
  "a primary without a backup",
  cluster(1),
  `${RECOVER}
  ${append("n2", "c1", "+tea")}
  ${AWAIT_ANSWERS}
  ${append("n2", "c1", "+tea")}
  ${get("n2", "c2")}
  ${AWAIT_ANSWERS}`,
);

export const FAILOVER_PLAN = scriptedPlan(
  "the primary crashes",
  cluster(2),
  `run 500ms
  ${append("n2", "c1", "+tea")}
  run 500ms
  ${failOver("n2", "n3")}
  ${read("n3", "c2")}`,
);

/** n4 gets the write, and the record of it, only as a part of the whole state. */
const twoFailoversPlan = scriptedPlan(
  "two primaries crash, and a client retries",
  cluster(3),
  `run 500ms
  ${append("n2", "c1", "+tea")}
  run 500ms
  ${failOver("n2", "n3")}
  ${append("n3", "c2", "+milk")}
  run 500ms
  ${failOver("n3", "n4")}
  ${read("n4", "c3")}
  ${append("n4", "c1", "+tea")}
  run 500ms`,
);

const oldPrimaryPlan = scriptedPlan(
  "a read at a replaced primary",
  cluster(2),
  `run 500ms
  partition n1 | n2
  run 1000ms
  ${expectPrimary("n3")}
  ${append("n3", "c1", "+tea")}
  run 500ms
  ${get("n2", "c2")}
  run 500ms`,
);

const lostMessagesPlan = scriptedPlan(
  "messages between the servers are lost",
  cluster(2),
  `cut n2 > n3
  run 300ms
  heal
  cut n3 > n2
  run 300ms
  ${RECOVER}
  cut n3 > n2
  ${append("n2", "c1", "+tea")}
  run 300ms
  ${RECOVER}
  ${append("n2", "c2", "+milk")}
  ${AWAIT_ANSWERS}`,
);

/** The backup misses the first of two writes, and then takes over. */
const gapPlan = scriptedPlan(
  "the second write arrives first",
  cluster(2),
  `run 500ms
  ${append("n2", "c1", "+tea")}
  drop n2>n3 all?
  ${append("n2", "c2", "+milk")}
  run 500ms
  ${failOver("n2", "n3")}
  ${read("n3", "c3")}`,
);

const restartedBackupPlan = scriptedPlan(
  "the backup restarts, and then takes over",
  cluster(2),
  `run 500ms
  ${append("n2", "c1", "+tea")}
  run 500ms
  crash n3
  restart n3
  run 1000ms
  ${failOver("n2", "n3")}
  ${read("n3", "c2")}`,
);

/** The scripts that the hidden suite runs, too. */
export const PUBLIC_PLANS = [
  HEALTHY_PLAN,
  alonePlan,
  FAILOVER_PLAN,
  twoFailoversPlan,
  oldPrimaryPlan,
  lostMessagesPlan,
  gapPlan,
  restartedBackupPlan,
];

/** The public checks: every one watches the same runs, the simplest first. */
export const suite: Suite = {
  slug: "primary-backup",
  exports: EXPORTS,
  world: WORLD,
  checks: Object.values(CHECKS).map((check) => ({
    ...check,
    plans: [...new Set([HEALTHY_PLAN, ...STAGE_PLANS, ...PUBLIC_PLANS, ...RANDOM_PLANS])],
  })),
  demos: [
    {
      about: "n2 confirms a write and crashes. The view service promotes n3, which brings n4 up " +
        "to date. The client's retry gets the old answer, and adds nothing.",
      plan: scriptedPlan(
        "The primary crashes",
        cluster(3),
        `run 50ms
        ${append("n2", "c1", "+tea")}
        run 40ms
        crash n2
        run 300ms
        ${append("n3", "c1", "+tea")}
        run 60ms`,
      ),
    },
    {
      about: "n2 can't reach the view service, so it never learns that n3 has replaced it. It " +
        "still gets a read, but n3 no longer backs it up, so n2 does not answer.",
      plan: scriptedPlan(
        "A replaced primary",
        cluster(2),
        `run 50ms
        partition n1 | n2
        run 320ms
        ${append("n3", "c1", "+tea")}
        ${get("n2", "c2")}
        run 60ms`,
      ),
    },
  ],
};
