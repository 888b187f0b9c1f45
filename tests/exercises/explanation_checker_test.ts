/** The checker of explanations must notice a false sentence, or its silence proves nothing. */
import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { canonicalText, formatValue } from "@/engine/monitors/canonical_text.ts";
import { RAFT } from "@/explanations/vocabularies/raft.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { CLAIMS, findFalseClaims } from "@/tools/gate/explanations/check_sentences.ts";
import { listFalseClaims } from "@/tools/gate/explanations/claims/claim.ts";
import { drawPairs } from "@/tools/gate/explanations/draw_pairs.ts";
import { type Fact, Facts } from "@/tools/gate/explanations/facts.ts";
import { findQuotedMessages } from "@/tools/gate/explanations/find_quoted_messages.ts";
import { presentFailure } from "@/tools/gate/explanations/present_failure.ts";
import { recordRawRun } from "@/tools/gate/explanations/raw_run.ts";
import { isTrueChange } from "@/tools/gate/explanations/story/check_change.ts";
import { checkGist, checkStory } from "@/tools/gate/explanations/story/check_story.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { checkPairs } from "./check_pairs.ts";
import { runHiddenSuite } from "./run_hidden_suite.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

async function explain(slug: string, mutant: string, checkName: string) {
  const suite = await loadHiddenSuite(slug);
  const source = await readMutant(slug, mutant);
  const { checks: [, check] } = await runHiddenSuite(slug, source, [checkName]);
  const guest = createGuest(source, suite.exports);
  const program = { path: mutant, slug, source, kind: "wrong" } as const;
  const counterexample = check.counterexample!;
  const run = recordRawRun(suite, guest, counterexample);
  const present = () => presentFailure({ suite, guest, program, check });
  return { run, present, counterexample, trace: counterexample.trace };
}

/** Returns a text once for each of its numbers and nodes, with only that one changed. */
function changeEachNumber(text: string): string[] {
  return [...text.matchAll(/\d+/g)].map(({ index }) =>
    `${text.slice(0, index)}77${text.slice(index)}`
  );
}

const doubleVote = await explain("raft-election", "forgets_vote_in_crash", "one-vote-per-term");
const stall = await explain("raft-election", "own_dice", "progress");

Deno.test("a check's sentence is false with any other node, term or step", () => {
  const { run, present } = doubleVote;
  const { message } = present();
  const isAccepted = (text: string) => findFalseClaims(text, run, "").length === 0;

  assert.deepEqual([message, ...changeEachNumber(message)].filter(isAccepted), [message]);
});

Deno.test("a claim that something did not happen is false if it did", () => {
  const send = (node: string, step: number, message: object): Fact => ({
    kind: "send",
    node,
    to: "n1",
    step,
    timeMs: 0,
    message,
  });
  const facts = new Facts(
    [
      send("n1", 1, { type: "Accept", ballot: 1, value: "a" }),
      send("n2", 2, { type: "Accepted", ballot: 1 }),
      send("n1", 3, { type: "Accept", ballot: 4, value: "a" }),
      send("n1", 5, { type: "Accepted", ballot: 4 }),
      { kind: "reply", node: "n1", step: 5, timeMs: 0, id: "c1", result: "a" },
    ],
    ["n1", "n2", "n3"],
  );
  const isTrue = (text: string) =>
    listFalseClaims(CLAIMS, `At step 5, it then ${text}`, facts).length === 0;

  assert.ok(!isTrue('reported "a" from ballot 1, although no node had sent Accept with that'));
  assert.ok(isTrue('reported "b" from ballot 1, although no node had sent Accept with that'));
  assert.ok(!isTrue('answered "a", although no majority had accepted it.'));
  assert.ok(isTrue('answered "a", although no majority had accepted it in the same ballot.'));
});

Deno.test("a sentence must spell out an accent that makes two texts look alike", () => {
  const text = canonicalText("a\u0308");

  assert.deepEqual(findFalseClaims(text, doubleVote.run, ""), [text]);
  assert.equal(formatValue(text), '"a\\u0308"');
});

Deno.test("a row is false with any other node, number or time, and none may be missing", () => {
  for (const { run, present, trace } of [doubleVote, stall]) {
    const { story } = present();
    const isAccepted = (rows: typeof story.rows) =>
      checkStory({ ...story, rows, steps: [] }, run, trace).length === 0;
    const unnoticed = story.rows.flatMap((row, index) =>
      [
        { ...row, timeMs: row.timeMs + 1 },
        ...changeEachNumber(row.text).map((text) => ({ ...row, text })),
      ]
        .filter((changed) => isAccepted(story.rows.with(index, changed)))
    );

    assert.ok(isAccepted(story.rows));
    assert.ok(!isAccepted(story.rows.toSpliced(1, 1)));
    assert.deepEqual(unnoticed.map(({ text }) => text), []);
  }
});

Deno.test("a clause about fields is false unless the object has changed so", () => {
  const states = {
    before: { best: { value: "Ana" }, outbox: ["a", "b"], votes: ["n1"], term: 1 },
    after: { best: { value: "Ben" }, outbox: [], votes: ["n1", "n2"], term: 1 },
  };
  const isTrue = (text: string) => {
    const quotes = text.split("`").filter((_, index) => index % 2 === 1);
    return isTrueChange(text.replace(/`[^`]*`/g, "``"), quotes, states);
  };
  const truths = [
    "changes `best.value`: `Ana` becomes `Ben`",
    "empties `outbox` of `a` and `b`",
    "adds `n2` to `votes`",
    'has lost `best.value: "Ana"`',
  ];
  const lies = [
    "changes `best.value`: `Ben` becomes `Ana`",
    "empties `votes` of `n1`",
    "adds `n3` to `votes`",
    "now has `term: 1`",
    "overwrites `c`",
  ];

  assert.deepEqual([...truths, ...lies].filter(isTrue), truths);
});

Deno.test("a vocabulary that says no for yes tells a false story", () => {
  const { run, present, trace } = doubleVote;
  const vote = RAFT.messages!.RequestVoteReply;
  const { replies } = vote;
  vote.replies = () => ["says no"];
  try {
    assert.match(checkStory(present().story, run, trace).join(), /^"says no" in row/);
  } finally {
    vote.replies = replies;
  }
});

Deno.test("an opening must show its fault, and what the node has really lost in it", () => {
  const { run, present, counterexample } = doubleVote;
  const { gist } = present();
  const check = (rows) => checkGist(rows, run, counterexample).join();
  const lie = gist.map((row) => ({ ...row, text: row.text.replace(': "n2"`', ': "n3"`') }));

  assert.equal(check(gist), "");
  assert.equal(check(gist.filter(({ text }) => !/crashes/.test(text))), "no row has a fault");
  assert.match(check(lie), /has lost `votedFor: "n3"/);
});

Deno.test("a message of the test must have words", () => {
  const { present, counterexample } = doubleVote;
  const request = RAFT.messages!.RequestVote;
  assert.deepEqual(findQuotedMessages(present().story, counterexample), []);

  request.fits = () => false;
  try {
    assert.match(findQuotedMessages(present().story, counterexample).join(), /`RequestVote/);
  } finally {
    delete request.fits;
  }
});

Deno.test("the explanations of a few pairs of mutants are true", async () => {
  const pairs = await drawPairs(1);
  const sample = ["paxos", "raft-persistence", "two-phase-commit", "vector-clock"].map((slug) =>
    pairs.find((pair) => pair.slug === slug)!
  );

  const failures = await checkPairs(sample);

  assert.ok(failures.length >= sample.length);
  assert.deepEqual(failures.flatMap(({ complaints }) => complaints), []);
});
