import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { recordDemo } from "@/engine/counterexamples/record_demo.ts";
import type { Suite } from "@/engine/suite.ts";
import type { TraceEvent } from "@/engine/types.ts";
import { listFolder } from "@/files/hash_files.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";

const SLUGS = listFolder("exercises").map(({ name }) => name).sort();

/** Runs every demo of an exercise with its solution. */
async function runDemos(slug: string): Promise<Map<string, readonly TraceEvent[]>> {
  const { suite } = await import(`@/exercises/${slug}/examples.ts`) as { suite: Suite };
  const source = await Deno.readTextFile(`solutions/${slug}/solution.ts`);
  const guest = createGuest(source, suite.exports);
  return new Map((suite.demos ?? []).map(({ plan: { name } }) => {
    const { culprit, trace } = recordDemo({ suite, guest, seed: 1 }, name);
    assert.equal(culprit, 0, `${slug}: ${name}`);
    return [name, trace.events];
  }));
}

for (const slug of SLUGS) {
  Deno.test(`in every demo of ${slug}, the solution delivers messages`, async () => {
    const demos = await runDemos(slug);

    assert.ok(demos.size >= 2);
    for (const [name, events] of demos) {
      assert.ok(events.some(({ kind }) => kind === "deliver"), name);
    }
  });
}

/** Returns the node that sent the last heartbeat. */
function lastLeader(events: readonly TraceEvent[]): string | null | undefined {
  return events.findLast(({ effects }) =>
    effects.some(({ payload }) => Object(payload).type === "AppendEntries")
  )?.node;
}

for (const slug of ["raft-election", "raft-replication", "raft-persistence"]) {
  Deno.test(`the demos of ${slug} end with the leader that their descriptions name`, async () => {
    const demos = await runDemos(slug);

    assert.deepEqual([...demos].map(([name, events]) => [name, lastLeader(events)]), [
      ["Calm run", "n1"],
      ["Leader crashes", "n2"],
      ["Network splits", "n3"],
    ]);
  });
}

Deno.test("when the network splits, the old leader goes on with its part of the cluster", async () => {
  const events = (await runDemos("raft-election")).get("Network splits")!;
  const candidates = events.filter(({ effects }) =>
    effects.some(({ payload }) => Object(payload).type === "RequestVote")
  );

  assert.deepEqual(candidates.map(({ node }) => node), ["n1", "n3"]);
});
