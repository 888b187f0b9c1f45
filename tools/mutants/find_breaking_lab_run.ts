import { Random } from "@/engine/world/random.ts";
import { shortenRun, type ViolatingRun } from "@/islands/run/shorten_run.ts";
import { LAB_SEED } from "@/lib/raft_lab/lab.ts";
import { createCourseProgramMonitors } from "@/lib/raft_lab/properties.ts";
import { simulateCluster } from "@/lib/raft_lab/record_cluster.ts";
import { encodeActions } from "@/lib/raft_lab/timed_actions.ts";
import type { SceneAction, TimedAction } from "@/lib/scene/simulation.ts";
import { loadTaskProgram } from "@/server/practice/daily_task.ts";
import type { RaftMistake } from "@/server/practice/raft_mistake.ts";

const TRIES_MAX = 3_000;
/** The search ends early if it finds a run with at most this number of actions. */
const SHORT_RUN_ACTIONS_MAX = 2;
/** Numbers of servers to choose from at random. Most clusters have three. */
const CLUSTER_SIZES = [3, 3, 5];
/** Pauses between two actions. A message takes about 20 ms. */
const PAUSES_MS = [0, 0, 1, 10, 25, 45, 60, 100];
/** Simulated time between two checks of the properties. */
const CHECK_INTERVAL_MS = 5;
/** Maximum simulated time from the last action until a property breaks. */
const BREAK_DELAY_MS_MAX = 300;
/** Maximum time for shortening a run. */
const SHORTEN_MS_MAX = 6_000;

/**
 * Looks for a run in the Raft lab that breaks a program, but not the correct one. Tries random
 * actions, and shortens the first runs that break a property. Returns undefined if it finds none.
 *
 * @param code and `correct`: JavaScript that defines the class `RaftNode`.
 */
export function findBreakingLabRun(
  code: string,
  correct: string,
): Pick<RaftMistake, "servers" | "run"> | undefined {
  const random = new Random(LAB_SEED, "lab runs");
  let bestRun: { readonly servers: number; readonly actions: readonly TimedAction[] } | undefined;
  const isGoodEnough = (attempt: number) =>
    bestRun !== undefined &&
    (bestRun.actions.length <= SHORT_RUN_ACTIONS_MAX || attempt > TRIES_MAX / 2);
  for (let attempt = 0; attempt < TRIES_MAX && !isGoodEnough(attempt); attempt++) {
    const servers = random.pick(CLUSTER_SIZES);
    const actions = drawActions(random, servers);
    const violation = findViolation(
      code,
      servers,
      actions,
      actions.at(-1)!.atMs + BREAK_DELAY_MS_MAX,
    );
    if (violation === undefined) continue;
    const run = shortenLabRun(code, servers, { actions, ...violation });
    if (findViolation(correct, servers, run.actions, run.atMs + BREAK_DELAY_MS_MAX) !== undefined) {
      continue;
    }
    if (bestRun === undefined || run.actions.length < bestRun.actions.length) {
      bestRun = { servers, actions: run.actions };
    }
  }
  return bestRun && { servers: bestRun.servers, run: encodeActions(bestRun.actions) };
}

/**
 * Runs a program in the simulated lab. Returns the first property that breaks, and when; undefined
 * if all hold.
 */
function findViolation(
  code: string,
  servers: number,
  actions: readonly TimedAction[],
  untilMs: number,
): { readonly atMs: number; readonly property: number } | undefined {
  const simulation = simulateCluster(loadTaskProgram({ code }), {
    servers,
    seed: LAB_SEED,
    actions,
  }, {
    monitors: () => createCourseProgramMonitors(servers),
    describe: () => "",
  });
  const { world } = simulation;
  while (simulation.nowMs < untilMs && world.exception === undefined) {
    simulation.advanceTo(simulation.nowMs + CHECK_INTERVAL_MS);
    const property = world.violations.findIndex((violation) => violation !== undefined);
    if (property >= 0) return { atMs: simulation.nowMs, property };
  }
  return undefined;
}

function shortenLabRun(
  code: string,
  servers: number,
  { property, ...run }: ViolatingRun & { readonly property: number },
): ViolatingRun {
  const deadlineMs = performance.now() + SHORTEN_MS_MAX;
  const findBreakTime = (actions: readonly TimedAction[], untilMs: number) => {
    const violation = findViolation(code, servers, actions, untilMs);
    return violation?.property === property ? violation.atMs : undefined;
  };
  return shortenRun(run, findBreakTime, () => performance.now() > deadlineMs);
}

/** Draws an election, and then timeouts, writes, crashes and cut links. */
function drawActions(random: Random, servers: number): TimedAction[] {
  const nodes = Array.from({ length: servers }, (_, node) => node);
  const actions: TimedAction[] = [{ atMs: 0, action: { kind: "fire", node: random.pick(nodes) } }];
  const count = random.between(3, 14);
  for (let atMs = random.between(30, 70); actions.length < count;) {
    for (const action of drawSimultaneousActions(random, nodes)) actions.push({ atMs, action });
    atMs += random.pick(PAUSES_MS);
  }
  return actions;
}

function drawSimultaneousActions(random: Random, nodes: readonly number[]): readonly SceneAction[] {
  const node = random.pick(nodes);
  const others = nodes.filter((other) => other !== node);
  const kind = random.pick(["fire", "fire", "command", "command", "restart", "link", "island"]);
  switch (kind) {
    case "restart":
      return [{ kind: "crash", node }, { kind: "restart", node }];
    case "link":
      return [{ kind: random.pick(["cut", "cut", "heal"]), from: node, to: random.pick(others) }];
    case "island":
      return others.map((to) => ({ kind: "cut", from: node, to }));
    default:
      return [{ kind: kind as "fire" | "command", node }];
  }
}
