/** A site with own exercises: who sees them on any route and in any file, also after a restore. */
import assert from "node:assert/strict";
import { dirname } from "node:path";
import { listFiles, listFolder } from "@/files/hash_files.ts";
import type { BuildManifest } from "@/server/assets/build_manifest.ts";
import { collectOutput } from "@/tests/server/start_site.ts";
import { SITE_ROUTES } from "@/tests/server/visitors.ts";
import { fillForm } from "@/tests/support/fill_form.ts";
import { toTimeFields } from "@/tests/support/to_time_fields.ts";
import { scaffoldExercise } from "@/tools/new/scaffold_exercise.ts";

const SECRET = "secret-lab";
/** The chapter embeds this exercise, and "Find it" uses its solution. */
const REPLACED = "gcounter";
/** The home page and the task of the day show runs of this exercise. */
const SHOWCASED = "raft-election";
const PUBLISHED = "open-lab";
const SERVICE = "visitors";
/** A search for the first word finds the second, which no response may contain. */
const [QUERY, MARKER] = ["zebrafish", "quokka"];
const SOLUTION = `${Deno.cwd()}/solutions/judge-payments/solution.ts`;

const home = await Deno.realPath(await Deno.makeTempDir());
const info = await new Deno.Command(Deno.execPath(), { args: ["info", "--json"] }).output();
const ENV = {
  XDG_CACHE_HOME: `${home}/cache`,
  // This folder already has all packages.
  DENO_DIR: JSON.parse(new TextDecoder().decode(info.stdout)).denoDir,
  PATH: `${dirname(Deno.execPath())}:${Deno.env.get("PATH")}`,
  DATA_DIR: `${home}/data`,
  PORT: "0",
  DEEP_CHECK: "0",
};

/** Copies a built-in exercise to the host's folder, with a change to each file. */
async function copyExercise(
  from: string,
  to: string,
  edit: (text: string, path: string) => string,
) {
  const folders = ["exercises", "graders", "solutions"].map((folder) => `${folder}/${from}`);
  for (const path of await listFiles(".", folders)) {
    if (to === PUBLISHED && path.includes("/python/")) continue;
    const copy = `${home}/own/${path.replace(from, to)}`;
    const text = (await Deno.readTextFile(path)).replaceAll(from, to);
    await Deno.mkdir(dirname(copy), { recursive: true });
    await Deno.writeTextFile(copy, edit(text, path));
  }
}

/** Writes a published service, whose task has a line that begins with a comment. */
async function writeService(): Promise<void> {
  for (const [path, text] of Object.entries(await scaffoldExercise(SERVICE))) {
    const wrapped = path.endsWith("README.md") ? "A rule.\n<!-- note --> Its end.\n\n" : "";
    const published = text.replace("needs:", "isPublic: true, $&");
    await Deno.mkdir(dirname(`${home}/own/${path}`), { recursive: true });
    await Deno.writeTextFile(`${home}/own/${path}`, wrapped + published);
  }
}

function addMarker(text: string, path: string): string {
  const words = `${QUERY} ${MARKER}`;
  if (!path.startsWith("exercises/")) return text;
  if (path.endsWith("/exercise.ts")) return text.replace(/(?:title|summary):\s+"/g, `$&${words} `);
  if (path.endsWith(".md")) return text.replace(/^\w.* .*[.?]$/gm, `$& ${words}`);
  if (path.endsWith(".py")) return `${text}# ${words}\n`;
  // Bundles keep this statement.
  return `${text}if (String.name === "${words}") throw new Error();\n`;
}

function startNode(args: readonly string[], env: Readonly<Record<string, string>>) {
  const child = new Deno.Command("node", {
    args: [...args],
    cwd: home,
    env: { ...ENV, ...env },
    stdin: "null",
    stdout: "piped",
    stderr: "piped",
  }).spawn();
  const output = collectOutput(child);
  return {
    ...output,
    async [Symbol.asyncDispose]() {
      if (!output.hasEnded()) child.kill();
      await Promise.all([child.status, output.ended]);
    },
  };
}

const truthlab = (line: string, env: Readonly<Record<string, string>> = {}) =>
  startNode([`${Deno.cwd()}/tools/truthlab.mjs`, ...line.split(" ")], env);

let url = "";

async function post(path: string, fields: Record<string, string>, cookie = "") {
  const body = await fillForm(fetch, url + path, fields, { cookie });
  const init = { method: "POST", body, headers: { cookie }, redirect: "manual" } as const;
  const response = await fetch(url + path, init);
  const cookies = response.headers.getSetCookie().map((each) => each.split(";")[0]);
  const location = response.headers.get("location") ?? "";
  return { text: await response.text(), cookie: cookies.join("; "), location };
}

/** Sends a request with a body that suits the routes for submissions, drafts, hints and links. */
async function send(request: string, cookie: string) {
  const [method, path, slug] = request.split(" ");
  const body = JSON.stringify({ slug, source: "export {};", number: 1 });
  const response = await fetch(url + path, {
    method,
    headers: { cookie, "content-type": "application/json" },
    body: method === "GET" ? undefined : body,
    redirect: "manual",
  });
  const { status, headers } = response;
  const isEndless = path.startsWith("/teach/") && path.includes("/events");
  const text = isEndless ? String(await response.body?.cancel()) : await response.text();
  return { status, text, cacheControl: headers.get("cache-control") ?? "" };
}

/** Creates a class with a student, and returns the student's cookie. */
async function enroll(name: string, times: Record<string, string>, staff: string): Promise<string> {
  const { location } = await post("/teach/cohorts/new", { name, preset: "all" }, staff);
  await post(location.replace("/people", "/exercises"), times, staff);
  const [, code] = (await send(`GET ${location}`, staff)).text.match(/sign-up\?code=([\w-]+)/)!;
  const account = { code, name, email: `${name}@example.org`, password: "correct horse battery" };
  const { cookie } = await post("/account/sign-up", account);
  // This would notify the student.
  const due = Object.keys(times).filter((field) => field.startsWith("due-"))
    .map((field) => [field, "2999-06-01T12:00"]);
  await post(location.replace("/people", "/exercises"), Object.fromEntries(due), staff);
  return cookie;
}

/** Lists requests for every route, as `METHOD PATH SLUG`. `ids` name a submission and a link. */
function listRouteRequests(slug: string, ids: readonly string[]): string[] {
  const requests = SITE_ROUTES.flatMap(({ pattern, methods }) =>
    methods.filter((method) =>
      method === "GET" || pattern.startsWith("/api/") && ["POST", "PUT"].includes(method)
    ).flatMap((method) =>
      ids.map((id) => {
        const values: Record<string, string> = { slug, id, section: "crdts" };
        const path = pattern.replace(/:(\w+)/g, (_, name) => values[name] ?? "1");
        return `${method} ${path}${path === "/search" ? `?q=${QUERY}` : ""} ${slug}`;
      })
    )
  );
  return [...new Set(requests), `GET /api/exercises/${slug}/files?language=python ${slug}`];
}

function locateBuild(): string {
  const folder = `${home}/cache/truthlab/built`;
  return `${folder}/${listFolder(folder)[0].name}/_fresh`;
}

function listFileRequests(): string[] {
  const { files }: BuildManifest = JSON.parse(
    Deno.readTextFileSync(`${locateBuild()}/manifest.json`),
  );
  return Object.keys(files).map((path) => `GET ${path}`);
}

/** Returns the requests whose response has a text of a private exercise, or names the secret one. */
async function findTraces(requests: readonly string[], cookie: string): Promise<string[]> {
  const traces: string[] = [];
  for (const request of requests) {
    const { status, text, cacheControl } = await send(request, cookie);
    assert.ok(status < 500 && status !== 429, `${request}: ${status}`);
    // An error may repeat the request.
    if (!text.includes(MARKER) && !(status < 300 && text.includes(SECRET))) continue;
    assert.match(cacheControl, /private|no-store/, request);
    traces.push(request.split(" ")[1]);
  }
  return traces;
}

const EXPECTED_TRACES = [
  "/api/path",
  "/api/search",
  `/search?q=${QUERY}`,
  "/chapter/crdts",
  "/exercises",
  ...[SECRET, REPLACED].flatMap((slug) => [
    `/exercises/${slug}`,
    `/run/${slug}.js`,
    `/run/python/${slug}.js`,
    ...["files", "hints", "learn.json"].map((name) => `/api/exercises/${slug}/${name}`),
  ]),
];

async function checkRoutes(staff: string, member: string): Promise<void> {
  const openAt = (opens: string) => ({
    ...toTimeFields(SECRET, { opens }),
    ...toTimeFields(REPLACED, { opens }),
  });
  const outsiders = {
    visitor: "",
    early: await enroll("early", openAt("2999-01-10T12:00"), staff),
    other: await enroll("other", { [`use-${SECRET}`]: "", [`use-${REPLACED}`]: "" }, staff),
  };
  const ids: string[] = [];
  for (const path of ["/api/submissions", "/api/shares"]) {
    ids.push(JSON.parse((await send(`POST ${path} ${SECRET}`, staff)).text).id);
  }
  const requests = [SECRET, REPLACED].flatMap((slug) => listRouteRequests(slug, ids))
    .concat(listFileRequests());

  for (const cookie of [staff, member]) {
    const traces = await findTraces(requests, cookie);
    assert.deepEqual(EXPECTED_TRACES.filter((path) => !traces.includes(path)), []);
  }
  for (const [name, cookie] of Object.entries(outsiders)) {
    assert.deepEqual(await findTraces(requests, cookie), [], name);
    for (const request of requests.filter((each) => each.includes(SECRET))) {
      const unknown = request.replaceAll(SECRET, "nothing")
        .replace(new RegExp(ids.join("|")), "nothing");
      const [one, other] = [await send(request, cookie), await send(unknown, cookie)];
      assert.equal(one.status, other.status, `${name}: ${request}`);
    }
  }
}

async function checkPostponement(staff: string): Promise<void> {
  const student = await enroll("postponed", toTimeFields(SECRET, {}), staff);
  const { id } = JSON.parse((await send(`POST /api/submissions ${SECRET}`, student)).text);
  const request = `GET /api/submissions/${id}`;
  assert.equal((await send(request, student)).status, 200);
  // The newest class comes first.
  const [cohort] = (await send("GET /teach", staff)).text.match(/\/teach\/cohorts\/\w{20,}/)!;

  await post(`${cohort}/exercises`, { [`opens-${SECRET}`]: "2999-01-10T12:00" }, staff);

  assert.equal((await send(request, student)).status, 404);
}

async function checkLearnCommand(member: string, slug: string, solution: string): Promise<void> {
  const { text } = await post("/account/tokens", { name: slug }, member);
  const env = { TRUTHLAB_SITE: url, TRUTHLAB_TOKEN: text.match(/truthlab_[\w-]{43}/)![0] };
  const program = `${locateBuild()}/learn/program.mjs`;
  await using watcher = startNode([program, slug], env);
  await watcher.find(/failed/);
  await using submission = startNode([program, "submit", slug, solution], env);
  await submission.find(/100 of 100 points/);
}

/** A start builds the whole site, which takes minutes on a busy machine. */
const BUILD_MS_MAX = 900_000;

Deno.test("own exercises are private until they open, and a backup has them", async (t) => {
  await copyExercise("judge-payments", SECRET, addMarker);
  await copyExercise(REPLACED, REPLACED, addMarker);
  await copyExercise(SHOWCASED, SHOWCASED, (text) => text);
  await copyExercise(
    "judge-payments",
    PUBLISHED,
    (text) => text.replace("needs:", "isPublic: true, $&"),
  );
  await writeService();
  {
    await using site = truthlab("start", { EXERCISES_DIR: `${home}/own` });
    [, url] = await site.find(/Truthlab is ready: (\S+)\//, BUILD_MS_MAX);
    await site.find(
      new RegExp(`Private until a class opens them: ${SHOWCASED}, ${REPLACED}, ${SECRET}\n`),
    );
    const [token] = await site.find(/teach-[\w-]+/);
    const staff = (await post("/teach/open", { token })).cookie;
    const member = await enroll("ada", toTimeFields(SECRET, { opens: "2020-01-10T12:00" }), staff);

    await t.step("on every route and in every file", () => checkRoutes(staff, member));
    await t.step("nobody sees their runs on the home page or in the task of the day", async () => {
      assert.doesNotMatch((await send("GET /", "")).text, /saves its term, but not its vote/);
      const tasks = await Deno.readTextFile(`${locateBuild()}/mistakes/raft.json`);
      assert.match(tasks, /"raft-replication\//);
      assert.doesNotMatch(tasks, /"raft-election\//);
    });
    await t.step("a later opening time also hides submissions", () => checkPostponement(staff));
    await t.step(
      "the learner's command works with a token",
      () => checkLearnCommand(member, SECRET, SOLUTION),
    );
    await t.step("a service runs and is graded without examples.ts or a grader", async () => {
      assert.equal((await send(`GET /run/${SERVICE}.js`, "")).status, 200);
      assert.match((await send(`GET /exercises/${SERVICE}`, "")).text, /A rule\. Its end\./);
      await checkLearnCommand(member, SERVICE, `${home}/own/solutions/${SERVICE}/solution.ts`);
    });
    await t.step("a published exercise is for everybody, in its own languages", async () => {
      for (const path of [`/exercises/${PUBLISHED}`, `/run/${PUBLISHED}.js`]) {
        assert.equal((await send(`GET ${path}`, "")).status, 200, path);
      }
      const { text } = await send(`GET /api/exercises/${PUBLISHED}/files?language=python`, "");
      assert.equal(JSON.parse(text).error.code, "language-not-offered");
    });

    await t.step("a restored site serves them, and no command needs EXERCISES_DIR", async () => {
      await using backup = truthlab("backup site.tar");
      await backup.find(/It includes your own exercises/);
      await Deno.remove(`${home}/own`, { recursive: true });
      const env = { DATA_DIR: `${home}/restored` };
      await using restore = truthlab("restore site.tar", env);
      await restore.find(/Your own exercises are in/);
      await using restored = truthlab("start", env);
      [, url] = await restored.find(/Truthlab is ready: (\S+)\//, BUILD_MS_MAX);

      const request = `GET /exercises/${SECRET}`;
      assert.match((await send(request, member)).text, new RegExp(MARKER));
      assert.equal((await send(request, "")).status, 404);
    });
  }
  await Deno.remove(home, { recursive: true });
});
