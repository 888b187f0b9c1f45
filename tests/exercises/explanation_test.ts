import assert from "node:assert/strict";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { runHiddenSuite } from "./run_hidden_suite.ts";

/** Wrong programs, a check that they fail, and the cause that the message must name. */
const CAUSES: readonly (readonly [slug: string, program: string, check: string, RegExp])[] = [
  // It grants the vote with its old term.
  [
    "raft-election",
    "starter",
    "votes-when-asked",
    / n1 granted it, but its reply has term \d+, so the vote does not count in term 50\./,
  ],
  // Its own term is correct, and only the reply is wrong.
  [
    "raft-election",
    "answers_in_asked_term",
    "term-monotone",
    / its reply to n3 at step \d+ has term 40: a reply carries the sender's own term\./,
  ],
  // Its reply is correct, and only its own term is wrong.
  [
    "raft-election",
    "forgets_term_in_crash",
    "term-monotone",
    /^n1 was in term \d+ at step \d+ and crashed at step \d+\. .* a node must remember its term/,
  ],
  // It sends the next heartbeat only after a reply to the last one.
  [
    "raft-election",
    "heartbeats_on_replies_only",
    "stands-in-silence",
    /^At step \d+, n1 sent AppendEntries for term \d+, .*\. Then it received /,
  ],
  // It compares now() with a deadline.
  [
    "raft-election",
    "waits_by_the_clock",
    "progress",
    / the clock jumped on n1 \(step \d+\) and n2 \(step \d+\): measure timeouts with setTimer/,
  ],
  [
    "raft-persistence",
    "starter",
    "keeps-its-log",
    / accepted that entry at step \d+ and crashed at step \d+: /,
  ],
  [
    "raft-persistence",
    "acknowledges_before_saving",
    "keeps-its-log",
    / crashed in the middle of step \d+: a follower saves an entry before it accepts it\. /,
  ],
  // A late snapshot makes it forget later entries.
  [
    "raft-snapshots",
    "deletes_the_whole_log",
    "keeps-its-log",
    /^n1 refused the entries after entry (\d+) at step \d+, .* it had confirmed it at step \d+\. /,
  ],
  // It executes each copy of a command.
  [
    "raft-kv",
    "starter",
    "once",
    / said that likes is 2, but clients had added only 1\. They had sent the command "a" .* at steps /,
  ],
  // It loses a post that it received.
  [
    "causal-broadcast",
    "told_apart_by_text",
    "causes-first",
    /^(n\d) delivered m\d at step \d+ without delivering (\w+) first\. .* \1 received \2 at step \d+\. /,
  ],
  [
    "causal-broadcast",
    "told_apart_by_text",
    "order-of-writing",
    /^(n\d) delivered (m\d) at step \d+ without delivering (m\d) first\. /,
  ],
  // Each call of state() returns only what is new, so two calls in a row differ.
  ["gcounter", "tells_news_only_once", "reading", / different states from two calls of state\(\)/],
  [
    "lamport-clock",
    "receive_ignores_message",
    "one-message",
    / compare\(a, b\) returned 1 and must be negative\. /,
  ],
  // It compares only the counts that both clocks have.
  [
    "vector-clock",
    "shared_keys_only",
    "own-step",
    /^compare returned "equal" for the clocks of a replica without events and n3's post /,
  ],
  ["vector-clock", "merge_changes_first", "arguments-untouched", / from \{\} to \{n3: 1\}\. /],
  // It does not remember the tokens of reads, only those of writes.
  [
    "fenced-lock",
    "reads_do_not_count",
    "fenced",
    / write of n3 .* with token 1, although it had answered a read of n4 with token 2/,
  ],
  [
    "primary-backup",
    "late_state_overwrites",
    "nothing-lost",
    /^At step \d+, (n\d) answered .* But (?!\1)(n\d) had confirmed .* replaced \2 at step \d+, .* from before that write had reached \1 at step \d+, after a newer /,
  ],
  // The workers ignore a grant without a token.
  ["fenced-lock", "grant_has_no_token", "added", / did not understand n1's \{type:"granted"\}\. /],
  [
    "byzantine-generals",
    "retreats_on_every_doubt",
    "ic2",
    /^n\d retreated at step \d+, but n1 is loyal, and ordered to attack at step 1\. /,
  ],
  [
    "byzantine-generals",
    "always_retreats",
    "ic2",
    /^n2 retreated at the start, but n1 is loyal, and ordered to attack at step 1\. /,
  ],
];

Deno.test("a failure's message names the cause", async (test) => {
  for (const [slug, program, check, cause] of CAUSES) {
    await test.step(`${check} of ${slug}'s ${program}`, async () => {
      const source = program === "starter"
        ? await Deno.readTextFile(`exercises/${slug}/starter.ts`)
        : await readMutant(slug, program);
      const { checks } = await runHiddenSuite(slug, source, [check]);

      assert.match(checks.find(({ name }) => name === check)!.message, cause);
    });
  }
});

Deno.test("a merge of vector clocks that loses an event is marked at that event", async () => {
  const source = await readMutant("vector-clock", "merge_loses_last");
  const { checks } = await runHiddenSuite("vector-clock", source, ["merge-covers"]);
  const { culprit, label, sentence = [] } = checks[1].counterexample!;
  const lostEvent = sentence.findLast((part) => typeof part !== "string" && "step" in part)!;

  assert.deepEqual([culprit, label], [lostEvent.step, "merge loses this event"]);
});
