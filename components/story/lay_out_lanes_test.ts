import assert from "node:assert/strict";
import type { Trace, TraceEvent } from "@/engine/types.ts";
import {
  createTestCounterexample,
  createTestEvent,
} from "@/explanations/story/create_test_events.ts";
import type { StoryRow } from "@/explanations/story/story.ts";
import { placeArrows, placeSections } from "./lay_out_lanes.ts";

function toTrace(...events: Partial<TraceEvent>[]): Trace {
  return createTestCounterexample(events.map((event, row) => createTestEvent(row + 1, event)))
    .trace;
}

/** Returns a row for each step, and a fold for each pair of steps. */
function toRows(...rows: (number | [number, number])[]): StoryRow[] {
  return rows.map((row) =>
    typeof row === "number"
      ? { kind: "step", step: row, sentence: [], timeMs: 0 }
      : { kind: "fold", firstStep: row[0], lastStep: row[1], sentence: [], timeMs: 0 }
  );
}

function describeFirstLane(trace: Trace, rows: readonly StoryRow[]): string {
  return placeSections(trace, rows).filter(({ lane }) => lane === 0)
    .map(({ status, fromRow, toRow }) => `${status} ${fromRow}-${toRow}`).join(", ");
}

Deno.test("the message to a step that an opening skips stays under way", () => {
  const trace = toTrace(
    { effects: [{ kind: "send", message: "n1>n2#1", to: "n2" }] },
    { kind: "deliver", node: "n2", from: "n1", message: "n1>n2#1" },
    { node: "n2" },
  );
  const listFates = (...steps) => placeArrows(trace, toRows(...steps)).map(({ fate }) => fate);

  assert.deepEqual([listFates(1, 2), listFates(1, 3)], [["delivered"], ["under way"]]);
  assert.deepEqual(listFates(2, 3), []);
});

const lead = (path: string) => ({ changes: [{ path, before: null, after: "Leader" }] });

Deno.test("a lane shows when its node leads, is paused and is down", () => {
  const trace = toTrace(
    lead("role"),
    { kind: "pause" },
    { kind: "resume" },
    { kind: "crash" },
    { kind: "restart" },
  );

  assert.equal(
    describeFirstLane(trace, toRows(1, 2, 3, 4, 5)),
    "running 0-1, leader 1-2, paused 2-3, leader 3-4, down 4-5, running 5-6",
  );
  assert.equal(
    describeFirstLane(trace, toRows(1, [2, 4], 5)),
    "running 0-1, leader 1-2, down 2-3, running 3-4",
  );
});

Deno.test("a node that stores a peer's role does not lead", () => {
  assert.equal(describeFirstLane(toTrace(lead("peers.n2")), toRows(1)), "running 0-2");
});

Deno.test("the lane of a node that stays down ignores its restart", () => {
  const provided = { n1: { staysDown: true } } as const;
  const trace = { ...toTrace({ torn: true }, { kind: "restart" }), provided };

  assert.equal(describeFirstLane(trace, toRows(1, 2)), "running 0-1, down 1-3");
});

Deno.test("a message has an arrow unless both of its ends are folded", () => {
  const send = (...ordinals: number[]) => ({
    effects: ordinals.map((
      each,
    ) => ({ kind: "send", message: `n1>n2#${each}`, to: "n2" } as const)),
  });
  const trace = toTrace(
    send(1, 2, 3),
    { kind: "deliver", node: "n2", message: "n1>n2#1" },
    send(4),
    { kind: "deliver", node: "n2", message: "n1>n2#4" },
    { kind: "drop", node: null, message: "n1>n2#2" },
  );

  const arrows = placeArrows(trace, toRows(1, [2, 4], 5));

  assert.deepEqual(arrows.map(({ fate, fromRow, toRow }) => `${fate} ${fromRow}-${toRow}`), [
    "delivered 1-2",
    "lost 1-3",
    "under way 1-1",
  ]);
});
