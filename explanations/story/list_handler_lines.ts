import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type { StalledNode, Trace, TraceEvent } from "@/engine/types.ts";
import { isNumberedTimer } from "./describe_event.ts";
import { formatDataBriefly, nameMessageType } from "../format_trace_data.ts";

/** The program's lines that ran in one step. */
export interface HandlerLines {
  readonly title: string;
  readonly lines: readonly { readonly number: number; readonly text: string }[];
}

/** Maximum number of lines to show of a step. Those that ran last tell the most. */
const LINES_MAX = 10;

/** Returns the lines that a stalled node ran in the steps of the trace in which it could act. */
export function listHandlerLines(
  { restartStep, handlers }: StalledNode,
  trace: Trace,
  sourceLines: readonly string[],
): HandlerLines[] {
  return handlers.filter(({ step, lines }) => lines.length > 0 && step <= trace.events.length).map(
    ({ step, lines }) => {
      const event = trace.events.at(step - 1);
      const outcome = event?.torn
        ? ", where the crash may have prevented some effects"
        : event?.effects.length === 0
        ? ", without sending, saving or setting a timer"
        : "";
      const which = lines.length > LINES_MAX ? `The last ${LINES_MAX} lines` : "The lines";
      const when = step === restartStep
        ? `at its restart (step ${step})`
        : `at step ${step}${describeTrigger(event, trace)}`;
      return {
        title: `${which} that ran ${when}${outcome}:`,
        lines: lines.slice(-LINES_MAX).sort((one, other) => one - other)
          .map((number) => ({ number, text: sourceLines[number - 1]?.trim() ?? "" })),
      };
    },
  );
}

/** Says what a handler was called for, since its lines alone do not tell which handler it is. */
function describeTrigger(event: TraceEvent | undefined, trace: Trace): string {
  if (event?.kind === "command") return " for a command";
  if (event?.kind === "fire") {
    const { payload: name } = event;
    return isNumberedTimer(name) ? " for its timer" : ` for the timer ${formatDataBriefly(name)}`;
  }
  if (event?.kind !== "deliver" || event.from === undefined) return "";
  const type = nameMessageType(event.payload, event.types);
  const message = type === undefined ? "a message" : `the message ${formatDataBriefly(type)}`;
  return ` for ${message} from ${nameNode(trace, event.from)}`;
}
