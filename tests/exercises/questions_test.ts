/**
 * Makes questions about each solution in the sandbox, and checks every option in this process. The
 * check uses no code of the questions: it loads the program without a switch, cuts out lines by
 * their numbers, and watches the run with monitors.
 */
import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { findPlan } from "@/engine/counterexamples/find_plan.ts";
import { runSuite } from "@/engine/run_suite.ts";
import { replayScenario } from "@/engine/schedulers/run_scenario.ts";
import { type Check, type MonitorFactory, scenarioOfRun, type Suite } from "@/engine/suite.ts";
import type { Counterexample, Observation } from "@/engine/types.ts";
import type { Guest } from "@/engine/world/guest.ts";
import { toJson } from "@/engine/world/to_json.ts";
import { getLanguage, type LanguageName, LANGUAGES, locateFiles } from "@/languages/languages.ts";
import { openTypeScript } from "@/sandbox/inner/open_typescript.ts";
import { hasQuestions } from "@/lib/program_question.ts";
import { PUBLIC_CHECK_SEED } from "@/lib/public_check_seed.ts";
import { ROOT } from "@/lib/root.ts";
import type { Outcome, ProgramQuestion } from "@/sandbox/questions/question.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { openQuestionMaker } from "@/server/submissions/questions/question_maker.ts";
import { createPythonGuest } from "../python/load_python.ts";

const makeQuestions = openQuestionMaker({ root: ROOT });

async function readSolution(slug: string, language: LanguageName) {
  const files = locateFiles(slug, getLanguage(language));
  const [source, api] = await Promise.all(
    [files.solution, files.api].map((path) => Deno.readTextFile(path)),
  );
  const { suite } = await import(`@/exercises/${slug}/examples.ts`) as { suite: Suite };
  const createGuest = language === "python" ? createPythonGuest : openTypeScript();
  const load = (cut?: Outcome["statement"]) => {
    const lines = source.split("\n");
    if (cut !== undefined) {
      const nothing = lines[cut.line - 1].replace(/\S.*/, language === "python" ? "pass" : "");
      lines.splice(cut.line - 1, cut.lastLine - cut.line + 1, nothing);
    }
    return createGuest({ source: lines.join("\n"), api, exports: suite.exports });
  };
  const translate = <Result>(result: Result) => getLanguage(language).translate(result, api);
  return { source, suite, load, translate, unchanged: load() };
}

type Solution = Awaited<ReturnType<typeof readSolution>>;

function replay(suite: Suite, guest: Guest, run: Counterexample, createMonitor: MonitorFactory) {
  const { seed, schedule } = run;
  const scenario = scenarioOfRun(findPlan(suite, run)!.plan, seed);
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest, seed: PUBLIC_CHECK_SEED, slug: suite.slug, stats };
  const monitor = createMonitor(runContext, scenario);
  const { violation, exception } = replayScenario({
    runContext,
    scenario,
    seed,
    schedule,
    monitor,
  });
  assert.equal(exception, undefined);
  return violation;
}

function checkPrediction({ suite, unchanged, translate }: Solution, question: ProgramQuestion) {
  const { kind, options, answer, run, steps } = question;
  const seen: unknown[] = [];
  const read = (each: Observation): unknown[] => {
    if (each.kind === "send") return kind === "send" ? [each.message] : [];
    if (each.kind === "reply") return kind === "reply" ? [each.result] : [];
    if (each.kind === "save" || each.kind === "write") {
      return kind === "save" ? [each.value] : kind === "state" ? [Object(each.value).state] : [];
    }
    if (each.kind !== "note") return [];
    if (each.label === "shows") return kind === "value" ? [each.data] : [];
    return kind === "clock" ? [Object(each.data).clock ?? Object(each.data).stamp] : [];
  };
  replay(suite, unchanged, run, () => ({
    observe({ step }, observation) {
      if (step === steps.at(-1)) seen.push(...read(observation).map((value) => toJson(value)));
      return undefined;
    },
  }));
  const toText = (payloads: readonly unknown[]) => {
    const texts = payloads.map((payload) => JSON.stringify(payload));
    return (kind === "send" ? [...new Set(texts)] : texts).join();
  };
  const actual = toText(translate({ payload: seen }).payload);
  const matches = options.map(({ data }) => toText(data!.map(({ payload }) => payload)) === actual);
  // Two options may save the same value under different keys.
  const keys = options.map(({ data }) => data!.map(({ name }) => name).join());
  assert.deepEqual(
    matches.map((isMatch, index) => isMatch && keys[index] === keys[answer]),
    options.map((_, index) => index === answer),
    actual,
  );
}

function checkRemoval({ suite, load, unchanged, translate }: Solution, question: ProgramQuestion) {
  const { kind, options, answer, run, failure } = question;
  const findCheck = ({ promise }: Outcome) =>
    suite.checks.find((check) => translate({ promise: check.promise }).promise === promise)!;
  const check = findCheck(options[answer]);
  const broken = load(options[answer].statement);

  const fails = (guest: Guest, { monitor }: Check) =>
    replay(suite, guest, run, monitor) !== undefined;
  const kept = suite.checks.filter((each) => !fails(unchanged, each));

  const breaks = options.map((option, index) => {
    if (kind === "remove" || index === answer) return fails(broken, findCheck(option));
    const guest = load(option.statement);
    return kept.some((each) => fails(guest, each));
  });

  assert.deepEqual(breaks, options.map((_, index) => index === answer));
  assert.ok(kept.includes(check));
  assert.deepEqual(failure!.counterexample.schedule.length, run.schedule.length);
  const only = suite.checks.filter(({ monitor }) => monitor === check.monitor).map(({ name }) =>
    name
  );
  const { verdict } = runSuite(suite, broken, { seed: PUBLIC_CHECK_SEED, only });
  assert.equal(verdict, "failed", "the public suite catches the removal");
}

for (const [seed, { slug }] of (await listExercises(ROOT)).filter(hasQuestions).entries()) {
  for (const { name: language, title } of LANGUAGES) {
    Deno.test(`five questions about ${slug} in ${title} have one right answer each`, async () => {
      const solution = await readSolution(slug, language);
      const { source } = solution;

      const { questions } = await makeQuestions({ slug, source, language, seed, count: 5 });

      const describe = ({ run, steps, options, answer }: ProgramQuestion) =>
        JSON.stringify([run.schedule, steps, options[answer]]);
      assert.equal(new Set(questions.map(describe)).size, 5);
      for (const question of questions) {
        assert.ok(findPlan(solution.suite, question.run), "the run is one of the public suite");
        (question.failure === undefined ? checkPrediction : checkRemoval)(solution, question);
      }
    });
  }
}

Deno.test("a seed gives all three kinds, the same ones again, and another seed gives others", async () => {
  const [slug, language] = ["raft-election", "typescript"] as const;
  const { source } = await readSolution(slug, language);
  const make = async (seed: number) =>
    (await makeQuestions({ slug, source, language, seed, count: 3 })).questions;

  const [first, again, other] = await Promise.all([make(1), make(1), make(2)]);

  assert.deepEqual(first.slice(1).map(({ kind }) => kind), ["point", "remove"]);
  assert.ok(first[0].options[0].data);
  assert.deepEqual(again, first);
  assert.notDeepEqual(other.map(({ options }) => options), first.map(({ options }) => options));
});

Deno.test("an output that depends on a random number is not asked about", async () => {
  const [slug, language] = ["raft-election", "typescript"] as const;
  const source = (await readSolution(slug, language)).source
    .replace('type: "RequestVoteReply",', "$& luck: this.context.random(),");

  const { questions } = await makeQuestions({ slug, source, language, seed: 1, count: 30 });

  assert.match(JSON.stringify(questions.map(({ run }) => run.trace)), /"luck"/);
  assert.doesNotMatch(
    JSON.stringify(questions.flatMap(({ options }) => options.map(({ data }) => data))),
    /luck/,
  );
});

Deno.test("no question offers two promises of progress, or one about faults that its run may lack", async () => {
  const [slug, language] = ["retry-once", "typescript"] as const;
  const { source } = await readSolution(slug, language);

  const made = await Promise.all(
    [1, 2, 3].map((seed) => makeQuestions({ slug, source, language, seed, count: 30 })),
  );

  const offers = made.flatMap(({ questions }) => questions).filter(({ kind }) => kind === "remove")
    .map(({ options }) => options.map(({ promise }) => promise).join());
  assert.match(offers.join(), /Every/);
  assert.doesNotMatch(offers.join("\n"), /Every.*Every|after a crash/);
});

Deno.test("a removal that makes a loop endless costs only its own question", async () => {
  const [slug, language] = ["gcounter", "python"] as const;
  const source = (await readSolution(slug, language)).source.replace(
    "    def value(self) -> int:\n",
    "$&        left = [1, 2]\n        for _ in iter(lambda: len(left), 0):\n            left.pop()\n",
  );

  const { questions } = await makeQuestions({ slug, source, language, seed: 1, count: 5 });

  assert.match(source, /left\.pop/);
  assert.equal(questions.length, 5);
});

Deno.test("a program that cannot be loaded gives an error instead of questions", async () => {
  const job = {
    slug: "gcounter",
    source: "let =",
    language: "typescript",
    seed: 1,
    count: 3,
  } as const;

  await assert.rejects(makeQuestions(job), /^Error: Exit code 1: /);
});
