import { deepEqual, match, throws } from "node:assert/strict";
import { scriptedPlan } from "@/engine/schedulers/scripted_plan.ts";
import type { Command, Context } from "@/engine/types.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import { findBlindSpots } from "./find_blind_spots.ts";

function spawn(context: Context) {
  return { onCommand: ({ body }: Command) => context.send("n2", { type: "Note", body }) };
}

function findMissed(...lines: string[]): string {
  return findProblems(true, lines);
}

function findProblems(hasJudged: boolean, lines: readonly string[]): string {
  const plan = scriptedPlan(
    "notes",
    { nodes: ["n1", "n2"], spawn, stepsMax: 10 },
    lines.join("\n"),
  );
  const monitor = () => ({ observe: () => undefined, hasJudged: () => hasJudged });
  const checks = [{ name: "holds", promise: "It holds.", monitor, plans: [plan] }];
  return findBlindSpots({ slug: "toy", exports: {}, checks }, trustedGuest(() => ({})), 1).join();
}

const expectNote = (body: unknown) => `# @expect n1 send ${JSON.stringify({ message: { body } })}`;

Deno.test("a script that reaches its states is accepted", () => {
  deepEqual(findMissed("command n1 [1]", expectNote([1]), "crash n1", "# @expect n1 crash"), "");
});

Deno.test("only a node's last observation of a kind counts, and only once", () => {
  match(
    findMissed("command n1 1", "command n1 2", expectNote(1)),
    /"notes" misses its situation. Line 3: .*the last is .*body: 2/,
  );
  match(findMissed("command n1 1", expectNote(1), expectNote(1)), /Line 3: .* n1 has no new send/);
  match(findMissed("command n1 [1, 2]", expectNote([1])), /Line 2/);
});

Deno.test("a script that ends before its state is rejected, and so is a malformed comment", () => {
  match(findMissed("deliver n1>n2", "# @expect n2 deliver"), /Line 1: .* cannot happen/);
  throws(() => findMissed("# @expect n1"), /Line 1: expected "expect NODE KIND"/);
});

Deno.test("a check that judges nothing is rejected, with the cause", () => {
  match(findProblems(false, ["command n1 1"]), /holds judges nothing: its monitor never sees its/);
});
