import assert from "node:assert/strict";
import { buildChildBundle, measureCachedCode } from "./child_bundle.ts";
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
    const { size } = await Deno.stat(path);
    assert.ok(bytes > size, `${bytes} bytes of compiled code for ${size} of source`);
  });
}

Deno.test("a copy of the project does not reuse the code cache, in which Deno would find nothing", () => {
  const [original, copy] = ["/srv/course", "/srv/course-2"].map((root) =>
    findCodeCacheFolder(`${root}/_fresh/child.js`).slice(root.length)
  );

  assert.notEqual(copy, original);
});
