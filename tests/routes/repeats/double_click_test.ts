/** What people see after a double click, a lost answer, or the Back button. */
import assert from "node:assert/strict";
import { createPageOwnerId } from "@/server/learners/page_owner_id.ts";
import { listUnreadNotifications } from "@/server/notifications/notifications.ts";
import { BOB, deleteEverything, openResetLink, saveDraft } from "./account_cases.ts";
import { PROGRAM } from "./learner_cases.ts";
import { PLATFORM_CASES } from "./platform_cases.ts";
import {
  ADA,
  type CaughtRequest,
  deliver,
  inScene,
  type Scene,
  slug,
  withCookiesOf,
  withHeaders,
} from "./scene.ts";
import { ANNOUNCE } from "./staff_cases.ts";
import { SITE } from "./visitor.ts";

/** Sends a request twice at once. Returns the second answer, since a browser drops the first. */
async function doubleClick(scene: Scene, request: CaughtRequest): Promise<Response> {
  const [first, second] = await Promise.all(scene.processes.map((each) => deliver(each, request)));
  assert.equal(second.status, first.status);
  return second;
}

/** Opens a path in the browser that sent a request, and got this answer. */
async function readAfter(scene: Scene, path: string, request: CaughtRequest, answer: Response) {
  const { headers } = withCookiesOf(request, answer);
  return await (await scene.send(new Request(SITE + path, { headers }))).text();
}

Deno.test("a double click on Create account signs the guest in, with their work", () =>
  inScene(async (scene) => {
    const { guest } = scene;
    await saveDraft(guest, "let mine;");
    const request = await scene.catchRequest(() =>
      guest.press("/account/sign-up", "Create account", BOB)
    );

    const answer = await doubleClick(scene, request);

    assert.deepEqual([answer.status, answer.headers.get("location")], [303, "/account"]);
    assert.match(await readAfter(scene, "/account", request, answer), /Signed in as <bdi[^>]*>Bob/);
    const drafts = await scene.db.selectFrom("drafts").innerJoin("learners", "id", "learner_id")
      .select(["name", "source"]).execute();
    assert.deepEqual(drafts.map((row) => ({ ...row })), [{ name: "Bob", source: "let mine;" }]);
  }));

Deno.test("a double click on Save and sign in leaves the browser signed in", () =>
  inScene(async (scene) => {
    const page = await openResetLink(scene);
    const request = await scene.catchRequest(() =>
      scene.guest.press(page, "Save and sign in", { password: BOB.password })
    );

    const answer = await doubleClick(scene, request);

    assert.match(await readAfter(scene, "/account", request, answer), /Signed in as <bdi[^>]*>Ada/);
  }));

Deno.test("a repeat of Delete everything says that all is deleted, and its scripts may run", () =>
  inScene(async (scene) => {
    await saveDraft(scene.ada);
    const caught = await scene.catchRequest(() => deleteEverything(scene.ada));
    const first = await deliver(scene.processes[0], caught);
    // A script adds the page's owner, whom the first request has deleted.
    const owner = await createPageOwnerId({
      ...scene.ada,
      name: "",
      role: "learner",
      hasAccount: true,
    });

    const answer = await doubleClick(scene, {
      ...caught,
      url: `${caught.url}?page-owner=${owner}`,
    });

    const html = await answer.text();
    assert.deepEqual([answer.status, html], [200, await first.text()]);
    const [, nonce] = html.match(/<script[^>]* nonce="(\w+)"/)!;
    assert(answer.headers.get("content-security-policy")!.includes(`'nonce-${nonce}'`));
    const rows = await scene.db.selectFrom("request_keys").select("learner_id").execute();
    assert.deepEqual(rows.map((row) => row.learner_id), [null]);
  }));

Deno.test("a double click on Send makes one announcement, and an edited form another", () =>
  inScene(async (scene) => {
    const { owner, db, ada } = scene;
    const [path, button, fields] = ANNOUNCE;
    const page = await owner.browser.visit(SITE + scene.cohort + path);
    const readTitles = async () =>
      (await listUnreadNotifications(db, ada.id)).map(({ text }) => text).sort();

    await doubleClick(scene, await scene.catchRequest(() => owner.press(page, button, fields)));
    assert.deepEqual(await readTitles(), ["Exam"]);
    await owner.press(page, button, { ...fields, title: "Lab" });
    assert.deepEqual(await readTitles(), ["Exam", "Lab"]);
  }));

Deno.test("a form whose answer was lost stays a repeat, whatever other tabs send meanwhile", () =>
  inScene(async (scene) => {
    const { owner, cohort } = scene;
    const [path, button, fields] = ANNOUNCE;
    const page = await owner.browser.visit(SITE + cohort + path);
    const lost = await scene.catchRequest(() => owner.press(page, button, fields));
    await deliver(scene.processes[0], lost);

    await owner.press(`${cohort}/settings`, "Create invitation link");
    await owner.press(page, button, fields);

    assert.equal((await listUnreadNotifications(scene.db, scene.ada.id)).length, 1);
  }));

Deno.test("a page from before the last form can be used again", () =>
  inScene(async ({ owner, cohort, db }) => {
    const oldPage = await owner.browser.visit(`${SITE}${cohort}/settings`);
    await owner.press(oldPage, "Archive");
    await owner.press(`${cohort}/settings`, "Restore");

    await owner.press(oldPage, "Archive");

    const row = await db.selectFrom("cohorts").select("archived_at").executeTakeFirstOrThrow();
    assert.notEqual(row.archived_at, null);
  }));

Deno.test("an old sign-in page signs in again, however the last session ended", () =>
  inScene(async ({ guest, db }) => {
    const oldPage = await guest.browser.visit(`${SITE}/account/sign-in`);
    const endings = [
      () => guest.press("/account", "Sign out"),
      async () => {
        await db.deleteFrom("sessions").execute();
        guest.browser.clearCookies();
      },
    ];
    await guest.press(oldPage, "Sign in", ADA);
    for (const endSession of endings) {
      await endSession();
      await guest.press(oldPage, "Sign in", ADA);
      assert.match(
        (await guest.browser.visit(`${SITE}/account`)).text,
        /Signed in as <bdi[^>]*>Ada/,
      );
    }
  }));

Deno.test("a refused form can be sent again once the cause is gone", () =>
  inScene(async ({ guest, db }) => {
    const oldPage = await guest.browser.visit(`${SITE}/account/sign-up`);
    const signUp = () => guest.press(oldPage, "Create account", { ...BOB, code: "AAAA-AAAA" });
    assert.match((await signUp()).text, /No class has this join code/);
    const { id } = await db.selectFrom("cohorts").select("id").executeTakeFirstOrThrow();
    await db.updateTable("cohorts").set({ join_code: "AAAA-AAAA" }).where("id", "=", id).execute();

    await signUp();

    assert.match((await guest.browser.visit(`${SITE}/account`)).text, /Signed in as <bdi[^>]*>Bob/);
  }));

Deno.test("two sends of a large upload are one request, although their boundaries differ", () =>
  inScene(async ({ owner, services }) => {
    const sizes: number[] = [];
    services.archiveImports.start = async (upload) => {
      sizes.push((await Array.fromAsync(upload)).reduce((sum, { length }) => sum + length, 0));
      return { fileHash: "a", isRunningAlready: false, ended: Promise.resolve(true) };
    };
    services.archiveImports.status = () => Promise.resolve({ state: "done", cohortId: "a" });
    const page = await owner.browser.visit(`${SITE}/teach/cohorts/import`);
    const archive = new File([new Uint8Array(6 << 20)], "class.truthlab.gz");

    await owner.press(page, "Import", { archive });
    await owner.press(page, "Import", { archive });

    assert.deepEqual(sizes, [archive.size]);
  }));

Deno.test("a repeat names the guest whom the first request created", () =>
  inScene(async (scene) => {
    const caught = await scene.catchRequest(() =>
      scene.guest.send("POST", "/api/submissions", PROGRAM)
    );
    const request = withHeaders(caught, { "page-owner": "nobody" });
    const first = await deliver(scene.processes[0], request);

    const again = await deliver(scene.processes[1], request);

    assert.match(again.headers.get("page-owner")!, /^visitor-/);
    assert.equal(again.headers.get("page-owner"), first.headers.get("page-owner"));
  }));

Deno.test("a guest's request is still a repeat after their account has taken their work", () =>
  inScene(async ({ guest, grading }) => {
    await saveDraft(guest);
    const submit = () =>
      guest.send("POST", "/api/submissions", { slug, source: "" }, { "Idempotency-Key": "k" });
    await submit();

    await guest.press("/account/sign-in", "Sign in", ADA);
    await guest.press("/account/guest-work", "Yes, add it to my account");

    assert.equal((await (await submit()).json()).id, "s1");
    assert.equal(grading.all.length, 1);
  }));

Deno.test("a form that posts to a learning platform has no key", () =>
  inScene(async (scene) => {
    const chooseLinks = await PLATFORM_CASES["POST /lti/links"](scene);

    const { text } = await chooseLinks() as { text: string };

    assert.match(text, /<form[^>]* action="https:\/\/moodle/);
    assert.doesNotMatch(text, /idempotency-key/);
  }));
