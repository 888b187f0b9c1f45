/** The solutions and mutants of earlier Raft exercises, as programs for the later ones. */
import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { catchProgram } from "@/tools/gate/catch_program.ts";
import { INHERITANCES, listInheritedPrograms } from "./raft_layers/list_inherited_programs.ts";
import { runHiddenSuite } from "./run_hidden_suite.ts";

/** The gate checks each mistake's explanation in its own exercise, so a sample is enough here. */
const EXPLAINED_DISTANCE = 4;

for (const inheritance of INHERITANCES) {
  const { earlier, later } = inheritance;

  Deno.test(`${later} catches the mistakes of ${earlier}`, async () => {
    const complaints = [];
    for (const [index, program] of (await listInheritedPrograms(inheritance)).entries()) {
      if (program.kind === "solution") {
        assert.equal((await runHiddenSuite(later, program.source)).verdict, "passed");
      } else {
        const checksExplanation = index % EXPLAINED_DISTANCE === 0;
        complaints.push(
          ...(await catchProgram({ ...program, checksExplanation })).complaints,
        );
      }
    }

    assert.deepEqual(complaints, []);
  });
}
