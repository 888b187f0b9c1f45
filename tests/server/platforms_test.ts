/** Learning platforms open the site from their courses, with the permissions of its task. */
import assert from "node:assert/strict";
import { type Browser, createBrowser } from "@/tests/platform/create_browser.ts";
import type { LaunchOptions, Person } from "@/tests/platform/create_platform.ts";
import { LTI_CLAIM } from "@/tests/platform/lti_names.ts";
import { startPlatform } from "@/tests/platform/start_platform.ts";
import { fillForm } from "@/tests/support/fill_form.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { startSite } from "./start_site.ts";

const platform = await startPlatform("moodle");
const server = await startSite(undefined, {
  LTI_HOSTS: new URL(platform.issuer).host,
  MEMBERS_ONLY: "1",
});
// Without HTTPS, a launch only finds its cookie if the site has the platform's host name.
const site = { ...server, url: server.url.replace("127.0.0.1", "localhost") };
const owner = createBrowser(fetch);

/** A platform on this machine may use HTTPS or HTTP. */
const ORIGINS = `https://${new URL(platform.issuer).host} ${platform.issuer}`;
const TITLE = "Vector clocks";
const EXERCISE = `${site.url}/exercises/vector-clock`;
const course = platform.addCourse({ title: "Distributed Systems" });
const exerciseList = course.addLink({ url: `${site.url}/exercises`, title: "Truthlab" });
const exercise = course.addLink({
  url: EXERCISE,
  title: TITLE,
  lineItem: { scoreMaximum: 100, resourceId: "vector-clock" },
});
const eve = platform.addPerson({ name: "Eve Stone" });
course.enroll(eve, "teacher");
const ada = enrollStudent({ name: "Ada Lovelace", email: "ada@uni.example", number: "s0017" });

function enrollStudent(fields: Pick<Person, "name" | "email" | "number">): Person {
  const person = platform.addPerson(fields);
  course.enroll(person, "student");
  return person;
}

/** Opens a link of the course in a new browser. */
async function open(person: Person, link = exercise, options?: LaunchOptions) {
  const browser = createBrowser(fetch);
  return { browser, ...await browser.visit(course.launchUrl(person, link, options)) };
}

/** Posts a form of the site. */
async function post(browser: Browser, path: string, fields: Record<string, string>) {
  const url = new URL(path, site.url).href;
  const body = await fillForm(browser.fetch, url, fields);
  return await browser.fetch(url, { method: "POST", body });
}

/** Returns the account page of a browser, or undefined if nobody is signed in. */
async function readAccount(browser: Browser): Promise<string | undefined> {
  const { url, text } = await browser.visit(`${site.url}/account`);
  return url === `${site.url}/account` ? text : undefined;
}

async function makeRegistrationLink(): Promise<string> {
  const linkPage = await post(owner, "/teach/platforms", { action: "make link" });
  return site.url + (await linkPage.text()).match(/\/lti\/register\?invitation=[\w.%-]+/)![0];
}

Deno.test("a platform registers the site by itself, with a link that works once", async () => {
  await (await post(owner, "/teach/open", { token: site.token })).body?.cancel();
  const url = platform.registrationUrl(await makeRegistrationLink());
  const admin = createBrowser(fetch);

  const confirmation = await admin.visit(url);
  assert.match(confirmation.text, /Connect Truthlab with localhost/);
  const policy = confirmation.headers.get("content-security-policy")!;
  assert.match(policy, new RegExp(`frame-ancestors ${ORIGINS}$`));
  const connected = await post(admin, url, {});

  assert.match(await connected.text(), /Truthlab is connected/);
  assert.deepEqual(platform.mistakes, []);
  const secondUse = await post(admin, url, {});
  assert.equal(secondUse.status, 400);
  assert.match(await secondUse.text(), /has expired or was used/);
  const { text: list } = await owner.visit(`${site.url}/teach/platforms`);
  assert.match(list, /Moodle/);
  assert(list.includes(platform.issuer));
});

Deno.test("Canvas reads where it finds the site", async () => {
  const configuration = await (await owner.fetch(`${site.url}/lti/canvas`)).json();

  assert.equal(configuration.oidc_initiation_url, `${site.url}/lti/login`);
  const [menu] = configuration.extensions[0].settings.placements;
  assert.deepEqual([menu.placement, menu.default], ["course_navigation", "disabled"]);
  const { keys } = await (await owner.fetch(configuration.public_jwk_url)).json();
  assert.deepEqual(Object.keys(keys[0]).sort(), ["alg", "e", "kid", "kty", "n", "use"]);
});

Deno.test("the site contacts no host that is not in its settings", async () => {
  let requests = 0;
  const unlistedHost = Deno.serve({ port: 0, hostname: "127.0.0.1", onListen: () => {} }, () => {
    requests++;
    return Response.json({});
  });
  const link = await makeRegistrationLink();
  const query = new URLSearchParams({
    openid_configuration: `http://127.0.0.1:${unlistedHost.addr.port}/configuration`,
  });

  const response = await post(owner, `${link}&${query}`, {});

  assert.equal(response.status, 400);
  assert.match(await response.text(), /could not be connected/);
  assert.match(site.printed(), /is not listed in LTI_HOSTS/);
  assert.equal(requests, 0);
  await unlistedHost.shutdown();
});

Deno.test("a course opens its cohort: instructors first, then learners at the linked exercise", async () => {
  const rejected = await open(ada);
  assert.equal(rejected.status, 409);
  assert.match(rejected.text, /not set up yet/);
  const home = await open(eve, exerciseList);
  assert.match(home.url, /\/teach\/cohorts\/\w+$/);
  const { browser: learner, url } = await open(ada);

  assert.equal(url, EXERCISE);
  const { text: roster } = await home.browser.visit(`${home.url}/people?q=s0017`);
  for (const text of ["Ada Lovelace", "ada@uni.example", "Distributed Systems"]) {
    assert(roster.includes(text), text);
  }
  assert.match((await readAccount(learner))!, /Ada Lovelace/);
  assert.notEqual((await learner.visit(home.url)).url, home.url, "learners are no staff");
  assert.deepEqual(platform.mistakes, []);
});

Deno.test("inside a frame, the site opens in a window of its own", async () => {
  const browser = createBrowser(fetch);
  const framed = await browser.visit(course.launchUrl(ada, exercise), { frameOf: platform.issuer });

  assert.match(framed.text, /signed in as <bdi[^>]*>Ada Lovelace/);
  assert.match(framed.text, /target="_blank"/);
  const policy = framed.headers.get("content-security-policy")!;
  assert.match(policy, new RegExp(`frame-ancestors ${ORIGINS}$`));
  assert.equal(framed.headers.get("x-frame-options"), null);
  // The new window gets none of the frame's cookies, so the form must sign the learner in.
  const opened = await browser.submit(framed, { button: /^Open/, opensWindow: true });
  assert.equal(opened.url, EXERCISE);
  assert.match((await readAccount(browser))!, /Ada Lovelace/);
  assert.match(opened.headers.get("content-security-policy")!, /frame-ancestors 'none'/);
});

Deno.test("an instructor adds links to exercises, each with a column in the gradebook", async () => {
  const newCourse = platform.addCourse({ title: "Next term" });
  newCourse.enroll(eve, "teacher");
  const browser = createBrowser(fetch);
  const choose = async (button: string, fields = {}) => {
    const page = await browser.visit(newCourse.deepLinkingUrl(eve));
    const policy = page.headers.get("content-security-policy")!;
    assert.match(policy, new RegExp(`form-action 'self' ${ORIGINS};`));
    const answer = await browser.submit(page, { button, fields });
    return answer.status === 200 ? await browser.submit(answer) : answer;
  };

  assert.match((await choose("Add selected")).text, /Choose an exercise first/);
  const added = await choose("Add selected", { "link-to-vector-clock": "on" });

  assert.match(added.text, /Links added/);
  assert.deepEqual(newCourse.listLinks().map(({ url, title }) => [url, title]), [[
    EXERCISE,
    TITLE,
  ]]);
  assert.equal(newCourse.readGradebook()[0].label, TITLE);
  await choose("Add all exercises");
  assert(newCourse.listLinks().length > 5);
  assert.deepEqual(platform.mistakes, []);
});

Deno.test("the roster comes from the course, and lists nobody twice", async () => {
  const { browser, url } = await open(eve, exerciseList);
  const people = `${url}/people`;
  const bob = enrollStudent({ name: "Bob Reed", number: "s0018" });
  enrollStudent({ name: "Cyd Ray", email: "cyd@uni.example" });

  const updated = await browser.submit(await browser.visit(people), { button: /^Update from/ });

  assert.match(updated.text, /2 people were added/);
  for (const name of ["Ada Lovelace", "Bob Reed", "Cyd Ray"]) {
    assert.equal(updated.text.split(`Edit ${name}"`).length, 2, name);
  }
  assert.doesNotMatch(updated.text, /Edit Eve Stone/);
  // When Bob opens the site later, he is linked to his entry on the roster.
  await open(bob);
  const { text: roster } = await browser.visit(people);
  assert.equal(roster.split('Edit Bob Reed"').length, 2);
  assert.match(roster, /3<\/span> people, 1 not joined/);
  assert.deepEqual(platform.mistakes, []);
});

Deno.test("a course can open a cohort that was there before", async () => {
  const { browser, url } = await open(eve, exerciseList);
  const first = new URL(url).pathname;
  const settings = { timeZone: "UTC", lateRule: "mark", latePercent: "10", hiddenNames: "all" };
  const fields = { ...settings, name: "Prepared", solutionsOpen: "never" };
  const created = await post(browser, "/teach/cohorts/new", fields);
  const newCohort = created.headers.get("location")!.replace(/\/people$/, "");
  const move = (from: string, to: string) =>
    post(browser, `${from}/settings`, { deed: "move course", cohort: to.split("/").at(-1)! });

  assert.equal((await move(first, "/teach/cohorts/unknown")).status, 409);
  assert.equal((await move(first, newCohort)).headers.get("location"), newCohort);

  assert.equal((await open(eve, exerciseList)).url, site.url + newCohort);
  assert.equal((await move(newCohort, first)).headers.get("location"), first);
});

Deno.test("a verdict's score reaches the gradebook by itself, even if it was down", async () => {
  const { browser: learner } = await open(ada);
  const { browser: instructor, url } = await open(eve, exerciseList);
  const readExports = async () => (await instructor.visit(`${url}/exports`)).text;
  platform.setOutage("maintenance");
  const source = await Deno.readTextFile("solutions/vector-clock/solution.ts");
  const response = await learner.fetch(`${site.url}/api/submissions`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ slug: "vector-clock", source }),
  });
  assert.equal(response.status, 201, await response.text());
  await waitUntil(
    "the outage is shown",
    async () => (await readExports()).includes("answered 503"),
  );
  assert.match(await readExports(), /1 score has not reached/);

  platform.setOutage(undefined);

  await waitUntil(
    "the warning is gone",
    async () => !(await readExports()).includes("not reached"),
  );
  await waitUntil(
    "the score arrives",
    () => course.readGradebook()[0].grades[ada.id]?.points === 100,
  );
  assert.deepEqual(platform.mistakes, []);
});

Deno.test("forged and repeated answers open no account", async () => {
  const forgeries: Record<string, LaunchOptions> = {
    "another key": { signedBy: "another key" },
    "no signature": { signedBy: "nobody" },
    issuer: { claims: { iss: "urn:another-platform" } },
    audience: { claims: { aud: "another client" } },
    nonce: { claims: { nonce: "another nonce" } },
    expired: { claims: { exp: Math.floor(Date.now() / 1000) - 3600 } },
    deployment: { claims: { [`${LTI_CLAIM}deployment_id`]: "another deployment" } },
    version: { claims: { [`${LTI_CLAIM}version`]: "1.1.0" } },
    type: { claims: { [`${LTI_CLAIM}message_type`]: "LtiSubmissionReviewRequest" } },
  };
  for (const [name, forgery] of Object.entries(forgeries)) {
    const { browser, status, text } = await open(ada, exercise, forgery);
    assert.equal(status, 400, name);
    assert.match(text, /could not be opened/);
    assert.equal(await readAccount(browser), undefined, name);
  }
  const [browser, other] = [createBrowser(fetch), createBrowser(fetch)];
  const answer = await browser.visit(course.launchUrl(ada, exercise), { stopsAtToken: true });
  assert.equal((await browser.submit(answer, { fields: { state: "x" } })).status, 400, "state");
  // In another browser, the person has to confirm first.
  assert.match((await other.submit(answer)).text, /signed in as <bdi[^>]*>Ada Lovelace/);
  assert.equal(await readAccount(other), undefined);
  assert.equal((await browser.submit(answer)).status, 400, "used before");
});

Deno.test("a platform never opens an account that is not its own", async () => {
  const browser = createBrowser(fetch);
  const email = "local@uni.example";
  const { text: people } = await owner.visit(`${(await open(eve, exerciseList)).url}/people`);
  const [, code] = people.match(/sign-up\?code=([\w-]+)/)!;
  const form = { name: "Local Person", code, email, password: "correct horse battery" };
  const signedUp = await post(browser, "/account/sign-up", form);
  assert.equal(signedUp.status, 303, await signedUp.text());

  // Even with the same browser and address, the platform's person gets an account of their own.
  await browser.visit(course.launchUrl(enrollStudent({ name: "Someone Else", email }), exercise));

  const account = (await readAccount(browser))!;
  assert.match(account, /Someone Else/);
  assert.doesNotMatch(account, /Local Person/);
  const back = createBrowser(fetch);
  const signedIn = await post(back, "/account/sign-in", { email, password: form.password });
  assert.equal(signedIn.status, 303);
  assert.match((await readAccount(back))!, /Local Person/);
});

Deno.test("a teacher who was removed from the staff learns why a launch does not open the class", async () => {
  const max = platform.addPerson({ name: "Max Brook" });
  course.enroll(max, "teacher");
  const settingsUrl = `${(await open(max, exerciseList)).url}/settings`;
  const { text } = await owner.visit(settingsUrl);
  const [, instructor] = text.match(/Max Brook<\/bdi>.*?name="instructor" value="([^"]+)"/s)!;
  await (await post(owner, settingsUrl, { deed: "remove instructor", instructor })).body?.cancel();

  const launch = await open(max, exerciseList);

  assert.equal(launch.status, 403);
  assert.match(launch.text, /You were removed from the staff/);
});

Deno.test("a platform that was removed opens nothing any more", async () => {
  const { browser } = await open(ada);
  const { url } = await open(eve, exerciseList);
  const [, claim] = (await owner.visit(`${url}/people/claims`)).text.match(/name="(claim-[^"]+)"/)!;
  await post(owner, `${url}/people/claims`, { [claim]: "none" });
  assert.equal((await post(owner, `${url}/settings`, { deed: "archive" })).status, 303);
  const makeToken = async () => (await post(browser, "/account/tokens", { name: "laptop" })).text();
  assert.match(await makeToken(), /Copy it now/, "a closed site admits her without a class");
  const { text: list } = await owner.visit(`${site.url}/teach/platforms`);
  const [, id] = list.match(/name="id" value="(\w+)"/)!;
  const removed = await post(owner, "/teach/platforms", { action: "remove", id });
  assert.equal(removed.status, 303);

  const login = await open(ada);

  assert.equal(login.status, 400);
  assert.match(login.text, /not connected/);
  assert.match(await makeToken(), /only for members/);
});

Deno.test.afterAll(async () => {
  assert.equal(await site.stop(), 0);
  await platform.stop();
});
