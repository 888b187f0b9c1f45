import { deepEqual, ok } from "node:assert/strict";
import { findReachable, readImportGraph } from "./import_graph.ts";

Deno.test("findReachable() follows indirect imports, and handles cycles", () => {
  const graph = new Map([["a", ["b"]], ["b", ["c"]], ["c", ["a"]], ["d", ["a"]]]);

  deepEqual(findReachable(graph, ["a"]), ["a", "b", "c"]);
});

Deno.test("readImportGraph() contains runtime imports, and no type imports", async () => {
  const graph = await readImportGraph();

  const ownImports = graph.get("tools/test/import_graph.ts") ?? [];
  ok(ownImports.includes("tools/sources/scan_imports.ts"), ownImports.join());
  const examine = graph.get("server/submissions/grader/verify_verdict.ts") ?? [];
  ok(!examine.includes("sandbox/protocol.ts"), examine.join());
});
