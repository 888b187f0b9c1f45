import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { scryptSync } from "node:crypto";
import { findLearner } from "@/server/learners/learners.ts";
import type { Database } from "@/server/db/schema.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { cheapenPasswordHashes } from "@/tests/support/cheapen_password_hashes.ts";
import { type AccountService, createAccountService } from "./accounts.ts";
import { createRateLimiter } from "@/server/http/rate_limiter.ts";
import type { Learner } from "@/server/learners/request_context.ts";

const PASSWORD = "a few plain words";
const IDENTITY = { issuer: "https://id.example", subject: "1", name: "Grace" };

async function inDatabase(body: (db: Database, accounts: AccountService) => Promise<void>) {
  const now = () => 0;
  using _hashes = cheapenPasswordHashes();
  await withDatabase((db, { dataDir }) =>
    body(db, createAccountService(db, createRateLimiter({ db, dataDir, now }), now))
  );
}

function learner(id: string, hasAccount = false): Learner {
  return { id, name: "Quiet Heron 42", role: "learner", hasAccount };
}

Deno.test("AccountService.signInWithProvider() creates an account at the first sign-in, and finds it again later", () =>
  inDatabase(async (db, accounts) => {
    await accounts.signInWithProvider(learner("ada"), IDENTITY);

    const secondSignIn = await accounts.signInWithProvider(learner("cookie"), {
      ...IDENTITY,
      name: "Other",
    });

    assert.equal("id" in secondSignIn && secondSignIn.id, "ada");
    assert.equal((await findLearner(db, "ada"))?.name, "Grace");
    assert.equal(await findLearner(db, "cookie"), undefined);
  }));

Deno.test("AccountService.signInWithProvider() keeps the old name if the provider sends no valid one", () =>
  inDatabase(async (db, accounts) => {
    await accounts.signInWithProvider(learner("ada"), { ...IDENTITY, name: undefined });
    await accounts.signInWithProvider(learner("bob"), {
      ...IDENTITY,
      subject: "2",
      name: "x".repeat(61),
    });

    assert.equal((await findLearner(db, "ada"))?.name, "Quiet Heron 42");
    assert.equal((await findLearner(db, "bob"))?.name, "Quiet Heron 42");
  }));

Deno.test("AccountService.signInWithProvider() adds a sign-in method to the current account unless another account uses it", () =>
  inDatabase(async (db, accounts) => {
    const form = { name: "Ada", code: "", email: "ada@example.org", password: PASSWORD };
    await accounts.signUp(learner("ada"), form, { ipAddress: "a" });
    await accounts.signInWithProvider(learner("ada", true), IDENTITY);

    const signedIn = await accounts.signInWithProvider(learner("cookie"), IDENTITY);
    await accounts.signUp(
      learner("bob"),
      { ...form, email: "bob@example.org" },
      { ipAddress: "a" },
    );
    const rejected = await accounts.signInWithProvider(learner("bob", true), IDENTITY);

    assert.equal("id" in signedIn && signedIn.id, "ada");
    assert.match(
      "message" in rejected ? rejected.message : "",
      /belongs to another Truthlab account/,
    );
    assert.equal((await findLearner(db, "ada"))?.name, "Ada");
  }));

Deno.test("AccountService.signIn() hashes a password again if its hash has an outdated cost", () =>
  inDatabase(async (db, accounts) => {
    const form = { name: "Ada", code: "", email: "ada@example.org", password: PASSWORD };
    await accounts.signUp(learner("ada"), form, { ipAddress: "a" });
    const salt = Buffer.from("0123456789abcdef");
    const key = scryptSync(PASSWORD, salt, 32, { N: 1024, r: 8, p: 1 });
    const oldHash = `scrypt$1024$8$1$${salt.toString("base64")}$${key.toString("base64")}`;
    await db.updateTable("passwords").set({ hash: oldHash }).execute();

    const rejected = await accounts.signIn("ada@example.org", "wrong wrong", { ipAddress: "a" });
    const hashes = async () =>
      (await db.selectFrom("passwords").select("hash").execute()).map(({ hash }) => hash);
    assert.ok("message" in rejected);
    assert.deepEqual(await hashes(), [oldHash]);
    const signedIn = await accounts.signIn("ada@example.org", PASSWORD, { ipAddress: "a" });
    assert.ok("id" in signedIn);
    assert.match((await hashes())[0], /^scrypt\$32768\$8\$3\$/);
    assert.ok("id" in await accounts.signIn("ada@example.org", PASSWORD, { ipAddress: "a" }));
  }));
