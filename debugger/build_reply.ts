/** Converts recordings and findings to the data of a reply, within its limits. */
import { formatSentence } from "@/explanations/sentence.ts";
import type { Fact, Findings } from "./answers/fact.ts";
import { createNote, describeStep } from "./notes/list_notes.ts";
import { measureDistances } from "./notes/measure_distances.ts";
import type { Answer, Link, Statement, StepValues } from "./protocol.ts";
import { type Code, findFunction, isStatement } from "./recording/code_tree.ts";
import type { Recording, Report } from "./recording/recording.ts";

/** Maximum length of the values of all steps in a reply, as JSON. */
const STEPS_LENGTH_MAX = 400_000;
const FOLLOW_UPS_MAX = 4;

export function listStatements(tree: readonly Code[]): Statement[] {
  return tree.filter((code) => isStatement(code) && findFunction(code) !== undefined)
    .map(({ id, line, column = 0, endLine, endColumn = 0 }) => (
      { site: id, line, column, endLine, endColumn }
    ));
}

/** Describes as many of the steps as fit, in the given order. */
export function listStepValues(
  recording: Recording,
  steps: readonly number[],
  focus?: Report,
): StepValues[] {
  const described: StepValues[] = [];
  let length = 0;
  for (const step of new Set(steps.filter((step) => step >= 0 && step <= recording.lastStep))) {
    const turns = recording.turns.filter((turn) =>
      turn.step === step && (recording.nodes.includes(turn.node) || turn.input.kind === "check")
    );
    const values = [...new Set(turns.map(({ node }) => node))]
      .map((node) => turns.filter((turn) => turn.node === node))
      .map((own) =>
        describeStep(own, step === steps[0] ? measureDistances(own, focus) : undefined)
      );
    length += JSON.stringify(values).length;
    if (length > STEPS_LENGTH_MAX) break;
    described.push(...values.length > 0 ? values : [{ step, node: "", ran: [], notes: [] }]);
  }
  return described;
}

/** @param findShown returns the report of a fact, with the contents of its objects. */
export function buildAnswer(
  { title, facts, focus, followUps }: Findings,
  findShown: (fact: Fact) => Report | undefined,
): Answer {
  const links = facts.map((fact): Link => {
    const { code, turn, sentence, isDetail } = fact;
    const shown = findShown(fact);
    return {
      ...code && { line: code.line },
      ...turn && { node: turn.node, step: turn.step },
      sentence,
      ...shown && { note: createNote(shown, true) },
      ...isDetail && { isDetail },
    };
  });
  const byText = new Map(followUps.map((each) => [formatSentence(each.text), each]));
  return {
    title,
    links,
    focus: Math.max(0, facts.findIndex((fact) => focus ? fact === focus : fact.turn)),
    followUps: [...byText.values()].slice(0, FOLLOW_UPS_MAX),
  };
}
