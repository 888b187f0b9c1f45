import assert from "node:assert/strict";
import { addToken } from "./access_tokens.ts";
import { createCohort, findCohort } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { insertLearnerIfMissing, promoteToAccount } from "@/server/learners/learners.ts";
import { storeDraft } from "@/tests/support/storage/store_draft.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { createRateLimiter } from "@/server/http/rate_limiter.ts";
import { createAnonymousLearnerLimiter } from "./anonymous_learner_limiter.ts";

const NOW_MS = Date.UTC(2026, 10, 25);
const YOUNG = "2026-01-01T00:00:00.000Z";
const OLD = "2025-01-01T00:00:00.000Z";
const now = () => NOW_MS;

Deno.test("AnonymousLearnerLimiter.take() limits the number of new learners from one network", () =>
  withDatabase(async (db, { dataDir }) => {
    const rateLimiter = createRateLimiter({ db, dataDir, now });
    const limiter = createAnonymousLearnerLimiter({
      db,
      limits: rateLimiter,
      now,
      rate: { burst: 3, perMinute: 1 },
    });

    for (const part of ["1", "2", "3"]) assert.equal(await limiter.take(`2001:db8::${part}`), 0);

    assert.equal(await limiter.take("2001:db8::4"), 60);
    assert.equal(await limiter.take("192.0.2.1"), 0);
  }));

Deno.test("AnonymousLearnerLimiter.take() deletes only expired learners without an account or cohort", () =>
  withDatabase(async (db, { dataDir }) => {
    const rateLimiter = createRateLimiter({ db, dataDir, now });
    for (const id of ["old", "member", "account", "token"]) {
      await insertLearnerIfMissing(db, { id, name: id, createdAt: OLD });
    }
    await insertLearnerIfMissing(db, { id: "young", name: "young", createdAt: YOUNG });
    for (const learnerId of ["old", "young"]) {
      await storeDraft(db, { learnerId, slug: "x", source: "a", updatedAt: OLD });
    }
    const rules = { lateRule: "mark", hiddenNames: "all", solutionsOpen: "passed" } as const;
    const settings = { name: "A", timeZone: "Europe/Berlin", latePercent: 0, ...rules };
    const cohort = await createCohort(db, settings, { actorId: "account", slugs: [] });
    await joinCohort(db, (await findCohort(db, cohort))!.join_code, "member");
    await promoteToAccount(db, "account", { since: OLD });
    await addToken(db, { hash: "h", learnerId: "token", name: "t", createdAt: OLD }, 1);

    await createAnonymousLearnerLimiter({ db, limits: rateLimiter, now }).take("192.0.2.1");

    const remainingLearners = await db.selectFrom("learners").select("id").orderBy("id").execute();
    assert.deepEqual(remainingLearners.map(({ id }) => id), [
      "account",
      "member",
      "token",
      "young",
    ]);
    const drafts = await db.selectFrom("drafts").select("learner_id").execute();
    assert.deepEqual(drafts.map((draft) => draft.learner_id), ["young"]);
  }));

Deno.test("AnonymousLearnerLimiter.take() allows the request if the disk is full", () =>
  withDatabase(async (db) => {
    const failing = (error: unknown) => ({ take: () => Promise.reject(error) });
    const diskFull = { code: "ERR_SQLITE_ERROR", errcode: 13 };
    const take = (error: unknown) =>
      createAnonymousLearnerLimiter({ db, limits: failing(error), now }).take("192.0.2.1");

    assert.equal(await take(diskFull), 0);
    await assert.rejects(take(new Error("a bug")), /a bug/);
  }));
