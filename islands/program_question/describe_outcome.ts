/** The words of a question about a learner's program. */
import type { Phrase } from "@/explanations/story/describe_event.ts";
import { TraceValue } from "@/explanations/trace_value.ts";
import { formatData, unwrapFields } from "@/explanations/format_trace_data.ts";
import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type { Trace } from "@/engine/types.ts";
import type { Change } from "@/languages/changes.ts";
import type { Difference, Outcome, ProgramQuestion } from "@/sandbox/questions/question.ts";

const LIST_FORMAT = new Intl.ListFormat("en");

/** Words for the notes in which exercises record a program's results, and for their absence. */
const NOTE_TEXTS: ReadonlyMap<string, readonly [string, string]> = new Map([
  ["shows", ["shows", "shows nothing"]],
  ["clock", ["has the clock", "has no clock"]],
  ["timestamp", ["has the timestamp", "has no timestamp"]],
  ["refuses", ["refuses the command", "doesn't refuse the command"]],
  ["obeys", ["obeys", "obeys no order"]],
]);

/** Returns the question itself. The change is shown in the program, and not quoted here. */
export function askQuestion({ options, answer }: ProgramQuestion): string {
  return `Suppose ${nameLines(options[answer].change)} changed as marked, and this run happened ` +
    "again. What's the first difference that other nodes or clients could notice?";
}

export function nameLines({ line, lastLine }: Change): string {
  return line === lastLine ? `line ${line}` : `lines ${line} to ${lastLine}`;
}

/** Describes an option, in parts that follow each other: "In step 3, n1 sends Vote to n2". */
export function describeOutcome({ step, differences }: Outcome, trace: Trace): Phrase[] {
  if (differences.length === 0) return [{ text: "Nothing differs in this run", data: "" }];
  const node = nameNode(trace, trace.events[step - 1].node!);
  return differences.map((difference, index) => {
    const { text, data } = describeDifference(difference, trace);
    return { text: `${index === 0 ? `In step ${step}, ${node}` : "and"} ${text}`, data };
  });
}

/** Says why an option is wrong, without naming the right one. */
export function explainWrongOption({ options, answer }: ProgramQuestion, index: number): string {
  const [{ step, differences }, right] = [options[index], options[answer]];
  if (differences.length === 0) return "The marked change does show in this run.";
  if (step < right.step || right.differences.length === 0) {
    return `With the marked change, nobody would notice a difference in step ${step}.`;
  }
  return step > right.step
    ? `The marked change already shows before step ${step}.`
    : `Step ${step} is the first to differ, but not in this way.`;
}

/** Introduces the change that would make an option true. */
export function introduceChange({ change, differences }: Outcome): string {
  const result = differences.length === 0 ? "Nothing would differ" : "Your choice is what happens";
  const how = change.replacement === undefined ? "without" : "with this in";
  return `${result} ${how} ${nameLines(change)}:`;
}

function describeDifference(difference: Difference, trace: Trace): Phrase {
  const { kind, name, how, payload, types } = difference;
  if (kind === "send") return describeMessage(difference, trace);
  if (kind === "fire") return { text: `does nothing: its timer “${name}” isn't set`, data: "" };
  const [does, doesNot] = {
    reply: [`answers command ${name}`, `doesn't answer command ${name}`],
    apply: [`applies entry ${name}`, `doesn't apply entry ${name}`],
    note: NOTE_TEXTS.get(name) ?? [`notes “${name}”`, `doesn't note “${name}”`],
  }[kind];
  const text = how === "missing" ? doesNot : does;
  const data = new TraceValue(payload, types).isUndefined && how !== "altered"
    ? ""
    : formatData(payload, types);
  return { text: kind === "note" || data === "" ? text : `${text} with`, data };
}

function describeMessage({ name, to, how, payload, types }: Difference, trace: Trace): Phrase {
  const receivers = LIST_FORMAT.format(to.map((node) => nameNode(trace, node)));
  const type = types?.kind === "instance" ? types.name : name;
  const message = `${type || "a message"} to ${receivers}`;
  const text = formatData(payload, types);
  const data = types?.kind === "set" ? text : unwrapFields(text, types);
  const verb = how === "missing" ? "doesn't send" : "sends";
  return { text: `${verb} ${message}${data === "" ? "" : " with"}`, data };
}
