import {
  combineMonitors,
  planWalks,
  PROFILES,
  type Scenario,
  scriptedPlan,
  type Suite,
} from "@/engine/mod.ts";
import { violationAbout } from "@/engine/replicated/mod.ts";
import { checkUnchangedArguments, ModifiedArgumentMonitor } from "./changed_arguments.ts";
import { describeEvent, historyMonitor, pairMonitor } from "./history.ts";
import { Replica, type ReplicaCommand } from "./replica.ts";
import { WORLD } from "./world.ts";

export const EXPORTS = {
  create: "function",
  increment: "function",
  merge: "function",
  compare: "function",
} as const;

const threeReplicaScenario: Scenario = {
  nodes: ["n1", "n2", "n3"],
  spawn: (context, program) => new Replica(context, program),
  stepsMax: 100,
};

/** Three replicas that write, read and forward posts at random times. */
const randomPostsScenario: Scenario = {
  ...threeReplicaScenario,
  faults: PROFILES.lossy,
  commands: (random) =>
    Array.from({ length: 6 }, (_, index) => {
      const node = random.pick(threeReplicaScenario.nodes);
      const op = random.pick(["post", "comment", "like", "forward"] as const);
      const to = threeReplicaScenario.nodes.filter((other) => other !== node && random.chance(0.6));
      const body = { op, to } satisfies ReplicaCommand;
      const command = { id: `c${index + 1}`, client: "reader", body: body as never };
      return { atMs: random.between(0, 60), node, command };
    }),
};

const randomPostsPlan = planWalks("chance meetings", randomPostsScenario, 10);

const postAndCommentPlan = scriptedPlan(
  "a post and a comment",
  threeReplicaScenario,
  `
  command n1 {"op":"post","to":["n2"]}
  deliver n1>n2
  command n2 {"op":"comment","to":["n3"]}
  deliver n2>n3
  `,
);

const concurrentLikePlan = scriptedPlan(
  "a like from somebody who saw nothing",
  threeReplicaScenario,
  `
  command n1 {"op":"post","to":["n2"]}
  deliver n1>n2
  command n2 {"op":"comment","to":[]}
  command n3 {"op":"like","to":[]}
  `,
);

const duplicatedPostPlan = scriptedPlan(
  "the same post arrives twice",
  threeReplicaScenario,
  `
  command n1 {"op":"post","to":["n2"]}
  duplicate n1>n2
  deliver n1>n2
  command n2 {"op":"comment","to":["n1"]}
  deliver n1>n2
  deliver n2>n1
  `,
);

/** The public checks: three scripts and some random runs. */
export const suite: Suite = {
  slug: "vector-clock",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    {
      name: "knows-before",
      promise: "If one event could have influenced another, it is before it.",
      monitor: pairMonitor(["before", "after"]),
      plans: [postAndCommentPlan, duplicatedPostPlan, randomPostsPlan],
    },
    {
      name: "knows-concurrent",
      promise: "Two events are concurrent if neither could have influenced the other.",
      monitor: pairMonitor(["concurrent"]),
      plans: [concurrentLikePlan, randomPostsPlan],
    },
    {
      name: "knows-equal",
      promise: "An event's clock is equal to itself.",
      monitor: historyMonitor((history, program) => {
        for (const event of history) {
          const answer = program.compare(event.clock, event.clock);
          if (answer !== "equal") {
            return {
              ...violationAbout(
                `compare returned "${answer}" instead of "equal" for the clock of ` +
                  `${describeEvent(event)} and itself.`,
                [event],
              ),
              lastCalls: { compare: 1 },
            };
          }
        }
      }),
      plans: [postAndCommentPlan],
    },
    {
      name: "arguments-untouched",
      promise: "No function changes a clock that it is given.",
      monitor: combineMonitors(
        () => new ModifiedArgumentMonitor(),
        historyMonitor(checkUnchangedArguments),
      ),
      plans: [postAndCommentPlan, concurrentLikePlan, randomPostsPlan],
    },
  ],
  demos: [
    {
      about: "Each clock counts what its node has seen: the comment knows of the post.",
      plan: scriptedPlan(
        "Calm run",
        threeReplicaScenario,
        `
        command n1 {"op":"post","to":["n2","n3"]}
        deliver n1>n2
        command n2 {"op":"comment","to":["n3"]}
        deliver n1>n3
        deliver n2>n3
        `,
      ),
    },
    {
      about: "n1 and n3 write without having heard from each other. Neither clock is smaller.",
      plan: scriptedPlan(
        "Network splits",
        threeReplicaScenario,
        `
        partition n1 | n2 n3
        command n1 {"op":"post","to":[]}
        command n3 {"op":"like","to":["n2"]}
        deliver n3>n2
        heal
        command n1 {"op":"comment","to":["n2"]}
        deliver n1>n2
        `,
      ),
    },
  ],
};
