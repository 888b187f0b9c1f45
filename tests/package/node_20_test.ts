/** Most tests run on Deno, so they would not notice a method that Node 20 lacks. */
import assert from "node:assert/strict";
import ts from "typescript";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { findReachable, readImportGraph } from "@/tools/test/import_graph.ts";

const ENTRY_POINTS = [
  "engine/mod.ts",
  "tools/exercise/run_checks_over_stdio.ts",
  "tools/learn/launch.ts",
  "tools/learn/program.ts",
  "tools/real/node/main.ts",
  ...(await listExerciseSlugs(".")).map((slug) => `exercises/${slug}/examples.ts`),
];
const FILES = findReachable(readImportGraph(ENTRY_POINTS), ENTRY_POINTS);

/** TypeScript's declarations of what came after Node 20. */
const NEWER_LIBRARY = /lib\.(?:esnext|es202[5-9]|es2024\.(?:collection|object|promise))\./;

function listNewerMethods(paths: readonly string[]): string[] {
  const program = ts.createProgram(paths, {
    strict: true,
    module: ts.ModuleKind.Preserve,
    target: ts.ScriptTarget.ESNext,
    paths: { "@/*": [`${Deno.cwd()}/*`] },
    types: [],
  });
  const checker = program.getTypeChecker();
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    node.forEachChild(visit);
    if (!ts.isPropertyAccessExpression(node)) return;
    const declarations = checker.getSymbolAtLocation(node)?.declarations;
    if (declarations?.some((each) => NEWER_LIBRARY.test(each.getSourceFile().fileName))) {
      found.push(`${node.getSourceFile().fileName}: ${node.getText()}`);
    }
  };
  for (const path of paths) visit(program.getSourceFile(path));
  return found;
}

Deno.test("the learner's command and the engine use only methods that Node 20 has", () => {
  const methods = listNewerMethods(FILES.filter((path) => path.endsWith(".ts")));

  // The bundles bring their own `Map.groupBy`.
  const missing = methods.filter((method) => !method.endsWith(" Map.groupBy"));
  assert.deepEqual(missing, []);
  assert.ok(methods.length > 0);
});
