import assert from "node:assert/strict";
import { pathToFileURL } from "node:url";
import { buildChildBundle, measureCachedCode, measureSource } from "./child_bundle.ts";
import { findCodeCacheFolder, findDenoFolder } from "./os_sandbox.ts";

for (const isBrief of [false, true]) {
  Deno.test(`buildChildBundle() caches the complete bundle for ${isBrief ? "brief" : "long"} jobs`, async () => {
    const path = await buildChildBundle(Deno.cwd());

    const cache = findDenoFolder(findCodeCacheFolder(path), isBrief);
    const bytes = await measureCachedCode(cache);
    // Child processes see this folder read-only. SQLite can read a database there only if both files
    // exist.
    for (const name of ["dep_analysis_cache_v2", "v8_code_cache_v2"]) {
      for (const kind of ["shm", "wal"]) await Deno.stat(`${cache}/${name}-${kind}`);
    }
    const size = await measureSource(path);
    assert.ok(bytes > size, `${bytes} bytes of compiled code for ${size} of source`);
  });
}

/** Returns the text of a file and of all that it imports statically. */
function readWithImports(url: URL): string {
  const text = Deno.readTextFileSync(url);
  const imports = [...text.matchAll(/(?:from|import)"(\.[^"]+\.js)"/g)];
  return text + imports.map(([, path]) => readWithImports(new URL(path, url))).join();
}

Deno.test("a child process loads the engine only after lockdown, and no grader or Python with it", async () => {
  const url = pathToFileURL(await buildChildBundle(Deno.cwd()));

  const [, lockdown, main] = [...Deno.readTextFileSync(url).matchAll(/import\("(.+?)"\)/g)]
    .map(([, path]) => readWithImports(new URL(path, url)));

  assert.ok(lockdown.includes("hardenIntrinsics()"));
  const hasEngine = (text: string) => text.includes("LimitExceededError");
  assert.deepEqual([readWithImports(url), lockdown, main].map(hasEngine), [false, false, true]);
  assert.ok(!main.includes("AppendEntries") && !main.includes("WebAssembly.Instance"));
});

Deno.test("a copy of the project does not reuse the code cache, in which Deno would find nothing", () => {
  const [original, copy] = ["/srv/course", "/srv/course-2"].map((root) =>
    findCodeCacheFolder(`${root}/_fresh/child.js`).slice(root.length)
  );

  assert.notEqual(copy, original);
});
