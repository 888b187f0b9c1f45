import type { Trace, TraceCall, TraceEvent } from "@/engine/types.ts";
import { abridge, joinClauses, type Sentence, words } from "../sentence.ts";
import { describeCalls, isSuspicious, quoteValue } from "./describe_calls.ts";
import {
  findNote,
  type LibraryWords,
  nameReceivers,
  quotePart,
  readPart,
  readWord,
} from "./library_words.ts";

/** Maximum length of a state that a row shows although no call takes it as an argument. */
const STATE_LENGTH_MAX = 400;

/** Returns the words for the replicas of a CRDT, such as a "counter". */
export function createReplicaWords(noun: string): LibraryWords {
  return {
    nameMessage: () => "state",
    tellActions(event) {
      if (event.kind !== "command") return [];
      const receivers = nameReceivers(event.effects);
      if (readPart(event.payload, "body", "update") === undefined) {
        return [receivers ? words`sends its state to ${receivers}` : words`is asked for its state`];
      }
      const spread = receivers ? abridge(words`, and tells ${receivers}`) : "";
      return [words`${tellUpdate(event, noun)}${spread}`];
    },
    tellCalls: (calls, event, trace) => describeCalls(selectCalls(calls, event, trace)),
    tellNotes(event) {
      const [refusal, shown] = [findNote(event, "refuses"), findNote(event, "shows")];
      return joinClauses([
        refusal ? words`the error is ${{ code: readWord(refusal.payload) }}` : [],
        shown ? words`it shows ${shown.payload === null ? "nothing" : quoteValue(shown)}` : [],
      ]);
    },
  };
}

function tellUpdate(event: TraceEvent, noun: string): Sentence {
  const isRejected = findNote(event, "refuses") !== undefined;
  if (event.calls) return isRejected ? words`rejects an update` : words`updates its ${noun}`;
  return words`${isRejected ? "rejects" : "gets"} the update ${quotePart(event, "body", "update")}`;
}

/**
 * A replica calls `state` for its disk, and for each message. The row of a command shows one of these
 * calls, unless the state is huge, or a later row has it as the argument of `merge`.
 */
function selectCalls(calls: readonly TraceCall[], event: TraceEvent, trace: Trace): TraceCall[] {
  const isMergedLater = trace.events.some(({ kind, message }) =>
    kind === "deliver" && event.effects.some((effect) => effect.message === message)
  );
  const firstState = calls.find(({ name }) => name === "state");
  const isShort = JSON.stringify(firstState?.result?.payload ?? "").length <= STATE_LENGTH_MAX;
  const showsState = event.kind === "command" && isShort && !isMergedLater;
  return calls.flatMap((call) => {
    if (call.name !== "state" || isSuspicious(call)) return [call];
    return showsState && call === firstState ? [{ ...call, count: undefined }] : [];
  });
}
