/** Nothing shows a recipe before the learner asks for it. */
import { listCheckHints } from "@/engine/check_hints.ts";
import { listNamedChecks, readKnownAs } from "@/server/exercises/parse_stages.ts";
import { splitHintsByStage } from "@/server/exercises/split_hints.ts";
import { readStages, runInStages } from "./run_in_stages.ts";
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import register from "@/exercises/quorum-register/exercise.ts";
import { chooseHint } from "@/explanations/hints/choose_hint.ts";
import { chooseTaskRule, parseTaskRules } from "@/explanations/rules/task_rules.ts";
import { LANGUAGES } from "@/languages/languages.ts";
import { listRecipes, RECIPE_HEADING, removeRecipes } from "@/lib/stages/recipes.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { readLanguageFiles } from "@/server/exercises/language_files.ts";
import { readExerciseTexts } from "@/tools/build/content/read_exercise_texts.ts";
import { writeExerciseFolder } from "@/tools/exercise/exercise_folder.ts";
import { describeOffer } from "@/tools/exercise/help_files.ts";
import { writeUpToStage } from "./write_up_to_stage.ts";

const README = [
  "## Stage 2: Votes",
  "**Goal:** The goal. <!-- quote: one-vote-per-term -->",
  "### Show me one way",
  "The idea.",
  "The fix. <!-- quote: one-vote-per-term -->",
  "```python\n## The code\n```",
  "### Also",
].join("\n\n");

Deno.test("a recipe's rules and hints wait until that recipe is open", async () => {
  const { opening } = await runInStages("raft-election", { source: writeUpToStage(1), current: 1 });
  const hints = { [opening!.name]: [{ needsRecipe: true, fromStage: 2, text: "Fix." }, "Look."] };

  const shown = [undefined, [1], [2]].map((openRecipes) => {
    const failure = { ...opening!, stage: 2, openRecipes };
    return `${chooseTaskRule(parseTaskRules(README), failure)} ${chooseHint(hints, failure)}`;
  });

  assert.deepEqual(shown, ["The goal. Look.", "The goal. Look.", "The fix. Fix."]);
});

Deno.test("a misspelled timer gets its hint without a recipe", async () => {
  const source = Deno.readTextFileSync("solutions/quorum-register/solution.ts")
    .replace(/onTimer\(.*\{/, '$& if (arguments[0] !== "typo") return;');

  const { checks } = await runInStages("quorum-register", { source, current: 6 });

  const failure = checks.find(({ verdict }) => verdict === "failed")!;
  assert.match(chooseHint(register.checkHints, failure)!, /the name that you gave/);
});

Deno.test("in a learner's folder, each rung has a file, and the offer names the next one", async () => {
  const folder = await Deno.makeTempDir();
  try {
    const hints = "## Stage 1\n\n## Stage 2\n\nWhy?\n\n### Show me one way\n\nSo.\n\n---\n\nHow?";
    const files = {
      "README.md": README.replaceAll("\n", "\r\n"),
      "hints.md": hints,
      "program.ts": "",
    };
    await writeExerciseFolder({ slug: "votes", files }, folder);

    const read = (name: string) => Deno.readTextFileSync(`${folder}/${name}`);
    assert.match(read("README.md"), /goal\.\s+\[Show me one way\]\(one-way\/2\.md\)\s+### Also$/);
    assert.match(read("one-way/2.md"), /The idea\.\s+\[Show me the steps\]\(2-steps\.md\)\s$/);
    assert.match(read("one-way/2-steps.md"), /The fix\.\s+```python\s+## The code\s+```\s$/);
    assert.match(read("hints.md"), /Why\?\s+\[.*\]\(one-way\/2-code\.md\)\s+---\s+How\?$/);
    assert.match(read("one-way/2-code.md"), /So\.\s$/);
    assert.deepEqual(
      [2, 3, 6, 9, 99].map((tries) => describeOffer(folder, 2, tries).match(/[\w-]+\.md/)?.[0]),
      [undefined, "hints.md", "2.md", "2-steps.md", "2-code.md"],
    );
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
});

for (const { slug } of await listExercises(Deno.cwd())) {
  const readme = Deno.readTextFileSync(`exercises/${slug}/README.md`);
  if (listRecipes(readme).length === 0) continue;

  Deno.test(`${slug}: every goal is in view, and has a recipe and a name`, () => {
    const stages = readStages(slug);

    assert.deepEqual(listNamedChecks(removeRecipes(readme)), listNamedChecks(readme));
    // Markdown hides the rest of a line that starts with a comment.
    assert.doesNotMatch(readme.replace(/<!--.*?-->/gs, "§"), /^ *§[ §]*[^ §\n]/m);
    assert.equal(listRecipes(readme).length, Math.max(stages.length, 1));
    assert.ok(readKnownAs(readme) && stages.every(({ knownAs }) => knownAs));
  });

  for (const language of LANGUAGES) {
    Deno.test(`${slug}: in ${language.title}, nothing uses a closed recipe's words`, async () => {
      const { task, hintsFile } = await readExerciseTexts(Deno.cwd(), slug, language);
      const files = (await readLanguageFiles(Deno.cwd(), slug, language.name))!;
      const given = [removeRecipes(task).replace(/<!--.*?-->/gs, ""), files.api, files.starter];
      const known = new Set(given.join(" ").toLowerCase().match(/\w+/g));
      // A recipe names its design in code, or in the terms that it introduces.
      const words = listRecipes(task).flatMap(({ text }) => text.match(/`.*?`|\b_\w+_\b/g) ?? [])
        .flatMap((name) => name.match(/[a-z]\w+[a-z]/gi) ?? [])
        .filter((word) => !known.has(word.toLowerCase()));
      const design = new RegExp(`\`\`\`|one way|\\b(${["$^", ...words].join("|")})s?\\b`);
      const groups = splitHintsByStage(hintsFile)
        .map((hints) => hints.map((hint) => hint.split(`### ${RECIPE_HEADING}`)[0]));
      const { checkHints } = (await import(`@/exercises/${slug}/exercise.ts`)).default;
      const allHints = { ...checkHints, ...files.checkHints };
      const families = `solutions/${slug}/families.ts`;
      const shown = [
        ...groups.flat(),
        ...Object.keys(allHints).flatMap((name) => listCheckHints(allHints, name))
          .flatMap(({ text, needsRecipe }) => needsRecipe ? [] : text),
        ...existsSync(families) ? Deno.readTextFileSync(families).match(/does:\s+.*/g)! : [],
      ];

      assert.deepEqual(shown.filter((text) => design.test(text)), []);
      assert.deepEqual(
        groups.filter(([first]) => !first.includes("?")),
        [],
        "begin with a question",
      );
    });
  }
}
