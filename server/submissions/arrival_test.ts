import assert from "node:assert/strict";
import { mock } from "node:test";
import { storeSolutionOpening } from "@/server/classes/grades/solution_openings.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { chooseSubmissionTime, CREDIT_MS_MAX, stampArrival } from "./arrival.ts";
import { COUNTED_TICKS, TICK_MS, watchEventLoop } from "./event_loop_delay.ts";

let lastDeadlineMs = Date.parse("2100-01-01T00:00:00Z");

/** Fakes a site's clocks and event loop, from a second before the end of a minute. */
function fakeSite() {
  const deadlineMs = lastDeadlineMs += 3_600_000;
  let nowMs = deadlineMs - 1_000;
  let tick = (): void => {};
  mock.method(Date, "now", () => nowMs);
  mock.method(performance, "now", () => nowMs);
  const { setInterval } = globalThis;
  Object.assign(globalThis, { setInterval: (callback: () => void) => void (tick = callback) });
  const watcher = watchEventLoop();
  Object.assign(globalThis, { setInterval });
  return {
    stall: (ms: number): void => void (nowMs += ms),
    idle(ms: number): void {
      for (const endMs = nowMs + ms; nowMs < endMs; nowMs += TICK_MS) tick();
    },
    /** Returns the time that counts for a submission, relative to the end of the minute. */
    receive(): number {
      const { atMs, creditedAtMs = atMs } = stampArrival();
      return creditedAtMs - deadlineMs;
    },
    [Symbol.dispose](): void {
      watcher[Symbol.dispose]();
      mock.restoreAll();
    },
  };
}

Deno.test("submissions that waited for a busy site are on time, and keep their order", () => {
  using site = fakeSite();
  site.stall(3_000);

  const first = site.receive();
  site.idle(2 * TICK_MS);
  site.stall(100);
  const [second, third] = [site.receive(), site.receive()];

  assert.ok(first < second && second < third && third < 0, `${[first, second, third]}`);
});

Deno.test("a slow upload gains nothing from a delay before its last byte", () => {
  using site = fakeSite();
  site.stall(3_000);
  site.idle((COUNTED_TICKS + 1) * TICK_MS);

  assert.ok(site.receive() > 2_000);
});

Deno.test("many short delays do not add up to more time", () => {
  using site = fakeSite();
  for (let count = 0; count < 20; count++) {
    site.idle(TICK_MS);
    site.stall(80);
  }

  assert.equal(site.receive(), 1_000);
});

Deno.test("a delay that began after the deadline, or is too long, helps no submission", () => {
  for (const [idleMs, stallMs] of [[1_100, 3_000], [0, 1_000 + CREDIT_MS_MAX]]) {
    using site = fakeSite();
    site.idle(idleMs);
    site.stall(stallMs);

    assert.equal(site.receive(), idleMs + stallMs - 1_000);
  }
});

Deno.test("a delay does not date a submission back to before the learner opened the solution", () =>
  withDatabase(async (db) => {
    await insertLearnerIfMissing(db, { id: "ada", name: "Ada", createdAt: "" });
    const arrival = { id: "s1", atMs: Date.now() + 60_000, creditedAtMs: Date.now() - 1 };
    await storeSolutionOpening(db, "ada", "gcounter");
    const choose = (slug: string) => chooseSubmissionTime(db, { learnerId: "ada", slug }, arrival);

    assert.equal(await choose("gcounter"), arrival.atMs);
    assert.equal(await choose("vector-clock"), arrival.creditedAtMs);
  }));
