import assert from "node:assert/strict";
import { runSuite } from "@/engine/run_suite.ts";
import type { Suite } from "@/engine/suite.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";

/** The only promise that silence keeps: the program does not throw. */
const KEPT_BY_SILENCE: readonly string[] = ["no-exception"];

for (const slug of ["raft-replication", "raft-persistence", "raft-snapshots"]) {
  Deno.test(`a node that does nothing passes no check of ${slug}`, async () => {
    const { suite } = await import(`@/graders/${slug}/grader.ts`) as { suite: Suite };
    const guest = trustedGuest(() => ({ RaftNode: class {} }));

    const { checks } = runSuite(suite, guest, { seed: HIDDEN_SUITE_SEED });

    const passed = checks.filter(({ verdict }) => verdict === "passed").map(({ name }) => name);
    assert.deepEqual(passed, KEPT_BY_SILENCE);
  });
}
