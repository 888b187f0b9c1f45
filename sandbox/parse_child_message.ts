import type {
  Action,
  CheckResult,
  Counterexample,
  SentencePart,
  TraceEvent,
} from "@/engine/types.ts";
import { WARNING_LENGTH_MAX, WARNINGS_MAX } from "@/engine/world/guest.ts";
import { STAGE_COUNT_MAX } from "@/lib/stages/stage.ts";
import { readDebugReply } from "./debug_readers.ts";
import type { ChildMessage } from "./protocol.ts";
import {
  choiceReader,
  integerReader,
  jsonReader,
  listReader,
  nullableReader,
  numberReader,
  objectReader,
  optionalField,
  readDataTypes,
  type Reader,
  recordReader,
  textReader,
} from "./shapes.ts";

/** Maximum length of names of checks, plans, nodes, timers, keys and clients. */
const ANSWER_NAME_LENGTH_MAX = 20_000;
/** Maximum length of messages for learners, including those of exceptions. */
const TEXT_LENGTH_MAX = 20_000;
const LIST_LENGTH_MAX = 50_000;
const DEPTH_MAX = 250;
const STEP_NUMBER_MAX = 10_000_000;
const UINT32_MAX = 0xffff_ffff;

const readName = textReader(ANSWER_NAME_LENGTH_MAX);
const readStep = integerReader(0, STEP_NUMBER_MAX);
const readAtMs = numberReader(-Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);
const readData = jsonReader(DEPTH_MAX);
const readFlag = choiceReader(true, false);
const readIds = listReader(readName, 1_000);
const tornField = optionalField(readStep);
const trueField = optionalField(choiceReader(true));
const typesField = optionalField(readDataTypes);

const readMessage = objectReader({
  from: readName,
  to: readName,
  ordinal: readStep,
  digest: readAtMs,
});
const readCommand = objectReader({ id: readName, client: readName, body: readData });

/** For each kind of action, the reader that checks its fields. */
const ACTION_READERS: Readonly<Record<Action["kind"], Reader<object>>> = {
  deliver: objectReader({ kind: readName, message: readMessage, atMs: readAtMs, torn: tornField }),
  drop: objectReader({ kind: readName, message: readMessage, atMs: readAtMs, torn: tornField }),
  duplicate: objectReader({
    kind: readName,
    message: readMessage,
    atMs: readAtMs,
    torn: tornField,
  }),
  fire: objectReader({
    kind: readName,
    node: readName,
    timer: readName,
    atMs: readAtMs,
    torn: tornField,
  }),
  command: objectReader({
    kind: readName,
    node: readName,
    command: readCommand,
    atMs: readAtMs,
    torn: tornField,
  }),
  crash: objectReader({
    kind: readName,
    node: readName,
    losesUnsynced: optionalField(readFlag),
    atMs: readAtMs,
  }),
  restart: objectReader({ kind: readName, node: readName, atMs: readAtMs, torn: tornField }),
  pause: objectReader({ kind: readName, node: readName, atMs: readAtMs }),
  resume: objectReader({ kind: readName, node: readName, atMs: readAtMs }),
  cut: objectReader({ kind: readName, from: readIds, to: readIds, atMs: readAtMs }),
  heal: objectReader({ kind: readName, from: readIds, to: readIds, atMs: readAtMs }),
  skew: objectReader({ kind: readName, node: readName, byMs: readAtMs, atMs: readAtMs }),
  settle: objectReader({ kind: readName, forMs: readAtMs, atMs: readAtMs }),
};

const readActionKind = choiceReader(...Object.keys(ACTION_READERS) as Action["kind"][]);

export const readAction: Reader<Action> = (value, path) => {
  const kind = readActionKind((value as Action | null)?.kind, `${path}.kind`);
  return ACTION_READERS[kind](value, path) as Action;
};

const readEffect = objectReader({
  kind: readName,
  message: optionalField(nullableReader(readName)),
  to: optionalField(readName),
  name: optionalField(textReader(TEXT_LENGTH_MAX)),
  payload: optionalField(readData),
  types: typesField,
});

const VALUE_FIELDS = { payload: readData, types: typesField };
const valueField = optionalField(objectReader(VALUE_FIELDS));

const readCall = objectReader({
  name: readName,
  object: optionalField(readStep),
  arguments: listReader(objectReader({ ...VALUE_FIELDS, changedTo: valueField }), 1_000),
  result: valueField,
  threw: optionalField(textReader(TEXT_LENGTH_MAX)),
  count: optionalField(readStep),
});

const readEvent = objectReader({
  step: readStep,
  timeMs: readAtMs,
  node: nullableReader(readName),
  kind: choiceReader(...Object.keys(ACTION_READERS) as Action["kind"][], "start"),
  causes: listReader(readStep, LIST_LENGTH_MAX),
  from: optionalField(readName),
  message: optionalField(textReader(TEXT_LENGTH_MAX)),
  payload: optionalField(readData),
  types: typesField,
  fieldTypes: typesField,
  effects: listReader(readEffect, LIST_LENGTH_MAX),
  changes: listReader(
    objectReader({
      path: textReader(TEXT_LENGTH_MAX),
      keys: optionalField(readIds),
      before: readData,
      after: readData,
      isRemoved: trueField,
    }),
    LIST_LENGTH_MAX,
  ),
  threw: optionalField(textReader(TEXT_LENGTH_MAX)),
  torn: optionalField(readFlag),
  prevented: optionalField(listReader(readEffect, LIST_LENGTH_MAX)),
  keepsCache: optionalField(choiceReader(true)),
  calls: optionalField(listReader(readCall, LIST_LENGTH_MAX)),
  checkCalls: optionalField(listReader(readCall, LIST_LENGTH_MAX)),
}) as Reader<TraceEvent>;

const readOperation = objectReader({
  node: readName,
  label: textReader(TEXT_LENGTH_MAX),
  calledStep: readStep,
  answeredStep: optionalField(readStep),
  retryStep: optionalField(readStep),
  isCulprit: optionalField(choiceReader(true)),
});

const readPosition = objectReader({ line: readStep, column: optionalField(readStep) });

const readWords = textReader(TEXT_LENGTH_MAX);
const readStepMention = objectReader({
  // The number may come from the program's data, so it can be larger than any step.
  step: integerReader(0, Number.MAX_SAFE_INTEGER),
  text: readWords,
  before: optionalField(readWords),
  after: optionalField(readWords),
});
const readNodeMention = objectReader({
  node: readName,
  isQuoted: optionalField(choiceReader(true)),
});

const readSentencePart: Reader<SentencePart> = (value, path) => {
  if (typeof value === "string") return readWords(value, path);
  return ("step" in Object(value) ? readStepMention : readNodeMention)(value, path);
};

const readNamedCount = objectReader({ name: readName, count: readStep });
const TALLY_FIELDS = { count: readStep, payload: readData, types: typesField, areEqual: trueField };

const readExchange = objectReader({
  from: readName,
  to: readIds,
  ...TALLY_FIELDS,
  varying: optionalField(readNamedCount),
  sentStep: readStep,
  arrivalStep: optionalField(readStep),
  arrivalCount: readStep,
  answers: listReader(objectReader(TALLY_FIELDS), 1_000),
  silence: optionalField(choiceReader("to the end", "on arrival")),
});

const readLoss = objectReader({
  from: readName,
  to: readName,
  payload: readData,
  types: typesField,
  sentStep: readStep,
  lostStep: readStep,
  earlierCount: readStep,
  laterCount: readStep,
});

const readProvidedCode = objectReader({
  field: optionalField(readName),
  isData: trueField,
  isShared: trueField,
  isLibrary: trueField,
  timers: optionalField(readIds),
  keys: optionalField(readIds),
  types: optionalField(readIds),
  peer: optionalField(readName),
  staysDown: trueField,
});

const readFirstNaN = objectReader({
  step: readStep,
  node: readName,
  place: choiceReader("field", "message", "disk", "answer", "result"),
  path: readWords,
});

const readOutput = objectReader({
  lines: listReader(
    objectReader({ step: optionalField(readStep), node: optionalField(readName), text: readWords }),
    1_000,
  ),
  gapAt: optionalField(readStep),
});

const readStall = objectReader({
  lastStep: readStep,
  endMs: readAtMs,
  repeats: listReader(
    objectReader({
      node: readName,
      kind: choiceReader("deliver", "fire", "command"),
      from: optionalField(readName),
      payload: readData,
      step: readStep,
      count: readStep,
      sends: listReader(objectReader({ to: readName, payload: readData }), 1_000),
    }),
    1_000,
  ),
  nodes: listReader(
    objectReader({
      node: readName,
      restartStep: optionalField(readStep),
      lastStep: optionalField(readStep),
      fields: readData,
      fieldTypes: typesField,
      timers: listReader(objectReader({ name: readName, inMs: readAtMs }), 1_000),
      idleTimer: optionalField(readNamedCount),
      handlers: listReader(
        objectReader({ step: readStep, lines: listReader(readStep, LIST_LENGTH_MAX) }),
        1_000,
      ),
    }),
    1_000,
  ),
  fromStep: optionalField(readStep),
  requestStep: optionalField(readStep),
  harmStep: optionalField(readStep),
  stuckSteps: optionalField(listReader(readStep, 1_000)),
  underlyingCheck: optionalField(readName),
  exchanges: optionalField(listReader(readExchange, 1_000)),
  losses: optionalField(listReader(readLoss, 1_000)),
});

const readStart = listReader(
  objectReader({
    node: readName,
    fields: readData,
    fieldTypes: typesField,
    timers: listReader(
      objectReader({ name: readName, atMs: numberReader(-Number.MAX_VALUE, Number.MAX_VALUE) }),
      LIST_LENGTH_MAX,
    ),
    disk: optionalField(listReader(readEffect, LIST_LENGTH_MAX)),
  }),
  1_000,
) as Reader<NonNullable<Counterexample["start"]>>;

const readCounterexample = objectReader({
  check: readName,
  plan: readName,
  seed: integerReader(0, UINT32_MAX),
  schedule: listReader(readAction, LIST_LENGTH_MAX),
  program: textReader(1_000_000),
  trace: objectReader({
    version: choiceReader(1),
    slug: readName,
    seed: integerReader(0, UINT32_MAX),
    nodes: readIds,
    roles: optionalField(recordReader(readName)),
    hasLog: optionalField(choiceReader(true)),
    provided: optionalField(recordReader(readProvidedCode)),
    events: listReader(readEvent, LIST_LENGTH_MAX),
  }),
  culprit: readStep,
  slice: listReader(readStep, LIST_LENGTH_MAX),
  doomedFrom: optionalField(readStep),
  isDoomProved: optionalField(choiceReader(true)),
  label: optionalField(textReader(TEXT_LENGTH_MAX)),
  sentence: optionalField(listReader(readSentencePart, LIST_LENGTH_MAX)),
  namedSteps: optionalField(listReader(readStep, LIST_LENGTH_MAX)),
  position: optionalField(readPosition),
  exception: optionalField(objectReader({ node: readName, text: textReader(TEXT_LENGTH_MAX) })),
  stall: optionalField(readStall),
  operations: optionalField(listReader(readOperation, 1_000)),
  firstNaN: optionalField(readFirstNaN),
  start: optionalField(readStart),
  output: optionalField(readOutput),
}) as Reader<Counterexample>;

const readCheck = objectReader({
  name: readName,
  promise: textReader(TEXT_LENGTH_MAX),
  verdict: choiceReader("passed", "failed", "ran out", "not run"),
  message: textReader(TEXT_LENGTH_MAX),
  counterexample: nullableReader(readCounterexample),
  isTooLongToShow: optionalField(choiceReader(true)),
  coverage: textReader(TEXT_LENGTH_MAX),
  position: optionalField(readPosition),
}) as Reader<CheckResult>;

const readJudgment = objectReader({
  name: readName,
  promise: textReader(TEXT_LENGTH_MAX),
  failedAt: optionalField(readStep),
  message: textReader(TEXT_LENGTH_MAX),
});

const readReplay = objectReader({
  counterexample: readCounterexample,
  judgements: listReader(readJudgment, 1_000),
  lines: listReader(listReader(readStep, LIST_LENGTH_MAX), LIST_LENGTH_MAX),
  logs: optionalField(
    listReader(listReader(listReader(readData, LIST_LENGTH_MAX), LIST_LENGTH_MAX), LIST_LENGTH_MAX),
  ),
  start: readStart,
  isCut: readFlag,
});

const readNonce = textReader(100);
const readCount = integerReader(0, Number.MAX_SAFE_INTEGER);
const readMilliseconds = numberReader(0, 1e9);
const readReason = textReader(TEXT_LENGTH_MAX);

const ANSWER_READERS = {
  accepted: objectReader({ nonce: readNonce, kind: choiceReader("accepted") }),
  check: objectReader({
    nonce: readNonce,
    kind: choiceReader("check"),
    check: readCheck,
    cpuMs: optionalField(readMilliseconds),
  }),
  slow: objectReader({ nonce: readNonce, kind: choiceReader("slow") }),
  stopped: objectReader({ nonce: readNonce, kind: choiceReader("stopped") }),
  done: objectReader({
    nonce: readNonce,
    kind: choiceReader("done"),
    verdict: choiceReader("passed", "failed", "ran out"),
    score: integerReader(0, 100),
    doesBasicWork: optionalField(choiceReader(true, false)),
    checks: listReader(readCheck, 1_000),
    warnings: optionalField(
      listReader(
        objectReader({ line: readStep, text: textReader(WARNING_LENGTH_MAX) }),
        WARNINGS_MAX,
      ),
    ),
    stats: objectReader({ schedules: readCount, events: readCount, states: readCount }),
    cpuMs: readMilliseconds,
    times: objectReader({
      prepare: readMilliseconds,
      run: readMilliseconds,
      shrink: readMilliseconds,
    }),
  }),
  played: objectReader({
    nonce: readNonce,
    kind: choiceReader("played"),
    played: nullableReader(readReplay),
    choices: nullableReader(listReader(readAction, LIST_LENGTH_MAX)),
  }),
  debugged: objectReader({
    nonce: readNonce,
    kind: choiceReader("debugged"),
    reply: nullableReader(readDebugReply),
  }),
  signature: objectReader({
    nonce: readNonce,
    kind: choiceReader("signature"),
    failures: listReader(objectReader({ script: readName, check: readName }), LIST_LENGTH_MAX),
  }),
  stage: objectReader({
    nonce: readNonce,
    kind: choiceReader("stage"),
    stage: integerReader(1, STAGE_COUNT_MAX + 1),
  }),
  "not gradable": objectReader({
    nonce: readNonce,
    kind: choiceReader("not gradable"),
    reason: readReason,
    position: optionalField(readPosition),
  }),
  "our fault": objectReader({
    nonce: readNonce,
    kind: choiceReader("our fault"),
    reason: readReason,
  }),
} satisfies { [Kind in ChildMessage["kind"]]: Reader<Extract<ChildMessage, { kind: Kind }>> };

/**
 * Parses one line from a child process, if it contains the nonce. The process may be compromised,
 * so only fields of the expected shape are passed on.
 *
 * @throws ShapeError if a line with the nonce has another shape.
 */
export function parseChildMessage(line: string, expected: string): ChildMessage | undefined {
  // Skip parsing: a malicious program may write a lot of output.
  if (!line.includes(expected)) return undefined;
  let value: ChildMessage | null;
  try {
    value = JSON.parse(line);
  } catch {
    return undefined;
  }
  if (value?.nonce !== expected) return undefined;
  const kind = choiceReader(...Object.keys(ANSWER_READERS) as ChildMessage["kind"][])(
    value.kind,
    "kind",
  );
  return ANSWER_READERS[kind](value, "");
}
