import { scriptedPlan, type Suite } from "@/engine/mod.ts";
import { EXPORTS } from "@/lib/judging/mod.ts";
import { ArrivalOrderReplica, RepeatingReplica, Replica } from "./replica.ts";
import { createCheck, createReplicaScenario } from "./replicas.ts";
import { WORLD } from "./world.ts";

/** n1 and n2 change the same item, and neither knows of the other's update. */
const CONCURRENT_UPDATES_SCRIPT = `
  command n1 {"op":"add","item":"milk"}
  command n2 {"op":"remove","item":"milk"}
  deliver all
`;

const TWO_ITEMS_SCRIPT = `
  command n1 {"op":"add","item":"milk"}
  command n2 {"op":"add","item":"eggs"}
  deliver all
  command n3 {"op":"remove","item":"milk"}
  deliver all
`;

/** The message that adds milk arrives at n2 again after n2 has removed it. */
const DUPLICATED_MESSAGE_SCRIPT = `
  command n1 {"op":"add","item":"milk"}
  duplicate n1>n2
  deliver n1>n2
  command n2 {"op":"remove","item":"milk"}
  deliver n1>n2
`;

/** The public checks: the monitor watches one correct program, and two with mistakes. */
export const suite: Suite = {
  slug: "judge-convergence",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    createCheck(
      "other-updates",
      "The monitor accepts different lists while updates are on their way.",
      [
        scriptedPlan("two items", createReplicaScenario(Replica), TWO_ITEMS_SCRIPT),
        scriptedPlan(
          "two updates of the same item",
          createReplicaScenario(Replica),
          CONCURRENT_UPDATES_SCRIPT,
        ),
      ],
    ),
    createCheck(
      "other-order",
      "The monitor reports nodes whose lists depend on the order of arrival.",
      [
        scriptedPlan(
          "two updates cross",
          createReplicaScenario(ArrivalOrderReplica),
          CONCURRENT_UPDATES_SCRIPT,
        ),
      ],
    ),
    createCheck(
      "duplicate",
      "The monitor reports a node that changes its list without a new update.",
      [
        scriptedPlan(
          "an update arrives twice",
          createReplicaScenario(RepeatingReplica),
          DUPLICATED_MESSAGE_SCRIPT,
        ),
      ],
    ),
  ],
  demos: [
    {
      about: "n1 adds milk while n2 removes it. The nodes get the two updates in different " +
        "orders, and carry them out in that order.",
      plan: scriptedPlan(
        "Two updates cross",
        createReplicaScenario(ArrivalOrderReplica),
        CONCURRENT_UPDATES_SCRIPT,
      ),
    },
    {
      about:
        "The same updates, and nodes that agree on an order. Their lists differ only as long " +
        "as an update is on its way.",
      plan: scriptedPlan(
        "Two updates in one order",
        createReplicaScenario(Replica),
        CONCURRENT_UPDATES_SCRIPT,
      ),
    },
  ],
};
