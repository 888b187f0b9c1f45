import assert from "node:assert/strict";
import { openGrader } from "@/server/submissions/grader/grader.ts";
import { removeVerdictTimes } from "@/server/submissions/grader/verdict.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";

// One exercise is enough: the grader compares each failed check with that of a second process.
// One check stays far below the CPU limit, even on a slow machine.
Deno.test("the same submission gets the same verdict, byte for byte", async () => {
  const source = await readMutant("raft-persistence", "acknowledges_before_saving");
  const grader = await openGrader({ root: Deno.cwd() });
  try {
    const grade = () => grader.grade("raft-persistence", source, { only: ["keeps-its-log"] });
    const [one, other] = (await Promise.all([grade(), grade()])).map(removeVerdictTimes);

    assert.equal(one.verdict, "failed");
    assert.equal(JSON.stringify(one), JSON.stringify(other));
  } finally {
    await grader.close();
  }
});
