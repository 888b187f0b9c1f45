import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import type { Guest } from "@/engine/world/guest.ts";
import type { Context, Node } from "@/engine/types.ts";
import { walk } from "@/engine/schedulers/walk.ts";
import { World } from "@/engine/world/world.ts";
import { RaftNode } from "@/lib/raft_lab/raft_node.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import type { GuestOptions } from "@/languages/typescript/runtime/load_program.ts";
import { median, readOwnCpuMs } from "./benchmark.ts";

const RAFT_SOURCE = Deno.readTextFileSync(
  new URL("../../lib/raft_lab/raft_node.ts", import.meta.url),
);

/** Creates a guest that runs Raft as trusted code, without a sandbox. Messages are still copied. */
export function createBareRaft(): Guest {
  return trustedGuest(() => ({ RaftNode }), RAFT_SOURCE);
}

/** Creates a guest that runs Raft in the inner sandbox, like a learner's program. */
export function createSandboxedRaft(options?: GuestOptions): Guest {
  return createGuest(RAFT_SOURCE, { RaftNode: "class" }, options);
}

/** Runs a random walk of a five-node cluster without faults. Returns the number of events. */
function runRaftWalk(guest: Guest, seed: number, steps: number): number {
  const world = new World({
    nodes: ["n1", "n2", "n3", "n4", "n5"],
    guest,
    spawn: (context, program) => new (program.RaftNode as new (context: Context) => Node)(context),
    seed,
  });
  walk(world, { seed, stepsMax: steps });
  return world.step;
}

const MEASUREMENT_ROUNDS = 7;
const SCHEDULES_PER_ROUND = 60;

/**
 * Returns how fast Raft runs in the sandbox, relative to trusted code. Alternates between both in
 * this process, and returns the median of seven ratios.
 */
export function measureSandboxRatio(options?: GuestOptions): number {
  const bare = createBareRaft();
  const sandboxed = createSandboxedRaft(options);
  const ratios = Array.from({ length: MEASUREMENT_ROUNDS + 1 }, () => {
    const bareRate = measureEventsPerSecond(bare, SCHEDULES_PER_ROUND);
    return measureEventsPerSecond(sandboxed, SCHEDULES_PER_ROUND) / bareRate;
  });
  // Skip the first round, which compiles the code.
  return median(ratios.slice(1));
}

/** Returns the number of events per second of CPU time, over some schedules. */
export function measureEventsPerSecond(guest: Guest, schedules: number, steps = 1_000): number {
  const startMs = readOwnCpuMs();
  let events = 0;
  for (let seed = 0; seed < schedules; seed++) events += runRaftWalk(guest, seed, steps);
  return events / ((readOwnCpuMs() - startMs) / 1_000);
}

/**
 * Returns how much an event costs in one schedule of `longLength` events, relative to its cost in
 * several schedules of `shortLength` events: the median of some rounds.
 */
export function measureCostGrowth(shortLength: number, longLength: number, rounds: number): number {
  const guest = createBareRaft();
  const measureShort = () => measureEventsPerSecond(guest, longLength / shortLength, shortLength);
  // Run once before measuring, to compile the code.
  measureShort();
  return median(Array.from(
    { length: rounds },
    () => measureShort() / measureEventsPerSecond(guest, 1, longLength),
  ));
}
