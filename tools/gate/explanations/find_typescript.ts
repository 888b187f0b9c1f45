/** Looks for TypeScript in everything that a learner sees of the failure of a program in Python. */
import { h } from "preact";
import { renderToString } from "preact-render-to-string";
import { describeEventFully } from "@/explanations/story/describe_event.ts";
import { describeFailure } from "@/explanations/results/describe_failure.ts";
import { tellStory } from "@/explanations/story/tell_story.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import { joinSentence } from "@/engine/counterexamples/split_sentence.ts";
import { replayCounterexample } from "@/engine/counterexamples/replay_request.ts";
import type { CheckResult, Counterexample } from "@/engine/types.ts";
import { listProgramHistories } from "@/explanations/state/program_history.ts";
import { AllFields } from "@/islands/board/AllFields.tsx";
import { locateFiles } from "@/languages/languages.ts";
import { PYTHON } from "@/languages/python/language.ts";
import { translateResult } from "@/languages/translate_result.ts";
import { formatFailure } from "@/tools/terminal/format_failure.ts";
import type { FailedProgram } from "./present_failure.ts";

const TYPESCRIPT = new RegExp(
  [
    /\b(?:null|undefined|NaN|Infinity|bigint|array|boolean|Map|Set(?= ?\{))\b|\b\d+n\b/,
    // English has these words, too: "a false alarm".
    /(?<!\b(?:a|is|be|are|was|not) )\b(?:true|false)\b(?! alarm)/,
    // An object whose keys have no quotes, or a type label.
    /\{ ?[A-Za-z_]\w* ?:|\((?:tuple|code)\)/,
    /\b[a-z]+(?:[A-Z][a-z]+)+\b/,
  ].map(({ source }) => source).join("|"),
);

/** Maximum number of events whose state tables are rendered. The last ones have the most data. */
const TABLES_MAX = 12;

/** Returns each line with TypeScript, cut to the place. */
export function findTypeScriptInFailure(failed: FailedProgram): string[] {
  const { suite, guest, program } = failed;
  const api = Deno.readTextFileSync(locateFiles(program.slug, PYTHON).api);
  const claim = { ...failed.check.counterexample!, schedule: [] };
  const replay = replayCounterexample({ suite, guest, seed: claim.seed, claim })!;
  const check = translateResult(failed.check, PYTHON, api);
  const texts = [
    ...listVerdictTexts(check),
    ...listStoryTexts(check.counterexample!),
    ...listStateTexts(check.counterexample!, translateResult(replay, PYTHON, api).start),
  ];
  const places = texts.flatMap((text) => text.split("\n")).flatMap((line) => {
    // Strings are the same in every language. A key of a dict is checked like a name.
    const code = line.replace(
      /"(?:[^"\\]|\\.)*(?:"(: )?|$)|“[^”]*”/g,
      (all, key) => key ? all : '""',
    );
    const index = code.search(TYPESCRIPT);
    return index < 0 ? [] : code.slice(Math.max(0, index - 50), index + 50).trim();
  });
  return [...new Set(places)].slice(0, 3);
}

function listVerdictTexts(check: CheckResult): string[] {
  const counterexample = check.counterexample!;
  const { sentence = [], label = "", operations = [] } = counterexample;
  return [
    formatFailure(check, { hasColor: false }),
    describeFailure(check),
    joinSentence(sentence),
    label,
    ...operations.map((operation) => operation.label),
  ];
}

function listStoryTexts(counterexample: Counterexample): string[] {
  const { trace } = counterexample;
  const { rows, tellStep } = tellStory(counterexample);
  const allRows = [...rows, ...trace.events.map(({ step }) => tellStep(step))];
  return [
    ...allRows.map(({ sentence }) => formatSentence(sentence)),
    ...trace.events.flatMap((event) => {
      const { action, effects } = describeEventFully(event, trace);
      return [action, ...effects].map(({ text, data }) => `${text} ${data}`);
    }),
  ];
}

function listStateTexts(
  counterexample: Counterexample,
  start: Counterexample["start"],
): string[] {
  const { events } = counterexample.trace;
  const histories = listProgramHistories({ ...counterexample, start });
  return events.slice(-TABLES_MAX).flatMap(({ step }) => {
    const table = renderToString(
      h(AllFields, { plan: { trace: counterexample.trace, histories }, step }),
    );
    return table.replace(/<[^>]*>/g, "\n").replaceAll("&quot;", '"');
  });
}
