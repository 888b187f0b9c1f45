/**
 * Makes questions about each solution in the sandbox, and checks every option in this process. The
 * check uses no code of the questions: it loads the program without a switch, edits its lines by
 * their numbers, and watches the run with a monitor.
 */
import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import { findPlan } from "@/engine/counterexamples/find_plan.ts";
import { PUBLIC_CHECK_SEED } from "@/engine/public_check_seed.ts";
import { runSuite } from "@/engine/run_suite.ts";
import { replayScenario } from "@/engine/schedulers/run_scenario.ts";
import { scenarioOfRun, type Suite } from "@/engine/suite.ts";
import type { Counterexample, Monitor } from "@/engine/types.ts";
import { toJson } from "@/engine/world/to_json.ts";
import { ROOT } from "@/files/root.ts";
import { describeOutcome } from "@/islands/program_question/describe_outcome.ts";
import type { Change } from "@/languages/changes.ts";
import { getLanguage, type LanguageName, LANGUAGES, locateFiles } from "@/languages/languages.ts";
import { translateResult } from "@/languages/translate_result.ts";
import { openTypeScript } from "@/sandbox/inner/create_guest.ts";
import type { Outcome, ProgramQuestion } from "@/sandbox/questions/question.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { hasQuestions } from "@/server/exercises/program_question.ts";
import { openQuestionMaker } from "@/server/submissions/questions/question_maker.ts";
import { createPythonGuest } from "../python/load_python.ts";

const makeQuestions = openQuestionMaker({ root: ROOT });

/** Some of the exercises whose solutions get at least two questions in each language. */
const WITH_QUESTIONS = ["vector-clock", "gcounter", "raft-election", "raft-replication", "paxos"];

async function readSolution(slug: string, language: LanguageName) {
  const files = locateFiles(slug, getLanguage(language));
  const [source, api] = await Promise.all(
    [files.solution, files.api].map((path) => Deno.readTextFile(path)),
  );
  const { suite } = await import(`@/exercises/${slug}/examples.ts`) as { suite: Suite };
  const createGuest = language === "python" ? createPythonGuest : openTypeScript();
  const load = (change?: Change) => {
    const lines = source.split("\n");
    if (change !== undefined) {
      const { line, lastLine, replacement } = change;
      const nothing = lines[line - 1].replace(/\S.*/, language === "python" ? "pass" : "");
      lines.splice(line - 1, lastLine - line + 1, replacement ?? nothing);
    }
    return createGuest({ source: lines.join("\n"), api, exports: suite.exports });
  };
  const translate = <Result>(result: Result) => translateResult(result, getLanguage(language), api);
  return { source, suite, load, translate };
}

type Solution = Awaited<ReturnType<typeof readSolution>>;

/** Something that can be noticed from outside a node. */
interface Sight {
  readonly kind: string;
  readonly to?: string;
  readonly payload: unknown;
}

/** Replays a run with a change, and returns what can be noticed in each step. */
function watch({ suite, load, translate }: Solution, run: Counterexample, change?: Change) {
  const { seed, schedule } = run;
  const scenario = scenarioOfRun(findPlan(suite, run)!.plan, seed);
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest: load(change), seed: PUBLIC_CHECK_SEED, slug: suite.slug, stats };
  const steps: Sight[][] = schedule.map(() => []);
  const monitor: Monitor = {
    observe({ step }, observation) {
      const { kind, to, index, id, message, result, command, data, timer } = Object(observation);
      if (!["send", "reply", "apply", "note", "fire"].includes(kind)) return undefined;
      const payload = toJson(
        [message, result, command, data, timer].find((it) => it !== undefined),
      );
      steps[step - 1]?.push(translate({ kind, to, index, id, payload }));
    },
  };
  replayScenario({ runContext, scenario, seed, schedule, monitor });
  return steps;
}

/** Returns whether a value has a part with all that an option says. */
function contains(value: unknown, said: unknown): boolean {
  const hasFields = typeof said === "object" && said !== null && !Array.isArray(said) &&
    Object.entries(said).every(([name, part]) => isDeepStrictEqual(Object(value)[name], part));
  return hasFields || isDeepStrictEqual(value, said) ||
    typeof value === "object" && Object.values(value ?? {}).some((part) => contains(part, said));
}

function checkOption(solution: Solution, { run }: ProgramQuestion, option: Outcome): void {
  const [before, after] = [watch(solution, run), watch(solution, run, option.change)];
  const lacks = (sights: readonly Sight[]) => (sight: Sight) =>
    !sights.some((other) => isDeepStrictEqual(other, sight));
  const firstStep = 1 +
    before.findIndex((sights, index) =>
      sights.some(lacks(after[index])) || after[index].some(lacks(sights))
    );
  const about = JSON.stringify(option);
  assert.equal(firstStep, option.differences.length === 0 ? 0 : option.step, about);
  for (const { kind, to, how, payload } of option.differences) {
    const [having, lacking] = (how === "missing" ? [before, after] : [after, before])
      .map((steps) => steps[option.step - 1]);
    const fits = (sight: Sight) =>
      sight.kind === kind && sight.to === to[0] &&
      (payload === undefined || contains(sight.payload, payload));
    assert.ok(having.filter(lacks(lacking)).some(fits), about);
  }
}

function checkPromise({ suite, load, translate }: Solution, question: ProgramQuestion): void {
  const { options, answer, promise } = question;
  const only = suite.checks.filter((check) =>
    translate({ promise: check.promise }).promise === promise
  )
    .map(({ name }) => name);
  const { verdict } = runSuite(suite, load(options[answer].change), {
    seed: PUBLIC_CHECK_SEED,
    only,
  });
  assert.equal(verdict, "failed", `the public checks find that it breaks: ${promise}`);
}

for (const [seed, { slug }] of (await listExercises(ROOT)).filter(hasQuestions).entries()) {
  for (const { name: language, title } of LANGUAGES) {
    Deno.test(`each option about ${slug} in ${title} is what its own change does`, async () => {
      const solution = await readSolution(slug, language);
      const { source } = solution;

      const { questions } = await makeQuestions({ slug, source, language, seed, count: 3 });

      if (WITH_QUESTIONS.includes(slug)) assert.ok(questions.length >= 2, `${questions.length}`);
      const asked = questions.map(({ options, answer }) => JSON.stringify(options[answer].change));
      assert.equal(new Set(asked).size, questions.length);
      for (const question of questions) {
        const { run, options, promise } = question;
        const texts = options.map((option) => JSON.stringify(describeOutcome(option, run.trace)));
        assert.ok(new Set(texts).size === options.length && options.length >= 3, texts.join());
        assert.equal(run.program + question.changedRun.program, "");
        for (const option of options) checkOption(solution, question, option);
        if (promise !== undefined) checkPromise(solution, question);
      }
    });
  }
}

Deno.test("a seed gives the same questions again, and another seed gives others", async () => {
  const [slug, language] = ["raft-election", "typescript"] as const;
  const { source } = await readSolution(slug, language);
  const make = async (seed: number) =>
    (await makeQuestions({ slug, source, language, seed, count: 3 })).questions;

  const [first, again, other] = await Promise.all([make(1), make(1), make(2)]);

  assert.deepEqual(again, first);
  assert.notDeepEqual(other.map(({ options }) => options), first.map(({ options }) => options));
});

Deno.test("a vector clock's options include the usual mistakes: no + 1, and added counts", async () => {
  const [slug, language] = ["vector-clock", "python"] as const;
  const { source } = await readSolution(slug, language);

  const { questions } = await makeQuestions({ slug, source, language, seed: 1, count: 3 });

  const lines = questions.flatMap(({ options }) => options.map(({ change }) => change.replacement));
  assert.match(lines.join("\n"), /\{node: clock\.get\(node, 0\)\}$/m);
  assert.match(lines.join("\n"), /merged\.get\(node, 0\) \+ count$/m);
});

Deno.test("an outcome that depends on a random number is no option", async () => {
  const [slug, language] = ["raft-election", "typescript"] as const;
  const source = (await readSolution(slug, language)).source.replace(
    /type: "\w+Reply",/g,
    "$& luck: this.context.random(),",
  );

  const { questions } = await makeQuestions({ slug, source, language, seed: 1, count: 30 });

  assert.match(JSON.stringify(questions.map(({ run }) => run.trace)), /"luck"/);
  const options = questions.flatMap(({ options }) => options);
  assert.doesNotMatch(JSON.stringify(options.map(({ differences }) => differences)), /luck/);
});

Deno.test("a change that makes a loop endless does not cost the other questions", async () => {
  const [slug, language] = ["gcounter", "python"] as const;
  const source = (await readSolution(slug, language)).source.replace(
    "    def value(self) -> int:\n",
    "$&        left = [1, 2]\n        for _ in iter(lambda: len(left), 0):\n            left.pop()\n",
  );

  const { questions } = await makeQuestions({ slug, source, language, seed: 1, count: 3 });

  assert.match(source, /left\.pop/);
  assert.notEqual(questions.length, 0);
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
