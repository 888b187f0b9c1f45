import {
  describeEvent,
  describeEventFully,
  type Phrase,
} from "@/explanations/story/describe_event.ts";
import { describeFailedEvent } from "@/explanations/story/describe_failed_event.ts";
import { listOutputRows, type OutputRow } from "@/explanations/results/list_output_rows.ts";
import { foldEvents } from "@/engine/counterexamples/fold_events.ts";
import { describeWait, findLateMessages } from "@/engine/counterexamples/kept_steps.ts";
import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type { Counterexample, Output, TraceEvent } from "@/engine/types.ts";
import { escapeControlCharacters } from "./escape_control_characters.ts";
import type { Paint } from "./paint.ts";

export interface RunFormat {
  readonly paint: Paint;
  /** True: every step has a row, and no data is cut off. */
  readonly isUnfolded?: boolean;
  /** False if the reader cannot run the command again with `--unfold`. Default: true. */
  readonly canUnfold?: boolean;
}

/** Formats the steps of a failing run, each with its effects and with what the program printed. */
export function formatRun(
  counterexample: Counterexample,
  message: string,
  { paint, isUnfolded, canUnfold = true }: RunFormat,
): string {
  const { trace, trace: { events }, culprit, output } = counterexample;
  const nameOf = ({ node }: TraceEvent) => node === null ? "" : nameNode(trace, node);
  const rows = isUnfolded ? events : foldEvents(counterexample, message);
  const stepWidth = String(events.length).length;
  const nodeWidth = Math.max(0, ...events.map((event) => nameOf(event).length));
  const indent = " ".repeat(4 + stepWidth + 2 + nodeWidth + 4);
  const label = counterexample.label === undefined
    ? ""
    : paint(` (${escapeControlCharacters(describeFailedEvent({ counterexample }))})`, "red");
  const lateSteps = findLateMessages(events);
  const printed = output ? listOutputRows(output) : [];
  const lines = rows.flatMap((event) => {
    if (event.kind === "fold") return [`    ${paint(event.title, "bold")}: ${event.summary}`];
    const { step } = event;
    const { action, effects } = (isUnfolded ? describeEventFully : describeEvent)(event, trace);
    const wait = describeWait(events, step - 1);
    const head = `  ${step === culprit ? paint("▸", "red") : " "} ` +
      `${String(step).padStart(stepWidth)}  ` +
      `${escapeControlCharacters(nameOf(event)).padEnd(nodeWidth)}  `;
    const origin = lateSteps.has(step) ? ` (sent at step ${lateSteps.get(step)})` : "";
    return [
      ...wait === "" ? [] : [`    ${paint(`${wait}:`, "bold")}`],
      head + formatPhrase(action) + origin + (step === culprit ? label : ""),
      ...effects.map((effect) => paint(indent + formatPhrase(effect), "dim")),
      ...printed.filter((row) => row.step === step)
        .map((row) => formatPrinted({ ...row, place: "" }, indent)),
    ];
  });
  const before = printed.filter(({ step }) => !step).map((row) => formatPrinted(row, "    "));
  const isFolded = rows.length < events.length;
  const advice = isFolded && canUnfold ? [paint("    Add --unfold to see every step.", "dim")] : [];
  return [...before, ...lines, ...advice].join("\n");
}

/** Formats output that has no run to stand in. */
export function formatOutput(output: Output): string {
  return ["  Output:", ...listOutputRows(output).map((row) => formatPrinted(row, "    "))]
    .join("\n");
}

/** Marks each line, so that a program's text cannot pass for that of the grader. */
function formatPrinted({ place, text }: OutputRow, indent: string): string {
  return escapeControlCharacters(place === "" ? text : `${place}: ${text}`).split("\n")
    .map((line) => `${indent}> ${line}`).join("\n");
}

function formatPhrase({ text, data }: Phrase): string {
  return escapeControlCharacters([text, data].filter((part) => part !== "").join(": "));
}
