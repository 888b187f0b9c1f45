/**
 * A worker that returns hashes of traces recorded in Deno. It is a separate worker since lockdown
 * freezes all built-in objects, and the browser's driver does not work with frozen ones.
 */
import "@/sandbox/inner/lockdown.ts";
import { listPlans } from "@/engine/check_plans.ts";
import { recordWalk } from "@/engine/schedulers/run_scenario.ts";
import type { Suite } from "@/engine/suite.ts";
import { sha256 } from "@/files/hash_files.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";

/** A program, and the plan whose random walks are recorded. */
export interface TracedProgram {
  readonly slug: string;
  readonly source: string;
  readonly plan: string;
  readonly seeds: readonly number[];
}

const scope = self as unknown as {
  onmessage: (event: MessageEvent<TracedProgram>) => void;
  postMessage(hashes: string[]): void;
};

scope.onmessage = async ({ data: { slug, source, plan: name, seeds } }) => {
  const { suite } = await import(`@/exercises/${slug}/examples.ts`) as { suite: Suite };
  const plan = listPlans(suite.checks).find((each) => each.name === name)!;
  const hashes = seeds.map((seed) => {
    const guest = createGuest(source, suite.exports);
    const context = { guest, seed, slug, stats: { schedules: 0, events: 0, states: 0 } };
    const { trace } = recordWalk({
      runContext: context,
      scenario: plan.scenario,
      seed,
      monitors: [],
    });
    return sha256(JSON.stringify(trace));
  });
  scope.postMessage(await Promise.all(hashes));
};
