import assert from "node:assert/strict";
import { createRateLimiter } from "@/server/http/rate_limiter.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { createSignInLimiter, type LimitAttempt } from "./sign_in_limiter.ts";

/** Returns how many of 300 simultaneous attempts from one address are run. */
async function countRuns(limitAttempt: LimitAttempt, result: object): Promise<number> {
  let runs = 0;
  const attempt = () => Promise.resolve((runs++, result));
  await Promise.all(
    Array.from({ length: 300 }, () => limitAttempt({ ipAddress: "192.0.2.1" }, attempt)),
  );
  return runs;
}

Deno.test("300 correct attempts at once leave room for exactly 200 wrong ones", () =>
  withDatabase(async (db, { dataDir }) => {
    const limitAttempt = createSignInLimiter(createRateLimiter({ db, dataDir, now: () => 1e12 }));

    assert.equal(await countRuns(limitAttempt, { id: "ada" }), 300);
    assert.equal(await countRuns(limitAttempt, { message: "Wrong." }), 200);
  }));

Deno.test("a hall of 300 can sign up, but sign-ups allow no more than 500 guesses", () =>
  withDatabase(async (db, { dataDir }) => {
    const limitAttempt = createSignInLimiter(createRateLimiter({ db, dataDir, now: () => 1e12 }));

    assert.equal(await countRuns(limitAttempt, { isNew: true }), 300);
    assert.equal(await countRuns(limitAttempt, { isNew: true }), 200);
  }));

Deno.test("correct passwords between wrong ones allow no further guess at an account", () =>
  withDatabase(async (db, { dataDir }) => {
    const limitAttempt = createSignInLimiter(createRateLimiter({ db, dataDir, now: () => 1e12 }));
    const attempter = { ipAddress: "192.0.2.1", account: "ada" };
    let guesses = 0;

    for (let round = 0; round < 10; round++) {
      await limitAttempt(attempter, () => Promise.resolve({ id: "ada" }));
      await limitAttempt(attempter, () => Promise.resolve({ message: `Wrong ${++guesses}.` }));
    }

    assert.equal(guesses, 5);
  }));
