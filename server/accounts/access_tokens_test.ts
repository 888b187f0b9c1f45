import assert from "node:assert/strict";
import { openDatabase } from "@/server/db/open_database.ts";
import { createTestStorage } from "@/tests/support/storage/test_storage.ts";
import type { Database } from "@/server/db/schema.ts";
import {
  type AccessTokenService,
  createAccessTokenService,
  TOKENS_PER_LEARNER_MAX,
} from "./access_tokens.ts";
import { TOKEN_PREFIX } from "./new_token.ts";
import { createRateLimiter } from "@/server/http/rate_limiter.ts";
import type { Learner } from "@/server/learners/request_context.ts";

const ADA = { id: "ada", name: "Quiet Heron 42", role: "learner", hasAccount: false } as const;
const BOB = { ...ADA, id: "bob", name: "Brave Owl 11" } as const;
const START_MS = Date.UTC(2026, 10, 25);

interface TokenTest {
  readonly tokens: AccessTokenService;
  readonly db: Database;
  readonly clock: { ms: number };
}

async function withTokens(body: (context: TokenTest) => Promise<void>): Promise<void> {
  const scratch = await createTestStorage();
  const db = await openDatabase(scratch.dataDir, scratch.url);
  const clock = { ms: START_MS };
  try {
    const now = () => clock.ms;
    const limits = createRateLimiter({ db, dataDir: scratch.dataDir, now });
    await body({ tokens: createAccessTokenService(db, limits, now), db, clock });
  } finally {
    await db.destroy();
    await scratch.remove();
  }
}

function createRequest(authorization?: string): Request {
  return new Request("http://localhost/api/x", {
    headers: authorization === undefined ? {} : { authorization },
  });
}

async function createToken(
  tokens: AccessTokenService,
  learner: Learner = ADA,
  name = "laptop",
): Promise<string> {
  const result = await tokens.make(learner, name);
  assert("token" in result, JSON.stringify(result));
  return result.token;
}

Deno.test("a token identifies its learner until it is revoked", () =>
  withTokens(async ({ tokens }) => {
    const token = await createToken(tokens);
    const other = await createToken(tokens, BOB);

    assert.deepEqual(await tokens.learner(createRequest(`Bearer ${token}`)), ADA);
    assert.deepEqual(await tokens.learner(createRequest(`bearer  ${other}`)), BOB);
    await tokens.revoke("bob", "laptop");
    assert.equal(await tokens.learner(createRequest(`Bearer ${other}`)), "unknown");
    assert.deepEqual(await tokens.learner(createRequest(`Bearer ${token}`)), ADA);
  }));

Deno.test("a request without a token has no learner, and an invalid token is unknown", () =>
  withTokens(async ({ tokens }) => {
    const token = await createToken(tokens);

    for (const header of [undefined, "Bearer metrics", `Basic ${token}`, token]) {
      assert.equal(await tokens.learner(createRequest(header)), undefined);
    }
    for (const header of [`Bearer ${token}x`, `Bearer ${TOKEN_PREFIX}`]) {
      assert.equal(await tokens.learner(createRequest(header)), "unknown");
    }
  }));

Deno.test("the database does not contain the token", () =>
  withTokens(async ({ tokens, db }) => {
    const token = await createToken(tokens);

    const storedTokens = JSON.stringify(await db.selectFrom("tokens").selectAll().execute());

    assert(!storedTokens.includes(token.slice(TOKEN_PREFIX.length)));
    assert.match(storedTokens, /"name":"laptop"/);
    assert(!JSON.stringify(await tokens.list("ada")).includes("hash"));
  }));

Deno.test("creating and revoking a token is logged, and revoking an unknown one is not", () =>
  withTokens(async ({ tokens, db }) => {
    await createToken(tokens);
    await tokens.revoke("bob", "laptop");
    await tokens.revoke("ada", "laptop");

    const lines = await db.selectFrom("audit").select(["action", "actor_id", "detail"])
      .orderBy("action").execute();
    assert.deepEqual(lines.map((line) => ({ ...line })), [
      { action: "token.make", actor_id: "ada", detail: "{}" },
      { action: "token.revoke", actor_id: "ada", detail: "{}" },
    ]);
  }));

Deno.test("the time of last use is updated at most once a minute", () =>
  withTokens(async ({ tokens, clock }) => {
    const request = createRequest(`Bearer ${await createToken(tokens)}`);
    const usedAt = async () => (await tokens.list("ada"))[0].usedAt;

    assert.equal(await usedAt(), null);
    await tokens.learner(request);
    clock.ms += 30_000;
    await tokens.learner(request);
    assert.equal(await usedAt(), new Date(START_MS).toISOString());
    clock.ms += 31_000;
    await tokens.learner(request);
    assert.equal(await usedAt(), new Date(START_MS + 61_000).toISOString());
  }));

Deno.test("make() rejects names that are empty, too long or taken, and too many tokens", () =>
  withTokens(async ({ tokens, clock }) => {
    for (const name of ["", "  ", "a".repeat(61)]) {
      assert.match(JSON.stringify(await tokens.make(ADA, name)), /Enter a name/);
    }
    await createToken(tokens, ADA, " my  laptop ");
    assert.match(JSON.stringify(await tokens.make(ADA, "my laptop")), /already/);
    for (let count = 1; count < TOKENS_PER_LEARNER_MAX; count++) {
      clock.ms += 60_000;
      await createToken(tokens, ADA, `machine ${count}`);
    }
    clock.ms += 60_000;
    assert.match(JSON.stringify(await tokens.make(ADA, "one more")), /Revoke one/);
    await createToken(tokens, BOB, "my laptop");
  }));

Deno.test("make() returns the time to retry if there were too many requests", () =>
  withTokens(async ({ tokens }) => {
    for (let count = 0; count < 10; count++) await tokens.make(ADA, "same");

    const refused = await tokens.make(ADA, "same");

    assert("retryAfterSeconds" in refused && refused.retryAfterSeconds! > 0);
    await createToken(tokens, BOB);
  }));
