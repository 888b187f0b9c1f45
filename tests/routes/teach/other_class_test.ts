/**
 * Staff of the class "Lab" try every route for the people and work of the class "Seminar". Routes come
 * from the site's folders, and forms from an owner's pages, so a new one is tried without a change here.
 */
import assert from "node:assert/strict";
import { parseHTML } from "linkedom";
import { FORM_KEY_FIELD } from "@/lib/form_key.ts";
import { findAudience } from "@/server/site/access.ts";
import { readTables } from "@/tests/routes/repeats/scene.ts";
import { SITE_ROUTES } from "@/tests/server/visitors.ts";
import { withFakeSite } from "@/tests/server/with_fake_site.ts";
import {
  type Client,
  createTwoClasses,
  SECRET,
  SEMINAR_SLUG,
  SLUG,
  type TwoClasses,
} from "./two_classes.ts";

interface Attempt {
  readonly route: string;
  readonly method: string;
  readonly url: string;
  readonly fields?: Readonly<Record<string, string>>;
}

/** All routes that can know who is asking. The other public ones are the course, and ways to sign in. */
const ROUTES = SITE_ROUTES.filter(({ pattern }) =>
  !["anyone", "account"].includes(findAudience(pattern, "GET")!) ||
  ["/t/:id", "/student-view"].includes(pattern)
);

/** Lists the values to try for a parameter. A new parameter fails the test until it has some. */
function listValues(school: TwoClasses, route: string, name: string): readonly string[] {
  const { seminar, lab, entryId, work } = school;
  const people = ["mira", "bothe", "nora"];
  const values: Record<string, readonly string[]> = {
    "cohorts/:id": [seminar, lab],
    "people/:id": people,
    "regrade/:id": school.regradeIds,
    "submissions/:id": Object.values(work),
    "show/:id": Object.values(work),
    "t/:id": [school.shareId],
    ":learner": people,
    ":person": [entryId, "mira", "bothe"],
    ":slug": [SLUG, SEMINAR_SLUG],
    ":check": ["order"],
  };
  const folder = route.split(`/${name}`)[0].split("/").at(-1);
  return values[`${folder}/${name}`] ?? values[name] ??
    assert.fail(`No value for ${name} in ${route}`);
}

function listQueries({ seminar, lab, work }: TwoClasses): string[] {
  const pair = `slug=${SEMINAR_SLUG}&one=${work.botheInSeminar}&other=${work.botheInSeminar}`;
  return [
    "",
    `?cohort=${seminar}&from=${seminar}&slug=${SLUG}&one=${work.mira}&other=${work.mira}`,
    `?cohort=${lab}&exercise=${SEMINAR_SLUG}&${pair}`,
    `?${pair}`,
    "?q=mira&person=mira&format=csv&action=write&learner-mira=on&learner-bothe=on",
  ];
}

function listRequests(school: TwoClasses): Attempt[] {
  return ROUTES.flatMap(({ pattern: route, methods }) => {
    let paths = [route];
    for (const name of route.match(/:\w+/g) ?? []) {
      const values = listValues(school, route, name);
      paths = paths.flatMap((path) => values.map((value) => path.replace(name, value)));
    }
    const queries = route.startsWith("/teach") ? listQueries(school) : [""];
    return paths.flatMap((path) => [
      ...queries.map((query) => ({ route, method: "GET", url: path + query })),
      ...methods.filter((method) => !["GET", "HEAD", "OPTIONS"].includes(method))
        .map((method) => ({ route, method, url: path, fields: { cohort: school.seminar } })),
    ]);
  });
}

/** Returns what each button of a page would post, with all empty fields filled in. */
function listFormPosts({ route, url: pageUrl }: Attempt, html: string): Attempt[] {
  const forms = [...parseHTML(html).document.querySelectorAll("form[method=post]")];
  return forms.flatMap((form) => {
    const fields: Record<string, string> = {};
    for (const control of form.querySelectorAll("input[name], select[name], textarea[name]")) {
      const source = control.querySelector("option") ?? control;
      const isTime = /date|time/.test(control.getAttribute("type") ?? "");
      const value = source.getAttribute("value") || (isTime ? "" : "1");
      fields[control.getAttribute("name")!] = value.replaceAll(SECRET, "x");
    }
    delete fields[FORM_KEY_FIELD];
    const url = form.getAttribute("action") ?? pageUrl;
    return [...form.querySelectorAll("button")].map((button) => {
      const pressed = { [button.getAttribute("name") ?? ""]: button.getAttribute("value") ?? "" };
      return { route, method: "POST", url, fields: { ...fields, ...pressed } };
    });
  }).filter(({ url }) => url !== "/account/sign-out");
}

async function readAsOwner(school: TwoClasses, requests: readonly Attempt[]) {
  const posts = new Map<string, Attempt>();
  const [secrets, openRoutes] = [new Set<string>(), new Set<string>()];
  for (const request of requests.filter(({ method }) => method === "GET")) {
    const { status, text } = await school.owner(request.url);
    if (status < 400 || status === 405) openRoutes.add(request.route);
    for (const secret of text.match(SECRET) ?? []) secrets.add(secret);
    for (const post of listFormPosts(request, text)) {
      // The lab's own pages must not accept the ids of the seminar's things either.
      for (const url of [post.url, post.url.replace(school.seminar, school.lab)]) {
        posts.set(url.split("?")[0] + JSON.stringify(post.fields), { ...post, url });
      }
    }
  }
  return { posts: [...posts.values()], secrets, openRoutes };
}

/** Returns the rows about the seminar, and about the learners who are not in the lab. */
async function readForeignRows(school: TwoClasses): Promise<Set<string>> {
  const { seminar, lab, entryId, work, regradeIds } = school;
  const ids = [seminar, entryId, work.mira, work.nora, work.botheInSeminar, ...regradeIds];
  const isForeign = new RegExp([...ids, '"mira"', '"nora"', SECRET.source].join("|"));
  const rows = Object.values(await readTables(school)).flat().filter((row) => isForeign.test(row))
    // When the lab removes Bothe, it notes all submissions that he has made so far.
    .filter((row) => !row.endsWith(`"cohort_id":"${lab}","status":"counted"}`));
  const links = await school.db.selectFrom("reset_links").selectAll().execute();
  return new Set([...rows, JSON.stringify(links)]);
}

async function listFaults(
  school: TwoClasses,
  pat: Client,
  posts: readonly Attempt[],
): Promise<string[]> {
  const requests = listRequests(school);
  const reads = requests.filter(({ method }) => method === "GET");
  const writes = [...posts, ...requests.filter(({ method }) => method !== "GET")]
    // These forms can empty or archive the lab, which would make the others easy to refuse.
    .sort((one, other) => Number(isDrastic(one)) - Number(isDrastic(other)));
  const faults = new Set<string>();
  let rows = await readForeignRows(school);
  for (const { route, method, url, fields } of [...reads, ...writes]) {
    const { status, text } = await pat(url, fields, method);
    const label = `${method} ${route}`;
    const secrets = [...new Set(text.match(SECRET))].sort();
    if (secrets.length > 0) faults.add(`${label} shows ${secrets.join(" ")}`);
    if (url.includes(`/cohorts/${school.seminar}`) && status !== 404) {
      faults.add(`${label} admits them`);
    }
    if (status >= 500) faults.add(`${label} fails`);
    if (status >= 400 && method === "GET") continue;
    const before = rows;
    rows = await readForeignRows(school);
    for (const row of rows.symmetricDifference(before)) faults.add(`${label} changes ${row}`);
  }
  return [...faults];
}

function isDrastic({ url }: Attempt): boolean {
  return /\/(?:settings|people\/|exercises)/.test(url);
}

Deno.test("staff of another class see and change nothing of what an owner finds in the seminar", () =>
  withFakeSite(async (site) => {
    const school = await createTwoClasses(site);
    const { posts, secrets, openRoutes } = await readAsOwner(school, listRequests(school));
    const stored = new Set(JSON.stringify(await readTables(site)).match(SECRET));
    assert.deepEqual(stored.difference(secrets), new Set(), "The owner finds every secret");
    const closed = ROUTES.map(({ pattern }) => pattern)
      .filter((route) => route.startsWith("/teach") && !openRoutes.has(route));
    // The fake verdicts have no run to replay.
    assert.deepEqual(closed, ["/teach/submissions/:id/:check"]);

    for (const role of ["assistant", "instructor"] as const) {
      const faults = await listFaults(school, await school.addToLab(role), posts);
      assert.deepEqual(faults, [], `An ${role}: ${faults.join("\n")}`);
    }
  }));

Deno.test("staff see their own class's side of a student whom they share", () =>
  withFakeSite(async (site) => {
    const { lab, work, addToLab } = await createTwoClasses(site);
    const pat = await addToLab("instructor");
    const path = `/teach/submissions/${work.botheInBoth}`;
    await pat(path, { line: "1", text: "Well done" });
    const grade = { exercise: SLUG, state: "passed", score: "70", reason: "Oral exam", seen: "{}" };
    await pat(`/teach/cohorts/${lab}/learners/bothe`, grade);

    assert.match((await pat(path)).text, /Well done/);
    assert.match((await pat("/teach/submissions")).text, new RegExp(work.botheInBoth));
    assert.equal((await pat(`/teach/submissions/${work.botheUnassigned}`)).status, 200);
    const record = await pat(`/teach/cohorts/${lab}/learners/bothe/record`);
    for (const text of ["Well done", "Oral exam", "// for both"]) {
      assert.match(record.text, new RegExp(text));
    }
    assert.match((await pat("/teach/audit?person=bothe")).text, /Oral exam/);
    assert.match((await pat("/teach/audit?person=Pat")).text, /Commented on a submission<\/td>/);
  }));

Deno.test("an instructor's audit log has their class's entries, and its regrades", () =>
  withFakeSite(async (site) => {
    const { iris } = await createTwoClasses(site);
    await iris("/teach/people/mira", { deed: "make link", seen: "{}" });

    const { text } = await iris("/teach/audit?format=csv");

    const actions = ["cohort.create", "cohort.exercise", "grade.override", "excuse.give"];
    for (
      const action of [...actions, "comment.add", "regrade.apply", "verdict.change", "reset.make"]
    ) {
      assert.ok(text.includes(action), action);
    }
    assert.doesNotMatch(text, /Lab|platform\.add/);
  }));
