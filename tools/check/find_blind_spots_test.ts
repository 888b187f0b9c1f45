import { deepEqual, match } from "node:assert/strict";
import { scriptedPlan } from "@/engine/schedulers/scripted_plan.ts";
import type { Command, Context } from "@/engine/types.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import { findMissedStates } from "./find_missed_states.ts";

function spawn(context: Context) {
  return { onCommand: ({ body }: Command) => context.send("n2", { type: "Note", body }) };
}

function findMissed(...lines: string[]): string {
  const plan = scriptedPlan(
    "notes",
    { nodes: ["n1", "n2"], spawn, stepsMax: 10 },
    lines.join("\n"),
  );
  const monitor = () => ({ observe: () => undefined });
  const checks = [{ name: "holds", promise: "It holds.", monitor, plans: [plan] }];
  return findMissedStates({ slug: "toy", exports: {}, checks }, trustedGuest(() => ({})), 1).join();
}

const expectNote = (body: unknown) => `# @expect n1 send ${JSON.stringify({ message: { body } })}`;

Deno.test("a script that reaches its states is accepted", () => {
  deepEqual(findMissed("command n1 [1]", expectNote([1]), "crash n1", "# @expect n1 crash"), "");
});

Deno.test("only a node's last observation of a kind counts, and only once", () => {
  match(
    findMissed("command n1 1", "command n1 2", expectNote(1)),
    /"notes" stops at line 3, .*the last is .*"body":2/,
  );
  match(findMissed("command n1 1", expectNote(1), expectNote(1)), /line 3, .* n1 has no new send/);
  match(findMissed("command n1 [1, 2]", expectNote([1])), /line 2/);
});

Deno.test("a script that ends before its state is rejected, and so is a malformed comment", () => {
  match(findMissed("deliver n1>n2", "# @expect n2 deliver"), /line 1, .*: it cannot happen/);
  match(findMissed("# @expect n1"), /expected "# @expect NODE KIND"/);
});
