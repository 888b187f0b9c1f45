/** Validates the debugger's questions and replies. The debugger itself stays well below these limits. */
import type { DebugQuestion, DebugReply } from "@/debugger/protocol.ts";
import type { Sentence } from "@/explanations/sentence.ts";
import {
  choiceReader,
  integerReader,
  listReader,
  objectReader,
  optionalField,
  type Reader,
  textReader,
} from "./shapes.ts";

const TEXT_LENGTH_MAX = 20_000;
/** Maximum number of nodes, steps, notes of a step, and links. */
const ITEMS_MAX = 1_000;
/** Maximum length of the lists that grow with the program. */
const SITES_MAX = 100_000;
/** Maximum number of keys in a path, and length of each. A trace cuts deeper and longer ones. */
const PATH_KEYS_MAX = 16;
const KEY_LENGTH_MAX = 1_000;

const readText = textReader(TEXT_LENGTH_MAX);
const readNumber = integerReader(0, Number.MAX_SAFE_INTEGER);
const readNumbers = listReader(readNumber, SITES_MAX);
const textField = optionalField(readText);
const numberField = optionalField(readNumber);

const QUESTION_READERS: Readonly<Record<DebugQuestion["kind"], Reader<DebugQuestion>>> = {
  values: objectReader({ kind: choiceReader("values"), step: readNumber }),
  stall: objectReader({ kind: choiceReader("stall") }),
  "not run": objectReader({
    kind: choiceReader("not run"),
    site: readNumber,
    nodes: listReader(readText, ITEMS_MAX),
    step: readNumber,
    lastStep: numberField,
    subject: textField,
  }),
  value: objectReader({ kind: choiceReader("value"), step: readNumber, id: readNumber }),
  field: objectReader({
    kind: choiceReader("field"),
    node: readText,
    step: readNumber,
    path: listReader(textReader(KEY_LENGTH_MAX), PATH_KEYS_MAX),
    place: optionalField(choiceReader("field", "disk", "timer", "message")),
  }),
};
const readQuestionKind = choiceReader(...Object.keys(QUESTION_READERS) as DebugQuestion["kind"][]);

export const readDebugQuestion: Reader<DebugQuestion> = (value, path) =>
  QUESTION_READERS[readQuestionKind(Object(value).kind, `${path}.kind`)](value, path);

const readCode = objectReader({ code: readText });
const readActor = objectReader({ actor: readText, text: readText });
const readMention = objectReader({
  step: readNumber,
  text: readText,
  before: textField,
  after: textField,
});

const readSentence: Reader<Sentence> = listReader((part, path) => {
  if (typeof part === "string") return readText(part, path);
  if ("step" in Object(part)) return readMention(part, path);
  return ("code" in Object(part) ? readCode : readActor)(part, path);
}, ITEMS_MAX);

const readValue = objectReader({
  code: readText,
  brief: readText,
  full: textField,
  id: readNumber,
});

const readNote = objectReader({
  kind: choiceReader("test", "assignment", "call", "parameters", "result"),
  id: readNumber,
  site: readNumber,
  line: readNumber,
  within: readNumbers,
  parts: listReader(
    (part, path) => (typeof part === "string" ? readText : readValue)(part, path),
    SITES_MAX,
  ),
  remark: textField,
  distance: numberField,
  storesMessage: optionalField(choiceReader(true)),
  isDispatch: optionalField(choiceReader(true)),
});

const readStatement = objectReader({
  site: readNumber,
  line: readNumber,
  column: readNumber,
  endLine: readNumber,
  endColumn: readNumber,
});

const readStepValues = objectReader({
  step: readNumber,
  node: readText,
  ran: readNumbers,
  notes: listReader(readNote, ITEMS_MAX),
  omittedCount: numberField,
});

const readLink = objectReader({
  line: numberField,
  node: textField,
  step: numberField,
  sentence: readSentence,
  note: optionalField(readNote),
  isDetail: optionalField(choiceReader(true)),
});

const readFollowUp = objectReader({ text: readSentence, question: readDebugQuestion });

export const readDebugReply: Reader<DebugReply> = objectReader({
  statements: listReader(readStatement, SITES_MAX),
  steps: listReader(readStepValues, ITEMS_MAX),
  answer: optionalField(objectReader({
    title: readSentence,
    links: listReader(readLink, ITEMS_MAX),
    focus: readNumber,
    followUps: listReader(readFollowUp, ITEMS_MAX),
  })),
  notice: textField,
});
