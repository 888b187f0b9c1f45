import assert from "node:assert/strict";
import type { Counterexample } from "@/engine/types.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { openGrader } from "./grader.ts";
import type { Asker } from "./replay_queue.ts";
import type { Submission } from "../grading_service.ts";
import {
  createReplayService,
  type ReplayAnswer,
  type ReplayService,
  type ReplayServiceOptions,
} from "./replays.ts";
import { RequestError } from "@/server/http/request_error.ts";

const SLUG = "raft-election";
const root = Deno.cwd();
const WRONG = await readMutant(SLUG, "forgets_vote_in_crash");
const SOLUTION = await Deno.readTextFile(`solutions/${SLUG}/solution.ts`);
const CHECK = "one-vote-per-term";

const grader = await openGrader({ root });
const verdict = await grader.grade(SLUG, WRONG, { only: [CHECK] });
const submission: Pick<Submission, "slug" | "language" | "source" | "verdict"> = {
  slug: SLUG,
  language: "typescript",
  source: WRONG,
  verdict,
};
const counterexample: Counterexample = verdict.checks.find(({ name }) => name === CHECK)!
  .counterexample!;

function createTestReplays(options: Partial<ReplayServiceOptions> = {}): ReplayService {
  return createReplayService({
    root,
    run: grader.replay,
    makeQuestions: () => Promise.reject(new Error("Exit code 1")),
    countReplay: () => Promise.resolve(),
    ...options,
  });
}

Deno.test("a child process that makes no questions is logged, and counts as a replay", async () => {
  const calls: unknown[] = [];
  const replays = createTestReplays({
    countReplay: (learnerId) => Promise.resolve(void calls.push(learnerId)),
    log: ({ event, reason }) => calls.push(event, reason),
  });

  assert.deepEqual(await replays.makeQuestions({ id: "asker" }, submission, 3), []);
  assert.deepEqual(calls, ["asker", "no-questions", "Error: Exit code 1"]);
});

function playedOf(answer: ReplayAnswer) {
  assert.equal(answer.kind, "played");
  return (answer as Extract<ReplayAnswer, { kind: "played" }>).played!;
}

Deno.test("replay() shows the failure of a hidden check, with the lines that ran", async () => {
  const replayed = playedOf(
    await createTestReplays().replay({ id: "ada" }, submission, { check: CHECK, tellsLines: true }),
  );

  assert.deepEqual(replayed.counterexample.trace.events, counterexample.trace.events);
  assert.equal(replayed.judgements[0].failedAt, counterexample.culprit);
  assert.ok(replayed.lines[counterexample.culprit].length > 0);
});

Deno.test("replay() records no lines for a request that only wants the logs", async () => {
  const source = `console.log("loaded");${submission.source}`;
  const request = { check: CHECK, source, tellsLogs: true };
  const replayed = playedOf(await createTestReplays().replay({ id: "ada" }, submission, request));

  assert.deepEqual([replayed.logs!.flat(), replayed.lines.flat()], [[["loaded"]], []]);
});

Deno.test("replay() continues from one of the choices that it returned", async () => {
  const turn = { step: counterexample.culprit, isInstead: true };
  const answer = await createTestReplays().replay({ id: "ada" }, submission, {
    check: CHECK,
    turn,
  });
  const { choices } = answer as Extract<ReplayAnswer, { kind: "played" }>;
  const choice = choices!.find(({ kind }) => kind === "crash")!;

  const branching = { ...turn, choice, then: "nothing" };
  const replayed = playedOf(
    await createTestReplays().replay({ id: "ada" }, submission, { check: CHECK, branching }),
  );

  const { trace } = replayed.counterexample;
  assert.equal(trace.events[counterexample.culprit - 1].kind, "crash");
  assert.equal(replayed.judgements[0].failedAt, undefined);
});

Deno.test("replay() accepts another program, and explains why one cannot run", async () => {
  const mended = await createTestReplays().replay({ id: "ada" }, submission, {
    check: CHECK,
    source: SOLUTION,
  });
  const broken = await createTestReplays().replay({ id: "ada" }, submission, {
    check: CHECK,
    source: "const = 1;",
  });
  const endless = WRONG.replace("onStart(): void {", "onStart(): void { for (;;) {}");
  const ran = await createTestReplays().replay({ id: "ada" }, submission, {
    check: CHECK,
    source: endless,
  });

  assert.equal(playedOf(mended).judgements[0].failedAt, undefined);
  assert.equal(broken.kind, "not gradable");
  assert.match((ran as { reason: string }).reason, /out of fuel/);
});

Deno.test("replay() rejects unknown cases and invalid requests before it starts a child process", async () => {
  const invalidRequests: unknown[] = [
    { check: "none" },
    {},
    { check: CHECK, schedule: [{ kind: "read", file: "/etc/passwd" }] },
    { check: CHECK, turn: { step: -1, isInstead: true } },
    { check: CHECK, source: "" },
  ];
  let replayCount = 0;
  const counted = createTestReplays({ countReplay: () => Promise.resolve(void replayCount++) });

  for (const request of invalidRequests) {
    await assert.rejects(counted.replay({ id: "ada" }, submission, request), RequestError);
  }
  assert.equal(replayCount, 0);
});

Deno.test("a hall shares each replay of a link, even if the first to ask has left", async () => {
  let runCount = 0;
  const replays = createTestReplays({
    run(_slug, source) {
      runCount++;
      const reply = { statements: [], steps: [], notice: source };
      return Promise.resolve({ kind: "debugged", nonce: "", reply });
    },
    countReplay: () => Promise.reject(new Error("Rate limit")),
  });
  const ask = (asker: Asker, source: string) =>
    replays.replay(asker, { ...submission, source, isShared: true }, { check: CHECK });
  const crowd = { id: "hall", isCrowd: true, signal: AbortSignal.abort() };

  const answers = await Promise.all(Array.from({ length: 100 }, (_, n) => ask(crowd, `${n % 20}`)));

  assert.deepEqual(await ask({ id: "ada" }, "7"), answers[7]);
  assert.equal(runCount, 20);
  await assert.rejects(ask({ id: "ada" }, "another program"), /Rate limit/);
});

Deno.test("replaySolution() shows how a correct program behaves, but not its code", async () => {
  const { events } = await createTestReplays().replaySolution({ id: "ada" }, submission, CHECK);

  assert.equal(events[0].kind, counterexample.trace.events[0].kind);
  const kinds = new Set(events.flatMap(({ effects }) => effects.map(({ kind }) => kind)));
  assert.deepEqual([...kinds], ["send"]);
  assert.deepEqual(events.flatMap(({ changes }) => changes), []);
  assert.doesNotMatch(JSON.stringify(events), /truthlab-hidden|class RaftNode|votedFor/);
});

Deno.test("replaySolution() and replay() only accept replays of the learner's own failures", async () => {
  const countReplay = () => {
    throw new RequestError(429, "too-many", "Later.", 1);
  };

  await assert.rejects(
    createTestReplays({ countReplay }).replay({ id: "ada" }, submission, { check: CHECK }),
    /Later/,
  );
  await assert.rejects(
    createTestReplays({ countReplay }).replaySolution({ id: "ada" }, submission, CHECK),
    /Later/,
  );
  await assert.rejects(
    createTestReplays().replaySolution({ id: "ada" }, submission, "none"),
    RequestError,
  );
});

Deno.test.afterAll(() => grader.close());
