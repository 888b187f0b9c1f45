import assert from "node:assert/strict";
import { createRateLimiter } from "@/server/http/rate_limiter.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { createLearnerLimiter, DEFAULT_LEARNER_RATES } from "./rates.ts";

Deno.test("createLearnerLimiter() limits the number of submissions a day", () =>
  withDatabase(async (db, { dataDir }) => {
    let nowMs = Date.UTC(2026, 10, 25);
    const rates = { ...DEFAULT_LEARNER_RATES, submissions: { burst: 2, perMinute: 1_000 } };
    const { countAction } = createLearnerLimiter(
      createRateLimiter({ db, dataDir, now: () => nowMs }),
      rates,
    );
    const submit = async () => {
      nowMs += 1_000;
      await countAction("submissions", "ada");
    };
    for (let count = 0; count < 60; count++) await submit();

    await assert.rejects(submit(), {
      name: "RequestError",
      status: 429,
      message: /60 .* within a day/,
    });

    await countAction("submissions", "bob");
    nowMs += 24 * 60 * 60_000;
    await submit();
  }));
