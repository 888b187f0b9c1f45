/** Learning platforms open the site from their courses, with the permissions of its task. */
import assert from "node:assert/strict";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { createBrowserClient } from "./create_browser_client.ts";
import { createPlatformLauncher, readFirstForm } from "./create_platform_launcher.ts";
import {
  LTI_CLAIM_PREFIX,
  type PlatformLaunch,
  type PlatformPerson,
  startPlatform,
} from "./start_platform.ts";
import { startSite } from "./start_site.ts";

const platform = await startPlatform();
const site = await startSite(undefined, { LTI_HOSTS: new URL(platform.issuer).host });
const owner = createBrowserClient(site.url);
const { begin, answer, open } = createPlatformLauncher(platform);

const eve: PlatformPerson = { id: "u1", name: "Eve Stone", role: "Instructor" };
const ada: PlatformPerson = {
  ...{ id: "u2", name: "Ada Lovelace", role: "Learner" } as const,
  ...{ email: "ada@uni.example", number: "s0017" },
};
platform.people.push(eve, ada);
const TITLE = "Vector clocks";
const EXERCISE = `${site.url}/exercises/vector-clock`;

/** Posts a form of the site. */
function post(visit: typeof owner, path: string, fields: Record<string, string>) {
  const headers = { origin: site.url };
  return visit(new URL(path, site.url).href, {
    method: "POST",
    headers,
    body: new URLSearchParams(fields),
  });
}

Deno.test("a platform registers the site by itself, with a link that works once", async () => {
  await (await post(owner, "/teach/open", { token: site.token })).body?.cancel();
  const linkPage = await post(owner, "/teach/platforms", { action: "make link" });
  const [link] = (await linkPage.text()).match(/\/lti\/register\?invitation=[\w.%-]+/)!;
  const configuration = `${platform.issuer}/.well-known/openid-configuration`;
  const query = new URLSearchParams({
    openid_configuration: configuration,
    registration_token: "registration-1",
  });
  const admin = createBrowserClient(site.url);

  const confirmation = await admin(`${site.url}${link}&${query}`);
  assert.match(await confirmation.text(), /Connect Truthlab with 127\.0\.0\.1/);
  const policy = confirmation.headers.get("content-security-policy")!;
  assert.match(policy, new RegExp(`frame-ancestors ${platform.issuer}$`));
  const connected = await post(admin, `${link}&${query}`, {});

  assert.match(await connected.text(), /Truthlab is connected/);
  assert.deepEqual(platform.mistakes, []);
  const secondUse = await post(admin, `${link}&${query}`, {});
  assert.equal(secondUse.status, 400);
  assert.match(await secondUse.text(), /has expired or was used/);
  const list = await (await owner(`${site.url}/teach/platforms`)).text();
  assert.match(list, /Moodle/);
  assert(list.includes(platform.issuer));
});

Deno.test("Canvas reads where it finds the site", async () => {
  const configuration = await (await owner(`${site.url}/lti/canvas`)).json();

  assert.equal(configuration.oidc_initiation_url, `${site.url}/lti/login`);
  const { keys } = await (await owner(configuration.public_jwk_url)).json();
  assert.deepEqual(Object.keys(keys[0]).sort(), ["alg", "e", "kid", "kty", "n", "use"]);
});

Deno.test("the site contacts no host that is not in its settings", async () => {
  let requests = 0;
  const unlistedHost = Deno.serve({ port: 0, hostname: "127.0.0.1", onListen: () => {} }, () => {
    requests++;
    return Response.json({});
  });
  const linkPage = await post(owner, "/teach/platforms", { action: "make link" });
  const [link] = (await linkPage.text()).match(/\/lti\/register\?invitation=[\w.%-]+/)!;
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
  const [instructor, learner] = [createBrowserClient(site.url), createBrowserClient(site.url)];

  const rejected = await open(learner, { person: ada, target: EXERCISE });
  assert.equal(rejected.status, 409);
  assert.match(await rejected.text(), /not set up yet/);
  const first = await open(instructor, { person: eve, target: site.url });
  assert.equal(first.status, 303, await first.text());
  const home = first.headers.get("location")!;
  assert.match(home, /^\/teach\/cohorts\/\w+$/);
  const second = await open(learner, { person: ada, target: EXERCISE });

  assert.equal(second.headers.get("location"), "/exercises/vector-clock");
  const roster = await (await instructor(`${site.url}${home}/people`)).text();
  for (const text of ["Ada Lovelace", "ada@uni.example", "s0017", "Distributed Systems"]) {
    assert(roster.includes(text), text);
  }
  const account = await (await learner(`${site.url}/account`)).text();
  assert.match(account, /Ada Lovelace/);
  assert.equal((await learner(`${site.url}${home}`)).status, 303, "learners are no staff");
  assert.deepEqual(platform.mistakes, []);
});

Deno.test("inside a frame, the site opens in a window of its own", async () => {
  const [framed, window] = [createBrowserClient(site.url), createBrowserClient(site.url)];
  const response = await open(framed, { person: ada, target: EXERCISE }, {
    "sec-fetch-dest": "iframe",
  });

  const policy = response.headers.get("content-security-policy")!;
  const html = await response.text();
  assert.match(html, /signed in as Ada Lovelace/);
  assert.match(html, /target="_blank"/);
  assert.match(policy, new RegExp(`frame-ancestors ${platform.issuer}$`));
  assert.equal(response.headers.get("x-frame-options"), null);
  // The new window gets none of the frame's cookies, so the form must sign the learner in.
  const { action, fields } = readFirstForm(html);
  const signedIn = await post(window, action, fields);
  assert.equal(signedIn.headers.get("location"), "/exercises/vector-clock");
  assert.match(await (await window(`${site.url}/account`)).text(), /Ada Lovelace/);
  const exercisesPage = await window(`${site.url}/exercises`);
  await exercisesPage.body?.cancel();
  assert.match(exercisesPage.headers.get("content-security-policy")!, /frame-ancestors 'none'/);
});

Deno.test("an instructor adds links to exercises, each with a column in the gradebook", async () => {
  const visit = createBrowserClient(site.url);
  const type = "LtiDeepLinkingRequest";
  const response = await open(visit, { person: eve, target: site.url, type });
  const html = await response.text();
  assert.match(html, /Add an exercise/);
  const form = readFirstForm(html.slice(html.indexOf(`>${TITLE}<`)));
  assert.equal(form.action, `${platform.issuer}/return`);

  const added = await fetch(form.action, {
    method: "POST",
    body: new URLSearchParams(form.fields),
  });

  assert.match(await added.text(), /Links added/);
  assert.deepEqual(platform.mistakes, []);
  assert.deepEqual(platform.links, [{ url: EXERCISE, title: TITLE }]);
  assert.equal(platform.lineItems[0].label, TITLE);
  const policy = response.headers.get("content-security-policy")!;
  assert.match(policy, new RegExp(`form-action 'self' ${platform.issuer};`));
  const several = readFirstForm(html.slice(html.indexOf("All exercises")));
  await (await fetch(several.action, {
    method: "POST",
    body: new URLSearchParams(several.fields),
  })).body?.cancel();
  assert(platform.links.length > 5);
});

Deno.test("the roster comes from the course, and lists nobody twice", async () => {
  const visit = createBrowserClient(site.url);
  const response = await open(visit, { person: eve, target: site.url });
  const people = `${response.headers.get("location")}/people`;
  const bob = { id: "u3", name: "Bob Reed", role: "Learner", number: "s0018" } as const;
  platform.people.push(bob, {
    id: "u4",
    name: "Cyd Ray",
    role: "Learner",
    email: "cyd@uni.example",
  });

  const updated = await post(visit, people, { deed: "course" });

  const where = updated.headers.get("location")!;
  assert.equal(where, `${people}?added=2`, await updated.text());
  const html = await (await visit(site.url + where)).text();
  assert.match(html, /2 people were added/);
  for (const name of ["Ada Lovelace", "Bob Reed", "Cyd Ray"]) {
    assert.equal(html.split(`Edit ${name}"`).length, 2, name);
  }
  assert.doesNotMatch(html, /Edit Eve Stone/);
  // When Bob opens the site later, he is linked to his entry on the roster.
  await (await open(createBrowserClient(site.url), { person: bob, target: EXERCISE })).body
    ?.cancel();
  const roster = await (await visit(site.url + people)).text();
  assert.equal(roster.split('Edit Bob Reed"').length, 2);
  assert.match(roster, /2 learners, 1 expected/);
  assert.deepEqual(platform.mistakes, []);
});

Deno.test("a course can open a cohort that was there before", async () => {
  const visit = createBrowserClient(site.url);
  const first = (await open(visit, { person: eve, target: site.url })).headers.get("location")!;
  const settings = { timeZone: "UTC", lateRule: "mark", latePercent: "10", hiddenNames: "all" };
  const fields = { ...settings, name: "Prepared", solutionsOpen: "never" };
  const created = await post(visit, "/teach/cohorts/new", fields);
  const newCohort = created.headers.get("location")!.replace(/\/people$/, "");
  const move = (from: string, to: string) =>
    post(visit, `${from}/settings`, { deed: "move course", cohort: to.split("/").at(-1)! });

  assert.equal((await move(first, "/teach/cohorts/unknown")).status, 409);
  assert.equal((await move(first, newCohort)).headers.get("location"), newCohort);

  const response = await open(visit, { person: eve, target: site.url });
  assert.equal(response.headers.get("location"), newCohort);
  assert.equal((await move(newCohort, first)).headers.get("location"), first);
});

Deno.test("scores reach the gradebook, even if it was down", async () => {
  const [learner, instructor] = [createBrowserClient(site.url), createBrowserClient(site.url)];
  const { id: lineItem } = platform.lineItems[0];
  await (await open(learner, { person: ada, target: EXERCISE, lineItem })).body?.cancel();
  const submit = async (slug: string) => {
    const source = await Deno.readTextFile(`solutions/${slug}/solution.ts`);
    const response = await learner(`${site.url}/api/submissions`, {
      method: "POST",
      headers: { "content-type": "application/json", origin: site.url },
      body: JSON.stringify({ slug, source }),
    });
    assert.equal(response.status, 201, await response.text());
  };
  platform.gradebookStatus = 503;
  await submit("vector-clock");
  const response = await open(instructor, { person: eve, target: site.url });
  const exports = `${site.url}${response.headers.get("location")}/exports`;
  const readExports = async () => await (await instructor(exports)).text();
  await waitUntil(
    "the outage is shown",
    async () => (await readExports()).includes("answered 503"),
  );
  assert.match(await readExports(), /1 score has not reached/);

  platform.gradebookStatus = 200;
  await waitUntil("the score arrives", () => platform.scores.length === 1);

  const first = { userId: ada.id, scoreGiven: 100, scoreMaximum: 100, lineItem };
  assert.deepEqual(platform.scores, [first]);
  // This exercise has no link of its own, so the site adds a column.
  platform.lineItems.length = 1;
  await submit("gcounter");
  await waitUntil("the second score arrives", () => platform.scores.length === 2);
  assert.equal(platform.lineItems[1].resourceId, "gcounter");
  assert.equal(platform.scores[1].lineItem, platform.lineItems[1].id);
  assert.deepEqual(platform.mistakes, []);
  await waitUntil(
    "the warning is gone",
    async () => !(await readExports()).includes("not reached"),
  );

  // A grade by hand arrives as well, and the gradebook then equals the cohort's grades.
  const readGrades = async () => {
    const { grades } = await (await instructor(`${exports}/grades?format=json`)).json();
    return grades.filter((grade: { readonly state: string }) => grade.state !== "not begun");
  };
  const [{ learnerId }] = await readGrades();
  const grade = { exercise: "gcounter", state: "failed", score: "70", reason: "Copied" };
  const path = `${response.headers.get("location")}/learners/${learnerId}`;
  await (await post(instructor, path, grade)).body?.cancel();
  await waitUntil("the grade by hand arrives", () => platform.scores.length === 3);
  const latest = new Map(platform.scores.map((score) => [score.lineItem, score.scoreGiven]));
  const ofCohort = (await readGrades()).map(({ score }: { readonly score: number }) => score);
  assert.deepEqual([...latest.values()].sort(), ofCohort.sort());
});

Deno.test("forged and repeated answers open no account", async () => {
  const target = EXERCISE;
  const forgeries: Record<string, Partial<PlatformLaunch>> = {
    "another key": { isForgedBy: "another key" },
    "no signature": { isForgedBy: "nobody" },
    issuer: { forged: { iss: "urn:another-platform" } },
    audience: { forged: { aud: "another client" } },
    nonce: { forged: { nonce: "another nonce" } },
    expired: { forged: { exp: Math.floor(Date.now() / 1000) - 3600 } },
    deployment: { forged: { [`${LTI_CLAIM_PREFIX}deployment_id`]: "another deployment" } },
    version: { forged: { [`${LTI_CLAIM_PREFIX}version`]: "1.1.0" } },
    type: { forged: { [`${LTI_CLAIM_PREFIX}message_type`]: "LtiSubmissionReviewRequest" } },
  };
  for (const [name, forgery] of Object.entries(forgeries)) {
    const visit = createBrowserClient(site.url);
    const response = await open(visit, { person: ada, target, ...forgery });
    assert.equal(response.status, 400, name);
    assert.match(await response.text(), /could not be opened/);
    assert.equal((await visit(`${site.url}/account`)).status, 303, name);
  }
  const [visit, victim] = [createBrowserClient(site.url), createBrowserClient(site.url)];
  const validForm = await begin(visit, { person: ada, target });
  const stateless = { ...validForm, fields: { ...validForm.fields, state: "x" } };
  assert.equal((await answer(visit, stateless)).status, 400, "state");
  // In another browser, the person has to confirm first.
  const inOtherBrowser = await answer(victim, validForm);
  assert.match(await inOtherBrowser.text(), /signed in as Ada Lovelace/);
  assert.equal((await victim(`${site.url}/account`)).status, 303);
  assert.equal((await answer(visit, validForm)).status, 400, "used before");
});

Deno.test("a platform never opens an account that is not its own", async () => {
  const visit = createBrowserClient(site.url);
  const email = "local@uni.example";
  const form = { name: "Local Person", code: "", email, password: "correct horse battery" };
  const signedUp = await post(visit, "/account/sign-up", form);
  assert.equal(signedUp.status, 303, await signedUp.text());

  // Even with the same browser and address, the platform's person gets an account of their own.
  const person: PlatformPerson = { id: "u9", name: "Someone Else", role: "Learner", email };
  const response = await open(visit, { person, target: EXERCISE });

  assert.equal(response.status, 303);
  const account = await (await visit(`${site.url}/account`)).text();
  assert.match(account, /Someone Else/);
  assert.doesNotMatch(account, /Local Person/);
  const back = createBrowserClient(site.url);
  const signedIn = await post(back, "/account/sign-in", { email, password: form.password });
  assert.equal(signedIn.status, 303);
  assert.match(await (await back(`${site.url}/account`)).text(), /Local Person/);
});

Deno.test("a platform that was removed opens nothing any more", async () => {
  const list = await (await owner(`${site.url}/teach/platforms`)).text();
  const [, id] = list.match(/name="id" value="(\w+)"/)!;
  const removed = await post(owner, "/teach/platforms", { action: "remove", id });
  assert.equal(removed.status, 303);

  const response = await createBrowserClient(site.url)(
    platform.open({ person: ada, target: EXERCISE }),
  );
  const login = await createBrowserClient(site.url)(response.headers.get("location")!);

  assert.equal(login.status, 400);
  assert.match(await login.text(), /not connected/);
});

Deno.test.afterAll(async () => {
  assert.equal(await site.stop(), 0);
  await platform.stop();
});
