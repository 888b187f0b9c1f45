import assert from "node:assert/strict";
import { pathToFileURL } from "node:url";
import {
  buildChildBundle,
  hashBundleSources,
  measureCachedCode,
  measureSource,
} from "./child_bundle.ts";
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

Deno.test("a child process loads the engine only after lockdown, and no grader, debugger or Python with it", async () => {
  const url = pathToFileURL(await buildChildBundle(Deno.cwd()));

  const [, lockdown, main] = [...Deno.readTextFileSync(url).matchAll(/import\("(.+?)"\)/g)]
    .map(([, path]) => readWithImports(new URL(path, url)));

  assert.ok(lockdown.includes("hardenIntrinsics()"));
  const hasEngine = (text: string) => text.includes("LimitExceededError");
  assert.deepEqual([readWithImports(url), lockdown, main].map(hasEngine), [false, false, true]);
  assert.ok(!main.includes("AppendEntries") && !main.includes("WebAssembly.Instance"));
  assert.ok(!main.includes("function debugRun("));
});

Deno.test("a copy of the project does not reuse the code cache, in which Deno would find nothing", () => {
  const [original, copy] = ["/srv/course", "/srv/course-2"].map((root) =>
    findCodeCacheFolder(`${root}/_fresh/child.js`).slice(root.length)
  );

  assert.notEqual(copy, original);
});

Deno.test("an edit of a task, hint or solution needs no new bundle, unless a grader imports the file", async () => {
  const root = await Deno.makeTempDir();
  for (const folder of ["exercises", "graders", "solutions"]) {
    await Deno.mkdir(`${root}/${folder}/a`, { recursive: true });
  }
  await Deno.writeTextFile(`${root}/deno.json`, "{}");
  const changesBundle = async (path: string, text: string) => {
    const before = await hashBundleSources(root, "graders");
    await Deno.writeTextFile(`${root}/${path}`, text);
    return await hashBundleSources(root, "graders") !== before;
  };

  assert.equal(await changesBundle("exercises/a/hints.md", "Count."), false);
  // Without examples.ts, the exercise is a service, and this file has its suites.
  assert.equal(await changesBundle("exercises/a/exercise.ts", "export const suite = 1;"), true);
  await changesBundle("exercises/a/examples.ts", "export const suite = 1;");
  assert.equal(await changesBundle("exercises/a/exercise.ts", "export default 1;"), false);
  assert.equal(await changesBundle("exercises/a/world.ts", "export default 1;"), true);
  const grader = `import exercise from "@/exercises/a/exercise.ts";`;
  assert.equal(await changesBundle("graders/a/grader.ts", grader), true);
  assert.equal(await changesBundle("exercises/a/exercise.ts", "export default 2;"), true);
  assert.equal(await changesBundle("solutions/a/model.ts", "export default 1;"), false);
  await changesBundle("graders/a/grader.ts", `import model from "@/solutions/a/model.ts";`);
  assert.equal(await changesBundle("solutions/a/model.ts", "export default 2;"), true);
  await Deno.remove(root, { recursive: true });
});
