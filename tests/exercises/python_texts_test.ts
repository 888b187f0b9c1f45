/** A learner who chooses Python never needs to read TypeScript in a task or a hint. */
import assert from "node:assert/strict";
import { type Diagnostic, PositionEncoding, Workspace } from "@astral-sh/ruff-wasm-nodejs";
import { listCheckHints } from "@/engine/check_hints.ts";
import { ROOT } from "@/files/root.ts";
import { PYTHON } from "@/languages/python/language.ts";
import { TYPESCRIPT } from "@/languages/typescript/language.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { listLanguagesOf, readLanguageFiles } from "@/server/exercises/language_files.ts";
import { readExerciseTexts } from "@/tools/build/content/read_exercise_texts.ts";

const TYPESCRIPT_ANYWHERE = /```(?:ts|typescript)\b|\b(?:TypeScript|JavaScript|bigints?)\b|\.ts\b/g;
const PYTHON_ANYWHERE =
  /```py|\bself\.\w|`None`|__init__|\b(?:Python|dataclass|dicts?|[a-z]+_[a-z]+)\b/;
const TYPESCRIPT_IN_CODE = new RegExp(
  [
    /\bthis\.|[=!]==|&&|\|\||\?\?|\?\.|=>|;$|^\s*\/\/ |\.length\b/,
    /\bnew [A-Z]|\b(?:const|let|export|readonly|throw|undefined|null|true|false|NaN)\b/,
    /\b(?:Math|Number|Object|Array|JSON)\.|\b(?:Map|Set)\b|\bRecord</,
    /\b[a-z]+(?:[A-Z][a-z]+)+\b/,
  ].map(({ source }) => source).join("|"),
  "gm",
);

/** Returns the pieces of TypeScript in a text. `api` is the text of `api.ts`. */
function findTypeScript(markdown: string, api: string): string[] {
  const apiNames = new Set(api.match(/\b[a-z]+(?:[A-Z][a-z]+)+\b/g));
  const code = (markdown.match(/```[^]*?```|`[^`]+`/g) ?? [])
    // Strings and comments are the same in every language.
    .map((piece) => piece.replace(/"[^"\n]*"|# .*/g, "").replaceAll("`", ""));
  return [
    ...new Set([
      ...markdown.match(TYPESCRIPT_ANYWHERE) ?? [],
      ...code.flatMap((piece) => piece.match(TYPESCRIPT_IN_CODE) ?? []),
      ...markdown.replace(/"[^"\n]*"/g, "").match(/\w+/g)?.filter((word) => apiNames.has(word)) ??
        [],
    ]),
  ];
}

/** Returns the errors that Python 3.10 finds in the syntax of a text's code, inside a function. */
function findSyntaxErrors(markdown: string): string[] {
  using ruff = new Workspace(
    { "target-version": "py310", lint: { select: [] } },
    PositionEncoding.Utf16,
  );
  return [...markdown.matchAll(/```python\n([^]*?)```/g)]
    .flatMap(([, code]) =>
      ruff.check(`def hint():\n${code.replace(/^/gm, "    ")}`) as Diagnostic[]
    )
    .map(({ message }) => message);
}

Deno.test("findSyntaxErrors() rejects the syntax of later versions", () => {
  assert.match(findSyntaxErrors("```python\ntype Id = str\n```").join(), /Python 3\.10/);
});

Deno.test("findTypeScript() finds code and names of api.ts, and accepts Python", () => {
  const api = "readonly voteGranted: boolean;";

  assert.deepEqual(
    findTypeScript("```ts\nx\n``` `this.a === new Vote()` if voteGranted is set", api),
    ["```ts", "this.", "===", "new V", "voteGranted"],
  );
  assert.deepEqual(findTypeScript("Do this. `self.vote_granted == True` is new Ana's", api), []);
});

for (const slug of await listExerciseSlugs(ROOT)) {
  if (!(await listLanguagesOf(ROOT, slug)).includes("python")) continue;
  Deno.test(`${slug}: the edits apply, and its texts keep to their language`, async () => {
    const original = (await readLanguageFiles(ROOT, slug, "typescript"))!;
    const { checkHints } = (await readLanguageFiles(ROOT, slug, "python"))!;
    const { task, hints } = await readExerciseTexts(ROOT, slug, PYTHON);
    const texts = {
      task,
      ...Object.fromEntries(hints.map((hint, index) => [`hint ${index + 1}`, hint])),
      ...Object.fromEntries(
        Object.keys(checkHints).map((
          name,
        ) => [name, listCheckHints(checkHints, name).map(({ text }) => text).join("\n")]),
      ),
    };

    const complaints = Object.entries(texts).flatMap(([place, text]) =>
      findTypeScript(text, original.api).map((piece) => `${place}: ${piece}`)
    );

    assert.deepEqual(complaints, [], `change exercises/${slug}/python/wording.ts or hints.md`);
    assert.deepEqual(hints.flatMap(findSyntaxErrors), []);
    const { hints: originalHints } = await readExerciseTexts(ROOT, slug, TYPESCRIPT);
    assert.doesNotMatch(originalHints.join("\n"), PYTHON_ANYWHERE);
    const strayHints = Object.keys(checkHints).filter((name) =>
      name !== "no-exception" && !Object.hasOwn(original.checkHints, name)
    );
    assert.deepEqual(strayHints, [], "wording.ts replaces hints that exercise.ts lacks");
  });
}
