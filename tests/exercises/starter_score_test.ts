import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { runSuite } from "@/engine/run_suite.ts";
import { doesBasicWork } from "@/engine/scoring/does_basic_work.ts";
import type { Suite } from "@/engine/suite.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { runHiddenSuite } from "./run_hidden_suite.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

for await (const { name: slug, isDirectory } of Deno.readDir("graders")) {
  if (!isDirectory) continue;
  const suite = await loadHiddenSuite(slug);
  const starter = await Deno.readTextFile(`exercises/${slug}/starter.ts`);
  const solution = await Deno.readTextFile(`solutions/${slug}/solution.ts`);

  Deno.test(`in ${slug}, the starter and programs that do nothing get no points`, () => {
    const programs = {
      starter,
      "does nothing": writeProgram(suite, starter, ""),
      "always throws": writeProgram(suite, starter, "throw new Error();"),
      "never returns": writeProgram(suite, starter, "for (;;);"),
    };
    for (const [name, source] of Object.entries(programs)) {
      // Further checks can only add failures. `deno task score` grades each starter in full.
      const only = Object.keys(suite.scoring!.basicWork);
      const guest = createGuest(source, suite.exports);

      const { score } = runSuite(suite, guest, { seed: HIDDEN_SUITE_SEED, only });

      assert.equal(score, 0, name);
    }
  });

  Deno.test(`the solution of ${slug} does the basic work`, () => {
    assert.ok(doesBasicWork(suite, createGuest(solution, suite.exports), HIDDEN_SUITE_SEED));
  });
}

const ONE_WRONG_LINE = {
  "causal-broadcast": "author_is_not_looked_at",
  "gcounter": "merge_adds",
  "lamport-clock": "receive_without_tick",
  "lww-register": "not_after_but_at",
  "orset-cart": "shows_what_is_gone",
  "pncounter": "decrements_not_merged",
  "raft-election": "granted_vote_not_recorded",
  "raft-replication": "own_copy_does_not_count",
  "vector-clock": "own_keys_only",
};

Deno.test("a program with one wrong line gets points if it does the basic work", async () => {
  for (const [slug, name] of Object.entries(ONE_WRONG_LINE)) {
    const { score } = await runHiddenSuite(slug, await readMutant(slug, name));

    assert.ok(score > 0 && score < 100, `${slug}: ${score}`);
  }
});

/** Writes a program with the exports and methods of the starter, which all have the same body. */
function writeProgram({ exports }: Suite, starter: string, body: string): string {
  const names = new Set(starter.match(/(?<=^ {2})(?!constructor)\w+(?=\()/gm));
  const methods = [...names].map((name) => `${name}() { ${body} }`).join("\n");
  return Object.entries(exports).map(([name, kind]) =>
    kind === "class"
      ? `export class ${name} { ${methods} }`
      : `export function ${name}() { ${body} }`
  ).join("\n");
}
