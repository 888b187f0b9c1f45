import assert from "node:assert/strict";
import { findForbidden, findForbiddenAmong } from "./import_table.ts";
import { type FoundImport, parseImports } from "@/tools/sources/parse_imports.ts";
import { listSources, readSource } from "@/tools/sources/list_sources.ts";

const IMPORTS = new Map<string, FoundImport[]>();
for (const path of await listSources()) {
  IMPORTS.set(path, parseImports(path, await readSource(path)));
}

Deno.test("all imports follow the import table", async () => {
  const { imports: packages } = JSON.parse(await Deno.readTextFile("deno.json"));

  const complaints = [...IMPORTS].flatMap(([path, imports]) =>
    findForbiddenAmong(path, imports, packages)
  );

  assert.deepEqual(complaints, []);
});

Deno.test("findForbidden() names the file, the import and the rule", () => {
  const complaints = findForbidden("engine/a.ts", 'import "x";\nimport "@/server/db/schema.ts";\n');

  assert.deepEqual(complaints, [
    "engine/a.ts:1 imports x: engine may not import packages, since the engine is pure and the " +
    "same in both homes",
    "engine/a.ts:2 imports @/server/db/schema.ts: engine may import nothing, since the engine is pure and " +
    "the same in both homes",
  ]);
});

Deno.test("findForbidden() rejects imports of hidden folders in islands, routes and components", () => {
  for (const home of ["islands/A.tsx", "routes/index.tsx", "components/A.tsx", "main.ts"]) {
    for (const hidden of ["graders/a/grader.ts", "solutions/a/solution.ts", "sandbox/child.ts"]) {
      assert.equal(findForbidden(home, `import "@/${hidden}";`).length, 1, `${home} ${hidden}`);
    }
  }
});

Deno.test("findForbidden() allows islands to import only the inner part of the sandbox", () => {
  assert.deepEqual(findForbidden("islands/a.ts", 'import "@/sandbox/inner/lockdown.ts";'), []);
  assert.equal(findForbidden("islands/a.ts", 'import "@/sandbox/limits.ts";').length, 1);
  assert.equal(findForbidden("sandbox/inner/a.ts", 'import "../limits.ts";').length, 1);
});

Deno.test("findForbidden() allows components to import only the engine's types", () => {
  const path = "components/A.tsx";

  assert.deepEqual(findForbidden(path, 'import type { Trace } from "@/engine/types.ts";'), []);
  assert.equal(findForbidden(path, 'import { Trace } from "@/engine/types.ts";').length, 1);
});

Deno.test("findForbidden() lets exercises import the engine only through its entry points", () => {
  const complain = (target: string) => findForbidden("graders/a/b.ts", `import "@/${target}";`);

  assert.deepEqual(
    ["engine/mod.ts", "engine/raft/mod.ts", "lib/judging/mod.ts"].flatMap(complain),
    [],
  );
  assert.equal(["engine/suite.ts", "lib/path.ts", "files/root.ts"].flatMap(complain).length, 3);
});

Deno.test("findForbidden() lets the server import only components from islands", () => {
  const complain = (target: string) => findForbidden("server/path/a.ts", `import "@/${target}";`);

  assert.deepEqual(complain("islands/Contents.tsx"), []);
  assert.match(complain("islands/use_language.ts")[0], /move what both use to lib/);
});

Deno.test("findForbidden() rejects imports from another exercise", () => {
  const complaints = findForbidden("graders/a/grader.ts", 'import "@/exercises/b/examples.ts";');

  assert.match(complaints[0], /a may not import b/);
});

Deno.test("findForbidden() lets only Raft graders import an earlier Raft's grader", () => {
  const source = 'import "@/graders/raft-election/grader.ts";';

  assert.deepEqual(findForbidden("graders/raft-persistence/grader.ts", source), []);
  assert.equal(findForbidden("exercises/raft-persistence/examples.ts", source).length, 1);
  assert.equal(findForbidden("graders/a/grader.ts", source).length, 1);
});

Deno.test("findForbidden() lets even tests and tools reach the adapter only as Fresh", () => {
  const imports = { fresh: "./fresh/mod.ts" };

  for (const home of ["routes/a.ts", "tools/a.ts", "tests/a_test.ts"]) {
    assert.deepEqual(findForbidden(home, 'import "fresh";', imports), []);
    for (const specifier of ["@/fresh/mod.ts", "../fresh/segments.ts"]) {
      assert.match(findForbidden(home, `import "${specifier}";`, imports)[0], /the real Fresh/);
    }
  }
});

Deno.test("findForbidden() rejects imports of tests and tools", () => {
  for (const path of ["tests/a.ts", "tools/a.ts"]) {
    assert.equal(findForbidden("server/submissions/a.ts", `import "@/${path}";`).length, 1);
  }
});

Deno.test("findForbidden() lets only submissions reach graders, solutions and the sandbox", () => {
  for (const hidden of ["graders/a/grader.ts", "solutions/a/solution.ts", "sandbox/child.ts"]) {
    assert.deepEqual(findForbidden("server/submissions/a.ts", `import "@/${hidden}";`), []);
    for (const home of ["server/classes/a.ts", "server/site/a.ts"]) {
      assert.match(findForbidden(home, `import "@/${hidden}";`)[0], /only server\/submissions/);
    }
  }
});

Deno.test("findForbidden() lets a subject import only what lower subjects offer, also as types", () => {
  const complain = (subject: string, target: string) =>
    findForbidden(`server/${subject}/a.ts`, `import type { A } from "@/server/${target}";`).join();

  assert.equal(complain("submissions", "classes/cohort_rules.ts"), "");
  assert.match(complain("classes", "submissions/grading_service.ts"), /no cycle/);
  assert.match(complain("submissions", "classes/due_times/extensions.ts"), /classes offers/);
  assert.match(complain("shop", "db/schema.ts"), /shop is no subject/);
});
