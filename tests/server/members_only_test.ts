/** A site that was open, and is then closed with MEMBERS_ONLY=1. */
import assert from "node:assert/strict";
import { insertIdentity } from "@/server/accounts/credentials.ts";
import { findCohort } from "@/server/classes/cohorts.ts";
import { removeMember } from "@/tests/support/storage/remove_member.ts";
import { createInvitation, listInvitations } from "@/server/classes/staff_invitations.ts";
import { listMistakeGroups } from "@/server/practice/mistakes.ts";
import { BREAK_SOLUTIONS } from "@/server/practice/solutions.ts";
import { createRoutePath, createVisitorHeaders, makeCohort, SITE_ROUTES } from "./visitors.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "./with_fake_site.ts";

type Fields = Record<string, string>;

const PROGRAM = { slug: FAKE_EXERCISE.slug, source: "let a = 1;" };
const NEWCOMER = { name: "New", email: "new@example.org", password: "a long password" };
const [[TASK, { run: TASK_RUN }]] = Object.entries(BREAK_SOLUTIONS);
const PUZZLE = (await listMistakeGroups()).find(({ kind }) => kind !== "exercise")!;
/** A body that the routes which store something accept on an open site. */
const FIELDS = {
  ...{ ...PROGRAM, ...NEWCOMER, "roster-email": NEWCOMER.email },
  ...{ actions: TASK_RUN, number: "1", reveal: "", hash: "a".repeat(64) },
};
/** The grading service starts child processes and stores programs only in these methods. */
const GRADING_METHODS = ["makeQuestions", "replay", "replaySolution", "saveDraft", "submit"];

function post(site: FakeSite, path: string, fields: Fields, headers?: Fields): Promise<Response> {
  return site.post(path, { body: new URLSearchParams(fields), headers });
}

function cookieOf(response: Response): Fields {
  return { cookie: response.headers.getSetCookie()[0].split(";")[0] };
}

/** Signs up, and passes the exercise. */
async function signUp(site: FakeSite, name: string, code = "") {
  const fields = { ...NEWCOMER, email: `${name}@example.org`, code };
  const headers = cookieOf(await post(site, "/account/sign-up", fields));
  assert.equal((await post(site, "/api/submissions", PROGRAM, headers)).status, 303);
  const verdict = { verdict: "passed", score: 100, checks: [], hashes: {}, stats: {} };
  const { id, learnerId } = Object.assign(site.grading.all.at(-1)!, { state: "done", verdict });
  return { headers, id, learnerId };
}

async function makeToken(site: FakeSite, id: string): Promise<Fields> {
  const made = await site.services.tokens.make({ id, name: id }, "laptop");
  assert.ok("token" in made);
  return { authorization: `Bearer ${made.token}` };
}

async function openClass(site: FakeSite) {
  const cohortId = await makeCohort(site, "instructor");
  return { cohortId, code: (await findCohort(site.db, cohortId))!.join_code! };
}

/** Leaves out what signing out, revoking a token and failing to sign in may change. */
async function readTables({ db }: FakeSite): Promise<Record<string, unknown>> {
  const tables: Record<string, unknown> = {};
  for (const { name } of await db.introspection.getTables()) {
    if (["sessions", "tokens", "limits"].includes(name)) continue;
    tables[name] = await db.selectFrom(name as "learners").selectAll().execute();
  }
  tables.audit = await db.selectFrom("audit").where("action", "!=", "token.revoke").selectAll()
    .execute();
  return tables;
}

/** Sends every method to every route, as a form and as JSON. Routes that sign out come last. */
async function tryAllRoutes(
  site: FakeSite,
  { headers, id = "s1" }: { headers: Fields; id?: string },
) {
  const rank = ({ pattern }: { pattern: string }) => Number(/\/(sign-out|token)$/.test(pattern));
  for (const { pattern, methods } of SITE_ROUTES.toSorted((a, b) => rank(a) - rank(b))) {
    const filled = pattern.replace(":slug/:number", `${PUZZLE.slug}/1`).replace(":task", TASK);
    const path = createRoutePath(filled.replace(":id", id));
    for (const method of methods) {
      const json = new Blob([JSON.stringify(FIELDS)], { type: "application/json" });
      const hasBody = method === "POST" || method === "PUT";
      for (const body of hasBody ? [new URLSearchParams(FIELDS), json] : [undefined]) {
        await (await site.get(path, { method, headers, body })).body?.cancel();
      }
    }
  }
}

Deno.test("no route runs a program or stores anything for a stranger", () =>
  withFakeSite(async (site) => {
    const { db } = site;
    const [current, past] = [await openClass(site), await openClass(site)];
    const member = await signUp(site, "member", current.code);
    const account = await signUp(site, "account");
    const strangers = {
      nobody: { headers: {} },
      anonymous: { headers: await createVisitorHeaders(site, "anonymous") },
      token: { ...account, headers: await makeToken(site, account.learnerId) },
      account,
      removed: await signUp(site, "removed", current.code),
      graduate: await signUp(site, "graduate", past.code),
    };
    await removeMember(db, { ...current, ...strangers.removed }, "instructor");
    // A removed account may mark its own notice as read.
    await db.updateTable("notifications").set({ read_at: "2026-11-24T00:00:00.000Z" })
      .where("learner_id", "=", strangers.removed.learnerId).execute();
    await db.updateTable("cohorts").set({ archived_at: "2026-11-24T00:00:00.000Z" })
      .where("id", "=", past.cohortId).execute();
    for (const issuer of ["https://old.example.org", "lti:https://old.example.org"]) {
      await insertIdentity(db, {
        issuer,
        subject: "1",
        learner_id: account.learnerId,
        created_at: "",
      });
    }
    const called = new Set<string>();
    for (const name of GRADING_METHODS) {
      Object.assign(site.grading, { [name]: () => [...called.add(name)] });
    }
    Object.assign(site.services, { isMembersOnly: true });
    const before = await readTables(site);

    for (const [name, stranger] of Object.entries(strangers)) {
      await tryAllRoutes(site, stranger);
      assert.deepEqual([name, [...called], await readTables(site)], [name, [], before]);
    }

    assert.deepEqual(await db.selectFrom("tokens").selectAll().execute(), []);
    await tryAllRoutes(site, member);
    assert.deepEqual([...called].sort(), GRADING_METHODS, "the same requests work for a member");
  }));

Deno.test("a former user can sign in, read, solve a puzzle, export and delete, but not submit", () =>
  withFakeSite(async (site) => {
    const { id } = await signUp(site, "new");
    Object.assign(site.services, { isMembersOnly: true });
    const headers = cookieOf(await post(site, "/account/sign-in", NEWCOMER));

    const refusal = await post(site, "/api/submissions", PROGRAM, headers);
    assert.equal(refusal.status, 403);
    assert.match(await refusal.text(), /"members-only".*join code/);
    for (const path of ["/chapter", `/api/submissions/${id}`, "/progress/export"]) {
      const response = await site.get(path, { headers });
      assert.equal(response.status, 200, await response.text());
    }
    assert.equal((await post(site, `/find/${PUZZLE.slug}/1`, FIELDS, headers)).status, 200);
    await post(site, "/progress/delete", { words: "delete everything" }, headers);
    assert.deepEqual((await readTables(site)).learners, []);
  }));

Deno.test("a join code or a role leads into a closed site, and a passkey alone does not", () =>
  withFakeSite(async (site) => {
    const { cohortId, code } = await openClass(site);
    const former = await signUp(site, "former");
    await createInvitation(site.db, cohortId, "instructor");
    const [invitation] = await listInvitations(site.db, "cohort_id", cohortId);
    Object.assign(site.services, { isMembersOnly: true });

    const staff = await createVisitorHeaders(site, "instructor");
    await createVisitorHeaders(site, "owner");
    const link = await site.services.resetLinks.make(former.learnerId, "owner");
    const returning = cookieOf(await post(site, "/account/reset", { code: link!, deed: "enter" }));
    await post(site, "/account", { code }, returning);
    const view = cookieOf(await post(site, "/student-view", { cohort: cohortId }, staff));
    const members = {
      returning,
      student: (await signUp(site, "student", code)).headers,
      assistant: cookieOf(
        await post(site, `/account/invitation?code=${invitation!.code}`, NEWCOMER),
      ),
      testStudent: { cookie: `${staff.cookie}; ${view.cookie}` },
      staffToken: await makeToken(site, "instructor"),
    };

    for (const [name, headers] of Object.entries(members)) {
      assert.equal((await post(site, "/api/submissions", PROGRAM, headers)).status, 303, name);
    }
    for (const [sentCode, status] of [["", 403], [code, 200]]) {
      const body = JSON.stringify({
        purpose: "add",
        name: "Ada",
        code: sentCode,
        email: "new@uni.example",
      });
      const headers = { "content-type": "application/json" };
      assert.equal((await site.post("/api/passkeys/options", { body, headers })).status, status);
    }
  }));
