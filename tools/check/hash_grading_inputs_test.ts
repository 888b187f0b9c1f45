import assert from "node:assert/strict";
import { ROOT } from "@/files/root.ts";
import { scaffoldExercise } from "../new/scaffold_exercise.ts";
import { copyPath } from "../pack/copy_program.ts";
import { hashGradingInputs } from "./hash_grading_inputs.ts";

const [CLOCK, SERVICE] = ["vector-clock", "hello"];
const BOTH = [CLOCK, SERVICE];
const SOURCES = `content debugger deno.json deno.lock engine exercises explanations files fresh
  graders languages lib package.json sandbox server tools`.split(/\s+/);

/** A file, a part of it, its replacement, and the exercises whose results this must outdate. */
const EDITS: readonly [string, RegExp, string, string[]][] = [
  [`exercises/${CLOCK}/hints.md`, /$/, "Count.", []],
  [`exercises/${CLOCK}/starter.ts`, /$/, "1;", []],
  [`exercises/${SERVICE}/exercise.ts`, /SERVICE_HINTS,\n/, '{ ...SERVICE_HINTS, a: "B" },', []],
  [`exercises/${SERVICE}/exercise.ts`, /count \+ amount/, "count - amount", [SERVICE]],
  [`exercises/${CLOCK}/examples.ts`, /$/, "console.log();", [CLOCK]],
  [`exercises/${CLOCK}/world.ts`, /$/, "console.log();", [CLOCK]],
  [`exercises/${CLOCK}/python/api.py`, /$/, "x = 1", [CLOCK]],
  [`graders/${CLOCK}/grader.ts`, /$/, "console.log();", [CLOCK]],
  ["engine/run_suite.ts", / === /, " !== ", BOTH],
  ["engine/service/hidden_service_suite.ts", /$/, "console.log();", BOTH],
  ["languages/python/runtime/new.py", /$/, "x = 1", BOTH],
  ["sandbox/limits.ts", /cpuSeconds: (?=\d)/, "$&1", BOTH],
  ["server/submissions/grader/grader.ts", /HIDDEN_SUITE_SEED = /, "$&1 + ", BOTH],
  ["server/submissions/grader/verify_verdict.ts", / === /, " !== ", BOTH],
  ["tools/check/grade_programs.ts", /EVENTS_MAX = /, "$&1", BOTH],
  ["tools/check/derive_wrong_programs.ts", /does nothing/, "rests", BOTH],
  ["deno.lock", /sha512-/, "$&x", BOTH],
];

Deno.test("an edit outdates the results of exactly the exercises that depend on it", async () => {
  const root = await Deno.makeTempDir();
  for (const path of SOURCES) await copyPath(path, root);
  await Deno.writeTextFile(`${root}/languages/python/runtime/new.py`, "");
  await Deno.mkdir(`${root}/exercises/${SERVICE}`);
  const description = `exercises/${SERVICE}/exercise.ts`;
  await Deno.writeTextFile(
    `${root}/${description}`,
    (await scaffoldExercise(SERVICE))[description],
  );
  let before = await hashGradingInputs(root, BOTH);

  for (const [path, part, replacement, outdated] of EDITS) {
    const text = await Deno.readTextFile(`${root}/${path}`);
    assert.match(text, part, path);
    await Deno.writeTextFile(`${root}/${path}`, text.replace(part, replacement));
    const after = await hashGradingInputs(root, BOTH);

    const changed = BOTH.filter((slug) => after.get(slug)!.hash !== before.get(slug)!.hash);
    assert.deepEqual(changed, outdated, path);
    before = after;
  }
  // These files are newer than this process, unlike the project's.
  assert.equal(before.get(CLOCK)!.isUnchanged(), false);
  assert.equal((await hashGradingInputs(ROOT, [CLOCK])).get(CLOCK)!.isUnchanged(), true);
  await Deno.remove(root, { recursive: true });
});
