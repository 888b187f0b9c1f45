import assert from "node:assert/strict";
import type { Variants } from "@/engine/exercise_files.ts";
import { HIDDEN_LINE } from "@/server/exercises/hidden_program.ts";
import type { ExerciseFolders } from "../check/exercise_folders.ts";
import { createVariantDraft, saveVariant } from "./variant_drafts.ts";

const SOLUTION = `${HIDDEN_LINE}\nconst sum = one + other;\nconsole.log(sum);\n`;
const PATH = "solutions/x/variants/by_loop.ts";
const DRAFT = `${HIDDEN_LINE}
// Adds the numbers in a loop,
// one by one.
let sum = 0;
for (const each of [one, other]) sum += each;
console.log(sum);
`;

function exercise(
  files: Readonly<Record<string, string>>,
  variants: Variants = {},
): ExerciseFolders {
  const allFiles = { "solutions/x/solution.ts": SOLUTION, ...files };
  return { slug: "x", files: new Map(Object.entries(allFiles)), mutants: {}, variants };
}

Deno.test("saveVariant() stores a program as edits, and createVariantDraft() writes it again", async () => {
  const text = saveVariant(exercise({ [PATH]: DRAFT }), PATH);
  const { default: variants } = await import(`data:text/typescript,${encodeURIComponent(text)}`);

  assert.deepEqual(Object.keys(variants), ["by_loop"]);
  assert.ok(!text.includes("console.log"), "only the difference is stored");
  assert.equal(createVariantDraft(exercise({}, variants), "by_loop"), DRAFT);
  const changed = exercise({ [PATH]: DRAFT, "solutions/x/variants.ts": text }, variants);
  assert.equal(saveVariant(changed, PATH), text);
});

Deno.test("saveVariant() keeps the variant that a variant starts from", () => {
  const files = { "solutions/x/variants/first.ts": DRAFT.replace("= 0;", "= -0;"), [PATH]: DRAFT };
  const variants = { by_loop: { why: "", of: "variants/first", edits: [] } };

  const text = saveVariant(exercise(files, variants), PATH);

  assert.match(text, /of: "variants\/first",\s+edits: \[\["let sum = -0;", "let sum = 0;"\]\]/);
});

Deno.test("createVariantDraft() starts a new variant with the solution", () => {
  const draft = createVariantDraft(exercise({}), "new_one");

  assert.equal(
    draft,
    SOLUTION.replace("\n", "\n// Explain what is unusual about the program.\n"),
  );
});

Deno.test("saveVariant() rejects a copy, and a program without an explanation", () => {
  const refuses = (text: string, message: RegExp) =>
    assert.throws(() => saveVariant(exercise({ [PATH]: text }), PATH), { message });

  refuses(SOLUTION.replace("\n", "\n// The same.\n"), /by_loop is the same program as .*solution/);
  refuses(DRAFT.replace(/\/\/ Adds.*\n.*\n/, ""), /in line 2, explain what is unusual/);
});
