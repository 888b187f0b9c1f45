import { type DeclaredWorld, OUTAGE_MS_MAX } from "../../declared_world.ts";
import type { Random } from "../../world/random.ts";
import { drawByMagnitude, SHORT_OUTAGE_MS_MAX } from "./fault_mix.ts";
import { listFates } from "./message_faults.ts";
import { MANY_COMMANDS_MIN } from "./pace.ts";
import {
  drawCountNearConstant,
  drawDurationNearConstant,
  type ProgramConstants,
} from "./program_constants.ts";
import type { SwarmRunSpec } from "./swarm_run_spec.ts";

/** A run is large in at most one way. Otherwise a few runs would use up the whole budget. */
export type RunKind = "small" | "long outage" | "many commands" | "fault pair" | "steered";

export type RunSize = Pick<SwarmRunSpec, "commandCount" | "longOutageMs"> & {
  readonly nodeCount: number;
};

const PAIR_DURATIONS_MS = [3_000, 3_000, 30_000];
const PAIR_COMMANDS_MAX = 24;
const STEERED_COMMANDS = [8, 48] as const;

/** Returns the kinds of runs that a world allows, with their shares of the work. */
export function listRunKinds(
  world: DeclaredWorld,
  canSteer: boolean = false,
): Map<RunKind, number> {
  const { commands, outageMsMax = OUTAGE_MS_MAX } = world;
  const shares = new Map<RunKind, number>([["small", 0.6]]);
  if (outageMsMax > SHORT_OUTAGE_MS_MAX) shares.set("long outage", 0.2);
  if ((commands?.countMax ?? 0) > MANY_COMMANDS_MIN) shares.set("many commands", 0.2);
  if (shares.has("long outage") && listFates(world).length > 0) shares.set("fault pair", 0.15);
  if (canSteer) shares.set("steered", 0.4);
  return shares;
}

export function drawRunSize(
  kind: RunKind,
  world: DeclaredWorld,
  random: Random,
  constants: ProgramConstants,
): RunSize {
  const { nodes: { min, usual, max }, commands, outageMsMax = OUTAGE_MS_MAX } = world;
  const countMax = commands?.countMax ?? 0;
  const otherNodeCount = random.chance(0.2) ? max : random.between(min, random.between(usual, max));
  const size: RunSize = {
    nodeCount: random.chance(kind === "small" ? 0.5 : 0.75) ? usual : otherNodeCount,
    commandCount: Math.min(countMax, drawByMagnitude(random, 2, MANY_COMMANDS_MIN - 1)),
    longOutageMs: 0,
  };
  if (kind === "long outage") {
    const range = [SHORT_OUTAGE_MS_MAX, outageMsMax] as const;
    const nearConstant = drawDurationNearConstant(constants, random, range);
    const commandCount = Math.min(size.commandCount, drawByMagnitude(random, 1, 12));
    return { ...size, commandCount, longOutageMs: drawLarge(random, range, nearConstant) };
  }
  if (kind === "fault pair") {
    // Leaves some commands for the recovery.
    const commandCount = Math.min(PAIR_COMMANDS_MAX, Math.ceil(0.75 * countMax));
    const longOutageMs = Math.min(outageMsMax, random.pick(PAIR_DURATIONS_MS));
    return { ...size, commandCount, longOutageMs };
  }
  if (kind === "steered") {
    const commandCount = Math.min(countMax, drawByMagnitude(random, ...STEERED_COMMANDS));
    return { ...size, commandCount, nodeCount: Math.max(usual, size.nodeCount) };
  }
  if (kind === "many commands") {
    const range = [MANY_COMMANDS_MIN, countMax] as const;
    const commandCount = drawLarge(random, range, drawCountNearConstant(constants, random, range));
    // An outage that lasts for many of the commands leaves a node far behind.
    const longOutageMs = random.pick([0, Math.min(outageMsMax, 20 * commandCount)]);
    return { ...size, commandCount, longOutageMs };
  }
  return size;
}

/** Share of the recoveries that may begin with steady commands. */
const STEADY_SHARE = 0.3;

/** Draws the number of steady commands in a recovery. It is 0 in most runs. */
export function drawSteadyCount(countMax: number, random: Random): number {
  if (countMax <= 0 || !random.chance(STEADY_SHARE)) return 0;
  return random.chance(0.5) ? countMax : random.between(Math.ceil(countMax / 4), countMax);
}

function drawLarge(
  random: Random,
  [min, max]: readonly [number, number],
  nearConstant: number | undefined,
): number {
  if (nearConstant !== undefined && random.chance(0.5)) return nearConstant;
  return random.chance(0.15) ? max : drawByMagnitude(random, min, max);
}

/** Draws a size that is at most as large in every way. */
export function drawSmallerSize(size: RunSize, world: DeclaredWorld, random: Random): RunSize {
  const reduce = (value: number): number =>
    random.chance(0.4) ? value : Math.ceil(value * random.unit());
  const leastNodeCount = Math.min(size.nodeCount, world.nodes.min);
  return {
    nodeCount: Math.max(leastNodeCount, reduce(size.nodeCount)),
    commandCount: reduce(size.commandCount),
    longOutageMs: reduce(size.longOutageMs),
  };
}
