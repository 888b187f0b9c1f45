import { findPlan } from "@/engine/counterexamples/find_plan.ts";
import { replayFailure } from "@/engine/counterexamples/replay_failure.ts";
import {
  joinSentence,
  listNamedNodes,
  listNamedSteps,
  splitPlainSentence,
} from "@/engine/counterexamples/split_sentence.ts";
import { NO_EXCEPTION } from "@/engine/no_exception.ts";
import type { SuiteResult } from "@/engine/run_suite.ts";
import { scenarioOfRun } from "@/engine/suite.ts";
import type { CheckResult } from "@/engine/types.ts";
import { checkVerdict } from "../../check/grade_programs.ts";
import { findImpossibilities } from "../find_impossibilities.ts";
import { checkExplanation } from "./check_explanation.ts";
import { findQuotedMessages } from "./find_quoted_messages.ts";
import { findTypeScriptInFailure } from "./find_typescript.ts";
import { type FailedProgram, presentFailure } from "./present_failure.ts";
import { readTask } from "./read_task.ts";

/** Returns a complaint for each rule that the explanation of a failed check breaks. */
export function checkFailures(
  judged: Omit<FailedProgram, "check">,
  { verdict, checks }: SuiteResult,
): string[] {
  const complaints = checkVerdict(judged.program, { verdict, checks, reason: "" });
  for (const check of checks.filter(({ counterexample }) => counterexample !== null)) {
    complaints.push(...checkFailure({ ...judged, check }));
  }
  return complaints;
}

/** Returns a complaint for each rule that one explanation breaks. */
export function checkFailure(failed: FailedProgram): string[] {
  const { check, program: { slug, path, language } } = failed;
  const shown = presentFailure(failed);
  const casesByRule = {
    ...checkExplanation({ ...failed, shown, readme: readTask(slug) }),
    "has a run that cannot happen": findImpossibilities(failed),
    "shows TypeScript": language === "python" ? findTypeScriptInFailure(failed) : [],
    "has no words for": findQuotedMessages(shown.story, check.counterexample!),
    "has no lane for": findNodesWithoutLane(failed),
    "must list in steps or otherSteps": findUnlistedSteps(check),
  };
  return Object.entries(casesByRule).filter(([, cases]) => cases.length > 0)
    .map(([rule, cases]) => `${path} ${rule}: ${cases.join("; ")}`);
}

/** A violation must list each step that its message names. An exception may say anything. */
export function findUnlistedSteps({ name, counterexample }: CheckResult): string[] {
  if (name === NO_EXCEPTION.name) return [];
  const sentence = counterexample?.sentence ?? [];
  const text = joinSentence(sentence);
  return listNamedSteps(splitPlainSentence(text))
    .filter((step) => !listNamedSteps(sentence).includes(step))
    .map((step) => `step ${step} of "${text}"`);
}

/** A violation must list its nodes, so that it does not need the fallback for plain sentences. */
function findNodesWithoutLane({ suite, guest, check }: FailedProgram): string[] {
  const { seed, schedule, trace, exception, isEndless } = check.counterexample!;
  if (exception !== undefined || isEndless) return [];
  const { check: { monitor }, plan } = findPlan(suite, check.counterexample!)!;
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest, seed, slug: suite.slug, stats };
  const scenario = scenarioOfRun(plan, seed);
  const { violation, world } = replayFailure({ runContext, scenario, seed, schedule, monitor });
  const { message, nodes, label } = violation!;
  // A false alarm quotes the learner's monitor and a correct one, which return only text.
  if (label === "false alarm") return [];
  if (nodes === undefined) return [`any node, since "${message}" has no list of them`];
  const unquoted = splitPlainSentence(message, world.nodes)
    .filter((part) => typeof part === "string" || !("isQuoted" in part));
  return listNamedNodes(unquoted).filter((node) => !trace.nodes.includes(node));
}
