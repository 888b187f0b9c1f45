import { deepEqual, ok } from "node:assert/strict";
import { findReachable, readImportGraph } from "./import_graph.ts";

Deno.test("findReachable() follows indirect imports, and handles cycles", () => {
  const graph = new Map([["a", ["b"]], ["b", ["c"]], ["c", ["a"]], ["d", ["a"]]]);

  deepEqual(findReachable(graph, ["a"]), ["a", "b", "c"]);
});

// Outside the test, where esbuild's thread would count as a leak.
const graph = readImportGraph(["server/submissions/grader/grader.ts"]);

Deno.test("readImportGraph() contains runtime imports, and no type imports", () => {
  const imports = graph.get("server/submissions/grader/language_grader.ts")!;
  ok(imports.includes("sandbox/limits.ts"), imports.join());
  ok(!imports.includes("sandbox/protocol.ts"), imports.join());
});
