import assert from "node:assert/strict";
import { mock } from "node:test";
import { setImmediate } from "node:timers/promises";
import { nameImageCache } from "./image_cache.ts";
import { COURSE_MARKER, type KeepRequest, WAIT_FOR_SERVER } from "./protocol.ts";
import { type OfflineScope, serveOffline } from "./serve.ts";

const ORIGIN = "https://truthlab.test";
const PYTHON_FILES = "/api/exercises/a/files?language=python";

function listOfflineFiles(build: string) {
  return {
    build,
    files: [
      "/_fresh/island-AAAAAAAA.js",
      "/_fresh/editor-AAAAAAAA.js",
      "/_fresh/other-AAAAAAAA.js",
      "/fonts/a.woff2",
      `/styles.css?__frsh_c=${build}`,
      `/run/a.js?__frsh_c=${build}`,
    ],
    pages: ["/", "/exercises/a", "/offline"],
    languageFiles: { python: [`/run/python/a.js?__frsh_c=${build}`, PYTHON_FILES] },
  };
}

/** Returns the site's answer. Every page has the styles and one island, which loads an editor. */
function answerAsSite(url: string, { build, status }: { build: string; status: number }): Response {
  const { pathname } = new URL(url, ORIGIN);
  if (!/\.\w+$/.test(pathname)) {
    const files = `<link href="/styles.css"><!--lazy:/_fresh/island-AAAAAAAA.js-->`;
    return new Response(`<html lang="en">${pathname} of ${build}${files}</html>`, { status });
  }
  const bodies: Record<string, string> = {
    "/styles.css": "url(/fonts/a.woff2)",
    "/_fresh/island-AAAAAAAA.js": 'import("./editor-AAAAAAAA.js")',
  };
  const control = pathname.includes("private") ? "private, no-cache" : "public, immutable";
  return new Response(bodies[pathname] ?? "file", {
    headers: { "Cache-Control": control },
    status,
  });
}

/** A cache with full URLs as keys. */
class FakeCache {
  readonly entries = new Map<string, Response>();
  isFull = false;

  match(url: string, { ignoreSearch = false } = {}): Promise<Response | undefined> {
    const name = (url: string) => {
      const { pathname, search } = new URL(url, ORIGIN);
      return ignoreSearch ? pathname : pathname + search;
    };
    const entry = [...this.entries].find(([each]) => name(each) === name(url));
    return Promise.resolve(entry?.[1].clone());
  }

  keys = () => Promise.resolve([...this.entries.keys()].map((url) => ({ url })));

  put(url: string, response: Response): Promise<void> {
    if (this.isFull) return Promise.reject(new DOMException("Full", "QuotaExceededError"));
    this.entries.set(new URL(url, ORIGIN).href, response);
    return Promise.resolve();
  }
}

class FakeCaches {
  readonly all = new Map<string, FakeCache>();

  keys = () => Promise.resolve([...this.all.keys()]);
  delete = (name: string) => Promise.resolve(this.all.delete(name));
  open(name: string): Promise<FakeCache> {
    const cache = this.all.get(name) ?? new FakeCache();
    this.all.set(name, cache);
    return Promise.resolve(cache);
  }
  async match(url: string, options: { ignoreSearch?: boolean; cacheName?: string } = {}) {
    for (const [name, cache] of this.all) {
      if (name !== (options.cacheName ?? name)) continue;
      const entry = await cache.match(url, options);
      if (entry !== undefined) return entry;
    }
  }
}

/** Starts a service worker in a fake browser, whose network the test can disconnect. */
function startServiceWorker(build = "b1d", caches = new FakeCaches()) {
  const network = {
    /** Number of requests that still get an answer. */
    answersLeft: Infinity,
    /** Answers wait for this. */
    delay: Promise.resolve(),
    status: 200,
    build,
    asked: [] as [string, RequestInit?][],
  };
  const fetch = async (input: string | Request, init?: RequestInit) => {
    const url = typeof input === "string" ? input : input.url;
    if (network.answersLeft-- <= 0) throw new TypeError("Failed to fetch");
    network.asked.push([url, init]);
    await network.delay;
    return answerAsSite(url, network);
  };
  const registration = { installing: null, waiting: null as unknown };
  const scope = {
    location: { origin: ORIGIN },
    caches,
    fetch,
    registration,
  } as unknown as OfflineScope;
  serveOffline(listOfflineFiles(build), scope);
  const send = async (data: KeepRequest | string) => {
    const ends: Promise<unknown>[] = [];
    scope.onmessage!({ data, waitUntil: (end) => ends.push(end) });
    await Promise.all(ends);
  };
  /** Returns the worker's response, or undefined if it leaves the request to the browser. */
  const ask = async (path: string, { mode = "navigate", method = "GET", pageId = "" } = {}) => {
    let answer: Promise<Response> | undefined;
    const request = { url: new URL(path, ORIGIN).href, mode, method } as Request;
    const respondWith = (given: Promise<Response>) => void (answer = given);
    scope.onfetch!({ request, resultingClientId: pageId, respondWith });
    return await (await answer)?.text();
  };
  return {
    caches,
    network,
    registration,
    ask,
    send,
    visit: (path: string, loadedUrls: string[] = []) =>
      send({ path, loadedUrls, isCourseDue: false }),
    copyCourse: () => send({ path: "/", loadedUrls: [], isCourseDue: true }),
    listKept: () =>
      [...caches.all.get(`truthlab-${build}`)?.entries.keys() ?? []]
        .map((url) => new URL(url).pathname).sort(),
  };
}

Deno.test("a visited page is kept with all that it loads later, and nothing else", async () => {
  const { network, visit, listKept } = startServiceWorker();

  await visit("/exercises/a", [`${ORIGIN}/language/checker.js`]);
  network.asked.length = 0;
  await visit("/exercises/a", [`${ORIGIN}/language/checker.js`]);

  assert.deepEqual(listKept(), [
    "/_fresh/editor-AAAAAAAA.js",
    "/_fresh/island-AAAAAAAA.js",
    "/exercises/a",
    "/fonts/a.woff2",
    "/language/checker.js",
    "/offline",
    "/run/a.js",
    "/styles.css",
  ]);
  assert.deepEqual(network.asked, [], "a second visit costs nothing");
});

Deno.test("pages are kept as anonymous visitors see them, and marked as copies", async () => {
  const { network, ask, visit } = startServiceWorker();

  await visit("/");
  const [, init] = network.asked.find(([url]) => url === "/")!;
  const online = await ask("/");
  network.answersLeft = 0;

  assert.deepEqual([init?.credentials, init?.cache], ["omit", "no-store"]);
  assert.doesNotMatch(online!, /data-kept/);
  assert.match((await ask("/?from=somewhere"))!, /^<html data-kept lang="en">\/ of b1d/);
});

Deno.test("private pages, private files and data are never kept", async () => {
  const { ask, visit, listKept } = startServiceWorker();
  await visit("/");
  const before = listKept();

  await ask("/submissions/mine");
  await ask("/run/private.js", { mode: "cors" });
  await visit("/exercises/private", [`${ORIGIN}/run/private.js`, `${ORIGIN}/api/export.json`]);
  assert.equal(await ask("/api/submissions/mine", { mode: "cors" }), undefined);
  assert.equal(await ask("/api/export.json", { mode: "cors" }), undefined);
  assert.equal(await ask("/theme", { method: "POST" }), undefined);

  assert.deepEqual(listKept(), before);
});

Deno.test("a copy is shown while a proxy reports that the site is down", async () => {
  const { network, ask, visit } = startServiceWorker();
  await visit("/");

  const statusesWithCopy = [];
  for (network.status of [404, 500, 502, 503, 504]) {
    if ((await ask("/"))!.includes("data-kept")) statusesWithCopy.push(network.status);
  }

  assert.deepEqual(statusesWithCopy, [502, 504]);
});

Deno.test("the offline page replaces pages without a copy", async () => {
  const { network, ask, visit } = startServiceWorker();
  await visit("/");
  network.answersLeft = 0;

  assert.match((await ask("/submissions/mine"))!, /\/offline of b1d/);
  assert.match((await ask("/styles.css?__frsh_c=other", { mode: "no-cors" }))!, /fonts/);
  await assert.rejects(ask("/_fresh/unknown.js", { mode: "cors" }), TypeError);
});

Deno.test("a slow server gets two seconds, unless there is no copy or a reason to wait", async () => {
  const { caches, network, ask, send, copyCourse } = startServiceWorker();
  await caches.open(nameImageCache("python"));
  await copyCourse();
  /** Lets the server answer just after two seconds, and returns whether the worker has waited. */
  const waits = async (request: () => Promise<string | undefined>) => {
    const { promise, resolve } = Promise.withResolvers<void>();
    Object.assign(network, { delay: promise, build: "late" });
    mock.timers.enable({ apis: ["setTimeout"] });
    const answer = request();
    await setImmediate();
    mock.timers.tick(2_000);
    mock.timers.reset();
    setTimeout(resolve);
    const [text] = await Promise.all([answer, promise]);
    return text!.includes("of late");
  };

  assert.equal(await waits(() => ask(PYTHON_FILES, { mode: "cors" })), false);
  assert.equal(await waits(() => ask("/")), false);
  network.asked.length = 0;
  await ask(PYTHON_FILES, { mode: "cors" });
  assert.deepEqual(network.asked, [], "the data of a copy do not wait again");
  assert.equal(await waits(() => ask("/teach/export")), true);
  await ask("/account/sign-out", { method: "POST", pageId: "redirected" });
  assert.equal(await waits(() => ask("/", { pageId: "redirected" })), true);
  await send(WAIT_FOR_SERVER);
  assert.equal(await waits(() => ask("/")), true);
  assert.equal(await waits(() => ask("/")), false);
});

Deno.test("a large immutable file is kept after its first use", async () => {
  const { network, ask } = startServiceWorker();
  await ask("/language/chunk-1.js", { mode: "cors" });

  network.answersLeft = 0;

  assert.equal(await ask("/language/chunk-1.js", { mode: "cors" }), "file");
});

Deno.test("with full storage, files still arrive, and nothing counts as kept", async () => {
  const { caches, ask, copyCourse, listKept } = startServiceWorker();
  (await caches.open("truthlab-b1d")).isFull = true;

  await copyCourse();

  assert.equal(await ask("/language/chunk-1.js", { mode: "cors" }), "file");
  assert.deepEqual(listKept(), []);
});

Deno.test("a language's files are kept only for a reader who has its image", async () => {
  const { caches, visit, copyCourse, listKept } = startServiceWorker();
  const listPython = () => listKept().filter((path) => /python|api/.test(path));
  await copyCourse();
  assert.deepEqual(listPython(), []);

  await caches.open(nameImageCache("python"));
  await visit("/exercises/a");

  assert.deepEqual(listPython(), ["/api/exercises/a/files", "/run/python/a.js"]);
});

Deno.test("wherever the copy is interrupted, no page lacks a file, and the copy goes on later", async () => {
  const whole = startServiceWorker();
  await whole.copyCourse();
  for (let answerCount = 0; answerCount < whole.network.asked.length; answerCount++) {
    const { network, copyCourse, listKept } = startServiceWorker();
    network.answersLeft = answerCount;
    await copyCourse();
    const kept = listKept();
    assert.ok(!kept.includes(COURSE_MARKER));
    if (kept.includes("/")) assert.ok(kept.includes("/_fresh/editor-AAAAAAAA.js"));

    network.answersLeft = Infinity;
    await copyCourse();

    assert.deepEqual(listKept(), whole.listKept());
    const files = network.asked.map(([url]) => url).filter((url) => url.includes("."));
    assert.equal(new Set(files).size, files.length, "no file is downloaded twice");
  }
});

Deno.test("pages of another build are not kept", async () => {
  const { network, visit, listKept } = startServiceWorker();
  network.build = "another";

  await visit("/");

  assert.deepEqual(listKept(), []);
});

Deno.test("an old build's copies stay until the new build has them all, and has taken over", async () => {
  const old = startServiceWorker("0ld");
  await old.caches.open("somebody-elses");
  await old.visit("/exercises/a");
  const { caches, network, registration, ask, visit } = startServiceWorker("b1d", old.caches);

  await visit("/");
  network.answersLeft = 0;
  assert.match((await ask("/exercises/a"))!, /\/exercises\/a of 0ld/);
  assert.match((await ask("/offline"))!, /of b1d/);
  assert.equal(await ask("/run/a.js?__frsh_c=0ld", { mode: "cors" }), "file");

  network.answersLeft = Infinity;
  registration.waiting = {};
  await visit("/exercises/a");
  assert.ok(caches.all.has("truthlab-0ld"));
  registration.waiting = null;
  await visit("/");
  assert.deepEqual([...caches.all.keys()], ["somebody-elses", "truthlab-b1d"]);
});
