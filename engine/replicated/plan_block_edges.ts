import { scriptedPlan } from "../schedulers/scripted_plan.ts";
import { skipIfTooLarge } from "../schedulers/skip_if_too_large.ts";
import { readProgramConstants } from "../schedulers/swarm/program_constants.ts";
import type { Plan, Scenario } from "../suite.ts";
import type { Guest } from "../world/guest.ts";

/** A block size for every program. Its multiples also end blocks of all smaller powers of two. */
const USUAL_SIZE = 64;
const SIZE_MAX = 1_024;
/** Blocks up to this size are also tried at their second edge. */
const SMALL_SIZE_MAX = 50;
/** Maximum number of updates in one command. They share the fuel of one call. */
const COMMAND_UPDATES_MAX = 100;
/** Number of updates in all runs after which no further run begins. */
const UPDATES_MAX = 4_000;

/**
 * Creates a plan for programs that reserve tags or versions in blocks. n1 repeats an update until a
 * block is almost full, full or just exceeded. Then it restarts, and makes another update, which n2
 * must not take for an old one. Any number in the program's code may be the size of a block.
 *
 * The data type must repeat an update as often as its field `times` says.
 */
export function planBlockEdges<Body>(
  scenario: Scenario,
  [repeated, last]: readonly [Body, Body],
): Plan {
  const name = "a restart at the edge of a block of updates";
  const planRestartAfter = (count: number): Plan =>
    scriptedPlan(name, scenario, scriptRestart(splitUpdates(repeated, count), last));
  return {
    kind: "walks",
    name,
    scenario,
    run(runContext, monitors) {
      const coverage = `the scenario "${name}"`;
      let updateCount = 0;
      for (const count of listEdges(runContext.guest).slice(0, runContext.sample?.runs)) {
        if (updateCount >= UPDATES_MAX) break;
        updateCount += count;
        const result = skipIfTooLarge(planRestartAfter(count)).run(runContext, monitors);
        if (result.isSkipped) return result;
        if (result.exception !== undefined || result.found.some(Boolean)) return result;
      }
      return { found: monitors.map(() => undefined), coverage };
    },
  };
}

/** Returns the numbers of updates after which to restart, smallest first. */
function listEdges({ source, literals }: Guest): number[] {
  const sizes = [USUAL_SIZE, ...readProgramConstants(source, literals).literals];
  const counts = sizes.filter((size) => size <= SIZE_MAX)
    .flatMap((size) => size <= SMALL_SIZE_MAX ? [size, 2 * size] : [size])
    .flatMap((edge) => [edge - 1, edge, edge + 1]);
  return [...new Set(counts)].sort((one, other) => one - other);
}

function splitUpdates<Body>(update: Body, count: number): Body[] {
  return Array.from({ length: Math.ceil(count / COMMAND_UPDATES_MAX) }, (_, index) => {
    const times = Math.min(COMMAND_UPDATES_MAX, count - index * COMMAND_UPDATES_MAX);
    return times === 1 ? update : { ...update, times };
  });
}

function scriptRestart<Body>(updates: readonly Body[], last: Body): string {
  return [
    ...updates.map((update) => `command n1 ${JSON.stringify({ update })}`),
    `command n1 {"to":["n2"]}`,
    "deliver n1>n2",
    "crash n1",
    "restart n1",
    `command n1 ${JSON.stringify({ update: last, to: ["n2"] })}`,
    "deliver n1>n2",
  ].join("\n");
}
