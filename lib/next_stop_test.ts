import assert from "node:assert/strict";
import { planNextStop } from "./next_stop.ts";

const PLACES = {
  "break/a": ["The core", "Votes"],
  "break/b": ["The core", "Votes"],
  "break/c": ["The core", "Time"],
  "break/d": ["Raft", "Logs"],
};

function describeTurn(done, current) {
  const stops = Object.entries(PLACES).map(([id, [track, part]]) => ({
    id,
    kind: "break",
    href: `/${id}`,
    track,
    trackTitle: track,
    part,
    isDone: done.includes(id),
  }));
  return planNextStop(stops, current)?.turn;
}

Deno.test("Continue announces a part only at its first stop", () => {
  assert.equal(describeTurn([], "break/a"), undefined);
  assert.equal(describeTurn([], "break/b"), "Part 2 begins: Time");
});

Deno.test("Continue says when it leads back, and names a track that the learner is not at", () => {
  assert.equal(describeTurn(["break/a", "break/c"], "break/c"), "Still open from earlier");
  assert.equal(describeTurn(["break/a"], "break/c"), undefined);
  assert.equal(describeTurn(["break/a", "break/b"], "break/c"), "Raft");
  assert.equal(describeTurn([], undefined), "The core");
});
