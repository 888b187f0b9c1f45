/** The solutions and mutants of earlier Raft exercises, as programs for the later ones. */
import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { catchProgram } from "@/tools/gate/catch_program.ts";
import { INHERITANCES, listInheritedPrograms } from "./raft_layers/list_inherited_programs.ts";
import { runHiddenSuite } from "./run_hidden_suite.ts";

for (const inheritance of INHERITANCES) {
  const { earlier, later } = inheritance;

  Deno.test(`${later} catches and explains the mistakes of ${earlier}`, async () => {
    const complaints = [];
    for (const program of await listInheritedPrograms(inheritance)) {
      if (program.kind === "solution") {
        assert.equal((await runHiddenSuite(later, program.source)).verdict, "passed");
      } else {
        complaints.push(
          ...(await catchProgram({ ...program, checksExplanation: true })).complaints,
        );
      }
    }

    assert.deepEqual(complaints, []);
  });
}
