import assert from "node:assert/strict";
import { listSources, readSource } from "@/tools/sources/list_sources.ts";
import { type FoundImport, parseImports, resolveImport } from "@/tools/sources/parse_imports.ts";

const IMPORTS = new Map<string, FoundImport[]>();
for (const path of await listSources()) {
  IMPORTS.set(path, parseImports(path, await readSource(path)));
}

Deno.test("no files import each other in a circle, except for types", () => {
  assert.deepEqual(listCircles((_, { isTypeOnly }) => !isTypeOnly), []);
});

Deno.test("the engine's files import each other in no circle, not even for types", () => {
  assert.deepEqual(listCircles((path) => path.startsWith("engine/")), []);
});

/** Lists circles among the imports that count, each as "a.ts > b.ts > a.ts". */
function listCircles(counts: (path: string, found: FoundImport) => boolean): string[] {
  const visited = new Set<string>();
  const visit = (path: string, trail: readonly string[]): string[] => {
    if (trail.includes(path)) return [[...trail.slice(trail.indexOf(path)), path].join(" > ")];
    if (visited.has(path)) return [];
    visited.add(path);
    return (IMPORTS.get(path) ?? []).filter((found) => counts(path, found))
      .map(({ specifier }) => resolveImport(path, specifier, {}))
      .flatMap((target) => "path" in target ? visit(target.path, [...trail, path]) : []);
  };
  return [...IMPORTS.keys()].flatMap((path) => visit(path, []));
}
