import assert from "node:assert/strict";
import { dirname } from "node:path";
import { hashExercisesToTry } from "./leave_out_broken_exercises.ts";

Deno.test("an edit leads to a new trial of its exercise, and of those that import it", async () => {
  const root = await Deno.makeTempDir();
  const write = (path, text = "") => {
    Deno.mkdirSync(dirname(`${root}/${path}`), { recursive: true });
    Deno.writeTextFileSync(`${root}/${path}`, text);
  };
  for (const slug of ["base", "unrelated", "gcounter"]) write(`exercises/${slug}/api.ts`);
  write("exercises/importer/api.ts", `import "../base/api.ts";`);
  for (const path of ["deno.json", "graders/base/grader.ts"]) write(path);
  const before = await hashExercisesToTry(root);

  write("exercises/base/api.ts", "throw 1;");

  const after = await hashExercisesToTry(root);
  const slugs = [...after.keys()];
  assert.deepEqual(slugs, ["base", "importer", "unrelated"]);
  assert.deepEqual(slugs.filter((slug) => after.get(slug) !== before.get(slug)), [
    "base",
    "importer",
  ]);
});
