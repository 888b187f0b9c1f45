import assert from "node:assert/strict";
import { combineMonitors } from "../monitors/combine_monitors.ts";
import type { RunContext, Scenario } from "../suite.ts";
import type { Context, Monitor, ObservedKinds } from "../types.ts";
import { selectKinds } from "./observed_kinds.ts";
import { trustedGuest } from "./trusted_guest.ts";
import { World } from "./world.ts";

function createListingMonitor(observedKinds?: ObservedKinds): Monitor & { seen: string[] } {
  const seen: string[] = [];
  return { observedKinds, seen, observe: (_, { kind }) => void seen.push(kind) };
}

function runWith(monitors: readonly Monitor[]): void {
  const spawn = (context: Context) => ({ onStart: () => context.save("key", 1) });
  new World({ nodes: ["n1"], guest: trustedGuest(() => ({})), spawn, seed: 1, monitors }).crash(
    0,
    false,
  );
}

Deno.test("a monitor gets the kinds that it names, and all if it names none", () => {
  const monitors = [createListingMonitor(selectKinds("start", "crash")), createListingMonitor()];

  runWith(monitors);

  assert.deepEqual(monitors.map(({ seen }) => seen), [["start", "crash"], [
    "start",
    "save",
    "crash",
  ]]);
});

Deno.test("combined monitors get the kinds that any of them names", () => {
  const monitors = [selectKinds("save"), selectKinds("crash")].map(createListingMonitor);
  const create = combineMonitors(...monitors.map((monitor) => () => monitor));

  runWith([create({} as RunContext, {} as Scenario)]);

  assert.deepEqual(monitors[0].seen, ["save", "crash"]);
});
