import { deepEqual } from "node:assert/strict";
import { checkLinearizability } from "@/engine/linearizability/check_linearizability.ts";
import { registerModel } from "@/engine/linearizability/model.ts";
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

Deno.test("a stale read of an open write comes with the read that shows its effect", async () => {
  const { operations = [] } = await findFailure(
    "quorum-register",
    "returns_without_storing",
    "latest-write",
  );
  const history = operations.map(({ label, calledStep, answeredStep = Infinity }) => {
    const value = label.split(" ")[1];
    const kind = label.startsWith("read") ? "read" as const : "write" as const;
    const times = { calledAt: calledStep, returnedAt: answeredStep + 0.5 };
    return { id: `${calledStep}`, client: "", input: { kind, value }, output: value, ...times };
  });

  deepEqual(checkLinearizability(registerModel("null"), history).verdict, "illegal");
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
