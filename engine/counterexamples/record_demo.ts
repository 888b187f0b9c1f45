import { NO_EXCEPTION } from "../no_exception.ts";
import type { Suite } from "../suite.ts";
import type { Counterexample } from "../types.ts";
import type { Guest } from "../world/guest.ts";
import { replayCounterexample, type ReplayedRun } from "./replay_request.ts";

export interface DemoOptions {
  readonly suite: Suite;
  readonly guest: Guest;
  readonly seed: number;
}

/** Maximum number of seeds to try for a run without late timers. */
const SEEDS_MAX = 16;

/**
 * Runs a demo with a program. The result has the format of a counterexample, so it can be replayed
 * like one; its `culprit` is 0 unless the program throws.
 *
 * A demo's script decides which node starts an election, but the random timeouts depend on the seed.
 * To show a normal run, this chooses a seed with which that node's timer is due first.
 */
export function recordDemo(options: DemoOptions, name: string): Counterexample {
  let bestRun: ReplayedRun | undefined;
  let lateTimerCountMin = Infinity;
  for (let seed = options.seed; seed < options.seed + SEEDS_MAX && lateTimerCountMin > 0; seed++) {
    const run = runDemo({ ...options, seed }, name);
    const lateTimerCount = countLateTimers(run);
    if (lateTimerCount < lateTimerCountMin) [bestRun, lateTimerCountMin] = [run, lateTimerCount];
  }
  return bestRun!.counterexample;
}

function runDemo({ suite, guest, seed }: DemoOptions, name: string): ReplayedRun {
  const demo = suite.demos?.find(({ plan }) => plan.name === name);
  if (demo === undefined) throw new Error(`${suite.slug} has no demo "${name}"`);
  const stats = { schedules: 0, events: 0, states: 0 };
  const schedule = demo.plan.record({ guest, seed, slug: suite.slug, stats });
  const claim = { check: NO_EXCEPTION.name, plan: name, seed, schedule };
  return replayCounterexample({ suite, guest, seed, claim })!;
}

/** Counts the events that happen although a timer of some node was due earlier. */
function countLateTimers({ counterexample: { trace }, start }: ReplayedRun): number {
  const timersByNode = new Map(
    start.map(({ node, timers }) => [node, new Map(timers.map(({ name, atMs }) => [name, atMs]))]),
  );
  let count = 0;
  for (const { node, kind, timeMs, payload, effects, torn } of trace.events) {
    const timers = timersByNode.get(node!);
    if (kind === "fire") timers?.delete(String(payload));
    const dueTimes = [...timersByNode.values()].flatMap((timers) => [...timers.values()]);
    // Compare whole milliseconds, since the trace viewer shows no fractions.
    if (dueTimes.some((atMs) => Math.round(atMs) < Math.round(timeMs))) count++;
    for (const { kind, name = "", payload } of effects) {
      if (kind === "setTimer") timers?.set(name, timeMs + Number(payload));
      if (kind === "clearTimer") timers?.delete(name);
    }
    if (kind === "crash" || torn) timers?.clear();
  }
  return count;
}
