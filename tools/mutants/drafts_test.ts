import assert from "node:assert/strict";
import type { Mutants } from "@/engine/exercise_files.ts";
import { HIDDEN_LINE } from "@/server/exercises/hidden_program.ts";
import type { ExerciseFolders } from "../check/exercise_folders.ts";
import { createMutantDraft, saveMutants } from "./drafts.ts";

const SOLUTION = `${HIDDEN_LINE}
const add = (one: number, other: number): number => one + other;
console.log("done", \`\${add(1, 2)}\`);
`;
const DRAFT = "solutions/x/wrong/subtracts.ts";

/** Returns an exercise whose only mutant subtracts, in `mutants.ts` or in its own file. */
function exercise(files: Readonly<Record<string, string>>, mutants: Mutants = {}): ExerciseFolders {
  const allFiles = { "solutions/x/solution.ts": SOLUTION, ...files };
  return { slug: "x", files: new Map(Object.entries(allFiles)), mutants };
}

async function load(catalog: string): Promise<Mutants> {
  return (await import(`data:text/typescript,${encodeURIComponent(catalog)}`)).default;
}

const draft = `// FAILS: sum
${HIDDEN_LINE}
// It subtracts.

${SOLUTION.replace(`${HIDDEN_LINE}\n`, "").replace("one + other", "one - other")}`;

Deno.test("saveMutants() stores a wrong program, and createMutantDraft() writes it again", async () => {
  const catalog = saveMutants(exercise({ [DRAFT]: draft }), [DRAFT]);
  const mutants = await load(catalog);

  assert.deepEqual(Object.keys(mutants), ["subtracts"]);
  assert.equal(mutants.subtracts.fails, "sum");
  assert.equal(mutants.subtracts.why, "It subtracts.");
  assert.equal(createMutantDraft(exercise({}, mutants), "subtracts"), draft);
});

Deno.test("saveMutants() keeps the other mutants and their comments, in alphabetical order", async () => {
  const edits = (name: string) => `  ${name}: { fails: "a", why: "b", edits: [["${name}", ""]] },`;
  const before = `// A comment.\nexport default {\n${edits("add")}\n  // Last.\n${
    edits("one")
  }\n};\n`;
  const folders = exercise(
    { [DRAFT]: draft, "solutions/x/mutants.ts": before },
    await load(before),
  );

  const after = saveMutants(folders, [DRAFT]);

  assert.deepEqual(Object.keys(await load(after)), ["add", "one", "subtracts"]);
  assert.ok(after.startsWith(before.slice(0, -"};\n".length).trimEnd()), after);
});

Deno.test("saveMutants() replaces a mutant", async () => {
  const catalog = saveMutants(exercise({ [DRAFT]: draft }), [DRAFT]);
  const changed = exercise(
    { [DRAFT]: draft.replace("one - other", "one * other"), "solutions/x/mutants.ts": catalog },
    await load(catalog),
  );

  assert.equal(saveMutants(changed, [DRAFT]), catalog.replace("one - other", "one * other"));
});

Deno.test("saveMutants() rejects a program without a mistake or a reason", () => {
  const refuses = (text: string, message: RegExp) =>
    assert.throws(() => saveMutants(exercise({ [DRAFT]: text }), [DRAFT]), { message });

  refuses(draft.replace("one - other", "one + other"), /subtracts is the same program as/);
  refuses(draft.replace("// It subtracts.\n", ""), /in line 3, explain what is wrong/);
  refuses(draft.replace("// FAILS: sum\n", ""), /in line 1, name the check/);
});

Deno.test("createMutantDraft() starts a new mutant with the solution", () => {
  const text = createMutantDraft(exercise({}), "new_one");

  assert.match(text, /^\/\/ FAILS: name-of-the-check\n/);
  assert.ok(text.endsWith(SOLUTION.replace(`${HIDDEN_LINE}\n`, "")));
});
