import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { runHiddenSuite } from "./run_hidden_suite.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";

const CHECKS = ["consistency-check", "keeps-what-agrees", "cuts-conflicts", "rejects-old-leaders"];

/** By mutant: the only one of these checks whose promise it breaks. */
const BROKEN_CHECKS = {
  no_consistency_check: "consistency-check",
  refuses_at_end_of_log: "consistency-check",
  cuts_at_every_append: "keeps-what-agrees",
  starts_over_on_mismatch: "keeps-what-agrees",
  never_truncates: "cuts-conflicts",
  keeps_the_conflicting_entry: "cuts-conflicts",
  accepts_old_leaders: "rejects-old-leaders",
};

for (const [mutant, broken] of Object.entries(BROKEN_CHECKS)) {
  Deno.test(`of the checks of a follower's answers, ${mutant} fails only ${broken}`, async () => {
    const source = await readMutant("raft-replication", mutant);

    const { checks } = await runHiddenSuite("raft-replication", source, CHECKS);

    // In the runs that a check only watches as a backstop, one mistake can break any rule.
    const failed = checks.filter(({ name, verdict, isBackstop }) =>
      CHECKS.includes(name) && verdict === "failed" && !isBackstop
    );
    assert.deepEqual(failed.map(({ name }) => name), [broken]);
  });
}
