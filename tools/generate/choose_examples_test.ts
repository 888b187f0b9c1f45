import assert from "node:assert/strict";
import type { LanguageName } from "@/languages/languages.ts";
import { locateMutant } from "../mutants/build_mutants.ts";
import { chooseExamples, EVERYDAY_MISTAKES } from "./choose_examples.ts";

Deno.test("chooseExamples() finds every everyday mistake among the mutants", async () => {
  const paths = (await chooseExamples(Object.keys(EVERYDAY_MISTAKES))).map(({ path }) => path);

  for (const [slug, languages] of Object.entries(EVERYDAY_MISTAKES)) {
    for (const [language, names] of Object.entries(languages)) {
      const expected = names.map((name) => locateMutant(slug, name, language as LanguageName));
      assert.deepEqual(expected.filter((path) => !paths.includes(path)), []);
    }
  }
});
