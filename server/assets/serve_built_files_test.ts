import assert from "node:assert/strict";
import { App } from "fresh";
import type { ActiveBuild } from "./active_build.ts";
import { serveBuiltFiles } from "./serve_built_files.ts";

const root = await Deno.makeTempDir();
await Deno.writeTextFile(`${root}/a.txt`, "content");
const LARGE = Uint8Array.from({ length: 200_000 }, (_, index) => index % 251);
await Deno.writeFile(`${root}/large`, LARGE);
const file = { path: "a.txt", hash: "cafe", contentType: "text/plain; charset=utf-8" };
const build: ActiveBuild = {
  root,
  buildId: "b1",
  islands: {},
  files: {
    "/a.txt": { ...file, isImmutable: false },
    "/large": { path: "large", hash: "f00d", contentType: "image/png", isImmutable: true },
    "/_fresh/a-123.txt": { ...file, isImmutable: true },
    "/service-worker.js": { ...file, isImmutable: false },
  },
  offline: { files: ["/a.txt", "/large"], pages: ["/"], languageFiles: { python: ["/api/a"] } },
};
const handler = new App().use(serveBuiltFiles(() => build), () => new Response("next")).handler();

function get(path: string, init?: RequestInit): Promise<Response> {
  return handler(new Request(`http://localhost${path}`, init));
}

Deno.test("serveBuiltFiles() serves the listed files, and passes other requests on", async () => {
  assert.equal(await (await get("/a.txt")).text(), "content");
  for (const path of ["/b.txt", "/..%2fa.txt", "/%E0%A4%A", "/constructor", "/__proto__"]) {
    assert.equal(await (await get(path)).text(), "next");
  }
});

Deno.test("serveBuiltFiles() gives all downloads of a large file the same memory", async () => {
  const [one, other] = await Promise.all(
    [1, 2].map(async () => await Array.fromAsync((await get("/large")).body!)),
  );

  assert.deepEqual(await new Blob(one).bytes(), LARGE);
  assert.equal(new Set([...one, ...other].map(({ buffer }) => buffer)).size, 1);
});

Deno.test("serveBuiltFiles() compresses text for clients that support it", async () => {
  const uncompressed = await get("/a.txt", { headers: { "accept-encoding": "br, gzip;q=0" } });
  const packed = await get("/a.txt", { headers: { "accept-encoding": "gzip, deflate, br" } });

  assert.equal(uncompressed.headers.get("content-encoding"), null);
  assert.equal(await uncompressed.text(), "content");
  assert.equal(packed.headers.get("content-encoding"), "gzip");
  assert.equal(packed.headers.get("vary"), "Accept-Encoding");
  const unpacked = packed.body!.pipeThrough(new DecompressionStream("gzip"));
  assert.equal(await new Response(unpacked).text(), "content");
});

Deno.test("serveBuiltFiles() allows permanent caching only if the URL identifies the content", async () => {
  const cache = async (path: string) => (await get(path)).headers.get("cache-control");

  assert.equal(await cache("/a.txt"), "no-cache");
  assert.match((await cache("/a.txt?__frsh_c=b1"))!, /immutable/);
  assert.match((await cache("/_fresh/a-123.txt"))!, /immutable/);
});

Deno.test("serveBuiltFiles() redirects requests with the id of another build", async () => {
  const response = await get("/a.txt?__frsh_c=old");

  assert.equal(response.status, 307);
  assert.equal(response.headers.get("location"), "/a.txt");
});

Deno.test("serveBuiltFiles() answers 304 if the client already has the file", async () => {
  const response = await get("/a.txt", { headers: { "if-none-match": `"x", W/"cafe"` } });

  assert.equal(response.status, 304);
  assert.equal(await response.text(), "");
});

Deno.test("serveBuiltFiles() accepts only GET and HEAD", async () => {
  assert.equal((await get("/a.txt", { method: "POST" })).status, 405);
});

Deno.test("serveBuiltFiles() gives the service worker the build's id and list of files", async () => {
  const response = await get("/service-worker.js");

  const [, list, bundle] = (await response.text()).match(/^globalThis.offlineFiles = (.*);\n(.*)/)!;
  assert.deepEqual(JSON.parse(list), {
    build: "b1",
    files: ["/_fresh/a-123.txt", "/a.txt?__frsh_c=b1", "/large"],
    pages: ["/"],
    languageFiles: { python: ["/api/a"] },
  });
  assert.equal(bundle, "content");
  assert.equal(response.headers.get("etag"), `W/"b1"`);
});

globalThis.addEventListener("unload", () => Deno.removeSync(root, { recursive: true }));
