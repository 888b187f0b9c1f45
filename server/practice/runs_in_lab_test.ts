import assert from "node:assert/strict";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { recordCluster } from "@/islands/run/record_cluster.ts";
import { canRunInLab, ignoresWrites } from "./runs_in_lab.ts";

/** Commands for all servers, since any of them may lead. */
const COMMANDS = Array.from({ length: 24 }, (_, number) => ({
  atMs: 1_000 + 20 * number,
  action: { kind: "command" as const, node: number % 3 },
}));

Deno.test("the lab can run the programs of the exercises that it offers", async () => {
  const offered = (await listExercises(Deno.cwd())).filter(canRunInLab);
  assert.equal(offered.length, 3);
  for (const { slug } of offered) {
    const program = await import(`@/solutions/${slug}/solution.ts`);

    const calls = recordCluster(
      trustedGuest(() => program),
      { servers: 3, seed: 1, actions: COMMANDS, untilMs: 2_000 },
    );

    assert.deepEqual(calls.filter(({ threw }) => threw !== undefined), [], slug);
    const hasEntries = calls.some(({ state }) => state.log.length > 0);
    assert.equal(hasEntries, !ignoresWrites(slug), slug);
  }
});
