import assert from "node:assert/strict";
import { EMPTY_BUILD } from "./build_cache.ts";
import { Context } from "./context.ts";
import { HttpError } from "./http_error.ts";
import { staticFiles } from "./static_files.ts";

const root = await Deno.makeTempDir();
await Deno.writeTextFile(`${root}/a.txt`, "content");
const LARGE = Uint8Array.from({ length: 200_000 }, (_, index) => index % 251);
await Deno.writeFile(`${root}/large`, LARGE);
const file = { path: "a.txt", hash: "cafe", contentType: "text/plain; charset=utf-8" };
const build = {
  ...EMPTY_BUILD,
  root,
  manifest: {
    ...EMPTY_BUILD.manifest,
    buildId: "b1",
    files: {
      "/a.txt": { ...file, isImmutable: false },
      "/large": { path: "large", hash: "f00d", contentType: "image/png", isImmutable: true },
      "/_fresh/a-123.txt": { ...file, isImmutable: true },
    },
  },
};
const serve = staticFiles<unknown>();

async function get(path: string, init?: RequestInit): Promise<Response> {
  const url = new URL(`http://localhost${path}`);
  const ctx = new Context<unknown>({
    req: new Request(url, init),
    url,
    info: { remoteAddr: { transport: "tcp", hostname: "", port: 0 }, completed: Promise.resolve() },
    route: null,
    params: {},
    config: { root, basePath: "", mode: "production" },
    build,
    next: () => Promise.resolve(new Response("next")),
  });
  return await serve(ctx);
}

Deno.test("staticFiles() serves the listed files, and passes other requests on", async () => {
  assert.equal(await (await get("/a.txt")).text(), "content");
  for (const path of ["/b.txt", "/..%2fa.txt", "/%E0%A4%A", "/constructor", "/__proto__"]) {
    assert.equal(await (await get(path)).text(), "next");
  }
});

Deno.test("staticFiles() gives all downloads of a large file the same memory", async () => {
  const [one, other] = await Promise.all(
    [1, 2].map(async () => await Array.fromAsync((await get("/large")).body!)),
  );

  assert.deepEqual(await new Blob(one).bytes(), LARGE);
  assert.equal(new Set([...one, ...other].map(({ buffer }) => buffer)).size, 1);
});

Deno.test("staticFiles() compresses text for clients that support it", async () => {
  const uncompressed = await get("/a.txt", { headers: { "accept-encoding": "br, gzip;q=0" } });
  const packed = await get("/a.txt", { headers: { "accept-encoding": "gzip, deflate, br" } });

  assert.equal(uncompressed.headers.get("content-encoding"), null);
  assert.equal(await uncompressed.text(), "content");
  assert.equal(packed.headers.get("content-encoding"), "gzip");
  assert.equal(packed.headers.get("vary"), "Accept-Encoding");
  const unpacked = packed.body!.pipeThrough(new DecompressionStream("gzip"));
  assert.equal(await new Response(unpacked).text(), "content");
});

Deno.test("staticFiles() allows permanent caching only if the URL identifies the content", async () => {
  const cache = async (path: string) => (await get(path)).headers.get("cache-control");

  assert.equal(await cache("/a.txt"), "no-cache");
  assert.match((await cache("/a.txt?__frsh_c=b1"))!, /immutable/);
  assert.match((await cache("/_fresh/a-123.txt"))!, /immutable/);
});

Deno.test("staticFiles() redirects requests with the id of another build", async () => {
  const response = await get("/a.txt?__frsh_c=old");

  assert.equal(response.status, 307);
  assert.equal(response.headers.get("location"), "/a.txt");
});

Deno.test("staticFiles() answers 304 if the client already has the file", async () => {
  const response = await get("/a.txt", { headers: { "if-none-match": `"x", W/"cafe"` } });

  assert.equal(response.status, 304);
  assert.equal(await response.text(), "");
});

Deno.test("staticFiles() accepts only GET and HEAD", async () => {
  await assert.rejects(get("/a.txt", { method: "POST" }), new HttpError(405));
});

globalThis.addEventListener("unload", () => Deno.removeSync(root, { recursive: true }));
