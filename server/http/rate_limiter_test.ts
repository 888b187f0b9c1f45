import assert from "node:assert/strict";
import * as fc from "fast-check";
import { sql } from "kysely";
import { openDatabase } from "@/server/db/open_database.ts";
import type { Database } from "@/server/db/schema.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { isPostgres } from "@/server/db/in_transaction.ts";
import {
  countRateLimitedAttempt,
  createRateLimiter,
  deleteIdleRateLimits,
  type RateLimiter,
  rateLimitKeyOfAddress,
} from "./rate_limiter.ts";

interface LimiterTest {
  /** Two processes of one site, which share only the database and the signing key. */
  readonly processes: readonly [RateLimiter, RateLimiter];
  /** The current time, and how far the second process's clock is ahead. */
  readonly clock: { ms: number; aheadMs: number };
  readonly db: Database;
  /** Starts another process. */
  readonly open: () => RateLimiter;
}

const START_MS = Date.UTC(2026, 10, 25);

async function withProcesses(body: (context: LimiterTest) => Promise<void>): Promise<void> {
  await withDatabase(async (db, { dataDir, url }) => {
    const otherConnection = await openDatabase(dataDir, url);
    const clock = { ms: START_MS, aheadMs: 0 };
    const openLimiter = () => createRateLimiter({ db, dataDir, now: () => clock.ms });
    const now = () => clock.ms + clock.aheadMs;
    try {
      const processes = [
        openLimiter(),
        createRateLimiter({ db: otherConnection, dataDir, now }),
      ] as const;
      await body({ processes, clock, db, open: openLimiter });
    } finally {
      await otherConnection.destroy();
    }
  });
}

/** Generates rates that allow another attempt after a whole number of microseconds. */
const rates = fc.record({
  name: fc.uuid(),
  burst: fc.integer({ min: 1, max: 6 }),
  perMinute: fc.constantFrom(1, 2, 5, 6, 10, 60, 240),
});
/** Generates requests to one of two processes, each with the time since the previous request. */
const requestLists = fc.array(
  fc.record({
    process: fc.constantFrom(0, 1),
    gapMs: fc.oneof(fc.constantFrom(0, 250, 1_000, 6_000, 10_000), fc.nat(30_000)),
  }),
  { minLength: 1, maxLength: 40 },
);

Deno.test("RateLimiter.take() never exceeds its rate, even with concurrent requests", () =>
  withProcesses(async ({ processes, clock }) => {
    const property = fc.property(
      rates,
      requestLists,
      fc.nat(4_000),
      async (rate, requests, aheadMs) => {
        clock.aheadMs = aheadMs;
        const remaining = [...requests];
        const allowedAtMs: number[] = [];
        // Requests at the same time run concurrently.
        while (remaining.length > 0) {
          const next = remaining.findIndex(({ gapMs }, index) => index > 0 && gapMs > 0);
          const group = remaining.splice(0, next < 0 ? remaining.length : next);
          clock.ms += group[0].gapMs;
          const answers = group.map(({ process }) => processes[process].take(rate, "ada"));
          for (const seconds of await Promise.all(answers)) {
            if (seconds === 0) allowedAtMs.push(clock.ms);
          }
        }

        allowedAtMs.forEach((fromMs, first) => {
          allowedAtMs.slice(first).forEach((untilMs, more) => {
            const refilledCount = Math.floor(
              ((untilMs - fromMs + aheadMs) * rate.perMinute) / 60_000,
            );
            assert.ok(
              more + 1 <= rate.burst + refilledCount,
              `${more + 1} in ${untilMs - fromMs} ms`,
            );
          });
        });
      },
    );
    await fc.assert(property, { numRuns: 60 });
  }));

Deno.test("RateLimiter.take() works like a token bucket, and returns when the next token is available", () =>
  withProcesses(async ({ processes, clock }) => {
    const property = fc.property(rates, requestLists, async (rate, requests) => {
      const msPerAttempt = 60_000 / rate.perMinute;
      // The bucket's content, as the time that it takes to refill.
      let budgetMs = rate.burst * msPerAttempt;
      for (const { process, gapMs } of requests) {
        clock.ms += gapMs;
        budgetMs = Math.min(rate.burst * msPerAttempt, budgetMs + gapMs);
        const expected = budgetMs >= msPerAttempt
          ? 0
          : Math.ceil((msPerAttempt - budgetMs) / 1_000);
        if (expected === 0) budgetMs -= msPerAttempt;
        assert.equal(await processes[process].take(rate, "ada"), expected);
      }
    });
    await fc.assert(property, { numRuns: 60 });
  }));

Deno.test("RateLimiter.take() allows one burst, even if two processes ask at the same time", () =>
  withProcesses(async ({ processes }) => {
    const rate = { name: "knocking", burst: 7, perMinute: 1 };

    const attempts = Array.from(
      { length: 40 },
      (_, index) => processes[index % 2].take(rate, "ada"),
    );
    const answers = await Promise.all(attempts);

    assert.equal(answers.filter((seconds) => seconds === 0).length, 7);
    assert.deepEqual(new Set(answers), new Set([0, 60]));
  }));

Deno.test("RateLimiter.take() keeps its counts after a restart, separately for each key and name", () =>
  withProcesses(async ({ processes: [limits], open, clock }) => {
    const rate = { name: "knocking", burst: 1, perMinute: 2 };
    await limits.take(rate, "ada");

    assert.equal(await open().take(rate, "ada"), 30);
    clock.ms += 29_001;
    assert.equal(await open().take(rate, "ada"), 1);
    assert.equal(await open().take(rate, "bob"), 0);
    assert.equal(await open().take({ ...rate, name: "ringing" }, "ada"), 0);
    clock.ms += 999;
    assert.equal(await open().take(rate, "ada"), 0);
  }));

Deno.test("RateLimiter.take() answers repeated requests for a refused key without the database", () =>
  withProcesses(async ({ processes: [limits, otherLimiter], db, clock }) => {
    const rate = { name: "knocking", burst: 1, perMinute: 1 };
    await limits.take(rate, "ada");
    await limits.take(rate, "ada");
    // Delete the rows, so that only the cache can refuse the next attempts.
    await db.deleteFrom("limits").execute();

    assert.equal(await limits.take(rate, "ada"), 60);
    assert.equal(await otherLimiter.take(rate, "ada"), 0);
    clock.ms += 60_000;
    assert.equal(await limits.take(rate, "ada"), 0);
  }));

Deno.test("RateLimiter keeps few rows during a flood from many addresses, and stores no address", () =>
  withProcesses(async ({ processes, db, clock }) => {
    const rate = { name: "knocking", burst: 5, perMinute: 60 };
    let rowsMax = 0;
    for (let number = 0; number < 2_000; number++) {
      clock.ms += 10;
      await processes[number % 2].take(rate, `192.0.2.${number}`);
      if (number % 50 > 0) continue;
      rowsMax = Math.max(rowsMax, (await db.selectFrom("limits").selectAll().execute()).length);
    }
    const rows = await db.selectFrom("limits").selectAll().execute();

    // Each process deletes full buckets after a hundred requests of its own.
    assert.ok(rowsMax <= 300, `${rowsMax} rows`);
    assert.equal(JSON.stringify(rows).includes("192.0.2"), false);
    assert.match(rows[0].key, /^[\w-]{43}$/);
  }));

Deno.test("RateLimiter.take() ignores times in the future that a wrong clock has stored", () =>
  withProcesses(async ({ processes: [limits, otherLimiter], clock }) => {
    const rate = { name: "knocking", burst: 1, perMinute: 1 };
    clock.ms += 365 * 24 * 3_600_000;
    await limits.take(rate, "ada");
    clock.ms = START_MS;

    assert.equal(await otherLimiter.take(rate, "ada"), 0);
    assert.equal(await otherLimiter.take(rate, "ada"), 60);
  }));

Deno.test("RateLimiter.take() locks nobody out after the clock is set back by minutes", () =>
  withProcesses(async ({ processes: [limits], clock }) => {
    const rate = { name: "knocking", burst: 1, perMinute: 10 };
    await limits.take(rate, "ada");
    assert.equal(await limits.take(rate, "ada"), 6);

    clock.ms -= 5 * 60_000;

    assert.equal(await limits.take(rate, "ada"), 0);
    assert.equal(await limits.take(rate, "ada"), 6);
  }));

const ATTEMPT = { key: "ada", nowUs: 1_000, attemptUs: 10, burstUs: 20 };

/** Returns SQLite's `synchronous` setting: 2 means that a commit waits for the disk. */
async function readSynchronous(db: Database): Promise<unknown> {
  const { rows } = await sql<{ synchronous: number }>`pragma synchronous`.execute(db);
  return rows[0].synchronous;
}

Deno.test("countRateLimitedAttempt() restores SQLite's synchronous mode, even after an error", () =>
  withDatabase(async (db) => {
    if (isPostgres(db)) return;
    assert.equal(await readSynchronous(db), 2);

    await Promise.all([
      countRateLimitedAttempt(db, ATTEMPT),
      countRateLimitedAttempt(db, ATTEMPT),
      deleteIdleRateLimits(db, { nowUs: 0, max: 9 }),
    ]);
    assert.equal(await readSynchronous(db), 2);

    await db.schema.dropTable("limits").execute();
    await assert.rejects(countRateLimitedAttempt(db, ATTEMPT));
    assert.equal(await readSynchronous(db), 2);
  }));

Deno.test("countRateLimitedAttempt() uses an unlogged table in PostgreSQL", () =>
  withDatabase(async (db) => {
    if (!isPostgres(db)) return;
    const { rows } = await sql`select relpersistence from pg_class where relname = 'limits'`
      .execute(db);

    assert.deepEqual(rows, [{ relpersistence: "u" }]);
  }));

Deno.test("deleteIdleRateLimits() deletes a limited number of full buckets, the oldest first", () =>
  withDatabase(async (db) => {
    for (const [index, key] of ["ada", "bob", "eve", "joe"].entries()) {
      await countRateLimitedAttempt(db, { ...ATTEMPT, key, nowUs: 1_000 + index });
    }

    await deleteIdleRateLimits(db, { nowUs: 1_012, max: 2 });

    const remainingKeys = await db.selectFrom("limits").select("key").orderBy("key").execute();
    assert.deepEqual(remainingKeys.map(({ key }) => key), ["eve", "joe"]);
    await deleteIdleRateLimits(db, { nowUs: 1_012, max: 2 });
    assert.equal((await db.selectFrom("limits").select("key").execute()).length, 1);
  }));

Deno.test("rateLimitKeyOfAddress() counts all addresses of one IPv6 network as one", () => {
  const addresses = [
    "2001:db8:1:2::1",
    "2001:0DB8:1:2:ffff:ffff:ffff:ffff",
    "2001:db8:1:2::1%eth0",
  ];

  assert.deepEqual(addresses.map(rateLimitKeyOfAddress), Array(3).fill("2001:db8:1:2::/64"));
  assert.equal(rateLimitKeyOfAddress("2001:db8:1:3::1"), "2001:db8:1:3::/64");
  assert.equal(rateLimitKeyOfAddress("2001:db8::1"), "2001:db8:0:0::/64");
  assert.equal(rateLimitKeyOfAddress("::1"), "0:0:0:0::/64");
  assert.equal(rateLimitKeyOfAddress("1:2:3:4:5:6:7:8"), "1:2:3:4::/64");
});

Deno.test("rateLimitKeyOfAddress() keeps IPv4 addresses, in any notation", () => {
  assert.equal(rateLimitKeyOfAddress("192.0.2.1"), "192.0.2.1");
  assert.equal(rateLimitKeyOfAddress("::ffff:192.0.2.1"), "192.0.2.1");
  assert.equal(rateLimitKeyOfAddress("::ffff:c000:201"), "192.0.2.1");
});

Deno.test("rateLimitKeyOfAddress() returns invalid addresses unchanged", () => {
  for (const text of ["", "unknown", "a]b", "192.0.2.1:80", "[::1]:80"]) {
    assert.equal(rateLimitKeyOfAddress(text), text);
  }
});
