import assert from "node:assert/strict";
import type { TestProgram } from "./grade_programs.ts";
import { locateKnownResults, openKnownResults } from "./known_results.ts";

const slug = "vector-clock";
const MUTANT: TestProgram = { path: "a.ts", slug, source: "1", kind: "wrong", fails: "order" };

/** Returns what is known about a program, and then remembers "new" for it. */
async function check(folder: string, program: TestProgram, hash = "a", isUnchanged = true) {
  const inputs = new Map([[slug, { hash, isUnchanged: () => isUnchanged }]]);
  const known = await openKnownResults(folder, [program], inputs);
  const result = known.recall(program);
  known.remember(program, "new");
  return result;
}

Deno.test("a result is known for the same program, expectation and inputs", async () => {
  const folder = await Deno.makeTempDir();
  await Deno.writeTextFile(`${folder}/${slug}.json`, "{ damaged");
  await Deno.writeTextFile(`${folder}/deleted-exercise.json`, "{}");

  for (const change of [{ source: "2" }, { fails: "size" }, { kind: "variant" as const }]) {
    // The folder doesn't grow: it keeps no result of an earlier version.
    assert.deepEqual(
      [await check(folder, MUTANT), await check(folder, MUTANT)],
      [undefined, "new"],
    );
    assert.equal(await check(folder, { ...MUTANT, ...change }), undefined);
  }
  await check(folder, MUTANT);
  assert.equal(await check(folder, MUTANT, "b", false), undefined);
  assert.equal(await check(folder, MUTANT, "b"), undefined);
  assert.deepEqual(Array.from(Deno.readDirSync(folder), ({ name }) => name), [`${slug}.json`]);
  // This folder cannot be written, since a file is in its way.
  assert.equal(await check(`${folder}/${slug}.json/below`, MUTANT), undefined);
  await Deno.remove(folder, { recursive: true });
});

Deno.test("CI has no known results", () => {
  const folders = ["true", "1", "false", ""].map((ci) => locateKnownResults(new Map([["CI", ci]])));

  assert.deepEqual(folders.map(Boolean), [false, false, true, true]);
});
