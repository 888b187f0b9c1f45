import assert from "node:assert/strict";
import { type Role, ROLES } from "../roles.ts";
import { storeInstructor } from "@/server/classes/cohort_instructors.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { recordAudit } from "@/server/audit/audit.ts";
import { changeRole } from "./account_queries.ts";
import { insertIdentity, listAccountsByEmail, storePassword } from "./credentials.ts";
import { insertLearnerIfMissing, promoteToAccount } from "@/server/learners/learners.ts";
import { insertSession } from "./session_queries.ts";
import type { Database } from "@/server/db/schema.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import {
  canManageAccount,
  createResetLinkService,
  RESET_LINK_HOURS,
  type ResetLinkService,
} from "./reset_links.ts";

const EXERCISE = { slug: "x", solutionsOpen: "never", dueAt: null } as const;
const START = "2026-11-25T00:00:00.000Z";
const START_MS = Date.parse(START);
const NEW_CREDENTIALS = { email: "ada@example.org", hash: "new" };

interface LinkTest {
  readonly db: Database;
  readonly links: ResetLinkService;
  readonly clock: { ms: number };
  /** The secret of a link for Ada that an instructor has created. */
  readonly secret: string;
}

async function createAccount(db: Database, id: string, role: Role = "learner"): Promise<void> {
  await insertLearnerIfMissing(db, { id, name: `Name of ${id}`, createdAt: START });
  await promoteToAccount(db, id, { since: START, role });
}

async function withLink(body: (context: LinkTest) => Promise<void>): Promise<void> {
  await withDatabase(async (db) => {
    const clock = { ms: START_MS };
    const links = createResetLinkService(db, () => clock.ms);
    await createAccount(db, "ada");
    await createAccount(db, "ina", "instructor");
    await storeInstructor(db, await joinClass(db, "ada", EXERCISE), "ina");
    const secret = await links.make("ada", "ina");
    await body({ db, links, clock, secret: secret! });
  });
}

/** Uses the link. Returns the id of the learner who is signed in, or "no". */
async function useLink(
  { links, secret }: LinkTest,
  credentials?: typeof NEW_CREDENTIALS,
): Promise<string> {
  const result = await links.use(secret, credentials);
  return "id" in result ? result.id : "no";
}

async function auditOf(db: Database): Promise<string[]> {
  const lines = await db.selectFrom("audit").where("action", "like", "reset.%").selectAll().orderBy(
    "id",
  ).execute();
  return lines.map(({ actor_id, action, subject, detail }) =>
    [actor_id, action, subject, detail].join(" ")
  );
}

Deno.test("a reset link works once, sets the password and ends all sessions of the account", () =>
  withLink(async (context) => {
    const { db } = context;
    await createAccount(db, "bob");
    for (const [id_hash, learner_id] of [["1", "ada"], ["2", "ada"], ["3", "bob"]]) {
      const times = { created_at: START, used_at: START, expires_at: "2027" };
      const commonFields = { means: "password", browser: "", token_hash: null } as const;
      await insertSession(db, { id_hash, learner_id, ...times, ...commonFields }, 9);
    }

    assert.equal(await useLink(context, NEW_CREDENTIALS), "ada");
    assert.equal(await useLink(context, NEW_CREDENTIALS), "no");

    assert.equal((await listAccountsByEmail(db, "ada@example.org"))[0].id, "ada");
    const sessions = await db.selectFrom("sessions").select("id_hash").execute();
    assert.deepEqual(sessions.map(({ id_hash }) => id_hash), ["3"]);
    assert.deepEqual(await auditOf(db), [
      "ina reset.make ada {}",
      `ada reset.use ada {"made by":"ina","password":"new"}`,
    ]);
  }));

Deno.test("a reset link without a new password keeps the old one", () =>
  withLink(async (context) => {
    const { db } = context;
    const row = { learner_id: "ada", email: "ada@example.org", hash: "old", changed_at: START };
    await db.insertInto("passwords").values(row).execute();

    assert.equal(await useLink(context), "ada");

    assert.equal((await listAccountsByEmail(db, "ada@example.org"))[0].hash, "old");
    assert.match((await auditOf(db))[1], /"password":"kept"/);
  }));

Deno.test("findAccount() does not use up the link", () =>
  withLink(async (context) => {
    for (let time = 0; time < 3; time++) {
      const holder = await context.links.findAccount(` ${context.secret} `);
      assert.equal("id" in holder && holder.name, "Name of ada");
    }

    assert.equal((await auditOf(context.db)).length, 1);
    assert.equal(await useLink(context), "ada");
  }));

Deno.test("a link expires after a day, when it is revoked, and when there is a newer one", () =>
  withLink(async (context) => {
    const { links, clock, db } = context;
    clock.ms = START_MS + RESET_LINK_HOURS * 3_600_000 - 1;
    assert.equal((await links.find("ada"))?.authorName, "Name of ina");
    assert.equal("id" in await links.findAccount(context.secret), true);
    clock.ms++;
    assert.equal(await links.find("ada"), undefined);
    assert.equal(await useLink(context), "no");

    const secondLink = { ...context, secret: (await links.make("ada", "ina"))! };
    const third = { ...context, secret: (await links.make("ada", "ina"))! };
    assert.equal(await useLink(secondLink), "no");
    await links.revoke("ada", "ina");
    assert.equal(await useLink(third), "no");
    await links.revoke("ada", "ina");
    assert.deepEqual((await auditOf(db)).map((line) => line.split(" ")[1]), [
      "reset.make",
      "reset.make",
      "reset.make",
      "reset.revoke",
    ]);
  }));

Deno.test("all invalid links get the same error message", () =>
  withLink(async ({ links, clock, secret }) => {
    const refusals = [
      await links.findAccount("x"),
      await links.use("x"),
      await links.use("x", NEW_CREDENTIALS),
    ];
    clock.ms += RESET_LINK_HOURS * 3_600_000;
    refusals.push(await links.findAccount(secret), await links.use(secret));

    assert.equal(new Set(refusals.map((refusal) => JSON.stringify(refusal))).size, 1);
    assert.match(JSON.stringify(refusals[0]), /no longer valid/);
  }));

Deno.test("the database does not contain the link's secret", () =>
  withLink(async ({ db, secret }) => {
    assert.match(secret, /^[\w-]{32}$/);
    for (const table of ["reset_links", "audit"] as const) {
      const storedRows = JSON.stringify(await db.selectFrom(table).selectAll().execute());
      assert.match(storedRows, /ada/);
      assert(!storedRows.includes(secret), table);
    }
  }));

Deno.test("if a link is used several times at once, only one attempt succeeds", () =>
  withLink(async (context) => {
    const results = await Promise.all([
      useLink(context, NEW_CREDENTIALS),
      useLink(context),
      useLink(context, NEW_CREDENTIALS),
    ]);

    assert.deepEqual(results.sort(), ["ada", "no", "no"]);
  }));

Deno.test("a link stops working if its author may no longer manage the account", () =>
  withLink(async (context) => {
    const { db } = context;
    const setRole = (id: string, role: Role) =>
      db.updateTable("learners").set({ role }).where("id", "=", id).execute();

    await setRole("ada", "owner");
    assert.equal(await useLink(context), "no");
    await setRole("ada", "learner");
    await setRole("ina", "assistant");
    assert.equal(await useLink(context), "no");
    await setRole("ina", "instructor");
    assert.equal(await useLink(context), "ada");
  }));

Deno.test("make() creates no link for unknown or anonymous learners", () =>
  withLink(async ({ db, links }) => {
    await insertLearnerIfMissing(db, { id: "cookie", name: "x", createdAt: START });

    assert.equal(await links.make("cookie", "ina"), undefined);
    assert.equal(await links.make("nobody", "ina"), undefined);
    assert.equal((await auditOf(db)).length, 1);
  }));

Deno.test("canManageAccount() lets owners manage everyone, and instructors only learners", () => {
  const pairs = ROLES.flatMap((helper) => ROLES.map((other) => [helper, other] as const));

  const allowedPairs = pairs.filter(([helper, other]) => canManageAccount(helper, other));

  assert.deepEqual(allowedPairs, [
    ["instructor", "learner"],
    ...ROLES.map((other) => ["owner", other] as const),
  ]);
});

const PASSWORD = { learner_id: "ada", email: "ada@example.org", hash: "", changed_at: START };

const EVENTS_THAT_END_A_LINK: Record<string, (test: LinkTest) => Promise<unknown>> = {
  "the password changes": ({ db }) => storePassword(db, PASSWORD),
  "its creator leaves the class": ({ db }) => db.deleteFrom("cohort_instructors").execute(),
  "the learner joins a class of somebody else": ({ db }) => joinClass(db, "ada", EXERCISE),
  "its creator's account is reset": async ({ db, links }) => {
    await createAccount(db, "oz", "owner");
    await links.use((await links.make("ina", "oz"))!);
  },
};

for (const [name, happen] of Object.entries(EVENTS_THAT_END_A_LINK)) {
  Deno.test(`a reset link ends when ${name}`, () =>
    withLink(async (test) => {
      await happen(test);

      assert.equal(await useLink(test), "no");
    }));
}

Deno.test("an owner's reset link ends when the account gets a new role", () =>
  withLink(async (test) => {
    const { db, links } = test;
    await createAccount(db, "oz", "owner");
    await storePassword(db, PASSWORD);
    const secret = (await links.make("ada", "oz"))!;

    await changeRole(db, { learnerId: "ada", role: "owner", actorId: "oz" });

    assert.equal(await useLink({ ...test, secret }), "no");
  }));

for (const credentials of [undefined, NEW_CREDENTIALS]) {
  const name = credentials ? "with a new password ends tokens and passkeys" : "ends tokens";
  Deno.test(`a reset ${name}, but only those of its account`, () =>
    withLink(async (test) => {
      const { db } = test;
      for (const learner_id of ["ada", "ina"]) {
        const row = { learner_id, name: "laptop", created_at: START };
        await db.insertInto("tokens").values({ ...row, hash: learner_id }).execute();
        await db.insertInto("passkeys")
          .values({ ...row, id: learner_id, public_key: "", counter: 0 }).execute();
      }
      const listOwners = async (table: "tokens" | "passkeys") =>
        (await db.selectFrom(table).select("learner_id").execute()).map((row) => row.learner_id)
          .sort();

      await useLink(test, credentials);

      assert.deepEqual(await listOwners("tokens"), ["ina"]);
      assert.deepEqual(await listOwners("passkeys"), credentials ? ["ina"] : ["ada", "ina"]);
    }));
}

Deno.test("a reset keeps the sign-in that made the account, and added ones only on request", () =>
  withLink(async ({ db, links }) => {
    for (const [subject, created_at] of [["first", START], ["own", "2027"], ["intruder", "2028"]]) {
      await insertIdentity(db, { issuer: "lti:a", subject, learner_id: "ada", created_at });
    }
    const reset = async () => {
      const credentials = { ...NEW_CREDENTIALS, keptIdentities: ["2027"] };
      await links.use((await links.make("ada", "ina"))!, credentials);
      const rows = await db.selectFrom("identities").select("subject").orderBy("subject").execute();
      return rows.map(({ subject }) => subject);
    };

    assert.deepEqual(await reset(), ["first", "own"]);
    await recordAudit(db, { actorId: "ada", action: "account.connect", subject: "ada" });
    assert.deepEqual(await reset(), ["own"]);
  }));
