import assert from "node:assert/strict";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { runHiddenSuite } from "./run_hidden_suite.ts";

/** Wrong programs, the check that they must fail, and a similar one that they must pass. */
const CHECKS_BY_MISTAKE: readonly (readonly [program: string, fails: string, passes: string])[] = [
  // A replica that is alone counts correctly, but ignores other replicas.
  ["gcounter/value_is_own_count", "counts-all", "counts-alone"],
  ["pncounter/decrements_not_merged", "counts-all", "counts-alone"],
  // It compares counts as text, which has nothing to do with restarts.
  ["gcounter/compares_as_text", "counts-all", "survives-restart"],
  // It forgets removals, which has nothing to do with the names of items.
  ["orset-cart/union_of_both", "removes-what-was-seen", "names-apart"],
  // It compares equal clocks wrongly, which has nothing to do with merging.
  ["vector-clock/equal_is_before", "irreflexive", "merge-idempotent"],
  // It compares equal counts wrongly, for any number of events.
  ["vector-clock/strictly_less_everywhere", "happens-before", "merge-covers"],
  ["vector-clock/lamport_clock", "concurrent", "runs-on"],
  // It puts its first argument first if the numbers are equal, without remembering earlier calls.
  ["lamport-clock/first_wins_ties", "antisymmetric", "remembers-nothing"],
  // It rejects messages from far ahead. Its clock works for any number of events.
  ["lamport-clock/distrusts_large_jumps", "one-message", "runs-on"],
  ["vector-clock/merge_distrusts_large_jumps", "merge-covers", "runs-on"],
  // Its merge changes an argument, but returns the correct clock.
  ["vector-clock/merge_changes_first", "arguments-untouched", "merge-adds-nothing"],
  // It does not merge its own count. Other replicas can merge in any order.
  ["gcounter/own_count_not_merged", "survives-restart", "merge-commutative"],
  // Two adds can get the same random tag, with any names and without crashes.
  ["orset-cart/tags_of_one_byte", "quantities-add-up", "names-apart"],
  ["orset-cart/tags_of_one_byte", "quantities-add-up", "survives-restart"],
  // It loses adds even without removals.
  ["orset-cart/merges_versions_first", "quantities-add-up", "keeps-adds"],
  ["orset-cart/merges_versions_first", "quantities-add-up", "takes-it-again"],
  // It keeps the earlier of two writes, whatever their texts are, and whether they are deletes.
  ["lww-register/first_writer_wins", "later-wins", "values-kept"],
  ["lww-register/first_writer_wins", "later-wins", "deletes"],
  // Merging mixes up increments and decrements, above zero as well.
  ["pncounter/tables_crossed", "counts-all", "below-zero"],
];

Deno.test("a wrong program fails the check for its mistake, and passes a similar one", async (test) => {
  for (const [program, fails, passes] of CHECKS_BY_MISTAKE) {
    await test.step(`${program} fails ${fails} and passes ${passes}`, async () => {
      const [slug, name] = program.split("/");
      const only = [fails, passes];
      const { checks } = await runHiddenSuite(slug, await readMutant(slug, name), only);

      const [broken, similar] = only.map((name) => checks.find((each) => each.name === name)!);
      assert.deepEqual([broken.verdict, similar.verdict], ["failed", "passed"]);
    });
  }
});

Deno.test("deliveries without an id fail one check, and leave open whether posts are missing", async () => {
  const program = await readMutant("causal-broadcast", "delivers_the_envelope");
  const only = ["only-posts", "everybody-delivers"];

  const { checks } = await runHiddenSuite("causal-broadcast", program, only);

  const [broken, similar] = only.map((name) => checks.find((each) => each.name === name)!);
  assert.deepEqual(
    [broken.verdict, similar.verdict, similar.isUnreached],
    ["failed", "not run", true],
  );
});
