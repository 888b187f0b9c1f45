/** The public suite: a few short scripts, which learners run in the browser. */
import { assertMethods, scriptedPlan } from "@/engine/mod.ts";
import type { Context, Node, Scenario, Suite } from "@/engine/mod.ts";
import { ANSWERED, ONE_ANSWER, UNIQUE_IDS } from "./checks.ts";
import { WORLD } from "./world.ts";

type NodeClass = new (context: Context) => Node;

/** Creates a cluster that runs the learner's classes. */
export function createCluster(nodes: readonly string[]): Scenario {
  return {
    nodes,
    stepsMax: 200,
    spawn(context, program) {
      const name = context.id === "n1" ? "Server" : "Frontend";
      const node = new (program[name] as NodeClass)(context);
      return assertMethods(
        node,
        name,
        name === "Server" ? ["onMessage"] : ["onCommand", "onMessage"],
      );
    },
  };
}

const CLUSTER = createCluster(["n1", "n2", "n3"]);

// The engine ends each run of `ANSWERED`: all faults end, and a new command must be answered in time.
export const TWO_COMMANDS = scriptedPlan(
  "two commands",
  CLUSTER,
  `command n2 {"count":1}
  command n3 {"count":1}`,
);

const SERVER_CRASH = scriptedPlan(
  "the server crashes",
  CLUSTER,
  `command n2 {"count":10}
  run 500ms
  crash n1
  restart n1
  command n3 {"count":5}
  run 500ms`,
);

// Learners design the messages, so a line about one ends in `?`: it is skipped if there is none.
const DUPLICATED_REQUEST = scriptedPlan(
  "a request arrives twice",
  CLUSTER,
  `command n2 {"count":10}
  duplicate n2>n1?
  run 500ms`,
);

const LOST_REQUEST = scriptedPlan(
  "a request is lost",
  CLUSTER,
  `command n2 {"count":10}
  drop n2>n1?`,
);

export const suite: Suite = {
  slug: "SLUG",
  exports: { Server: "class", Frontend: "class" },
  world: WORLD,
  checks: [
    { ...UNIQUE_IDS, plans: [TWO_COMMANDS, SERVER_CRASH] },
    { ...ONE_ANSWER, plans: [DUPLICATED_REQUEST] },
    { ...ANSWERED, plans: [TWO_COMMANDS, LOST_REQUEST] },
  ],
};
