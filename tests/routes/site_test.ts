/** The complete site, without a socket. Requires `deno task build`. */
import assert from "node:assert/strict";
import { LANGUAGES } from "@/languages/languages.ts";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import type { Submission } from "@/server/submissions/grading_service.ts";
import { FAKE_EXERCISE, withFakeSite } from "../server/with_fake_site.ts";

const json = (value: unknown): RequestInit => ({
  headers: { "content-type": "application/json" },
  body: JSON.stringify(value),
});
const form = (fields: Record<string, string>): RequestInit => ({
  body: new URLSearchParams(fields),
});
const cookieOf = (response: Response) => response.headers.get("set-cookie")!.split(";")[0];

Deno.test("every page has a title, one main heading and a strict security policy", () =>
  withFakeSite(async ({ get }) => {
    const pages = ["/", "/chapter", "/chapter/vector-clocks", "/exercises", "/teach/open"];
    for (const path of [...pages, "/exercises/vector-clock", "/about/grader", "/nowhere"]) {
      const response = await get(path);
      const html = await response.text();

      assert.equal(response.status, path === "/nowhere" ? 404 : 200, path);
      assert.match(html, /<title>[^<]+<\/title>/, path);
      assert.equal(html.match(/<h1/g)?.length, 1, path);
      const isTold = path !== "/nowhere" && path !== "/teach/open";
      const descriptions = html.match(/<meta (?:name|property)="(?:og:)?description"/g) ?? [];
      assert.equal(descriptions.length, isTold ? 2 : 0, path);
      assert.equal(html.match(/ style=/), null, path);
      const policy = response.headers.get("content-security-policy")!;
      assert(!policy.includes("unsafe"), policy);
      assert.match(policy, /script-src 'self' 'nonce-\w+'; style-src 'self' 'nonce-\w+';/);
      assert.equal(response.headers.get("x-content-type-options"), "nosniff");
      assert.equal(response.headers.get("set-cookie"), null, `${path} sets no cookie`);
    }
  }));

Deno.test("the home page tells a graded run, and shows nothing of its program", () =>
  withFakeSite(async ({ get }) => {
    const html = await (await get("/")).text();
    const text = html.replace(/<[^>]*>/g, "");

    assert.match(text, /n1 voted twice in term \d.*n1 crashes.*n1 restarts.*fails here/s);
    assert.doesNotMatch(html, /this\.votedFor/);
  }));

Deno.test("the home page and the contents show the core with the same names, in the same order", () =>
  withFakeSite(async ({ get }) => {
    const listCore = async (path: string): Promise<string[]> => {
      const core = (await (await get(path)).text()).match(/>Why a majority<.*?<\/section>/s)![0];
      return core.replace(/<details.*?<\/details>/gs, "").match(/<li.*?<\/li>/gs)!
        .filter((item) => !item.includes(">Optional<"))
        .map((item) => item.match(/(?<=text-accent">)\w+|href="[^"]+"/g)!.sort().join(" "))
        .filter((item) => !item.startsWith("Finish"));
    };

    assert.deepEqual(await listCore("/chapter"), await listCore("/"));
  }));

Deno.test("the home page links to the grader's score, which has a table for each language", () =>
  withFakeSite(async ({ get }) => {
    assert.match(await (await get("/")).text(), /href="\/about\/grader"[^>]*>How the grader is/);
    const sections = (await (await get("/about/grader")).text()).split("<section");

    for (const { title } of LANGUAGES) {
      const section = sections.find((html) => html.includes(`Known programs in ${title}`));
      assert.match(section ?? "", /<tr.*Vector clocks/s, title);
    }
    const unseen = sections.find((html) => html.includes("had never seen"));
    assert.match(unseen ?? "", /Raft .* version 2\.0 caught 23 of 24 .* other .* caught 22 of 22 /);
    const people = sections.find((html) => html.includes("Programs that people wrote"));
    assert.match(people ?? "", /Programs<\/th><td[^>]*>25<\/td><td[^>]*>12</);
  }));

Deno.test("an exercise has the command for the learner's own editor", () =>
  withFakeSite(async ({ get }) => {
    const html = await (await get("/exercises/vector-clock")).text();

    const npx = "npx --yes --allow-remote=all --fetch-retries=0";
    assert.ok(html.includes(`>${npx} http://localhost:8000/learn.tgz vector-clock<`));
  }));

Deno.test("the footer says who runs the site, and where to ask for help", () =>
  withFakeSite(async ({ get }) => {
    const html = await (await get("/glossary")).text();

    assert.match(html, /Run by <bdi[^>]*>The &lt;b>Lamp&lt;\/b> School/);
    assert.match(html, /<a href="mailto:help@example.org"[^>]*>Ask for help/);
  }));

Deno.test("/api/submissions accepts JSON, and sets a cookie for a new learner", () =>
  withFakeSite(async ({ get, post, grading }) => {
    const response = await post(
      "/api/submissions",
      json({ slug: FAKE_EXERCISE.slug, source: "a" }),
    );

    assert.equal(response.status, 201);
    assert.deepEqual(await response.json(), { id: "s1", url: "/submissions/s1" });
    const headers = { cookie: cookieOf(response) };
    const ownSubmission = await get("/api/submissions/s1", { headers });
    assert.equal((await ownSubmission.json()).source, "a");
    assert.equal(grading.all.length, 1);
  }));

Deno.test("/api/submissions redirects after a form to the submission's page", () =>
  withFakeSite(async ({ get, post, grading }) => {
    const fields = { slug: FAKE_EXERCISE.slug, source: "let ä = `+%`;\r\nlet b;\r\n" };
    const response = await post("/api/submissions", form(fields));

    assert.equal(response.status, 303);
    const headers = { cookie: cookieOf(response) };
    const page = await (await get(response.headers.get("location")!, { headers })).text();
    assert.match(page, /Vector clocks: <span[^>]*>waiting/);
    assert.match(page, /http-equiv="refresh"/);
    assert.equal(grading.all[0].source, "let ä = `+%`;\nlet b;\n");
  }));

Deno.test("/api/submissions keeps the bytes of an uploaded file", () =>
  withFakeSite(async ({ post, grading }) => {
    const body = new FormData();
    body.set("slug", FAKE_EXERCISE.slug);
    body.set("source", new File(["let c;\n"], "c.ts"));

    const response = await post("/api/submissions", { body });

    assert.equal(response.status, 303);
    assert.equal(grading.all[0].source, "let c;\n");
  }));

Deno.test("/api/submissions rejects unreadable requests, and stores nothing", () =>
  withFakeSite(async ({ post, get, grading }) => {
    const type = (value: string, body: string) => ({ headers: { "content-type": value }, body });
    const cases: [RequestInit, number, string][] = [
      [type("application/json", "{"), 400, "bad-request"],
      [type("application/json", "null"), 400, "bad-request"],
      [json({ slug: "vector-clock" }), 400, "bad-request"],
      [json({ slug: 1, source: "a" }), 400, "bad-request"],
      [json({ slug: "other", source: "a" }), 404, "unknown-exercise"],
      [form({ slug: "vector-clock" }), 400, "bad-request"],
      [type("text/plain", "a"), 415, "unsupported-media-type"],
      [type("multipart/form-data; boundary=x", "broken"), 400, "bad-request"],
      [json({ slug: "vector-clock", source: "a".repeat(600_000) }), 413, "too-large"],
    ];
    for (const [init, status, code] of cases) {
      const response = await post("/api/submissions", init);
      assert.equal(response.status, status, code);
      assert.equal((await response.json()).error.code, code);
    }
    const deletion = await get("/api/submissions", { method: "DELETE" });
    assert.equal(deletion.status, 405);
    assert.equal(deletion.headers.get("allow"), "POST, OPTIONS");
    const fromOtherSite = form({ slug: "vector-clock", source: "a" });
    const headers = { origin: "http://evil.example" };
    assert.equal((await post("/api/submissions", { ...fromOtherSite, headers })).status, 403);
    assert.equal(grading.all.length, 0);
  }));

Deno.test("a submission is only open to its learner and to instructors", () =>
  withFakeSite(async ({ get, post, dataDir }) => {
    await post("/api/submissions", json({ slug: FAKE_EXERCISE.slug, source: "a" }));
    const otherLearner = await post(
      "/api/submissions",
      json({ slug: FAKE_EXERCISE.slug, source: "b" }),
    );
    const headers = { cookie: cookieOf(otherLearner) };
    const token = await createInstructorToken(dataDir);
    const teacher = { cookie: cookieOf(await post("/teach/open", form({ token }))) };

    for (const path of ["/submissions/s1", "/api/submissions/s1"]) {
      assert.equal((await get(path)).status, 404);
      assert.equal((await get(path, { headers })).status, 404);
      assert.equal((await get(path, { headers: teacher })).status, 200);
    }
    const attempts = await get("/api/exercises/vector-clock/attempts", { headers });
    assert.deepEqual((await attempts.json()).map(({ id }: Submission) => id), ["s2"]);
  }));

Deno.test("/teach asks for the token, and then shows all submissions", () =>
  withFakeSite(async ({ get, post, dataDir }) => {
    const token = await createInstructorToken(dataDir);
    await post("/api/submissions", json({ slug: FAKE_EXERCISE.slug, source: "let secret;" }));

    for (const path of ["/teach", "/teach/submissions", "/teach/submissions/s1"]) {
      const response = await get(path);
      assert.equal(response.status, 303);
      assert.equal(response.headers.get("location"), "/teach/open");
    }
    const rejected = await post("/teach/open", form({ token: "teach-wrong" }));
    assert.equal(rejected.status, 403);
    assert.match(await rejected.text(), /This token is wrong, used or expired/);

    const headers = { cookie: cookieOf(await post("/teach/open", form({ token }))) };
    const list = await (await get("/teach/submissions", { headers })).text();
    assert.match(list, /Quiet Heron 42/);
    assert.match(await (await get("/teach/submissions/s1", { headers })).text(), /let secret;/);
  }));

Deno.test("/theme stores the choice, and redirects only to pages on this site", () =>
  withFakeSite(async ({ get, post }) => {
    const response = await post("/theme", form({ theme: "dark", from: "/exercises" }));

    assert.equal(response.status, 303);
    assert.equal(response.headers.get("location"), "/exercises");
    const headers = { cookie: cookieOf(response) };
    assert.match(await (await get("/", { headers })).text(), /<html lang="en" data-theme="dark"/);
    const away = await post("/theme", form({ theme: "dark", from: "https://evil.example/" }));
    assert.equal(away.headers.get("location"), "/");
    assert.equal((await post("/theme", form({ theme: "pink" }))).status, 400);
  }));

Deno.test("the log has one line for each request, without query, cookie or source", () =>
  withFakeSite(async ({ get, post, log }) => {
    await get("/chapter?private=1", { headers: { cookie: "learner=secret-cookie" } });
    await post("/api/submissions", json({ slug: FAKE_EXERCISE.slug, source: "secret-source" }));
    await get("/nowhere");

    const loggedRequests = log.map(({ method, path, status }) => `${method} ${path} ${status}`);
    assert.deepEqual(loggedRequests, [
      "GET /chapter 200",
      "POST /api/submissions 201",
      "GET /nowhere 404",
    ]);
    assert(!/private|secret/.test(JSON.stringify(log)));
  }));

Deno.test("long URLs are shortened in the log", () =>
  withFakeSite(async ({ get, log }) => {
    const response = await get(`/${"a".repeat(50_000)}`);

    assert.equal(response.status, 404);
    assert(String(log[0].path).length <= 300);
  }));

Deno.test("an internal error is logged, and the page shows no details", () =>
  withFakeSite(async ({ get, grading, log }) => {
    grading.exercises = () => Promise.reject(new Error("inner detail"));

    const response = await get("/exercises");

    const html = await response.text();
    assert.equal(response.status, 500);
    assert(!html.includes("inner detail"));
    assert(html.includes(String(log[0].id)));
    assert.match(String(log[0].error), /inner detail/);
  }));

Deno.test("/healthz reports whether submissions are accepted", () =>
  withFakeSite(async ({ get, grading }) => {
    assert.equal((await get("/healthz")).status, 200);

    grading.ready = () => Promise.resolve({ ok: false, waiting: 9 });

    assert.equal((await get("/healthz")).status, 503);
  }));

Deno.test("a form that is refused because a proxy hides the site's address says so", () =>
  withFakeSite(async ({ post }) => {
    const headers = { origin: "http://truthlab.example.org", accept: "text/html" };

    const response = await post("/account/sign-out", { headers });

    assert.equal(response.status, 403);
    assert.match(await response.text(), /include proxy_params/);
  }));
