import type { Meter } from "./meter.ts";
import type { PreparedProgram } from "./prepare.ts";

/** Maximum length of an exception's message. */
const MESSAGE_LENGTH_MAX = 300;
/** The description of an error with a message of `describeUnknownName`. */
const MISSING_GLOBAL_TEXT = /^ReferenceError: \w+ is not available here/;

/** Describes a thrown value. If it is about a missing global, throws the list of all of them. */
export type Explain = (thrown: unknown, line: number | undefined) => string;

export function createExplain(meter: Meter, { refusal, restoreMessage }: PreparedProgram): Explain {
  return (thrown, line) => {
    const text = restoreMessage(readThrown(meter, thrown), line);
    if (refusal !== undefined && MISSING_GLOBAL_TEXT.test(text)) throw refusal;
    const shown = addFrozenHint(text).toWellFormed().slice(0, MESSAGE_LENGTH_MAX);
    return line === undefined ? shown : `${shown.replace(/\.$/, "")} (line ${line})`;
  };
}

/** Describes a thrown value. Reading it may run the program's code, so this is metered too. */
function readThrown(meter: Meter, thrown: unknown): string {
  meter.start();
  let text: string;
  try {
    text = describeThrown(thrown);
    meter.recordEngineLimit(thrown);
  } catch {
    text = "something that cannot be shown";
  }
  meter.stop();
  // Leave room for inserted code, which is removed later.
  return text.slice(0, 4 * MESSAGE_LENGTH_MAX);
}

function describeThrown(thrown: unknown): string {
  if (typeof thrown !== "object" || thrown === null) {
    const shown = typeof thrown === "string" ? JSON.stringify(thrown) : String(thrown);
    return `${shown}, which is no Error: only an Error knows its line`;
  }
  const { name, message } = thrown as { name?: unknown; message?: unknown };
  if (typeof name !== "string" || typeof message !== "string") return "an object that is no Error";
  return `${name}: ${message}`;
}

function addFrozenHint(text: string): string {
  const message = text.replace(/^\w+: /, "");
  const hint = FROZEN_OBJECT_HINTS.find(([words]) => words.test(message))?.[1];
  return hint === undefined ? text : `${text.replace(/\.$/, "")}: ${hint}`;
}

const FROZEN_OBJECT_HINT = "it is frozen, so change a copy of it instead";
/** Messages of the engines when a program changes a frozen object, such as the context. */
const FROZEN_OBJECT_HINTS: readonly (readonly [RegExp, string])[] = [
  // V8
  [/^Cannot (?:assign to read only property|delete property)/, FROZEN_OBJECT_HINT],
  [/^Cannot add property .* not extensible$/, FROZEN_OBJECT_HINT],
  // SpiderMonkey
  [/^(?:\d+|".*") is read-only$|^property .* can't be deleted$/, FROZEN_OBJECT_HINT],
  [/^can't define .* (?:not extensible|non-writable length)$/, FROZEN_OBJECT_HINT],
  // JavaScriptCore, which has one message for frozen objects and for constants
  [/^Attempting to define property on object that is not extensible/, FROZEN_OBJECT_HINT],
  [/^(?:Unable to delete property|Array length is not writable)/, FROZEN_OBJECT_HINT],
  [/^Attempted to assign to readonly property/, `either it is a const, or ${FROZEN_OBJECT_HINT}`],
];
