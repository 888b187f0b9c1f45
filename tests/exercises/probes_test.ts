import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import type { Edit } from "@/engine/exercise_files.ts";
import { type LanguageName, LANGUAGES } from "@/languages/languages.ts";
import { computeSignature } from "@/sandbox/compute_signature.ts";
import type { ScriptFailure } from "@/sandbox/protocol.ts";
import { applyEdits } from "@/server/exercises/apply_edits.ts";
import { readFamilies } from "@/server/submissions/mistakes/families.ts";
import { matchFamily } from "@/server/submissions/mistakes/match_family.ts";
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listTestPrograms, type TestProgram } from "@/tools/check/grade_programs.ts";
import { loadProgram } from "@/tools/check/load_program.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

type Program = Pick<TestProgram, "slug" | "source" | "language">;

const SLUGS = [
  "gcounter",
  "pncounter",
  "lww-register",
  "orset-cart",
  "lamport-clock",
  "vector-clock",
];

async function listWrongAnswers(program: Program): Promise<ScriptFailure[]> {
  const suite = await loadHiddenSuite(program.slug);
  assert.ok(suite.probes, `${program.slug} has no probes`);
  return computeSignature(suite, await loadProgram(suite, program), 1);
}

async function nameMistake(program: Program): Promise<string | undefined> {
  const catalog = await readFamilies(program.slug);
  return matchFamily(catalog!, await listWrongAnswers(program))?.family;
}

/** Names the mistake of a file in `solutions/` after some edits. */
async function nameEdited(path: string, ...edits: Edit[]): Promise<string | undefined> {
  const source = applyEdits(await Deno.readTextFile(`solutions/${path}`), edits);
  const language: LanguageName = path.endsWith(".py") ? "python" : "typescript";
  return await nameMistake({ slug: path.split("/")[0], source, language });
}

for (const { name, title } of LANGUAGES) {
  const programs = (await readExerciseFolders(SLUGS, name)).flatMap(listTestPrograms);

  Deno.test(`every correct program in ${title} answers all probes as expected`, async () => {
    for (const program of programs) {
      if (program.kind !== "solution" && program.kind !== "variant") continue;
      assert.deepEqual(await listWrongAnswers(program), [], program.path);
    }
  });

  Deno.test(`probes give no starter in ${title} a name`, async () => {
    for (const program of programs.filter(({ kind }) => kind === "starter")) {
      assert.equal(await nameMistake(program), undefined, program.path);
    }
  });
}

for (
  const [path, family, ...edit] of [
    ["gcounter/python/variants/union_of_counters.py", "merge_adds", "|=", "+="],
    ["pncounter/python/solution.py", "decrement_counts_up", ") - sum(", ") + sum("],
    ["lww-register/python/solution.py", "trusts_clock", "max(now, self.written.time + 1)", "now"],
    [
      "orset-cart/python/solution.py",
      "merge_undoes_removes",
      "removed |= state.removed",
      "removed = set(state.removed)",
    ],
    [
      "lamport-clock/python/solution.py",
      "receive_overwrites",
      "max(self.time, stamp.time)",
      "stamp.time",
    ],
    ["vector-clock/python/solution.py", "compare_skips_names", "one.keys() | other.keys()", "one"],
  ] as const
) {
  Deno.test(`probes find ${family} in ${path}`, async () => {
    assert.equal(await nameEdited(path, edit), family);
  });
}

Deno.test("it does not matter which name wins a tie", async () => {
  const path = "lamport-clock/solution.ts";
  const mistake: Edit = ["Math.max(this.time, stamp.time)", "Math.max(this.time, stamp.time - 1)"];

  assert.equal(await nameEdited(path, mistake), "receive_does_not_tick");
  assert.equal(await nameEdited(path, mistake, ["-1 : 1", "1 : -1"]), "receive_does_not_tick");
});

Deno.test("a program whose answers are only close to a mutant's gets no name", async () => {
  const path = "gcounter/solution.ts";
  const mistake: Edit = ["?? 0) + amount", "?? 0) + 1"];

  assert.equal(await nameEdited(path, mistake), "ignores_amount");
  assert.equal(await nameEdited(path, mistake, [" || amount < 0", ""]), undefined);
});

Deno.test("a program that throws in a probe gets no name", async () => {
  const edit: Edit = ["self.counts.get(node, 0)", "self.counts[node]"];

  assert.equal(await nameEdited("gcounter/python/solution.py", edit), undefined);
});

for (
  const [slug, ...methods] of [
    ["gcounter", "increment", "merge"],
    ["pncounter", "increment", "decrement", "merge"],
    ["lww-register", "set", "delete", "merge"],
    ["orset-cart", "add", "remove", "merge"],
  ]
) {
  Deno.test(`${slug}: a method that does nothing yet gets no name`, async () => {
    const solution = await Deno.readTextFile(`solutions/${slug}/solution.ts`);
    for (const method of methods) {
      const source = solution.replace(new RegExp(`^  ${method}\\(.*\\{$`, "m"), "$& return;");

      assert.notEqual(source, solution);
      assert.equal(await nameMistake({ slug, source }), undefined, method);
    }
  });
}
