import assert from "node:assert/strict";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { runHiddenSuite } from "./run_hidden_suite.ts";

Deno.test("a log that keeps only its last entries fails, however many they are", async () => {
  const program = await readMutant("raft-replication", "log_of_eighteen");
  for (const limit of [20, 100]) {
    const source = program.replace("this.log.length > 18", `this.log.length > ${limit}`);
    const only = ["leader-append-only"];
    const { verdict } = await runHiddenSuite("raft-replication", source, only);

    assert.notEqual(source, program);
    assert.equal(verdict, "failed", `${limit} entries`);
  }
});
