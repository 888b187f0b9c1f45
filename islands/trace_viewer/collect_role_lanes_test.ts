import assert from "node:assert/strict";
import { collectRoleLanes } from "./collect_role_lanes.ts";
import {
  createTestCounterexample,
  createTestEvent,
} from "@/explanations/story/create_test_events.ts";

const change = (path: string, after: unknown) => ({ path, before: null, after });

Deno.test("collectRoleLanes() follows a node's role through a crash", () => {
  const events = [
    createTestEvent(1, { changes: [change("state", "candidate"), change("currentTerm", 1)] }),
    createTestEvent(2, { kind: "deliver", changes: [change("state", "leader")] }),
    createTestEvent(3, { kind: "crash" }),
    createTestEvent(4, { kind: "restart", changes: [change("state", "follower")] }),
  ];

  const { sections, newRoles } = collectRoleLanes(createTestCounterexample(events), []);

  assert.deepEqual(
    sections.filter(({ node }) => node === "n1").map(({ from, to, look }) => [from, to, look]),
    [[-1, 0, "plain"], [0, 1, "candidate"], [1, 2, "leader"], [2, 3, "down"], [3, 4, "follower"]],
  );
  assert.deepEqual([...newRoles], [[0, "candidate, term 1"], [1, "leader, term 1"]]);
});

Deno.test("collectRoleLanes() names the role in which a node sent a message before it crashed", () => {
  const changes = [change("role", "leader"), change("term", 2)];
  const effects = [{ kind: "send", message: "n1>n2#1", to: "n2" }] as const;
  const events = [createTestEvent(1, { torn: true, changes, effects })];

  const { sections, newRoles } = collectRoleLanes(createTestCounterexample(events), []);

  assert.equal(newRoles.get(0), "leader, term 2");
  assert.equal(sections.find(({ from }) => from === 0)?.look, "down");
});

Deno.test("collectRoleLanes() omits a role that a crash erased before any other node knew", () => {
  const changes = [{ path: "role", before: null, after: "candidate" }];

  const { newRoles } = collectRoleLanes(
    createTestCounterexample([createTestEvent(1, { torn: true, changes })]),
    [],
  );

  assert.equal(newRoles.size, 0);
});

Deno.test("collectRoleLanes() names the new term of a node that goes on leading", () => {
  const events = [
    createTestEvent(1, { changes: [change("role", "leader"), change("term", 1)] }),
    createTestEvent(2, { changes: [change("voters", ["n1"])] }),
    createTestEvent(3, { changes: [change("term", 2)] }),
  ];

  const { newRoles } = collectRoleLanes(createTestCounterexample(events), []);

  assert.deepEqual([...newRoles], [[0, "leader, term 1"], [2, "leader, term 2"]]);
});
