import { findCohort } from "@/server/classes/cohorts.ts";
import { LTI_KEY_FILE } from "@/server/data_files.ts";
import { createPlatformIntegration } from "@/server/lti/platform_integration.ts";
import { createPlatform } from "@/tests/platform/create_platform.ts";
import { connectByHand } from "@/tests/support/storage/connect_by_hand.ts";
import { addExerciseLink } from "@/tests/support/storage/open_school_course.ts";
import { ADA, type RepeatCases, type Scene, slug } from "./scene.ts";
import { createVisitor, SITE } from "./visitor.ts";

const PLATFORM_HOST = "moodle.example";

export const PLATFORM_CASES: RepeatCases = {
  "POST /teach/platforms, create link": async (scene) => {
    await addPlatform(scene);
    return () => scene.owner.press("/teach/platforms", "Create registration link");
  },
  "POST /teach/platforms, connect": async (scene) => {
    const { issuer, urls } = await addPlatform(scene);
    const fields = { name: "Moodle", issuer, client_id: "1", keys_url: urls.keys };
    const logins = { login_url: urls.authorization, token_url: urls.token };
    return () => scene.owner.press("/teach/platforms", "Connect", { ...fields, ...logins });
  },
  "POST /teach/platforms, remove": async (scene) => {
    await connectByHand(scene.db, SITE, await addPlatform(scene));
    return () => scene.owner.press("/teach/platforms", "form:has([value=remove]) button");
  },
  "POST /lti/register": async (scene) => {
    const platform = await addPlatform(scene);
    const { text } = await scene.owner.press("/teach/platforms", "Create registration link");
    const [link] = text.match(/\/lti\/register\?invitation=[\w.%-]+/)!;
    const page = await scene.guest.browser.visit(platform.registrationUrl(SITE + link));
    return () => scene.guest.press(page, "Connect");
  },
  "POST /lti/open": async (scene) => {
    const { course, link, student, frameOf } = await openCourse(scene);
    const page = await scene.guest.browser.visit(course.launchUrl(student, link), { frameOf });
    return () => scene.guest.press(page, "form[action='/lti/open']");
  },
  "POST /lti/links": async (scene) => {
    const { course, teacher, eve } = await openCourse(scene);
    const page = await eve.browser.visit(course.deepLinkingUrl(teacher));
    return () => eve.press(page, "Add all exercises");
  },
  "POST /account/connect": async (scene) => {
    const { course, link, student, cohortId } = await openCourse(scene);
    const { join_code } = (await findCohort(scene.db, cohortId))!;
    await scene.ada.press("/account", "Join class", { code: join_code });
    await scene.guest.browser.visit(course.launchUrl(student, link));
    const question = await scene.guest.press("/account/connect", "Continue", ADA);
    return () => scene.guest.press(question, "Connect accounts");
  },
  "POST /teach/cohorts/:id/exports": async (scene) => {
    const { eve, cohort } = await openCourse(scene);
    return () => eve.press(`${cohort}/exports`, "Compare now");
  },
  "POST /teach/cohorts/:id/settings, gradebook": async (scene) => {
    const { eve, cohort } = await openCourse(scene);
    return () => eve.press(`${cohort}/settings`, "Save gradebook settings", { columns: "on" });
  },
  "POST /teach/cohorts/:id/people, update from the course": async (scene) => {
    const { eve, cohort } = await openCourse(scene);
    return () => eve.press(`${cohort}/people`, "form:has([value=course]) button");
  },
};

/** Generating an RSA key takes longer than a case, so all scenes share one. */
let sharedKey: Uint8Array | undefined;

/** Adds a learning platform in this process. Until the scene ends, `fetch` reaches only it. */
async function addPlatform(scene: Scene) {
  const { db, dataDir, services } = scene;
  const keyFile = `${dataDir}/${LTI_KEY_FILE}`;
  if (sharedKey !== undefined) await Deno.writeFile(keyFile, sharedKey, { mode: 0o600 });
  const settings = { db, dataDir, tickets: services.tickets, hosts: [`${PLATFORM_HOST}:443`] };
  Object.assign(services, { platforms: await createPlatformIntegration(settings) });
  sharedKey ??= await Deno.readFile(keyFile);
  const origin = `https://${PLATFORM_HOST}`;
  const platform = createPlatform({ kind: "moodle", origin, fetch: scene.send, now: Date.now });
  scene.otherHost = platform.handle;
  const realFetch = fetch;
  globalThis.fetch = (url, init) => platform.handle(new Request(url, { ...init, signal: null }));
  scene.defer(() => globalThis.fetch = realFetch);
  return platform;
}

/** Adds a course with a student, which its teacher Eve has opened. */
async function openCourse(scene: Scene) {
  const platform = await addPlatform(scene);
  await connectByHand(scene.db, SITE, platform);
  const course = platform.addCourse({ title: "Systems" });
  const link = addExerciseLink(course, slug);
  const [teacher, student] = ["Eve Elm", "Ada Birch"].map((name) => platform.addPerson({ name }));
  course.enroll(teacher, "teacher");
  course.enroll(student, "student");
  const eve = createVisitor(scene.send);
  await eve.browser.visit(course.launchUrl(teacher, link));
  const { cohort_id: cohortId } = await scene.db.selectFrom("courses").select("cohort_id")
    .executeTakeFirstOrThrow();
  const cohort = `/teach/cohorts/${cohortId}`;
  return { course, link, teacher, student, eve, cohortId, cohort, frameOf: platform.issuer };
}
