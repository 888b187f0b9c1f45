import type { TraceEvent } from "@/engine/types.ts";
import { joinClauses, type Sentence, words } from "../sentence.ts";
import { describeCall, isSuspicious } from "./describe_calls.ts";
import {
  findNote,
  type LibraryWords,
  nameReceivers,
  quotePart,
  readPart,
  readWord,
} from "./library_words.ts";

export const LAMPORT_CLOCK_WORDS: LibraryWords = {
  nameMessage: () => "message",
  tellActions({ kind, payload, effects }) {
    if (kind !== "command") return [];
    if (readPart(payload, "body", "op") === "send") {
      const receivers = nameReceivers(effects);
      return [receivers ? words`sends a message to ${receivers}` : words`writes a message`];
    }
    const times = Number(readWord(payload, "body", "times"));
    return [times > 1 ? words`has ${times} local events` : words`has a local event`];
  },
  tellCalls(calls, event) {
    // A node calls `compare` only to see whether that changes a timestamp.
    const shown = calls.filter((call) => call.name !== "compare" || isSuspicious(call));
    const change = shown.some(isSuspicious) ? [] : tellChange(event, "timestamp");
    return joinClauses([...shown.map(describeCall), change]);
  },
  tellNotes: (event) => tellTime(event, "timestamp", "stamp"),
};

export const VECTOR_CLOCK_WORDS: LibraryWords = {
  nameMessage: (payload) => readPart(payload, "what") ? readWord(payload, "what") : "message",
  tellActions(event) {
    if (event.kind !== "command") return [];
    const note = findNote(event, "event");
    const what = note ? readWord(note.payload, "what") : readWord(event.payload, "body", "op");
    if (what === "forward") return [words`is asked to forward a message`];
    const receivers = nameReceivers(event.effects);
    return [receivers ? words`sends a ${what} to ${receivers}` : words`adds a ${what}`];
  },
  tellCalls: (calls) => joinClauses(calls.map(describeCall)),
  tellNotes: (event) => tellTime(event, "clock", "clock"),
};

function tellTime(event: TraceEvent, noun: string, field: string): Sentence {
  const note = findNote(event, "event");
  const time = note ? words`its ${noun} is ${quotePart(note, field)}` : [];
  return joinClauses([time, tellChange(event, noun)]);
}

function tellChange(event: TraceEvent, noun: string): Sentence {
  const note = findNote(event, "changed");
  if (note === undefined) return [];
  const [before, after] = ["before", "after"].map((key) => ({ code: readWord(note.payload, key) }));
  return words`the earlier ${noun} ${before} changes to ${after}`;
}
