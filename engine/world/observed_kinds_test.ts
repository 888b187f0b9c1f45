import assert from "node:assert/strict";
import { combineMonitors } from "../monitors/combine_monitors.ts";
import type { RunContext, Scenario } from "../suite.ts";
import type { Context, Moment, Monitor, Observation, ObservedKinds } from "../types.ts";
import { selectKinds } from "./observed_kinds.ts";
import { trustedGuest } from "./trusted_guest.ts";
import { World } from "./world.ts";

class ListingMonitor implements Monitor {
  readonly seen: string[] = [];

  constructor(readonly observedKinds?: ObservedKinds) {}

  observe(_: Moment, { kind }: Observation): undefined {
    this.seen.push(kind);
  }
}

function runWith(monitors: readonly Monitor[]): void {
  const spawn = (context: Context) => ({ onStart: () => context.save("key", 1) });
  new World({ nodes: ["n1"], guest: trustedGuest(() => ({})), spawn, seed: 1, monitors }).crash(
    0,
    false,
  );
}

Deno.test("a monitor gets the kinds that it names, and all if it names none", () => {
  const monitors = [new ListingMonitor(selectKinds("start", "crash")), new ListingMonitor()];

  runWith(monitors);

  assert.deepEqual(monitors.map(({ seen }) => seen), [
    ["start", "crash"],
    ["start", "save", "crash"],
  ]);
});

Deno.test("combined monitors get the kinds that any of them names", () => {
  const monitors = [
    new ListingMonitor(selectKinds("save")),
    new ListingMonitor(selectKinds("crash")),
  ];
  const create = combineMonitors(...monitors.map((monitor) => () => monitor));

  runWith([create({} as RunContext, {} as Scenario)]);

  assert.deepEqual(monitors[0].seen, ["save", "crash"]);
});

Deno.test("a monitor that is built from another one does not inherit its kinds", () => {
  const create = (): ListingMonitor => new ListingMonitor(selectKinds("crash"));
  const { observe } = ListingMonitor.prototype;
  function observeMore(this: ListingMonitor, moment: Moment, observation: Observation): undefined {
    observe.call(this, moment, observation);
  }
  class Subclass extends ListingMonitor {}
  const monitors: ListingMonitor[] = [
    new Subclass(selectKinds("crash")),
    { ...create(), observe },
    Object.create(create()),
    Object.assign(create(), { observe: observeMore }),
  ];

  runWith(monitors);

  for (const { seen } of monitors) assert.deepEqual(seen, ["start", "save", "crash"]);
});
