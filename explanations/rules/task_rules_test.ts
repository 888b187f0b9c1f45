import { deepEqual, equal } from "node:assert/strict";
import type { Counterexample } from "@/engine/types.ts";
import { chooseTaskRule, parseTaskRules, selectTaskRules } from "./task_rules.ts";

const README = `## Stage 1: Votes
Read [the _paper_](/raft) first. <!-- checks: shape -->

- **Vote once** in a _term_, as
  [Raft](/raft) does: \`_votes_[0](x)\`. <!-- checks: one-vote --> <!-- quote: one-vote,
  one-leader --> The starter doesn't.
1. Save the vote.

   <!-- quote after a restart: one-vote, kept -->
`;
const VOTE_ONCE = "**Vote once** in a term, as Raft does: `_votes_[0](x)`.";
const rules = parseTaskRules(README);

function choose(check: string, kinds: string[], more = {}): string | undefined {
  const trace = { events: kinds.map((kind) => ({ kind })) };
  return chooseTaskRule(rules, {
    stage: 1,
    counterexample: { check, trace, ...more } as unknown as Counterexample,
  });
}

Deno.test("a check quotes its list item up to the comment, with either kind of line break", () => {
  equal(choose("one-leader", ["deliver"]), VOTE_ONCE);
  deepEqual(parseTaskRules(README.replaceAll("\n", "\r\n")), rules);
});

Deno.test("a rule about restarts is quoted exactly if a node restarts", () => {
  equal(choose("one-vote", ["crash", "restart"]), "Save the vote.");
  equal(choose("one-vote", ["crash"]), VOTE_ONCE);
  equal(choose("one-leader", ["crash", "restart"]), VOTE_ONCE);
  equal(choose("kept", ["deliver"]), undefined);
});

Deno.test("nothing is quoted for a check without a quote, or for an exception", () => {
  equal(choose("shape", ["deliver"]), undefined);
  equal(choose("one-vote", ["deliver"], { exception: { text: "TypeError" } }), undefined);
});

Deno.test("selected rules do not name other checks", () => {
  deepEqual(selectTaskRules(rules, ["one-leader"]).map(({ checks }) => checks), [["one-leader"]]);
});

Deno.test("a stage quotes its run's or its check's rule, and the whole task only a check's sole rule", () => {
  const staged = parseTaskRules(`## Stage 1: One
- Early. <!-- quote: a -->
## Stage 2: Two
- By check. <!-- quote: a, b -->
- One of several. <!-- quote in its stage: c -->
- Save. <!-- quote after a restart: d -->
- By run. <!-- tested by: this, and that; other -->`);
  const quote = (stage: number | undefined, check: string, plan = "") =>
    chooseTaskRule(staged, {
      stage,
      counterexample: { check, plan, trace: { events: [] } } as unknown as Counterexample,
    });

  equal(quote(2, "a", "this, and that"), "By run.");
  equal(quote(2, "a"), "By check.");
  equal(quote(1, "b"), undefined);
  equal(quote(2, "c"), "One of several.");
  equal(quote(undefined, "b"), "By check.");
  for (const check of ["a", "c", "d"]) equal(quote(undefined, check, "other"), undefined);
});
