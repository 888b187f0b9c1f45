import assert from "node:assert/strict";
import { createCohort, findCohort } from "@/server/classes/cohorts.ts";
import { readCohortRevision } from "@/server/classes/grades/matrix.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { enqueueSubmission } from "./queue.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { ChangeFeed } from "./change_feed.ts";

Deno.test("ChangeFeed sends the state of a cohort at the start and after each change", () =>
  withDatabase(async (db) => {
    const settings = {
      ...{ name: "A", timeZone: "UTC", lateRule: "mark", latePercent: 10 } as const,
      ...{ hiddenNames: "all", solutionsOpen: "passed" } as const,
    };
    const id = await createCohort(db, settings, { actorId: "t", slugs: ["vector-clock"] });
    await insertLearnerIfMissing(db, { id: "ada", name: "Ada", createdAt: "" });
    const feed = new ChangeFeed({
      read: (id) => readCohortRevision(db, id),
      log: () => {},
      pollMs: 1,
    });
    const received: string[] = [];
    const ended = Promise.withResolvers<void>();
    let nextMessage = Promise.withResolvers<void>();
    feed.follow(id, (revision) => {
      received.push(revision);
      nextMessage.resolve();
    }, ended.resolve);
    await nextMessage.promise;
    nextMessage = Promise.withResolvers();

    await joinCohort(db, (await findCohort(db, id))!.join_code, "ada");
    await nextMessage.promise;
    nextMessage = Promise.withResolvers();
    const learner = { learnerId: "ada", learnerName: "Ada" };
    const submission = { id: "s1", slug: "vector-clock", source: "", createdAt: "2026" };
    await enqueueSubmission(db, { ...learner, ...submission });
    await nextMessage.promise;
    feed.close();
    await ended.promise;

    assert.equal(new Set(received).size, 3);
  }));

Deno.test("ChangeFeed.reportChange() polls immediately, and sends a value only if it has changed", async () => {
  let value = "1";
  // Longer than the test, so that no poll happens.
  const feed = new ChangeFeed({
    read: () => Promise.resolve(value),
    log: () => {},
    pollMs: 3_600_000,
  });
  const received: string[] = [];
  let nextMessage = Promise.withResolvers<void>();
  const leave = feed.follow("a", (text) => {
    received.push(text);
    nextMessage.resolve();
  }, () => {});
  await nextMessage.promise;

  nextMessage = Promise.withResolvers();
  value = "2";
  feed.reportChange();
  feed.reportChange();
  await nextMessage.promise;
  nextMessage = Promise.withResolvers();
  const leaveAgain = feed.follow("a", () => nextMessage.resolve(), () => {});
  await nextMessage.promise;

  assert.deepEqual(received, ["1", "2"]);
  leave();
  leaveAgain();
});
