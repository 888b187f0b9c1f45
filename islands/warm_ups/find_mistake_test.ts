import assert from "node:assert/strict";
import { loadCode } from "@/tests/support/warm_ups.ts";
import { MERGE_WARM_UP } from "../figures/like_counter/merge_warm_up.ts";
import { WARM_UP as VOTE_WARM_UP } from "../figures/may_vote/warm_up.ts";
import { findMistake } from "./find_mistake.ts";
import { createFunctionCode, type WarmUp } from "./warm_up.ts";

const checkPython = (warmUp: WarmUp, source?: string) =>
  findMistake(warmUp, loadCode(createFunctionCode(warmUp, "python", source), "function"));
const checkVote = (body: string) =>
  checkPython(VOTE_WARM_UP, `def may_vote(me, candidate, term):\n    ${body}`);
const checkMerge = (body: string) =>
  checkPython(MERGE_WARM_UP, `def merge(mine, theirs):\n    ${body}`);

const VOTE_CALL = 'may_vote(Voter(term=1, voted_for="n1"), "n3", 1)';
const MERGE_CALL = 'merge({"Ana": 2, "Ben": 1, "Cem": 1}, {"Ana": 1})';

Deno.test("messages about Python show calls and values as Python's code", async () => {
  assert.equal(
    await checkPython(VOTE_WARM_UP),
    `\`${VOTE_CALL}\` returned \`True\`, but it should return \`False\`. ` +
      "You have already voted for n1 in this term.",
  );
  assert.equal(
    await checkVote("return [None, (1, 2), set()]"),
    `${VOTE_CALL} returned [None, (1, 2), set()]. It must return True or False.`,
  );
  assert.equal(
    await checkMerge("return {1: 2}"),
    `${MERGE_CALL} returned {1: 2}. ` +
      'It must return a number for each phone, such as {"Ana": 2, "Ben": 1}.',
  );
});

Deno.test("a function in Python that fails gets a plain message", async () => {
  assert.equal(
    await checkMerge('return mine["Dan"]'),
    `${MERGE_CALL} raised KeyError: 'Dan' (line 2).`,
  );
  assert.equal(
    await checkMerge("mine.update(theirs); return dict(mine)"),
    `${MERGE_CALL} changed an argument. Change a copy of it instead.`,
  );
  assert.match(await checkVote("while True: pass") ?? "", /ran too long .* in line 2\./);
  assert.match(await checkPython(VOTE_WARM_UP, "def mayVote(): ...") ?? "", /named may_vote/);
});

Deno.test("a merge in Python may return any kind of dict", async () => {
  const body = "from collections import Counter; return Counter(mine) | Counter(theirs)";
  assert.equal(await checkMerge(body), undefined);
});
