import { words } from "@/explanations/sentence.ts";
import type { DebugQuestion } from "../protocol.ts";
import { findFunction } from "../recording/code_tree.ts";
import { stepOf } from "../recording/recording.ts";
import type { Survey } from "../recording/survey_run.ts";
import { describeSteps, factAt, type Findings, nameAnyOf } from "./fact.ts";
import type { History } from "./history.ts";
import { listRuns } from "./targets.ts";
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
  const report = turns.filter(({ step }) => step === question.step).flatMap(({ reports }) =>
    reports
  )
    .find(({ id, kind }) => id === question.id && kind !== "enter" && kind !== "statement");
  return report && explainValue(history, report);
}

/**
 * Explains a line that the reader has chosen. If its step had nothing to do with it, the question
 * becomes one about the whole time in which the line did not run.
 */
function explainLine(
  history: History,
  { site, nodes: askedNodes, step, lastStep }: Extract<DebugQuestion, { kind: "not run" }>,
): Findings | undefined {
  const { recording } = history;
  const code = recording.tree[site];
  const nodes = recording.nodes.filter((node) => askedNodes.includes(node));
  if (code === undefined || !findFunction(code) || nodes.length === 0) return undefined;
  if (step > recording.lastStep && lastStep === undefined) return undefined;
  const scope = { nodes, from: step, to: Math.min(lastStep ?? step, recording.lastStep) };
  const where = words`on ${nameAnyOf(nodes)} ${describeSteps(scope, recording)}`;
  const title = words`Why did line ${code.line} not run ${where}?`;
  const chain = findChain(history, [{ code, scope }]);
  if (lastStep !== undefined) return { title, ...chain };
  const runs = listRuns(history, { code, scope: { nodes, from: 0, to: recording.lastStep } });
  const before = runs.findLast((run) => stepOf(run) < step);
  const after = runs.find((run) => stepOf(run) > step);
  const gap = {
    nodes,
    from: before ? stepOf(before) + 1 : 0,
    to: after ? step : recording.lastStep,
  };
  const isAboutStep = chain.ending !== undefined && chain.focus?.turn?.step === step;
  const best = isAboutStep ? chain : findChain(history, [{ code, scope: gap }]);
  const nearest = after ?? before;
  return { title, ...best, facts: [...best.facts, ...nearest ? [factAt(nearest, ["ran"])] : []] };
}
