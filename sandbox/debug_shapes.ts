/** Shapes of the debugger's questions and replies. The debugger itself stays well below these limits. */
import * as v from "valibot";
import type { DebugQuestion, DebugReply } from "@/debugger/protocol.ts";
import type { Sentence } from "@/explanations/sentence.ts";
import { list, type Shape, text, wholeNumber } from "@/lib/shapes.ts";

const TEXT_LENGTH_MAX = 20_000;
/** Maximum number of nodes, steps, notes of a step, and links. */
const ITEMS_MAX = 1_000;
/** Maximum length of the lists that grow with the program. */
const SITES_MAX = 100_000;
/** Maximum number of keys in a path, and length of each. A trace cuts deeper and longer ones. */
const PATH_KEYS_MAX = 16;
const KEY_LENGTH_MAX = 1_000;

const TEXT = text(TEXT_LENGTH_MAX);
const NUMBER = wholeNumber(Number.MAX_SAFE_INTEGER);
const NUMBERS = list(NUMBER, SITES_MAX);
const OPTIONAL_TEXT = v.optional(TEXT);
const OPTIONAL_NUMBER = v.optional(NUMBER);

const QUESTIONS = {
  values: v.object({ kind: v.literal("values"), step: NUMBER }),
  stall: v.object({ kind: v.literal("stall") }),
  "not run": v.object({
    kind: v.literal("not run"),
    site: NUMBER,
    nodes: list(TEXT, ITEMS_MAX),
    step: NUMBER,
    lastStep: OPTIONAL_NUMBER,
    subject: OPTIONAL_TEXT,
  }),
  value: v.object({ kind: v.literal("value"), step: NUMBER, id: NUMBER }),
  field: v.object({
    kind: v.literal("field"),
    node: TEXT,
    step: NUMBER,
    path: list(text(KEY_LENGTH_MAX), PATH_KEYS_MAX),
    place: v.optional(v.picklist(["field", "disk", "timer", "message"])),
  }),
} satisfies Record<DebugQuestion["kind"], Shape<DebugQuestion>>;

export const DEBUG_QUESTION: Shape<DebugQuestion> = v.variant("kind", Object.values(QUESTIONS));

const CODE = v.object({ code: TEXT });
const ACTOR = v.object({ actor: TEXT, text: TEXT });
const MENTION = v.object({
  step: NUMBER,
  text: TEXT,
  before: OPTIONAL_TEXT,
  after: OPTIONAL_TEXT,
});

const SENTENCE: Shape<Sentence> = list(v.lazy(choosePart), ITEMS_MAX);

function choosePart(part: unknown): Shape<Sentence[number]> {
  if (typeof part !== "object" || part === null) return TEXT;
  if ("step" in part) return MENTION;
  return "code" in part ? CODE : ACTOR;
}

const VALUE = v.object({
  code: TEXT,
  brief: TEXT,
  full: OPTIONAL_TEXT,
  id: NUMBER,
});

const NOTE = v.object({
  kind: v.picklist(["test", "assignment", "call", "parameters", "result"]),
  id: NUMBER,
  site: NUMBER,
  line: NUMBER,
  within: NUMBERS,
  parts: list(
    v.lazy((part) => typeof part === "string" ? TEXT : VALUE),
    SITES_MAX,
  ),
  remark: OPTIONAL_TEXT,
  distance: OPTIONAL_NUMBER,
  storesMessage: v.optional(v.literal(true)),
  isDispatch: v.optional(v.literal(true)),
});

const STATEMENT = v.object({
  site: NUMBER,
  line: NUMBER,
  column: NUMBER,
  endLine: NUMBER,
  endColumn: NUMBER,
});

const STEP_VALUES = v.object({
  step: NUMBER,
  node: TEXT,
  ran: NUMBERS,
  notes: list(NOTE, ITEMS_MAX),
  omittedCount: OPTIONAL_NUMBER,
});

const LINK = v.object({
  line: OPTIONAL_NUMBER,
  node: OPTIONAL_TEXT,
  step: OPTIONAL_NUMBER,
  sentence: SENTENCE,
  note: v.optional(NOTE),
  isDetail: v.optional(v.literal(true)),
});

const FOLLOW_UP = v.object({ text: SENTENCE, question: DEBUG_QUESTION });

export const DEBUG_REPLY: Shape<DebugReply> = v.object({
  statements: list(STATEMENT, SITES_MAX),
  steps: list(STEP_VALUES, ITEMS_MAX),
  answer: v.optional(v.object({
    title: SENTENCE,
    links: list(LINK, ITEMS_MAX),
    focus: NUMBER,
    followUps: list(FOLLOW_UP, ITEMS_MAX),
  })),
  notice: OPTIONAL_TEXT,
});
