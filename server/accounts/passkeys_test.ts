import assert from "node:assert/strict";
import { insertLearnerIfMissing, promoteToAccount } from "@/server/learners/learners.ts";
import { createPasskeyService, findPasskey, insertPasskey } from "./passkeys.ts";
import { makeAuthenticator } from "@/tests/server/make_authenticator.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";

const CREATED_AT = "2026-11-25T00:00:00.000Z";
const SITE = { origin: "https://truthlab.example", domain: "truthlab.example" };
const ADA = { id: "ada", name: "Ada", role: "learner", hasAccount: false } as const;

/** Invalid values that a client may send. */
const INVALID_VALUES: readonly unknown[] = [
  null,
  {},
  [],
  { id: 7 },
  { id: "key", rawId: "key", type: "public-key", response: {} },
  { id: "key", response: { clientDataJSON: "e30", authenticatorData: "AA", signature: "AA" } },
  { id: "key", rawId: "key", type: "public-key", response: { attestationObject: "oA" } },
];

Deno.test("Passkeys rejects invalid responses, and creates no account for them", () =>
  withDatabase(async (db) => {
    const passkeys = createPasskeyService(db);
    await insertLearnerIfMissing(db, { id: "eve", name: "Eve", createdAt: CREATED_AT });
    await promoteToAccount(db, "eve", { since: CREATED_AT });
    const row = {
      learner_id: "eve",
      name: "x",
      public_key: "oA",
      counter: 0,
      created_at: CREATED_AT,
    };
    await insertPasskey(db, { id: "key", ...row, used_at: null });

    for (const response of INVALID_VALUES) {
      const answer = { response, challenge: "AAAA", site: SITE };
      assert.ok("message" in await passkeys.signIn(answer), JSON.stringify(response));
      assert.ok("message" in await passkeys.add(ADA, answer, "x"), JSON.stringify(response));
    }

    const learners = await db.selectFrom("learners").select("id").execute();
    assert.deepEqual(learners.map(({ id }) => id), ["eve"]);
    assert.equal((await findPasskey(db, "key"))?.passkey.used_at, null);
  }));

Deno.test("Passkeys.add() requires a signed-in learner to add a passkey to an existing account", () =>
  withDatabase(async (db) => {
    await insertLearnerIfMissing(db, { id: "ada", name: "Ada", createdAt: CREATED_AT });
    await promoteToAccount(db, "ada", { since: CREATED_AT });

    const answer = { response: {}, challenge: "AAAA", site: SITE };
    const result = await createPasskeyService(db).add(ADA, answer, "x");

    assert.match("message" in result ? result.message : "", /Please try again/);
  }));

Deno.test("Passkeys.add() rejects keys whose id is too long for the index", () =>
  withDatabase(async (db) => {
    const passkeys = createPasskeyService(db);
    const add = async (learnerId: string, idBytes: number) => {
      const { challenge } = await passkeys.createRegistrationOptions(
        { id: learnerId, name: "Ada" },
        SITE,
      );
      const device = await makeAuthenticator(SITE.origin, idBytes);
      const answer = { response: await device.create({ challenge }), challenge, site: SITE };
      return await passkeys.add({ ...ADA, id: learnerId }, answer, "x");
    };

    assert.deepEqual(await add("ada", 1_023), { id: "ada", role: "learner" });
    assert.ok("message" in await add("eve", 1_024));
    assert.ok("message" in await add("eve", 60_000));
  }));

Deno.test("Passkeys.add() keeps at most 20 keys for an account", () =>
  withDatabase(async (db) => {
    const passkeys = createPasskeyService(db);
    const add = async (hasAccount: boolean) => {
      const { challenge } = await passkeys.createRegistrationOptions(ADA, SITE);
      const response = await (await makeAuthenticator(SITE.origin)).create({ challenge });
      return await passkeys.add({ ...ADA, hasAccount }, { response, challenge, site: SITE }, "x");
    };

    for (let count = 0; count < 20; count++) assert.ok("id" in await add(count > 0));

    assert.match(JSON.stringify(await add(true)), /at most 20 passkeys/);
  }));

Deno.test("Passkeys requests discoverable keys for the site's domain, with user verification", () =>
  withDatabase(async (db) => {
    const passkeys = createPasskeyService(db);

    const addOptions = await passkeys.createRegistrationOptions(ADA, SITE);
    const signInOptions = await passkeys.createSignInOptions(SITE);

    assert.equal(addOptions.rp.id, SITE.domain);
    assert.equal(addOptions.authenticatorSelection?.residentKey, "required");
    assert.equal(addOptions.authenticatorSelection?.userVerification, "required");
    assert.equal(signInOptions.userVerification, "required");
    assert.deepEqual(signInOptions.allowCredentials ?? [], [], "it tells nobody who has which key");
    assert.notEqual(addOptions.challenge, signInOptions.challenge);
    // WebAuthn Level 3 recommends five to ten minutes (section 15.1).
    for (const { timeout = 0 } of [addOptions, signInOptions]) {
      assert.ok(timeout >= 300_000 && timeout <= 600_000, `${timeout} ms`);
    }
  }));
