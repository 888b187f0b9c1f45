/** Real runs of programs with a known mistake get the hint for that mistake. */
import assert from "node:assert/strict";
import type { Edit } from "@/engine/exercise_files.ts";
import { chooseHint } from "@/explanations/hints/choose_hint.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { runHiddenSuite } from "./run_hidden_suite.ts";

/** The name of a mutant, or an edit of the solution. */
type Mistake = string | Edit;

const CASES: readonly (readonly [slug: string, check: string, Mistake, hint: RegExp])[] = [
  // One check, with a hint for each cause.
  ["raft-election", "one-vote-per-term", "forgets_vote_in_crash", /^A vote must survive a crash/],
  ["raft-election", "one-vote-per-term", "answers_then_saves", /before the message is sent/],
  ["raft-election", "one-vote-per-term", "written_not_synced", /`context\.sync`/],
  ["raft-election", "heartbeats-go-on", "heartbeats_on_replies_only", /fires only once/],
  ["raft-election", "heartbeats-go-on", [
    "else this.sendHeartbeats();",
    'else if (name === "heartBeat") this.sendHeartbeats();',
  ], /exactly the name/],
  ["raft-election", "stands-in-silence", [
    '"election") this.stand();\n    else',
    '"elect") this.stand();\n    else if (name === "heartbeat")',
  ], /exactly the name/],
  [
    "paxos",
    "answers",
    ["> this.nodes.length / 2", "=== this.nodes.length / 2 + 1"],
    /your test for a majority/,
  ],
  ["raft-replication", "commit-by-majority", "sorts_as_text", /sorts numbers as text/],
  ["vector-clock", "happens-before", "merge_takes_theirs", /^`merge` must keep/],
  // In a cluster, this mistake needs a restart, but the run that shows it has none.
  ["gossip-membership", "refutes", "refutes_by_one", /far ahead of yours/],
  // These runs lose a message, and the hint must not guess at another cause.
  ["two-phase-commit", "finishes", "outcome_is_told_once", /why does it find nothing to do/],
  ["raft-kv", "answers", "appends_only_once", /^Follow the command's last attempt/],
  // These checks only see a symptom.
  ["fenced-lock", "added", [
    "token: this.lease.token + 1",
    "token: Math.floor(this.context.now()) + 1e9",
  ], /^A clock jumped/],
  [
    "sharded-store",
    "answers",
    "early_handover_is_confirmed",
    /this shard's data/,
  ],
];

async function readProgram(slug: string, mistake: Mistake): Promise<string> {
  if (typeof mistake === "string") return await readMutant(slug, mistake);
  return (await Deno.readTextFile(`solutions/${slug}/solution.ts`)).replace(...mistake);
}

for (const [slug, check, mistake, hint] of CASES) {
  Deno.test(`${slug}: a failure of ${check} gets the hint ${hint}`, async () => {
    const { checkHints } = (await import(`@/exercises/${slug}/exercise.ts`)).default;

    const { checks } = await runHiddenSuite(slug, await readProgram(slug, mistake), [check]);

    const failure = checks.find(({ name }) => name === check)!;
    assert.equal(failure.verdict, "failed");
    assert.match(chooseHint(checkHints, failure) ?? "", hint);
  });
}
