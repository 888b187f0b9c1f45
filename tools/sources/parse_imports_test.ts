import assert from "node:assert/strict";
import { parseImports } from "./parse_imports.ts";

Deno.test("parseImports() finds every form of import, and none in comments or texts", () => {
  const source = [
    'import "a"; // import "comment";',
    'import type { B as C } from "b";',
    'export { type D, e } from "c";',
    'export * from "d";',
    'const page = <p>Don\'t import "text"; {await import("e")}</p>;',
    'type F = typeof import("f");',
  ].join("\n");

  assert.deepEqual(parseImports("Page.tsx", source).map(Object.values), [
    ["a", [], false, 1],
    ["b", ["B"], true, 2],
    ["c", ["D", "e"], false, 3],
    ["d", [], false, 4],
    ["e", [], false, 5],
    ["f", [], true, 6],
  ]);
});
