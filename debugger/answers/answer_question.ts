import { nameAnyOf } from "@/engine/counterexamples/name_node.ts";
import { type Sentence, words } from "@/explanations/sentence.ts";
import type { DebugQuestion } from "../protocol.ts";
import { findFunction } from "../recording/code_tree.ts";
import { stepOf } from "../recording/recording.ts";
import type { Survey } from "../recording/survey_run.ts";
import { describeSteps, type Findings } from "./fact.ts";
import { chooseBlocker, listBlockers } from "./find_blocker.ts";
import type { History } from "./history.ts";
import { Subject } from "./subject.ts";
import { listRuns, type Target } from "./targets.ts";
import { explainField } from "./why_field.ts";
import { findChain } from "./why_not_run.ts";
import { explainStall } from "./why_stall.ts";
import { explainValue } from "./why_value.ts";

/** Returns undefined if the recording does not have what the question is about. */
export function answerQuestion(
  history: History,
  question: Exclude<DebugQuestion, { kind: "values" }>,
  { violation, lastJudgedStep }: Survey,
): Findings | undefined {
  const { turns, lastStep, isCut } = history.recording;
  if (question.kind === "stall") {
    const awaited = violation?.awaited;
    if (awaited === undefined || (isCut && awaited.sinceStep > lastStep)) return undefined;
    return explainStall(history, awaited, lastJudgedStep);
  }
  if (question.kind === "not run") return explainLine(history, question);
  if (question.kind === "field") return explainField(history, question);
  const report = turns.filter(({ step }) => step === question.step).flatMap(({ reports }) =>
    reports
  )
    .find(({ id, kind }) => id === question.id && kind !== "enter" && kind !== "statement");
  return report && explainValue(history, report);
}

function explainLine(
  history: History,
  { site, nodes: askedNodes, step, lastStep, subject }: Extract<DebugQuestion, { kind: "not run" }>,
): Findings | undefined {
  const { recording } = history;
  const code = recording.tree[site];
  const nodes = recording.nodes.filter((node) => askedNodes.includes(node));
  if (code === undefined || !findFunction(code) || nodes.length === 0) return undefined;
  const isInStory = step <= Math.min(recording.lastStep, recording.stepCount);
  if (!isInStory && lastStep === undefined) return undefined;
  const scope = { nodes, from: step, to: Math.min(lastStep ?? step, recording.lastStep) };
  const target = {
    code,
    scope,
    subject: subject === undefined ? undefined : new Subject(subject, recording),
  };
  if (lastStep === undefined) return explainInStep(history, target);
  return { title: askAbout(history, target), ...findChain(history, [target]) };
}

/**
 * Shows the test that skipped a line in one step. If that step had nothing to do with the line, the
 * question becomes one about the whole time in which it did not run.
 */
function explainInStep(history: History, target: Target): Findings {
  const { code, scope: { nodes, from: step } } = target;
  const { lastStep } = history.recording;
  const steps = listRuns(history, { code, scope: { nodes, from: 0, to: lastStep } }).map(stepOf);
  const from = (steps.findLast((each) => each < step) ?? -1) + 1;
  const to = (steps.find((each) => each > step) ?? lastStep + 1) - 1;
  const gap = { code, scope: { nodes, from, to } };
  const chain = findChain(history, [target]);
  const title = askAbout(history, target);
  if (steps.includes(step)) return { title, ...chain };
  const question = { kind: "not run", site: code.id, nodes, step: from, lastStep: to } as const;
  const followUps = from < to ? [{ text: askAbout(history, gap), question }] : [];
  const blockers = listBlockers(history, target);
  if (blockers.length > 0) {
    return { title, facts: [chain.facts[0], chooseBlocker(blockers, step).fact], followUps };
  }
  const isAboutStep = chain.ending !== undefined && chain.ending !== "ran" &&
    chain.focus?.turn?.step === step;
  if (isAboutStep) return { title, ...chain, followUps: [...followUps, ...chain.followUps] };
  // A line that no node has run may belong to another role, where the answer is shorter.
  const everywhere = {
    code,
    scope: { nodes: history.selectNodes(code, history.recording.nodes), from: 0, to: lastStep },
  };
  const targets = listRuns(history, everywhere).length === 0 ? [gap, everywhere] : [gap];
  return targets.map((each) => ({ title: askAbout(history, each), ...findChain(history, [each]) }))
    .reduce((one, other) => other.facts.length < one.facts.length ? other : one);
}

function askAbout({ recording }: History, { code, scope }: Target): Sentence {
  const where = words`on ${nameAnyOf(scope.nodes)} ${describeSteps(scope, recording)}`;
  return words`Why did line ${code.line} not run ${where}?`;
}
