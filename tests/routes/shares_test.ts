/** Short links to counterexamples: creating, opening and revoking them. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { encodeBase64Url } from "hono/utils/encode";
import { decodeSharedRun } from "@/lib/decode_shared_run.ts";
import { encodeSharedRun, type SharedRun } from "@/lib/share_link.ts";
import { findShare, SHARE_LENGTH_MAX } from "@/server/submissions/shares/shares.ts";
import { removeIslandProps } from "@/tests/support/remove_island_props.ts";
import {
  createTestCounterexample,
  createTestEvent,
} from "@/explanations/story/create_test_events.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "../server/with_fake_site.ts";
import { joinClass } from "../support/storage/join_class.ts";

const EVENTS = [
  createTestEvent(1, { payload: "election" }),
  createTestEvent(2, { kind: "deliver", from: "n2", message: "n2>n1#1", payload: { term: 1 } }),
];

function sharedWith(slug: string = FAKE_EXERCISE.slug, note = ""): SharedRun {
  const recorded = createTestCounterexample(EVENTS);
  const trace = { ...recorded.trace, slug };
  const counterexample = { ...recorded, trace, check: "merge-commutative" };
  return { promise: "A merge commutes.", message: `It does not. ${note}`, counterexample };
}

/** Encodes any data like a counterexample. */
async function pack(data: unknown): Promise<string> {
  return await encodeSharedRun(data as SharedRun);
}

async function share(site: FakeSite, shared: string, cookie = ""): Promise<Response> {
  const headers = { "content-type": "application/json", cookie };
  return await site.post("/api/shares", { headers, body: JSON.stringify({ shared }) });
}

async function shareNew(site: FakeSite): Promise<{ url: string; cookie: string }> {
  const response = await share(site, await encodeSharedRun(sharedWith()));
  assert.equal(response.status, 201);
  const { url } = await response.json();
  return { url, cookie: response.headers.get("set-cookie")!.split(";")[0] };
}

Deno.test("a short link opens for anyone, without the learner's program", () =>
  withFakeSite(async (site) => {
    const { url } = await shareNew(site);
    assert.match(url, /^\/t\/[\w-]{11}$/);

    const response = await site.get(url);
    const html = await response.text();

    assert.equal(response.status, 200);
    assert.equal(response.headers.get("set-cookie"), null);
    const [storedShare] = await site.db.selectFrom("shares").selectAll().execute();
    const shared = await decodeSharedRun(storedShare.content);
    assert.equal(shared?.promise, "A merge commutes.");
    assert.equal(shared?.counterexample.program, "");
    assert(html.includes(storedShare.content));
    assert.doesNotMatch(html, /Revoke/);
  }));

Deno.test("sharing the same run again returns the same link, which only its learner can revoke", () =>
  withFakeSite(async (site) => {
    const { url, cookie } = await shareNew(site);
    const sameRun = await share(site, await encodeSharedRun(sharedWith()), cookie);
    assert.equal((await sameRun.json()).url, url);
    const otherShare = await shareNew(site);
    assert.notEqual(otherShare.url, url);

    assert.equal((await site.post(url, { headers: { cookie: otherShare.cookie } })).status, 404);
    assert.equal((await site.post(url, {})).status, 404);
    const fromOtherSite = { cookie, origin: "http://evil.example" };
    assert.equal((await site.post(url, { headers: fromOtherSite })).status, 403);
    const ownerPage = await (await site.get(url, { headers: { cookie } })).text();
    assert.match(ownerPage, /Revoke/);
    const list = await (await site.get("/account/links", { headers: { cookie } })).text();
    assert.match(list, new RegExp(`action="${url}"`));
    assert.doesNotMatch(list, new RegExp(otherShare.url));

    assert.equal((await site.post(url, { headers: { cookie } })).status, 303);
    assert.equal((await site.get(url, { headers: { cookie } })).status, 404);
    assert.equal((await site.get(otherShare.url)).status, 200);
  }));

Deno.test("invalid, long or too many counterexamples are rejected", () =>
  withFakeSite(async (site) => {
    const encoded = await encodeSharedRun(sharedWith());
    // Random text does not compress.
    const randomText = Array.from(
      { length: 8 },
      () => crypto.getRandomValues(new Uint32Array(10_000)).join(),
    ).join();
    const cases: [string, number][] = [
      ["", 400],
      ["nonsense", 400],
      [encoded.slice(0, encoded.length / 2), 400],
      [await encodeSharedRun(sharedWith("nope")), 404],
      [await encodeSharedRun(sharedWith("../vector-clock")), 404],
      [await encodeSharedRun(sharedWith(FAKE_EXERCISE.slug, randomText)), 413],
    ];
    for (const [shared, status] of cases) {
      assert.equal((await share(site, shared)).status, status, shared.slice(0, 20));
    }
    const hugeRun = await share(site, "a".repeat(600_000));
    assert.match((await hugeRun.json()).error.message, /limit is 256 KiB for a run/);
    assert(SHARE_LENGTH_MAX < cases.at(-1)![0].length);
    const { cookie } = await shareNew(site);
    let last = await share(site, encoded, cookie);
    for (let count = 0; count < 20; count++) last = await share(site, encoded, cookie);
    assert.equal(last.status, 429);
    assert(Number(last.headers.get("retry-after")) > 0);
    const storedShares = await site.db.selectFrom("shares").select("id").execute();
    assert.equal(storedShares.length, 1);
    // Rejected requests count too, since checking them takes long.
    const { cookie: other } = await shareNew(site);
    for (let count = 0; count < 20; count++) last = await share(site, "nonsense", other);
    assert.equal(last.status, 429);
  }));

Deno.test("a counterexample that does not match the schema is rejected with the invalid field", () =>
  withFakeSite(async (site) => {
    const { counterexample, ...words } = sharedWith();
    const { trace } = counterexample;
    const [first, second] = trace.events;
    const withEvents = (...events: unknown[]) => ({
      ...words,
      counterexample: { ...counterexample, trace: { ...trace, events } },
    });
    const cases: [unknown, RegExp][] = [
      [{ ...words, counterexample: { ...counterexample, source: "x" } }, /properties: "source"/],
      [
        { ...words, counterexample: { ...counterexample, schedule: [{ kind: "explode" }] } },
        /schedule\.0/,
      ],
      [withEvents(), /trace\.events must not be empty/],
      [withEvents({ ...first, kind: "bang" }), /trace\.events\.0\.kind/],
      [withEvents(first, { ...second, message: ">".repeat(100_000) }), /events\.1\.message/],
      [withEvents(first, { ...second, effects: [{ kind: "send" }] }), /events\.1\.effects\.0/],
      [{ ...words, promise: "x".repeat(20_001), counterexample }, /promise must be text/],
      [{ ...words, message: 3, counterexample }, /message must be text/],
    ];
    for (const [data, field] of cases) {
      const response = await share(site, await pack(data));
      assert.equal(response.status, 400, String(field));
      assert.match((await response.json()).error.message, field);
    }
    // JSON.stringify() cannot write such a deep value, so create its text.
    const text = JSON.stringify(withEvents({ ...first, payload: "DEEP" }))
      .replace('"DEEP"', "[".repeat(100_000) + "]".repeat(100_000));
    const response = await share(site, await deflate(text));
    assert.equal(response.status, 400);
    assert.match((await response.json()).error.message, /250 levels deep/);
    assert.deepEqual(await site.db.selectFrom("shares").selectAll().execute(), []);
  }));

async function deflate(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  return encodeBase64Url(bytes.buffer).replace(/=+$/, "");
}

Deno.test("no data in a shared counterexample causes an internal error", () =>
  withFakeSite(async (site) => {
    const validRun = sharedWith();
    // Replace one part of a valid counterexample.
    const paths = [["promise"], ["counterexample"], ["counterexample", "trace"]]
      .concat([["counterexample", "schedule"], ["counterexample", "trace", "events"]])
      .concat([["counterexample", "trace", "events", "0"], ["counterexample", "trace", "slug"]])
      .concat([["counterexample", "trace", "events", "1", "payload"], ["counterexample", "check"]]);
    await fc.assert(
      fc.property(fc.constantFrom(...paths), fc.jsonValue(), async (place, value) => {
        const data = structuredClone(validRun) as unknown as Record<string, unknown>;
        const parent = place.slice(0, -1).reduce(
          (part, name) => part[name] as Record<string, unknown>,
          data,
        );
        parent[place.at(-1)!] = value;

        const response = await share(site, await deflate(JSON.stringify(data)));

        assert.ok([201, 400, 404].includes(response.status), `${response.status}`);
        if (response.status === 201) {
          const { url } = await response.json();
          const html = await (await site.get(url)).text();
          assert.doesNotMatch(html, /<script>(?!<)/);
        } else await response.body?.cancel();
      }),
      { numRuns: 60 },
    );
  }));

Deno.test("an unknown short link leads to the 404 page", () =>
  withFakeSite(async ({ get }) => {
    for (const path of ["/t/AAAAAAAAAAA", "/t/x", "/t/a/b"]) {
      assert.equal((await get(path)).status, 404);
    }
  }));

const PROGRAM = "export class RaftNode { /* <script>alert(1)</script> */ }";

async function shareProgram(site: FakeSite, source: unknown, cookie = ""): Promise<Response> {
  const headers = { "content-type": "application/json", cookie };
  const body = JSON.stringify({ slug: FAKE_EXERCISE.slug, source });
  return await site.post("/api/shares", { headers, body });
}

Deno.test("a shared program opens in the lab for anyone, until its learner revokes it", () =>
  withFakeSite(async (site) => {
    const response = await shareProgram(site, PROGRAM);
    const { id, url } = await response.json();
    const cookie = response.headers.get("set-cookie")!.split(";")[0];

    assert.equal(response.status, 201);
    assert.equal(url, `/lab/${id}`);
    assert.equal((await (await shareProgram(site, PROGRAM, cookie)).json()).url, url);
    const html = await (await site.get(url)).text();
    assert.match(html, /Try to break it/);
    assert.match(html, /&lt;script>alert/);
    assert.doesNotMatch(removeIslandProps(html), /<script>alert/);
    assert.doesNotMatch(html, /Revoke/);
    assert.equal((await site.get(`/t/${id}`)).headers.get("location"), url);
    assert.match(await (await site.get(url, { headers: { cookie } })).text(), /Revoke/);

    assert.equal((await site.post(`/t/${id}`, { headers: { cookie } })).status, 303);
    const revokedPage = await site.get(url);
    assert.equal(revokedPage.status, 404);
    assert.match(await revokedPage.text(), /stopped sharing it/);
    // The API for shared programs must not return a shared run.
    const run = await shareNew(site);
    assert.equal((await site.get(run.url.replace("/t/", "/lab/"))).status, 404);
  }));

Deno.test("what is no program of an exercise is not shared", () =>
  withFakeSite(async (site) => {
    const cases: [unknown, number][] = [["", 422], ["x".repeat(70_000), 413], ["a\0", 415]];
    for (const [source, status] of cases) {
      assert.equal((await shareProgram(site, source)).status, status);
    }
    const headers = { "content-type": "application/json" };
    const body = JSON.stringify({ slug: "nope", source: PROGRAM });
    assert.equal((await site.post("/api/shares", { headers, body })).status, 404);
    assert.deepEqual(await site.db.selectFrom("shares").selectAll().execute(), []);
  }));

Deno.test("a class's rule keeps programs from being shared, also those shared before", () =>
  withFakeSite(async (site) => {
    const response = await shareProgram(site, PROGRAM);
    const { url } = await response.json();
    const cookie = response.headers.get("set-cookie")!.split(";")[0];
    const { learner_id } = await site.db.selectFrom("shares").select("learner_id")
      .executeTakeFirstOrThrow();
    const dueAt = new Date(Date.now() + 60 * 60_000).toISOString();
    await joinClass(site.db, learner_id, {
      slug: FAKE_EXERCISE.slug,
      solutionsOpen: "passed",
      dueAt,
    });

    const refused = await shareProgram(site, `${PROGRAM}\n`, cookie);

    assert.equal(refused.status, 403);
    assert.match(
      (await refused.json()).error.message,
      /^In Autumn, you can share your program after the due time/,
    );
    const forbiddenPage = await site.get(url);
    assert.equal(forbiddenPage.status, 403);
    assert.match(await forbiddenPage.text(), /does not allow sharing it yet/);
    assert.equal((await site.get(url, { headers: { cookie } })).status, 200);
  }));

Deno.test("a shared run keeps the language of its program", () =>
  withFakeSite(async (site) => {
    const response = await share(site, await pack({ ...sharedWith(), language: "python" }));

    const { content } = (await findShare(site.db, (await response.json()).id))!;
    assert.equal((await decodeSharedRun(content))?.language, "python");
    assert.equal((await share(site, await pack({ ...sharedWith(), language: "go" }))).status, 400);
  }));

Deno.test("a link replays only its own program, and only while the class allows sharing it", () =>
  withFakeSite(async (site) => {
    const post = (path: string, body: object, cookie = "") =>
      site.post(path, {
        headers: { "content-type": "application/json", cookie },
        body: JSON.stringify(body),
      });
    const replay = (url: string) =>
      post(`${url.replace("/t/", "/api/shares/")}/plays`, { source: "another program" });
    const { url: plainUrl, cookie } = await shareNew(site);
    const body = { shared: await pack(sharedWith()), program: PROGRAM };
    const { id, url } = await (await post("/api/shares", body, cookie)).json();
    const readProgram = async () => {
      const [encoded] = (await (await site.get(url)).text()).match(/[\w-]{200,}/)!;
      return (await decodeSharedRun(encoded))!.counterexample.program;
    };
    Object.assign(site.grading, { replay: (_: unknown, __: unknown, request: unknown) => request });

    assert.equal(await readProgram(), PROGRAM);
    assert.equal((await (await replay(url)).json()).source, PROGRAM);
    assert.equal((await replay(plainUrl)).status, 404);

    const { learner_id } = (await findShare(site.db, id))!;
    await joinClass(site.db, learner_id, {
      slug: FAKE_EXERCISE.slug,
      solutionsOpen: "never",
      dueAt: null,
    });
    assert.equal(await readProgram(), "");
    assert.equal((await replay(url)).status, 404);
    assert.equal((await post("/api/shares", body, cookie)).status, 403);
  }));
