/** The guards of connecting accounts. `tests/terms` checks the work and grades that result. */
import assert from "node:assert/strict";
import { removeMember } from "@/tests/support/storage/remove_member.ts";
import { listAudit } from "@/server/audit/audit.ts";
import { findCohort } from "@/server/classes/cohorts.ts";
import { listPeople } from "@/server/classes/roster/list_people.ts";
import { importRoster } from "@/server/classes/roster/roster.ts";
import { createTicketService } from "@/server/http/tickets.ts";
import { LAUNCH_TICKET_PURPOSE } from "@/server/lti/OpenInWindowPage.tsx";
import { type Browser, createBrowser, type Page } from "@/tests/platform/create_browser.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { enterTestCourse } from "@/tests/support/storage/enter_test_course.ts";
import { confirmClaims } from "@/tests/support/storage/confirm_claims.ts";

const SITE = "http://localhost:8000";
const COURSE = { title: "Autumn", slug: FAKE_EXERCISE.slug };
const SIGN_IN = { email: "ada@home.example", password: "correct horse battery" };

/** A class from a platform, in which "dragon" has joined with the code and a password. */
interface Scene extends FakeSite {
  readonly cohortId: string;
  readonly dragonId: string;
  /** The browser in which "dragon" signed up. */
  readonly browser: Browser;
  newBrowser(): Browser;
  /** Ends a launch from the platform, as the button in its frame does. */
  arrive(browser: Browser, learnerId: string): Promise<Page>;
}

function send(browser: Browser, path: string, fields: Record<string, string>): Promise<Response> {
  return browser.fetch(SITE + path, { method: "POST", body: new URLSearchParams(fields) });
}

function inScene(body: (scene: Scene) => Promise<void>): Promise<void> {
  return withFakeSite(async (site) => {
    const { db } = site;
    const newBrowser = () =>
      createBrowser(async (request) => {
        const { url, method, headers } = request;
        const body = method === "POST" ? await request.text() : undefined;
        return await site.get(url.replace(SITE, ""), { method, headers, body });
      });
    const tickets = await createTicketService({ ...site, isSecure: () => false });
    const cohortId = await enterTestCourse(db, { ...COURSE, learnerId: "eve", role: "instructor" });
    const browser = newBrowser();
    const code = (await findCohort(db, cohortId))!.join_code;
    await send(browser, "/account/sign-up", { code, name: "dragon", ...SIGN_IN });
    const { id: dragonId } = await db.selectFrom("learners").where("name", "=", "dragon")
      .select("id").executeTakeFirstOrThrow();
    const arrive = async (browser: Browser, learnerId: string) => {
      await enterTestCourse(db, { ...COURSE, learnerId, role: "learner" });
      const admission = { learner: learnerId, to: "/progress" };
      const ticket = await tickets.issueText(LAUNCH_TICKET_PURPOSE, admission);
      const { headers } = await send(browser, "/lti/open", { ticket });
      return await browser.visit(SITE + headers.get("location"));
    };
    await body({ ...site, cohortId, dragonId, browser, newBrowser, arrive });
  });
}

async function listNames({ db, cohortId }: Scene): Promise<string[]> {
  return (await listPeople(db, cohortId)).map(({ name }) => name);
}

function enterPassword(browser: Browser, page: Page, fields = SIGN_IN): Promise<Page> {
  return browser.submit(page, { button: "Continue", fields });
}

Deno.test("a learner connects two accounts after the password and a confirmation", () =>
  inScene(async (scene) => {
    const { db, browser, cohortId, dragonId } = scene;
    const otherBrowser = scene.newBrowser();
    await send(otherBrowser, "/account/sign-in", SIGN_IN);
    const offer = await scene.arrive(browser, "Ada");
    const row = { created_at: "", used_at: null };
    for (const learner_id of ["Ada", dragonId]) {
      await db.insertInto("tokens").values({ ...row, learner_id, hash: learner_id, name: "laptop" })
        .execute();
    }
    const mark = { id: "1", cohort_id: cohortId, slug: COURSE.slug, mark: "partly" } as const;
    await db.insertInto("checkoffs")
      .values({ ...mark, learner_id: dragonId, note: "", author_id: "eve", created_at: "" })
      .execute();

    const question = await enterPassword(browser, offer);
    assert.match(question.text, /From Moodle.*>Ada<.*ada@home\.example.*>dragon</s);
    assert.deepEqual(await listNames(scene), ["Ada", "dragon"]);
    await browser.submit(question, { button: "Connect accounts" });
    const done = await browser.submit(question, { button: "Connect accounts" });

    assert.match(done.text, /Your accounts are connected.*href="\/progress"/s);
    assert.deepEqual(await listNames(scene), ["Ada"]);
    const [entry, ...more] = await listAudit(db, { action: "account.connect", limit: 9 });
    assert.deepEqual([entry.subject, entry.detail, more], ["Ada", { account: dragonId }, []]);
    const tokens = await db.selectFrom("tokens").where("learner_id", "=", "Ada").orderBy("name")
      .select("name").execute();
    assert.deepEqual(tokens.map(({ name }) => name), ["laptop", "laptop (2)"]);
    const [{ learner_id }] = await db.selectFrom("checkoffs").select("learner_id").execute();
    assert.equal(learner_id, "Ada");
    assert.match((await otherBrowser.visit(`${SITE}/account`)).url, /sign-in/);
    await send(otherBrowser, "/account/sign-in", SIGN_IN);
    assert.match((await otherBrowser.visit(`${SITE}/account`)).text, /Connected with Moodle/);
  }));

Deno.test("only somebody with a likely second account gets the offer, and only once", () =>
  inScene(async (scene) => {
    const browser = scene.newBrowser();
    assert.match((await scene.arrive(scene.newBrowser(), "Bob")).url, /\/progress$/);
    assert.match((await scene.arrive(browser, "dragon")).url, /\/account\/connect/);
    assert.match((await scene.arrive(browser, "dragon")).url, /\/progress$/);
    assert.match((await browser.visit(`${SITE}/account`)).text, /connect the two/);
  }));

Deno.test("wrong passwords connect nothing, and count against the limit of signing in", () =>
  inScene(async (scene) => {
    const offer = await scene.arrive(scene.browser, "Ada");
    // Signing up was the first of five guesses, and her last address gets five more.
    for (let count = 0; count < 9; count++) {
      const wrong = await enterPassword(scene.browser, offer, { ...SIGN_IN, password: "guess" });
      assert.equal(wrong.status, count < 4 ? 422 : 429);
    }
    assert.equal((await enterPassword(scene.browser, offer)).status, 429);
    assert.equal((await send(scene.newBrowser(), "/account/sign-in", SIGN_IN)).status, 429);
  }));

Deno.test("a session that was left open must sign in at the platform again", () =>
  inScene(async (scene) => {
    const browser = scene.newBrowser();
    await scene.arrive(browser, "Ada");
    const created_at = new Date(Date.now() - 16 * 60_000).toISOString();
    await scene.db.updateTable("sessions").set({ created_at }).execute();

    const refusal = await send(browser, "/account/connect", SIGN_IN);

    assert.equal(refusal.status, 409);
    assert.match(await refusal.text(), /first sign in through Moodle again/);
    const offer = await scene.arrive(browser, "Ada");
    assert.match((await enterPassword(browser, offer)).text, /Are both accounts yours/);
  }));

Deno.test("a confirmation fails for the browser's next user, after a new password or a new role", () =>
  inScene(async (scene) => {
    const { db, browser, dragonId } = scene;
    const ask = async () => {
      await scene.arrive(browser, "Ada");
      return await enterPassword(browser, await browser.visit(`${SITE}/account/connect`));
    };
    const changes = [
      () => scene.arrive(browser, "Bob"),
      () => db.updateTable("passwords").set({ changed_at: "later" }).execute(),
      () =>
        db.updateTable("learners").set({ role: "assistant" }).where("id", "=", dragonId).execute(),
    ];
    for (const change of changes) {
      const [, ticket] = (await ask()).text.match(/name="ticket" value="([^"]+)"/)!;
      await change();
      assert.equal((await send(browser, "/account/connect", { ticket })).status, 409);
    }
    assert.match((await ask()).text, /Only learners.* accounts can be connected/);
    assert.deepEqual(await listAudit(db, { action: "account.connect", limit: 9 }), []);
  }));

Deno.test("an account connects with one student of a platform, and takes nobody's roster entry", () =>
  inScene(async (scene) => {
    const { db, browser, cohortId } = scene;
    const offer = await scene.arrive(browser, "Ada");
    await importRoster(db, cohortId, [{ name: "Cyd", email: SIGN_IN.email }], "eve");
    await confirmClaims(db, cohortId);
    const ada = db.updateTable("roster").where("learner_id", "=", "Ada");
    await ada.set({ email: "ada@uni.example" }).execute();
    assert.match((await enterPassword(browser, offer)).text, /two different people: Ada and Cyd/);

    await ada.set({ email: SIGN_IN.email }).execute();
    await browser.submit(await enterPassword(browser, offer), { button: "Connect accounts" });
    await scene.arrive(browser, "Bob");

    const refusal = await enterPassword(browser, offer);
    assert.match(refusal.text, /already connected with another sign-in from Moodle/);
    assert.deepEqual(await listNames(scene), ["Ada", "Bob"]);
  }));

Deno.test("a removed student returns neither by a launch nor by connecting another account", () =>
  inScene(async (scene) => {
    const offer = await scene.arrive(scene.browser, "Ada");
    await removeMember(scene.db, { cohortId: scene.cohortId, learnerId: "Ada" }, "eve");

    await assert.rejects(scene.arrive(scene.newBrowser(), "Ada"), /ask its instructor to readmit/);
    assert.match((await enterPassword(scene.browser, offer)).text, /was removed from a class/);

    assert.deepEqual(await listNames(scene), ["dragon"]);
  }));
