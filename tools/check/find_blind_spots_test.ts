import { deepEqual, match, throws } from "node:assert/strict";
import { scriptedPlan } from "@/engine/schedulers/scripted_plan.ts";
import type { Command, Context } from "@/engine/types.ts";
import { withPublicPlans } from "@/engine/with_public_plans.ts";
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

/** Finds the problems of a hidden check that has a working public partner. */
function findHiddenProblems(hidden: object, world?: object): string {
  const createChecks = (name: string, parts: object) => [{
    name: "holds",
    promise: "It holds.",
    monitor: () => ({ observe: () => undefined, ...parts }),
    plans: [scriptedPlan(name, { nodes: ["n1", "n2"], spawn, stepsMax: 10 }, "command n1 1")],
  }];
  const suite = withPublicPlans(
    { slug: "toy", exports: {}, checks: createChecks("hidden", hidden), world },
    { checks: createChecks("public", {}) },
  );
  return findBlindSpots(suite, trustedGuest(() => ({})), 1).join();
}

Deno.test("a public run does not cover for a hidden monitor that judges nothing", () => {
  match(findHiddenProblems({ hasJudged: () => false }), /holds judges nothing/);
});

Deno.test("a check of progress needs a deadline, and a way to make a new command", () => {
  const withoutTime = { hasJudged: () => false, describeProgress: () => ({}) };
  const withTime = { describeProgress: () => ({ recoveryMs: 100, commandMs: 100 }) };
  const createWorld = (isUnique: boolean) => ({ faults: [], values: { id: { isUnique } } });

  match(findHiddenProblems(withoutTime), /Add `deadlines` to the suite's world/);
  match(findHiddenProblems(withTime, createWorld(true)), /never sends a new command/);
  deepEqual(findHiddenProblems(withTime, createWorld(false)), "");
});
