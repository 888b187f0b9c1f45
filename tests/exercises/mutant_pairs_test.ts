/** People's programs have several mistakes, and no explanation may assume that the rest is right. */
import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { CLAIMS } from "@/tools/gate/explanations/check_sentences.ts";
import { drawPairs } from "@/tools/gate/explanations/draw_pairs.ts";
import { checkPairs } from "./check_pairs.ts";

const pairs = await drawPairs(1);

Deno.test("there are at least 300 pairs of mutants, in both languages", () => {
  assert.ok(pairs.length >= 300 && pairs.some(({ language }) => language === "python"));
});

for (const [slug, programs] of Map.groupBy(pairs, ({ slug }) => slug)) {
  Deno.test(`the explanations of ${slug} are true for pairs of mutants`, async () => {
    const failures = await checkPairs(programs);

    assert.deepEqual(failures.flatMap(({ complaints }) => complaints), []);
    const known = failures.filter(({ message }) =>
      CLAIMS.some(({ pattern }) => message.match(pattern))
    );
    assert.ok(2 * known.length > failures.length, "Most sentences have no form in claims/");
  });
}
