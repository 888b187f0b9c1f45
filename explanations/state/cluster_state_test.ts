import assert from "node:assert/strict";
import type { Action, TraceEvent } from "@/engine/types.ts";
import { listClusterStates } from "./cluster_state.ts";
import { listProgramHistories } from "./program_history.ts";
import {
  createTestCounterexample,
  createTestEvent,
} from "@/explanations/story/create_test_events.ts";

const change = (path: string, before: unknown, after: unknown) => ({ path, before, after });

function first(events: readonly TraceEvent[], rows = events.length, schedule: Action[] = []) {
  return listClusterStates(createTestCounterexample(events, { schedule }))[rows].nodes[0];
}

Deno.test("listClusterStates() returns a node's fields after the given event", () => {
  const events = [
    createTestEvent(1, { changes: [change("term", null, 1), change("log", null, [{ term: 1 }])] }),
    createTestEvent(2, { changes: [change("term", 1, 2), change("log.0.term", 1, 2)] }),
  ];

  assert.deepEqual(first(events, 1).fields, { term: 1, log: [{ term: 1 }] });
  assert.deepEqual(first(events, 2).fields, { term: 2, log: [{ term: 2 }] });
});

Deno.test("a part stays unknown while an abridged trace leaves out its changes", () => {
  const listValues = (...changes: [string, unknown][]) => {
    const events = changes.map(([path, after], index) =>
      createTestEvent(index + 1, { changes: [change(path, null, after)] })
    );
    return events.map(({ step }) => first(events, step).fields.a).slice(1);
  };

  assert.deepEqual(listValues(["a", "…"], ["a.b", 1], ["a", { b: 2 }]), ["…", { b: 2 }]);
  assert.deepEqual(listValues(["a.b", "…"], ["a", { b: 1 }], ["a.b", 2]), [{ b: "…" }, { b: 2 }]);
});

Deno.test("listClusterStates() shortens a list when its last elements are removed", () => {
  const { fields } = first([
    createTestEvent(1, { changes: [change("log", null, ["a", "b", "c"])] }),
    createTestEvent(2, { changes: [change("log.1", "b", null), change("log.2", "c", null)] }),
  ]);

  assert.deepEqual(fields.log, ["a"]);
});

Deno.test("listClusterStates() rebuilds a list from its recorded elements", () => {
  const voters = (...changes: ReturnType<typeof change>[]) =>
    first([createTestEvent(1, { changes })]).fields.voters;

  assert.deepEqual(voters(change("voters.0", null, "n1")), ["n1"]);
  assert.deepEqual(voters(change("voters.0", "n1", null), change("voters.1", "n2", null)), []);
});

Deno.test("listClusterStates() keeps the disk after a crash, and only synced data after a power failure", () => {
  const written = createTestEvent(1, {
    effects: [
      { kind: "save", name: "term", payload: 3 },
      { kind: "write", name: "log", payload: ["x"] },
      { kind: "setTimer", name: "election", payload: 150 },
    ],
    changes: [change("term", null, 3)],
  });
  const crash = createTestEvent(2, { kind: "crash" });
  const power = (losesUnsynced: boolean): Action[] => [
    { kind: "crash", node: "n1", losesUnsynced, atMs: 0 },
  ];

  const afterCrash = first([written, crash], 2, power(false));
  const afterPowerFailure = first([written, crash], 2, power(true));

  assert.deepEqual([...afterCrash.disk.keys()], ["term", "log"]);
  assert.deepEqual([...afterPowerFailure.disk.keys()], ["term"]);
  assert.deepEqual(
    [afterPowerFailure.isRunning, afterPowerFailure.fields, afterPowerFailure.timers.size],
    [false, { term: 3 }, 0],
  );
});

Deno.test("listClusterStates() removes timers that fired or were cleared", () => {
  const arm = (name: string) => ({ kind: "setTimer", name, payload: 10 }) as const;
  const events = [
    createTestEvent(1, { effects: [arm("a"), arm("b"), arm("c")] }),
    createTestEvent(2, { payload: "a", effects: [{ kind: "clearTimer", name: "b" }] }),
  ];

  assert.deepEqual([...first(events).timers], [["c", 11]]);
});

Deno.test("listClusterStates() lists links as cut until they heal", () => {
  const links = { from: ["n1"], to: ["n2"] };
  const events = [
    createTestEvent(1, { node: null, kind: "cut", payload: links }),
    createTestEvent(2, { node: null, kind: "heal", payload: links }),
  ];
  const cutLinks = (
    rows: number,
  ) => [...listClusterStates(createTestCounterexample(events))[rows].cutLinks];

  assert.deepEqual(cutLinks(1), ["n1>n2"]);
  assert.deepEqual(cutLinks(2), []);
});

Deno.test("listClusterStates() includes the initial state until a crash", () => {
  const start = [{
    node: "n1",
    fields: { role: "follower", term: 0 },
    timers: [{ name: "election", atMs: 150 }],
  }];
  const events = [
    createTestEvent(1, { kind: "command", changes: [change("term", 0, 1)] }),
    createTestEvent(2, { kind: "crash" }),
  ];
  const at = (rows: number) =>
    listClusterStates({ ...createTestCounterexample(events), start })[rows].nodes[0];

  assert.deepEqual(at(1).fields, { role: "follower", term: 1 });
  assert.deepEqual([...at(1).timers], [["election", 150]]);
  assert.deepEqual([at(2).isRunning, at(2).timers.size], [false, 0]);
});

Deno.test("listClusterStates() knows all fields after a restart from a crash inside a handler", () => {
  const events = [
    createTestEvent(1, {
      torn: true,
      changes: [change("role", null, "follower"), change("term", null, 2)],
    }),
    createTestEvent(2, { kind: "restart", changes: [change("term", 2, 1)] }),
  ];

  assert.equal(first(events, 1).isRunning, false);
  assert.deepEqual(first(events).fields, { role: "follower", term: 1 });
});

Deno.test("listProgramHistories() has one history for an object that all nodes share", () => {
  const count = (after: number) => [change("monitor", null, { count: after })];
  const run = createTestCounterexample([
    createTestEvent(1, { node: "n2", changes: count(1) }),
    createTestEvent(2, { changes: count(2) }),
    createTestEvent(3, { node: "n2", kind: "crash" }),
  ]);
  const code = { field: "monitor", isShared: true } as const;
  const trace = { ...run.trace, provided: { n1: code, n2: code } };

  const histories = listProgramHistories({ ...run, trace });

  assert.deepEqual(histories.map((states) => states.map(({ fields }) => fields.count)), [
    [undefined, 1, 2, 2],
  ]);
});

Deno.test("listClusterStates() keeps unsynced data after a crash inside a handler that keeps the cache", () => {
  const effects = [{ kind: "write", name: "log", payload: ["x"] }] as const;
  const event = createTestEvent(1, { effects, torn: true });

  assert.deepEqual([...first([event]).disk.keys()], []);
  assert.deepEqual([...first([{ ...event, keepsCache: true }]).disk.keys()], ["log"]);
});
