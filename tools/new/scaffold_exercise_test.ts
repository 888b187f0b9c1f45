import assert from "node:assert/strict";
import { parseImports } from "../sources/parse_imports.ts";
import { checkExerciseFiles } from "../check/check_exercise.ts";
import { scaffoldExercise } from "./scaffold_exercise.ts";

Deno.test("scaffoldExercise() creates a valid exercise", async () => {
  const files = new Map(Object.entries(scaffoldExercise("say-hello")));
  const load = async (name: string) => {
    const text = encodeURIComponent(files.get(`solutions/say-hello/${name}.ts`)!);
    return (await import(`data:text/typescript,${text}`)).default;
  };
  const [mutants, variants] = [await load("mutants"), await load("variants")];

  assert.deepEqual(checkExerciseFiles({ slug: "say-hello", files, mutants, variants }), []);
});

Deno.test("a new exercise imports only engine/mod.ts and its own files", () => {
  const imports = Object.entries(scaffoldExercise("say-hello"))
    .flatMap(([path, text]) => parseImports(path, text))
    .map(({ specifier }) => specifier);

  const others = imports.filter((path) => !/^(?:\.|@\/exercises\/say-hello)\//.test(path));
  assert.deepEqual(new Set(others), new Set(["@/engine/mod.ts"]));
});

Deno.test("a new exercise has a hint for each of its checks", async () => {
  const files = scaffoldExercise("say-hello");
  const metadata = encodeURIComponent(files["exercises/say-hello/exercise.ts"]);
  const { checkHints = {} } = (await import(`data:text/typescript,${metadata}`)).default;

  const suites = files["exercises/say-hello/examples.ts"] + files["graders/say-hello/grader.ts"];
  const checkNames = [...suites.matchAll(/name: "(.+)",\s+promise:/g)].map(([, name]) => name);
  assert.notDeepEqual(checkNames, []);
  assert.deepEqual(Object.keys(checkHints), checkNames);
});
