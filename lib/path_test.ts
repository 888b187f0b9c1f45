import assert from "node:assert/strict";
import * as fc from "fast-check";
import { findNextStop, isAvailable, isStep, isTrackFinished } from "./path.ts";

const TRACKS = {
  core: ["section/a", "warm-up/a", "break/a", "find/a", "section/b", "exercise/b", "finish"],
  one: ["section/c", "exercise/c", "section/d", "finish/one"],
  two: ["section/e", "exercise/e", "finish/two"],
};

/** @param done the stops that the learner did, the latest last. */
function findNext(done, current = undefined, changes = {}) {
  return findNextStop(createStops(done, changes), current)?.id;
}

function createStops(done, changes) {
  const stops = Object.entries(TRACKS).flatMap(([track, ids]) =>
    ids.map((id) => {
      const [kind, section] = id.split("/");
      const href = kind === "warm-up" ? "/a#warm-up" : `/${id}`;
      const progress = {
        isDone: done.includes(id),
        doneAt: new Date(done.indexOf(id)).toISOString(),
      };
      return {
        id,
        kind,
        section,
        href,
        track,
        isOptional: kind === "find",
        ...progress,
        ...changes[id],
      };
    })
  );
  const reference = { id: "section/z", kind: "section", section: "z", isOptional: true };
  return [...stops, reference];
}

Deno.test("Continue leaves out what is done, and what is optional", () => {
  assert.equal(findNext([]), "section/a");
  assert.equal(findNext(["section/a"]), "warm-up/a");
  assert.equal(findNext(["section/b"], "break/a"), "exercise/b");
  assert.equal(findNext(Object.values(TRACKS).flat()), undefined);
});

Deno.test("a skipped stop does not bar the way to the finish, which leads back to it", () => {
  const done = ["section/a", "warm-up/a", "section/b"];
  const changes = { "break/a": { skipCount: 1 } };
  assert.equal(findNext(done, "exercise/b"), "break/a");
  assert.equal(findNext(done, undefined, changes), "exercise/b");
  assert.equal(findNext(done, "exercise/b", changes), "finish");
  assert.equal(findNext(done, "finish", { ...changes, "exercise/b": { skipCount: 1 } }), "break/a");
});

Deno.test("its programs finish a track: Continue leads on, and never back to what was skipped", () => {
  assert.ok(isTrackFinished(createStops(["exercise/c"], {}), "one"));
  assert.equal(findNext(["exercise/c"]), "section/d");
  assert.equal(findNext(["exercise/c", "section/d"]), "finish/one");
  assert.equal(findNext(["exercise/c"], "finish/one"), "section/a");
  assert.equal(findNext(["exercise/c", "finish/one"]), "section/a");
  assert.equal(findNext(["exercise/c", "finish/one"], "section/c"), "section/d");
});

Deno.test("Continue resumes the unfinished track that the learner last worked on", () => {
  assert.equal(findNext(["section/e", "section/c"]), "exercise/c");
  assert.equal(findNext(["section/c", "section/e"], "section/z"), "exercise/e");
  assert.equal(findNext(["section/e", ...TRACKS.one], "finish/one"), "exercise/e");
  assert.equal(findNext(["section/a", "section/c"]), "warm-up/a");
  assert.equal(findNext(["warm-up/a"]), "section/a");
});

Deno.test("practice leads back to the tasks of its lesson", () => {
  assert.equal(findNext(["section/a", "warm-up/a"], "find/a"), "break/a");
});

Deno.test("a lesson that a later track builds on leads back into that track", () => {
  const changes = { "exercise/e": { section: "c" } };
  assert.equal(findNext(["section/e", "section/c"], "section/c", changes), "exercise/e");
  assert.equal(findNext(["section/c"], "section/c", changes), "exercise/c");
});

Deno.test("a lesson that the core gains does not call back those who have finished it", () => {
  const done = TRACKS.core.filter((id) => id !== "section/b");
  for (const current of [undefined, "exercise/b", "finish"]) {
    assert.equal(findNext(done, current), "section/c", current);
  }
});

Deno.test("Continue never leads to excused or closed work", () => {
  for (const mark of ["isExcused", "isClosed"]) {
    const changes = { "exercise/c": { [mark]: true } };
    const done = [...TRACKS.core, "section/c", "section/d"];
    assert.equal(findNext([], "section/c", changes), "section/d");
    assert.equal(findNext(done, "section/d", changes), "finish/one");
    assert.equal(findNext(done, "finish/one", changes), "section/e");
  }
});

Deno.test("Continue leads back to the program that the learner worked on last", () => {
  const at = (ms) => ({ workedAt: new Date(ms).toISOString() });
  const changes = { "exercise/b": at(5), "exercise/e": at(9), "find/a": at(0) };
  assert.equal(findNext(["section/a"], undefined, changes), "exercise/e");
  changes["exercise/e"].isClosed = true;
  assert.equal(findNext(["section/a"], undefined, changes), "exercise/b");
  assert.equal(findNext(["section/c"], undefined, { "find/a": at(0) }), "exercise/c");
});

const IDS = Object.values(TRACKS).flat();
const STEPS = IDS.filter((id) => !id.startsWith("finish"));

Deno.test("Continue reaches every open stop, whatever is done, closed, excused or skipped", async () => {
  const marks = fc.constantFrom({}, { isClosed: true }, { isExcused: true }, { workedAt: "2000" });
  const learners = fc.record({
    done: fc.shuffledSubarray(IDS),
    changes: fc.dictionary(fc.constantFrom(...STEPS), marks),
    // The learner never does these, and always moves on.
    refused: fc.subarray(STEPS),
    start: fc.constantFrom(undefined, ...IDS),
  });
  const walk = ({ done, changes, refused, start }) => {
    const stops = createStops(done, changes);
    const unseen = new Set(
      stops.filter((stop) => isStep(stop) && isAvailable(stop) && !stop.isDone),
    );
    let next = findNextStop(stops, start);
    for (let clicks = 0; next !== undefined && clicks < 4 * IDS.length; clicks++) {
      const stop = stops.find(({ id }) => id === next.id);
      assert.ok(isAvailable(stop) && !stop.isDone);
      unseen.delete(stop);
      const isRefused = refused.includes(stop.id);
      if (isStep(stop) ? !isRefused : isTrackFinished(stops, stop.track)) {
        Object.assign(stop, { isDone: true, doneAt: new Date(1e12 + clicks).toISOString() });
      }
      next = findNextStop(stops, stop.id);
      if (isRefused) stop.skipCount = (stop.skipCount ?? 0) + 1;
    }
    assert.deepEqual([...unseen].filter(({ id }) => id !== start), []);
    if (refused.length === 0) assert.equal(next, undefined);
  };
  await fc.assert(fc.property(learners, walk), { numRuns: 5_000 });
});
