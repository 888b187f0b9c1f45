import assert from "node:assert/strict";
import typescript from "typescript";
import { readTypeScriptLibrary } from "@/tools/build/bundle_type_checker.ts";
import { createTypeScriptAnswerer } from "./create_typescript_answerer.ts";

Deno.test("createTypeScriptAnswerer() knows the sandbox's globals and the exercise's types", async () => {
  const answer = createTypeScriptAnswerer({
    typescript: () => Promise.resolve(typescript),
    library: () => readTypeScriptLibrary("."),
    types: { "/engine/types.ts": "export type Time = number;" },
  });
  const api = `export type { Time } from "@/engine/types.ts";`;
  const source = `import type { Time } from "./api.ts";
export const globals = [console, structuredClone<Time>(performance.now())];`;

  const problems = await answer({
    id: 1,
    slug: "clock",
    api,
    question: { kind: "diagnose", source },
  });

  assert.deepEqual(problems, []);
});

Deno.test("createTypeScriptAnswerer() names a zero-width space, which TypeScript skips", async () => {
  const answer = createTypeScriptAnswerer({
    typescript: () => Promise.resolve(typescript),
    library: () => Promise.resolve({}),
    types: {},
  });
  const question = { kind: "diagnose", source: 'export const a = \u200b"\u200b";' } as const;

  const [problem, ...others] = await answer({ id: 1, slug: "clock", question });

  assert.deepEqual([problem.from, problem.to, others], [17, 18, []]);
  assert.match(problem.message, /U\+200B \(zero-width space\)/);
});
