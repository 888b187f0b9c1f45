/** Checks that readers gain nothing by always picking the longest option of a question. */
import assert from "node:assert/strict";
import { listFiles } from "@/files/hash_files.ts";
import type { QuestionSource } from "@/lib/section.ts";
import { splitSection } from "@/tools/build/content/front_matter.ts";

type Options = NonNullable<QuestionSource["options"]>;

/** Returns the chance that the longest option is right. Among equally long ones, readers guess. */
function scoreLongestOption(options: Options): number {
  const lengthMax = Math.max(...options.map(({ text }) => text.length));
  const longest = options.filter(({ text }) => text.length === lengthMax);
  return longest.filter(({ right }) => right).length / longest.length;
}

Deno.test("the longest option is right no more often than a random one", async () => {
  let [byLength, byChance] = [0, 0];
  const giveaways: string[] = [];
  for (const path of await listFiles(".", ["content"])) {
    if (!path.endsWith(".mdx")) continue;
    const { questions = [] } = splitSection(path, await Deno.readTextFile(path)).front;
    for (const { id, options } of questions) {
      if (options === undefined) continue;
      const score = scoreLongestOption(options);
      byLength += score;
      byChance += 1 / options.length;
      if (score > 0) giveaways.push(`${path}: ${id}`);
    }
  }

  assert.ok(byChance > 0, "the chapter has no questions with options");
  assert.ok(
    byLength <= byChance,
    `The longest option is right ${byLength.toFixed(1)} times, and a random one ` +
      `${byChance.toFixed(1)} times. Shorten the right answer in some of these questions:\n` +
      giveaways.join("\n"),
  );
});
