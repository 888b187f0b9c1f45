import { REPORT_LABEL } from "@/engine/judging/watch_run.ts";
import type { TraceCall, TraceEffect, TraceEvent } from "@/engine/types.ts";
import { formatData, unwrapFields } from "../format_trace_data.ts";
import { abridge, type Code, joinClauses, type Sentence, words } from "../sentence.ts";
import { describeCall, isSuspicious, quoteValue } from "./describe_calls.ts";
import { findNote, type LibraryWords, nameReceivers, readPart } from "./library_words.ts";

/** Maximum number of actions or calls in a row. A bank may charge hundreds of orders in a step. */
const ITEMS_MAX = 6;

/** The words of a system that the learner's monitor watches. */
export interface WatchedSystem extends Pick<LibraryWords, "nameMessage"> {
  /** Says what a client asks for, unless the step's messages say it. */
  tellCommand?(event: TraceEvent): Sentence;
  /** Describes a note, or an answer to a client. */
  tellOutput?(effect: TraceEffect): Sentence;
}

/** Returns the words for an exercise in which the learner writes a monitor. */
export function createMonitorWords(system: WatchedSystem): LibraryWords {
  return {
    nameMessage: system.nameMessage,
    showsOnlySends: system.tellOutput === undefined,
    tellActions(event) {
      if (event.kind === "command" && system.tellCommand) {
        return [system.tellCommand(event), ...tellOutputs(event, system)];
      }
      const actions = [...tellOutputs(event, system), ...tellSends(event, system)];
      if (actions.length <= ITEMS_MAX) return actions;
      return [...actions.slice(0, 2), words`does ${actions.length - 2} more things`];
    },
    tellCalls(calls) {
      if (calls.length <= ITEMS_MAX) {
        return joinClauses(calls.map((call, index) => tellObservation(call, calls[index - 1])));
      }
      // The last call has the report, if there is one.
      const [first, last] = [calls[0], calls[calls.length - 1]].map(describeCall);
      const hiddenCount = calls.slice(1, -1).reduce((sum, { count = 1 }) => sum + count, 0);
      return words`${first}, and after ${hiddenCount} more calls, ${last}`;
    },
    tellCallsBriefly: tellReport,
    tellNotes: tellReport,
  };
}

function tellReport(event: TraceEvent): Sentence {
  const report = findNote(event, REPORT_LABEL);
  return report ? words`the monitor reports ${abridge([quoteValue(report)], ["a violation"])}` : [];
}

function tellOutputs({ effects }: TraceEvent, system: WatchedSystem): Sentence[] {
  return effects.filter(({ kind, name }) =>
    kind === "reply" || kind === "note" && name !== REPORT_LABEL
  )
    .map((effect) => system.tellOutput?.(effect) ?? []);
}

function tellSends({ effects }: TraceEvent, { nameMessage }: WatchedSystem): Sentence[] {
  const sends = effects.filter(({ kind }) => kind === "send");
  return [...new Set(sends.map(({ payload }) => nameMessage(payload)))].map((noun) => {
    const receivers = nameReceivers(sends.filter(({ payload }) => nameMessage(payload) === noun));
    return words`sends ${abridge(words`its ${noun}`, ["a message"])} to ${receivers}`;
  });
}

/** Describes a call of `observe`, by its difference from the previous one if that is small. */
function tellObservation(call: TraceCall, previous: TraceCall | undefined): Sentence {
  const difference = previous && findDifference(call, previous);
  if (!difference || !call.result || call.count || isSuspicious(call)) return describeCall(call);
  const result = quoteValue(call.result);
  return result.code === quoteValue(previous.result ?? {}).code
    ? words`also with ${difference}`
    : words`with ${difference} it returns ${result}`;
}

/** Returns the field in which the event of a call differs from an earlier one, if it is only one. */
function findDifference(call: TraceCall, previous: TraceCall): Code | undefined {
  const [event, earlier] = [call.arguments.at(0), previous.arguments.at(0)];
  if (event === undefined || event.types?.name !== earlier?.types?.name) return;
  const keys = Object.keys({ ...Object(earlier?.payload), ...Object(event.payload) }).filter((
    key,
  ) =>
    JSON.stringify(readPart(event.payload, key)) !== JSON.stringify(readPart(earlier?.payload, key))
  );
  if (keys.length !== 1) return;
  const field = { [keys[0]]: readPart(event.payload, keys[0]) };
  return { code: unwrapFields(formatData(field, event.types), event.types) };
}
