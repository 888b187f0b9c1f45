import { deepEqual } from "node:assert/strict";
import type { Counterexample } from "@/engine/types.ts";
import { parseChildMessage } from "@/sandbox/parse_child_message.ts";
import { toPublicCounterexample } from "@/server/submissions/public_submission.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { runHiddenSuite } from "./run_hidden_suite.ts";

/** Returns a mutant's counterexample as it reaches its learner from a child process. */
async function findFailure(slug: string, mutant: string, name: string): Promise<Counterexample> {
  const { checks } = await runHiddenSuite(slug, await readMutant(slug, mutant), [name]);
  const message = {
    nonce: "nonce",
    kind: "check",
    check: checks.find((each) => each.name === name),
  };
  const { check } = parseChildMessage(JSON.stringify(message), "nonce") as typeof message;
  return toPublicCounterexample(check!.counterexample!);
}

Deno.test("a learner's counterexample has the roles, and what a crash prevented", async () => {
  const { trace } = await findFailure(
    "retry-once",
    "charge_sent_before_line_is_saved",
    "charged-once",
  );

  deepEqual(trace.roles, { n1: "Bank", others: "Shop" });
  deepEqual(trace.events.find(({ torn }) => torn)?.prevented?.[0].kind, "save");
});

Deno.test("reads that disagree come with the write of the newer value", async () => {
  const { operations = [] } = await findFailure(
    "quorum-register",
    "returns_without_storing",
    "reads-agree",
  );
  const [write, newerRead, olderRead] = operations;

  deepEqual(write.label.replace("wrote", "read"), newerRead.label);
  deepEqual(operations.filter(({ isCulprit }) => isCulprit), [olderRead]);
});
