/** Everything that a program did in a replay. */
import type { LoggedMessage } from "@/engine/counterexamples/message_log.ts";
import type { Effect, NodeId, Observation } from "@/engine/types.ts";
import type { ProbedValue } from "@/languages/probe.ts";
import type { Code } from "./code_tree.ts";

export interface Recording {
  readonly tree: readonly Code[];
  /** The nodes that run the program. */
  readonly nodes: readonly NodeId[];
  /** Those that don't stay down, and so can be expected to act. */
  readonly survivors: readonly NodeId[];
  readonly turns: readonly Turn[];
  readonly messages: readonly LoggedMessage[];
  readonly lastStep: number;
  /** Number of steps in the reader's trace. No answer names a later one. */
  readonly stepCount: number;
  /** True if the recording reached a limit, so that the run goes on after `lastStep`. */
  readonly isCut: boolean;
  /** The report at which the watched part changed last, if there is one and the record tells. */
  readonly causeOfChange?: Report;
}

/** What happened at one node because of one input, or in a call that shows a check's failure. */
export interface Turn {
  readonly step: number;
  readonly node: NodeId;
  readonly input:
    | Extract<Observation, { kind: "start" | "deliver" | "fire" | "command" | "crash" }>
    | { readonly kind: "check" };
  /** For a delivery: the step in which the message was sent. */
  readonly sentStep?: number;
  reports: Report[];
  readonly requests: Request[];
  hasThrown?: boolean;
  /** The last report before its exception, if that is known. */
  beforeException?: Report;
  /** True if the reader's trace ends before it. */
  readonly isAfterStory?: boolean;
}

/** One call of a function. The first values of a class's fields may get a frame without a function. */
export interface Frame {
  readonly code?: Code;
  readonly turn: Turn;
  readonly caller?: Frame;
  /** Number of reports that the caller had when this call began. */
  readonly callerPlace: number;
  /** Without those of the functions that it calls. */
  readonly reports: Report[];
}

/** One report of a `Probe`. */
export interface Report {
  readonly kind: "enter" | "statement" | "value" | "write" | "change";
  readonly code: Code;
  readonly frame: Frame;
  /** Its index among the reports of its frame. */
  readonly place: number;
  /** Its number in its step, which is the same in every recording of the run. */
  readonly id: number;
  /** Its number in this recording. */
  readonly order: number;
  value: ProbedValue;
  /** The last function of the program that ran between the frame's previous report and this one. */
  readonly callee?: Frame;
}

/** A call of the context, by the program or by the exercise's code around it. */
export interface Request {
  readonly kind: Effect["kind"] | "load";
  /** The first argument: a receiver, the name of a timer, or a key. */
  readonly name: unknown;
  readonly turn: Turn;
  /** The program's call that caused it. */
  call?: Report;
  /** Absent for "load", and if a crash has prevented it. */
  effect?: Effect;
  /** True if the check failed when it saw the effect. */
  breaksRule?: boolean;
}

/** Returns the last report of some code in a frame, before a place. */
export function findReport(
  code: Code | undefined,
  { frame, place }: Pick<Report, "frame" | "place">,
): Report | undefined {
  for (let index = place - 1; index >= 0 && code !== undefined; index--) {
    const report = frame.reports[index];
    if (report.code === code && report.kind !== "change") return report;
  }
}

export function isSameValue(one: ProbedValue, other: ProbedValue): boolean {
  if (one.key !== undefined && other.key !== undefined) return one.key === other.key;
  return one.object === other.object && (one.object !== undefined || one.brief === other.brief);
}

export function isAbsent({ code, value }: Report): boolean {
  return value.brief === code.dialect.absentText;
}

/** Returns whether an assignment has called a setter, which may have stored anything. */
export function isSetterCall({ kind, code, callee }: Report): boolean {
  return kind === "write" && code.kind === "field" && callee !== undefined && !code.path?.length;
}

/** Returns a frame and the frames that wait for it, the innermost first. */
export function listCallers(frame: Frame): Frame[] {
  const frames = [frame];
  while (frames.at(-1)!.caller) frames.push(frames.at(-1)!.caller!);
  return frames;
}

export function stepOf(report: Report): number {
  return report.frame.turn.step;
}

export function isRestart({ frame: { turn: { input } } }: Report): boolean {
  return input.kind === "start" && input.restarted;
}
