import { listPlans } from "@/engine/check_plans.ts";
import type { Suite } from "@/engine/suite.ts";
import { findStageDemo, splitSuite } from "@/lib/stages/split_suite.ts";
import { STAGE_COUNT_MAX } from "@/lib/stages/stage.ts";
import { parseStages, type WrittenStage } from "@/server/exercises/parse_stages.ts";

const WORD_COUNT_MAX = 150;
const MINUTES = { min: 10, max: 20 };

/** Checks that the stages of a README are small, and agree with the public suite. */
export function checkStages(readme: string, examples: Suite): string[] {
  const stages = parseStages(readme);
  if (stages.length === 0) return [];
  const named = stages.flatMap(({ checks }) => checks);
  const parts = splitSuite(examples, stages);
  return [
    ...stages.length > STAGE_COUNT_MAX
      ? [`it has ${stages.length} stages: write at most ${STAGE_COUNT_MAX}`]
      : [],
    ...examples.checks.filter(({ name }) => !named.includes(name)).map(({ name }) =>
      `no stage has the public check ${name}: write <!-- checks: ${name} --> after its rule`
    ),
    ...stages.flatMap((stage, index) =>
      [
        ...stage.number === index + 1 ? [] : [`is out of order: give it the number ${index + 1}`],
        ...parts[index].checks.length > 0 ? [] : ["tests nothing new: name a public check or run"],
        ...checkSize(stage),
        ...checkRuns(stage, examples),
      ].map((complaint) => `stage ${stage.number} ${complaint}`)
    ),
  ].map((complaint) => `exercises/${examples.slug}/README.md: ${complaint}`);
}

function checkSize({ text, minutes }: WrittenStage): string[] {
  const wordCount = text.split(/\s+/).filter((word) => /\w/.test(word)).length;
  return [
    ...wordCount > WORD_COUNT_MAX
      ? [`has ${wordCount} words: write at most ${WORD_COUNT_MAX}, or split it`]
      : [],
    ...minutes >= MINUTES.min && minutes <= MINUTES.max
      ? []
      : [`must take ${MINUTES.min} to ${MINUTES.max} minutes: write <!-- minutes: 15 -->`],
  ];
}

function checkRuns(stage: WrittenStage, examples: Suite): string[] {
  const names = listPlans(examples.checks).map(({ name }) => name);
  return [
    ...stage.plans.filter((name) => !names.includes(name)).map((name) =>
      `names the run "${name}", which no public check has: correct its name`
    ),
    ...findStageDemo(examples, stage)?.about ? [] : [
      "has no run to watch: write <!-- watch: NAME; SENTENCE --> for a demo or a scripted plan",
    ],
  ];
}
