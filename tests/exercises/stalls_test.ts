/** What Run shows of a stalled log, an endless exchange and a retried write. */
import { applyEdits } from "@/server/exercises/apply_edits.ts";
import { runInStages } from "./stages/run_in_stages.ts";
import assert from "node:assert/strict";
import { chooseHint } from "@/explanations/hints/choose_hint.ts";
import { describeFailure } from "@/explanations/results/describe_failure.ts";
import { sortChecks } from "@/explanations/results/sort_checks.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import { findStartStep } from "@/explanations/story/find_start_step.ts";
import { tellStory } from "@/explanations/story/tell_story.ts";
import { loadProgram } from "@/tools/check/load_program.ts";
import { checkFailure } from "@/tools/gate/explanations/check_failures.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { listCrossedPrograms } from "./crossed_raft/crossed_programs.ts";
import { runHiddenSuite } from "./run_hidden_suite.ts";

const SLUG = "raft-replication";
const SOLUTIONS = {
  typescript: Deno.readTextFileSync(`solutions/${SLUG}/solution.ts`),
  python: Deno.readTextFileSync(`solutions/${SLUG}/python/solution.py`),
};
const [{ source: BATCHING_RAFT }] = listCrossedPrograms(["ticker", "batches", "pipelining"]);

/** Returns the first result, after the gate has compared its sentences with the raw run. */
async function runFirst(source, language = "typescript", slug = SLUG) {
  const { checks } = await runInStages(slug, { source, language, current: 7 });
  const [check] = sortChecks(checks);
  const { suite } = await import(`@/exercises/${slug}/examples.ts`);
  const program = { slug, source, language, path: slug };
  const guest = await loadProgram(suite, program);
  assert.deepEqual(checkFailure({ suite, guest, check, program }), []);
  const run = check.counterexample;
  const opening = run.trace.events[findStartStep(run) - 1];
  return { checks, check, run, opening, finding: describeFailure(check) };
}

const LINKS = [{
  finding: /^At step \d+, n\d got n\d's vote, but no node went on to send AppendEntries/,
  opensAt: "RequestVoteReply",
  typescript: ["this.votes.push(from)", "this.votes.includes(from)"],
  python: ["self.votes.add(sender)", "pass"],
}, {
  finding: /^At step \d+, n\d got n\d's vote request, but no node went on to send AppendEntries/,
  opensAt: "RequestVote",
  typescript: ["&& isFree &&", "&& false &&"],
  python: ["and is_free and", "and False and"],
}, {
  finding: /^At step \d+, n1 learned that n2 had refused to append after entry 1, but none/,
  opensAt: "AppendEntriesReply",
  typescript: ["Math.min(this.nextIndex[from] - 1, matchIndex + 1)", "matchIndex + 1"],
  python: ["min(self.next_index[sender] - 1, reported + 1)", "reported + 1"],
  batching: ["Math.min(nextBefore, guess)", "Math.min(nextBefore, guess + 1)"],
}, {
  finding: /^At step \d+, n\d got a command, but none of its next \d+ AppendEntries.* had an entry/,
  typescript: ["this.log.slice(prevLogIndex)", "[]"],
  python: ["self.log[prev_log_index:]", "[]"],
  batching: ["(prevLogIndex, BATCH_SIZE)", "(prevLogIndex, 0)"],
}, {
  finding: /^n\d had applied entry 1, but neither at step \d+ nor later .* commit index above 0/,
  typescript: ["leaderCommit: this.commitIndex", "leaderCommit: 0"],
  python: ["leader_commit=self.commit_index", "leader_commit=0"],
  batching: ["leaderCommit: this.appliedIndex", "leaderCommit: 0"],
}, {
  finding: /^n1.* applied command \w+ at step \d+, but never told its client/,
  opensAt: "AppendEntriesReply",
  typescript: ["this.context.reply(command.id, { ok: true })", ""],
  python: ["self.context.reply(command.id, Reply(ok=True))", "pass"],
  batching: ["this.context.reply(id, { ok: true })", ""],
}];

for (const { finding: pattern, opensAt, ...edits } of LINKS) {
  for (const [design, edit] of Object.entries(edits)) {
    Deno.test(`a stall begins with its broken link (${design}): ${edit[0]}`, async () => {
      const source = applyEdits(SOLUTIONS[design] ?? BATCHING_RAFT, [edit]);

      const { finding, opening } = await runFirst(source, design === "python" ? design : undefined);

      assert.match(finding, pattern);
      assert.match(finding.split(". ")[0], new RegExp(`step ${opening.step}\\b`));
      if (opensAt) assert.equal(opening.payload.type, opensAt);
    });
  }
}

const SNAPSHOT_LINKS = {
  sends_the_snapshot_forever: /^At step \d+, n\d got n\d's answer to a snapshot, but went on/,
  leads_from_the_length_of_its_log: /^At step \d+, n\d got n\d's answer to a snapshot, but went on/,
  does_not_answer_an_old_snapshot: /^At step \d+, n\d got n\d's snapshot, but sent no/,
  ignores_the_snapshot: /^At step \d+, n\d refused to append .* had received a snapshot/,
  counts_its_own_copy_wrongly: /^There were no faults/,
};

for (const [name, pattern] of Object.entries(SNAPSHOT_LINKS)) {
  Deno.test(`repeated snapshots are blamed only on a node that stops the log: ${name}`, async () => {
    const slug = "raft-snapshots";

    const { checks } = await runHiddenSuite(slug, await readMutant(slug, name), ["catches-up"]);

    assert.match(sortChecks(checks)[0].message, pattern);
  });
}

Deno.test("a stall with another command at its index blames no refusal", async () => {
  const edit = ["this.log.length = index - 1;", "this.log.splice(index);"];
  const { default: { checkHints } } = await import(`@/exercises/${SLUG}/exercise.ts`);

  const { checks, check, finding } = await runFirst(applyEdits(SOLUTIONS.typescript, [edit]));

  assert.match(finding, /^n2 applied "a" \(\w+\) as entry 2 at step \d+, but n1 applied "b"/);
  assert.match(chooseHint(checkHints, check), /^Follow the entry that was applied first/);
  assert.equal(checks.find(({ name }) => name === "state-machine-safety").verdict, "not run");
});

const RESEND = "this.nextIndex[from] = this.matchIndex[from] + 1;";
const LOOPS = [
  ["typescript", RESEND, `${RESEND} this.sendAppend(from);`, /"AppendEntries" from n\d to n\d/],
  ["typescript", RESEND, `${RESEND} this.sendAppends();`, /messages under way.*"AppendEntries/],
  ["typescript", '"heartbeat", HEARTBEAT_MS', '"heartbeat", 0', /"heartbeat" at n\d/],
  [
    "typescript",
    "onTimer(name: string): void {",
    "onTimer(name) { return this.context.setTimer(name, 0);",
    /"election" at n\d/,
  ],
  ["python", "self.match_index[sender] + 1", "1; self.send_appends()", /"AppendEntries/],
];

for (const [language, before, after, traffic] of LOOPS) {
  Deno.test(`an endless exchange has a run, and is not called wrong: ${after}`, async () => {
    const source = applyEdits(SOLUTIONS[language], [[before, after]]);

    const { check, run, finding } = await runFirst(source, language);

    assert.equal(check.verdict, "ran out");
    assert.match(finding, /^A loop begins .*\. One round of it takes steps? \d+/);
    assert.match(check.message, traffic);
    assert.ok(
      run.schedule.every(({ kind }, index, { length }) => kind !== "settle" || index < length - 1),
    );
    assert.equal(chooseHint({ [check.name]: "Any hint" }, check), undefined);
  });
}

Deno.test("a hidden check names the messages of an endless exchange, without a run", async () => {
  const source = applyEdits(SOLUTIONS.typescript, [LOOPS[0].slice(1, 3)]);

  const { checks } = await runHiddenSuite(SLUG, source, ["catches-up"]);

  const { message, counterexample } = checks.find(({ verdict }) => verdict === "ran out");
  assert.match(message, LOOPS[0][3]);
  assert.equal(counterexample, null);
});

Deno.test("a finding that counts nodes has a lane for each", async () => {
  const edit = ["matches[matches.length >> 1]", "matches[(matches.length - 1) >> 1]"];

  const { finding, run } = await runFirst(applyEdits(SOLUTIONS.typescript, [edit]));

  assert.match(finding, /3 of the 4 nodes/);
  assert.equal(run.trace.nodes.length, 4);
});

const REPEATED_PUTS = {
  "primary-backup": "puts_not_recorded",
  "sharded-store": "puts_are_repeated",
  "raft-kv": "remembers_no_ids",
};

for (const [slug, name] of Object.entries(REPEATED_PUTS)) {
  Deno.test(`${slug} explains a write that took effect twice by its retry`, async () => {
    const { checks } = await runHiddenSuite(slug, await readMutant(slug, name));

    const failures = checks.filter(({ message }) => /But n\d had confirmed/.test(message));

    assert.deepEqual([sortChecks(checks)[0].name, failures.length], ["once", 1]);
    for (const { message, counterexample } of failures) {
      assert.match(message, /was done at step \d+ and sent again at step/);
      const { rows } = tellStory(counterexample, { rowsMax: 1 });
      const text = rows.map(({ sentence }) => formatSentence(sentence)).join();
      const [, answeredStep] = /as a retry, first answered at step (\d+)/.exec(text);
      assert.ok(rows.some(({ step }) => step === Number(answeredStep)));
    }
  });
}
