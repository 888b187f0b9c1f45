/**
 * Plays the seeds on all cores. Helper threads start at the last seed, and mark the runs that pass.
 * The main thread starts at the first one and plays all unmarked runs, so it finds the same failure
 * with any number of cores, unless a program changes module variables.
 */
import { availableParallelism } from "node:os";
import process from "node:process";
import { setImmediate } from "node:timers/promises";
import { isMainThread, Worker, workerData } from "node:worker_threads";
import { attempt, type Run } from "./attempt.ts";

/** A thread with fewer runs would spend most of its time starting. */
const SEEDS_PER_THREAD_MIN = 50;

type Share = { passed: Uint8Array; lastSeed: number; step: number };

export function findFailure(seeds: number): Run | undefined {
  const passed = new Uint8Array(new SharedArrayBuffer(seeds + 1));
  const count = Math.min(availableParallelism(), Math.floor(seeds / SEEDS_PER_THREAD_MIN)) - 1;
  using helpers = new DisposableStack();
  for (let index = 0; index < count; index++) {
    const share: Share = { passed, lastSeed: seeds - index, step: count };
    const helper = new Worker(import.meta.filename, { workerData: share });
    // A helper that crashes marks no more runs, so the main thread meets the same error.
    helper.on("error", () => {});
    helpers.defer(() => helper.terminate());
  }
  for (let seed = 1; seed <= seeds; seed++) {
    if (Atomics.load(passed, seed) === 1) continue;
    const run = attempt(String(seed));
    if (run.failure !== undefined) return run;
  }
}

if (!isMainThread) {
  const { passed, lastSeed, step }: Share = workerData;
  process.stdout.write = process.stderr.write = () => true; // Hides what your programs print.
  for (let seed = lastSeed; seed > 0; seed -= step) {
    const { failure } = attempt(String(seed));
    await setImmediate(); // A rejected promise ends the helper here.
    if (failure === undefined) Atomics.store(passed, seed, 1);
  }
}
