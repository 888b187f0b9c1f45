import assert from "node:assert/strict";
import { openDatabase } from "@/server/db/open_database.ts";
import { createTestStorage } from "@/tests/support/storage/test_storage.ts";
import { enqueueSubmission, leaseSubmission, storeVerdict } from "./queue.ts";
import type { Database } from "@/server/db/schema.ts";
import type { SubmissionProgress } from "@/lib/submission_progress.ts";
import { SubmissionProgressHub } from "./submission_progress_hub.ts";

interface HubTest {
  readonly db: Database;
  readonly hub: SubmissionProgressHub;
  submit(id: string, learnerId: string): Promise<void>;
  /** Returns what a subscriber has received so far, and a promise of the next message. */
  follow(id: string): TestSubscriber;
}

interface TestSubscriber {
  readonly received: SubmissionProgress[];
  /** Resolves when a message with these properties has arrived. */
  until(isExpected: (progress: SubmissionProgress) => boolean): Promise<void>;
  readonly ended: Promise<void>;
  leave(): void;
}

async function withHub(
  body: (context: HubTest) => Promise<void>,
  pollMs?: number,
): Promise<void> {
  const scratch = await createTestStorage();
  const db = await openDatabase(scratch.dataDir, scratch.url);
  const hub = new SubmissionProgressHub({
    db,
    log: (line) => assert.fail(JSON.stringify(line)),
    pollMs,
  });
  const submit = (id: string, learnerId: string) =>
    enqueueSubmission(db, { id, learnerId, learnerName: "", slug: "x", source: id, createdAt: "" });
  const follow = (id: string): TestSubscriber => {
    const received: SubmissionProgress[] = [];
    let checkReceived = () => {};
    const { promise: ended, resolve: end } = Promise.withResolvers<void>();
    const leave = hub.follow(id, (progress) => {
      received.push(progress);
      checkReceived();
    }, end);
    const until = (isExpected: (progress: SubmissionProgress) => boolean) =>
      new Promise<void>((resolve) => {
        checkReceived = () => received.some(isExpected) && resolve();
        checkReceived();
      });
    return { received, until, ended, leave };
  };
  try {
    await body({ db, hub, submit, follow });
  } finally {
    hub.close();
    await db.destroy();
    await scratch.remove();
  }
}

const VERDICT = { verdict: "passed", score: 1, json: "{}", createdAt: "" } as const;
const lease = { workerId: "w", nowMs: 0, untilMs: 1e15 };

Deno.test("SubmissionProgressHub.follow() reports the place in the queue, the finished checks, and the end", () =>
  withHub(async ({ db, hub, submit, follow }) => {
    await submit("s1", "ada");
    await submit("s2", "bob");
    const subscriber = follow("s2");

    await subscriber.until(({ place }) => place === 2);
    await leaseSubmission(db, lease);
    hub.reportChange();
    await subscriber.until(({ place }) => place === 1);
    await storeVerdict(db, "s1", "w", VERDICT);
    await leaseSubmission(db, lease);
    hub.report("s2", { checks: { done: 1, all: 3 } });
    await subscriber.until(({ checks }) => checks?.done === 1);
    const failed = { name: "a", promise: "A." };
    hub.report("s2", { checks: { done: 2, all: 3 }, failed });
    await subscriber.until((progress) => progress.failed?.name === "a");
    await storeVerdict(db, "s2", "w", VERDICT);
    hub.forget("s2");
    await subscriber.until(({ state }) => state === "done");

    assert.deepEqual(subscriber.received, [
      { state: "queued", place: 2 },
      { state: "queued", place: 1 },
      { state: "running", checks: { done: 1, all: 3 } },
      { state: "running", checks: { done: 2, all: 3 }, failed },
      { state: "done" },
    ]);
    // Poll only when triggered: a poll between two steps would report additional states.
  }, 3_600_000));

Deno.test("SubmissionProgressHub.follow() receives events of other processes", () =>
  withHub(async ({ db, submit, follow }) => {
    await submit("s1", "ada");
    const subscriber = follow("s1");
    await subscriber.until(({ state }) => state === "queued");

    // This process is not notified, so it must poll.
    await leaseSubmission(db, lease);
    await subscriber.until(({ state }) => state === "running");
    await storeVerdict(db, "s1", "w", VERDICT);
    await subscriber.until(({ state }) => state === "done");
  }));

Deno.test("SubmissionProgressHub.follow() sends the current state to late subscribers, and nothing after they leave", () =>
  withHub(async ({ hub, submit, follow }) => {
    await submit("s1", "ada");
    const first = follow("s1");
    await first.until(({ place }) => place === 1);
    const lateSubscriber = follow("s1");
    await lateSubscriber.until(({ place }) => place === 1);
    first.leave();
    lateSubscriber.leave();

    assert.equal(hub.size, 0);
  }));

Deno.test("SubmissionProgressHub queries the database once for all subscribers", () =>
  withHub(async ({ db, hub, submit, follow }) => {
    await submit("s1", "ada");
    const queries: string[] = [];
    const countedHub = new SubmissionProgressHub({
      db: new Proxy(db, {
        get(target, name) {
          if (name === "selectFrom") queries.push("select");
          return Reflect.get(target, name).bind?.(target) ?? Reflect.get(target, name);
        },
      }),
      log: () => {},
    });
    const { promise, resolve } = Promise.withResolvers<void>();
    let receivedCount = 0;
    for (let index = 0; index < 200; index++) {
      countedHub.follow("s1", () => ++receivedCount === 200 && resolve(), () => {});
    }
    await promise;
    countedHub.close();

    assert.equal(queries.length, 1);
    assert.equal(hub.size, 0);
    follow("s1").leave();
  }));

Deno.test("SubmissionProgressHub.close() ends all subscriptions, including later ones", () =>
  withHub(async ({ hub, submit, follow }) => {
    await submit("s1", "ada");
    const before = follow("s1");

    hub.close();

    await before.ended;
    await follow("s1").ended;
  }));
