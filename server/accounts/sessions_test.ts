import assert from "node:assert/strict";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { listSessions } from "./session_queries.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import { createTestStorage } from "@/tests/support/storage/test_storage.ts";
import type { Database } from "@/server/db/schema.ts";
import {
  createFirstInstructorToken,
  createInstructorToken,
  readInstructorToken,
} from "./instructor_token.ts";
import { createSessionService, SESSIONS_PER_LEARNER_MAX, type SessionService } from "./sessions.ts";
import { sha256 } from "@/files/hash_files.ts";

interface SessionTest {
  readonly sessions: SessionService;
  readonly db: Database;
  readonly dataDir: string;
  nowMs: number;
}

async function withSessions(body: (context: SessionTest) => Promise<void>): Promise<void> {
  const scratch = await createTestStorage();
  const { dataDir, url } = scratch;
  const db = await openDatabase(dataDir, url);
  try {
    const sessions = await createSessionService({ db, dataDir, now: () => context.nowMs });
    const context: SessionTest = { sessions, db, dataDir, nowMs: 1_000_000 };
    await body(context);
  } finally {
    await db.destroy();
    await scratch.remove();
  }
}

function request(cookie?: string, url = "http://localhost/"): Request {
  const headers = new Headers();
  if (cookie !== undefined) headers.set("cookie", cookie.split(";")[0]);
  return new Request(url, { headers });
}

Deno.test("SessionService.newLearner() sets a cookie that identifies the new learner", () =>
  withSessions(async ({ sessions }) => {
    const { learner, cookie } = await sessions.newLearner(request());

    assert.deepEqual(await sessions.learner(request(cookie)), learner);
    assert.match(learner.name, /^[A-Z]\w+ [A-Z]\w+ \d\d$/);
    assert.match(cookie, /HttpOnly/);
    assert.match(cookie, /SameSite=Lax/);
    assert(!cookie.includes("Secure"));
  }));

Deno.test("SessionService.newLearner() makes no id that looks like a formula or an option", () =>
  withSessions(async ({ sessions }) => {
    for (let count = 0; count < 1_000; count++) {
      assert.match((await sessions.newLearner(request())).learner.id, /^\w[\w-]{19}$/);
    }
  }));

Deno.test("SessionService.newLearner() sets a secure __Host- cookie over HTTPS", () =>
  withSessions(async ({ sessions }) => {
    const url = "https://localhost/";
    const { learner, cookie } = await sessions.newLearner(request(undefined, url));

    assert.match(cookie, /^__Host-learner=.*; Secure/);
    assert.deepEqual(await sessions.learner(request(cookie, url)), learner);
  }));

Deno.test("SessionService.learner() accepts a session from before HTTPS until it ends", () =>
  withSessions(async ({ sessions, db }) => {
    await insertLearnerIfMissing(db, { id: "ada", name: "Ada", createdAt: "" });
    const newSession = { learnerId: "ada", role: "learner", means: "password" } as const;
    const cookie = await sessions.signIn(request(), newSession);
    const laterRequest = request(cookie, "https://localhost/");

    assert.match(cookie, /^session=/);
    assert.equal((await sessions.learner(laterRequest))?.id, "ada");
    assert.match(await sessions.signOut(laterRequest), /^session=; Max-Age=0/);
    assert.equal(await sessions.learner(laterRequest), undefined);
  }));

Deno.test("over HTTPS, a sibling subdomain cannot plant its own cookies in a new browser", () =>
  withSessions(async ({ sessions, dataDir }) => {
    const secure = (cookie?: string) => request(cookie, "https://localhost/");
    const findId = async (cookie: string) => (await sessions.learner(secure(cookie)))?.id;
    const guest = await sessions.newLearner(secure());
    const earlierGuest = await sessions.newLearner(request());
    const owner = await sessions.signInAsOwner(secure(), await createInstructorToken(dataDir));

    for (const cookie of [guest.cookie, owner![0]]) {
      assert.ok(await findId(cookie));
      assert.equal(await findId(cookie.replace("__Host-", "")), undefined);
      assert.equal(await findId(cookie.replaceAll("__Host-", "")), undefined);
    }
    assert.equal(await findId(earlierGuest.cookie), earlierGuest.learner.id);
  }));

Deno.test("SessionService.learner() returns nobody if the cookie is missing or forged", () =>
  withSessions(async ({ sessions }) => {
    const { cookie } = await sessions.newLearner(request());
    const forged = cookie.replace("learner%3A", "learner%3Ax");

    assert.equal(await sessions.learner(request()), undefined);
    assert.equal(await sessions.learner(request(forged)), undefined);
    assert.equal(await sessions.learner(request("learner=%")), undefined);
  }));

Deno.test("SessionService.signInAsOwner() makes a visitor an owner only if the token is right", () =>
  withSessions(async ({ sessions, dataDir }) => {
    const token = await createInstructorToken(dataDir);

    assert.equal(await sessions.signInAsOwner(request(), `${token}x`), undefined);
    assert.equal(await sessions.signInAsOwner(request(), ""), undefined);
    const cookies = await sessions.signInAsOwner(request(), ` ${token}\n`);

    const owner = await sessions.learner(request(cookies![0]));
    assert.equal(owner?.role, "owner");
    assert.equal(owner?.hasAccount, true);
  }));

Deno.test("SessionService.signInAsOwner() makes the browser's current learner the owner", () =>
  withSessions(async ({ sessions, dataDir }) => {
    const token = await createInstructorToken(dataDir);
    const { learner, cookie } = await sessions.newLearner(request());

    const [session, ...others] = (await sessions.signInAsOwner(request(cookie), token))!;

    assert.deepEqual(others, []);
    assert.equal((await sessions.learner(request(session)))?.id, learner.id);
    assert.equal(
      await sessions.learner(request(cookie)),
      undefined,
      "the old cookie opens nothing",
    );
  }));

Deno.test("SessionService.signInAsOwner() takes a token once, even from browsers that race", () =>
  withSessions(async (context) => {
    const { sessions, dataDir, db } = context;
    const first = (await createFirstInstructorToken(db, dataDir))!;
    const countSignIns = async (token: string) => {
      const attempts = Array.from({ length: 3 }, () => sessions.signInAsOwner(request(), token));
      return (await Promise.all(attempts)).filter((cookies) => cookies !== undefined).length;
    };

    context.nowMs += 100 * 24 * 3600_000;
    assert.equal(await countSignIns(first), 1);
    context.nowMs += 1_000 * 24 * 3600_000;
    assert.equal(await countSignIns(first), 0);
    assert.equal(await countSignIns(await createInstructorToken(dataDir, context.nowMs)), 1);
  }));

Deno.test("SessionService.signInAsOwner() refuses a new token after 30 minutes", () =>
  withSessions(async (context) => {
    const token = await createInstructorToken(context.dataDir, context.nowMs);

    context.nowMs += 30 * 60_000;
    assert.equal(await context.sessions.signInAsOwner(request(), token), undefined);
    context.nowMs -= 1;
    assert.notEqual(await context.sessions.signInAsOwner(request(), token), undefined);
  }));

Deno.test("an earlier release's token opens its owner's account, unless an owner can sign in", () =>
  withSessions(async ({ sessions, dataDir, db }) => {
    await Deno.writeTextFile(`${dataDir}/instructor.sha256`, await sha256("teach-old"));
    const owner = { name: "Ada", role: "owner", created_at: "", account_since: "2026" } as const;
    await db.insertInto("learners").values([{ ...owner, id: "ada" }, { ...owner, id: "ben" }])
      .execute();
    const password = { learner_id: "ben", email: "ben@example.org", hash: "", changed_at: "" };
    await db.insertInto("passwords").values(password).execute();

    assert.equal(await sessions.signInAsOwner(request(), "teach-old"), undefined);
    const otherMachine = `${dataDir}/other`;
    await Deno.mkdir(otherMachine);
    assert.equal(await createFirstInstructorToken(db, otherMachine), undefined);

    await db.deleteFrom("passwords").execute();
    const [session] = (await sessions.signInAsOwner(request(), "teach-old"))!;
    assert.equal((await sessions.learner(request(session)))?.id, "ada");
  }));

Deno.test("SessionService.signInAsOwner() returns to the owner's account after a sign-out, but not if it lost its role", () =>
  withSessions(async ({ sessions, dataDir, db }) => {
    const { learner, cookie } = await sessions.newLearner(request());
    const [session] =
      (await sessions.signInAsOwner(request(cookie), await createInstructorToken(dataDir)))!;
    await sessions.signOut(request(session));

    const [secondSession] =
      (await sessions.signInAsOwner(request(cookie), await createInstructorToken(dataDir)))!;
    await sessions.signOut(request(secondSession));
    await db.updateTable("learners").set({ role: "learner" }).execute();
    const [another] =
      (await sessions.signInAsOwner(request(cookie), await createInstructorToken(dataDir)))!;

    assert.equal((await sessions.learner(request(another)))?.role, "owner");
    assert.notEqual((await sessions.learner(request(another)))?.id, learner.id);
    const { role } = await db.selectFrom("learners").where("id", "=", learner.id)
      .select("role").executeTakeFirstOrThrow();
    assert.equal(role, "learner");
  }));

Deno.test("SessionService.signInAsOwner() opens the same account in every browser, until it has a password", () =>
  withSessions(async ({ sessions, dataDir, db }) => {
    const open = async (cookie?: string) => {
      const cookies =
        (await sessions.signInAsOwner(request(cookie), await createInstructorToken(dataDir)))!;
      return { cookies, owner: (await sessions.learner(request(cookies[0])))! };
    };
    const { owner } = await open();

    const other = await sessions.newLearner(request());
    await insertLearnerIfMissing(db, { ...other.learner, createdAt: "" });
    const draft = { slug: "raft-kv", source: "let a;", version: 1, updated_at: "2026" };
    await db.insertInto("drafts").values({ ...draft, learner_id: other.learner.id }).execute();
    const again = await open(other.cookie);
    assert.equal(again.owner.id, owner.id);
    assert.equal(again.cookies.length, 1);
    const { learner_id } = await db.selectFrom("drafts").select("learner_id")
      .executeTakeFirstOrThrow();
    assert.equal(learner_id, other.learner.id, "the guest's work waits for the question");

    const password = { learner_id: owner.id, email: "ada@example.org", hash: "", changed_at: "" };
    await db.insertInto("passwords").values(password).execute();
    const second = await open();
    assert.notEqual(second.owner.id, owner.id);
    assert.equal((await open()).owner.id, second.owner.id);
  }));

Deno.test("SessionService.learner() ends an owner's session after 12 hours, and when the token changes", () =>
  withSessions(async (context) => {
    const { sessions, dataDir } = context;
    const token = await createInstructorToken(dataDir);
    const [cookie] = (await sessions.signInAsOwner(request(), token))!;

    context.nowMs += 13 * 3600 * 1000;
    assert.equal(await sessions.learner(request(cookie)), undefined);

    context.nowMs = 1_000_000;
    assert.equal((await sessions.learner(request(cookie)))?.role, "owner");
    await createInstructorToken(dataDir);
    assert.equal(await sessions.learner(request(cookie)), undefined);
  }));

Deno.test("SessionService.signIn() starts a new session and ends the previous one", () =>
  withSessions(async ({ sessions, db }) => {
    await insertLearnerIfMissing(db, { id: "ada", name: "Ada", createdAt: "" });
    const newSession = { learnerId: "ada", role: "learner", means: "password" } as const;
    const first = await sessions.signIn(request(), newSession);

    const secondCookie = await sessions.signIn(request(first), newSession);

    assert.notEqual(first, secondCookie);
    assert.equal(await sessions.learner(request(first)), undefined);
    assert.equal((await sessions.learner(request(secondCookie)))?.name, "Ada");
  }));

Deno.test("SessionService.signOut() ends the session and deletes its cookie", () =>
  withSessions(async ({ sessions, db }) => {
    await insertLearnerIfMissing(db, { id: "ada", name: "Ada", createdAt: "" });
    const newSession = { learnerId: "ada", role: "learner", means: "password" } as const;
    const cookie = await sessions.signIn(request(), newSession);

    const after = await sessions.signOut(request(cookie));

    assert.match(after, /^session=; Max-Age=0;/);
    assert.equal(await sessions.learner(request(cookie)), undefined);
  }));

Deno.test("the database does not contain the secrets of session cookies", () =>
  withSessions(async ({ sessions, db }) => {
    await insertLearnerIfMissing(db, { id: "ada", name: "Ada", createdAt: "" });
    const newSession = { learnerId: "ada", role: "learner", means: "password" } as const;
    const cookie = await sessions.signIn(request(), newSession);

    const rows = JSON.stringify(await db.selectFrom("sessions").selectAll().execute());

    const [, secret] = cookie.split(";")[0].split("=");
    assert.equal(secret.length, 44);
    assert(!rows.includes(secret));
  }));

Deno.test("SessionService.learner() updates the time of last use at most every few minutes", () =>
  withSessions(async (context) => {
    const { sessions, db } = context;
    await insertLearnerIfMissing(db, { id: "ada", name: "Ada", createdAt: "" });
    const newSession = { learnerId: "ada", role: "learner", means: "password" } as const;
    const cookie = await sessions.signIn(request(), newSession);
    const usedMs = async () => {
      await sessions.learner(request(cookie));
      const { used_at } = await db.selectFrom("sessions").select("used_at")
        .executeTakeFirstOrThrow();
      return Date.parse(used_at);
    };

    context.nowMs += 60_000;
    assert.equal(await usedMs(), 1_000_000);
    context.nowMs += 600_000;
    assert.equal(await usedMs(), 1_660_000);
  }));

Deno.test("createInstructorToken() stores only the hash, in a file that only the owner can read", () =>
  withSessions(async ({ dataDir }) => {
    const token = await createInstructorToken(dataDir);

    const storedHash = await Deno.readTextFile(`${dataDir}/instructor.sha256`);

    assert(!storedHash.includes(token));
    assert.match(storedHash, /^[0-9a-f]{64} \d+$/);
    assert.equal((await Deno.stat(`${dataDir}/instructor.sha256`)).mode! & 0o777, 0o600);
  }));

Deno.test("createFirstInstructorToken() returns a token to only one of several concurrent callers", () =>
  withSessions(async ({ dataDir, db }) => {
    const tokens = await Promise.all(
      Array.from({ length: 5 }, () => createFirstInstructorToken(db, dataDir)),
    );

    const [token, ...others] = tokens.filter((each) => each !== undefined);
    assert.deepEqual(others, []);
    assert.equal((await readInstructorToken(dataDir))?.hash, await sha256(token));
    assert.equal(await createFirstInstructorToken(db, dataDir), undefined);
    const files = (await Array.fromAsync(Deno.readDir(dataDir))).map(({ name }) => name);
    assert.deepEqual(files.filter((name) => name.startsWith("instructor")), ["instructor.sha256"]);
  }));

Deno.test("SessionService.signIn() deletes a learner's oldest session if there are too many", () =>
  withSessions(async (context) => {
    const { sessions, db } = context;
    for (const id of ["ada", "bob"]) {
      await insertLearnerIfMissing(db, { id, name: id, createdAt: "" });
    }
    const signIn = (learnerId: string) =>
      sessions.signIn(request(), { learnerId, role: "learner", means: "password" });
    const [other, first] = [await signIn("bob"), await signIn("ada")];
    let last = first;
    for (let count = 0; count < SESSIONS_PER_LEARNER_MAX; count++) {
      context.nowMs += 1_000;
      last = await signIn("ada");
    }

    assert.equal((await listSessions(db, "ada")).length, SESSIONS_PER_LEARNER_MAX);
    assert.equal(await sessions.learner(request(first)), undefined);
    assert.equal((await sessions.learner(request(last)))?.id, "ada");
    assert.equal((await sessions.learner(request(other)))?.id, "bob");
  }));
