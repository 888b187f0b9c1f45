import assert from "node:assert/strict";
import { ENTRY_POINTS } from "@/files/entry_points.ts";
import { listSources, readSource } from "@/tools/sources/list_sources.ts";
import { parseImports, resolveImport } from "@/tools/sources/parse_imports.ts";

/** Lists the files that some files import, directly or not. It doesn't follow imports of islands. */
async function listReached(paths) {
  const reached = new Set(paths);
  for (const path of reached) {
    for (const { specifier } of parseImports(path, await readSource(path))) {
      const target = resolveImport(path, specifier, {});
      if (/^(?!islands\/).*\.tsx?$/.test(target.path ?? "")) reached.add(target.path);
    }
  }
  return reached;
}

Deno.test("lib/ holds only what both the server and the browser use", async () => {
  const sources = (await listSources()).filter((path) => !/_test\.tsx?$/.test(path));
  const browser = await listReached(sources.filter((path) => path.startsWith("islands/")));
  const server = await listReached(sources.filter((path) => /^(?:routes|sandbox)\//.test(path)));

  const strangers = sources
    .filter((path) => path.startsWith("lib/") && !ENTRY_POINTS.includes(path))
    .filter((path) => !browser.has(path) || !server.has(path));

  assert.deepEqual(strangers, []);
});
