import { PUBLIC_CHECK_SEED } from "@/engine/public_check_seed.ts";
import { runSuite } from "@/engine/run_suite.ts";
import { hasHeld } from "@/engine/scoring/has_held.ts";
import type { Suite } from "@/engine/suite.ts";
import type { Guest } from "@/engine/world/guest.ts";
import { splitSuite } from "@/lib/stages/split_suite.ts";
import type { Stage } from "@/lib/stages/stage.ts";

/** Run tries the same seeds, as many as fit into its time. Counting gives every host one result. */
const SEEDS_MAX = 10;
/** Number of events after which no further seed is tried. */
const EVENTS_MAX = 100_000;

/**
 * Returns the first stage of a public suite that a program fails, from 1. If it fails none, returns
 * one more than the last.
 *
 * @throws GuestError if the program cannot be loaded.
 */
export function findStage(suite: Suite, stages: readonly Stage[], guest: Guest): number {
  let passed = splitSuite(suite, stages);
  let events = 0;
  for (let round = 0; round < SEEDS_MAX && events < EVENTS_MAX; round++) {
    const options = { seed: PUBLIC_CHECK_SEED + round, keepsScripts: "all" } as const;
    let count = 0;
    for (const [index, part] of passed.entries()) {
      const { verdict, checks, stats } = runSuite(part, guest, options);
      events += stats.events;
      if (!checks.every(hasHeld)) break;
      // As in Run, a stage that judges nothing with the first seed passes only with a later one.
      if (round > 0 || verdict === "passed") count = index + 1;
    }
    passed = passed.slice(0, count);
  }
  return passed.length + 1;
}
