import * as v from "valibot";
import type { Counterexample, InitialNodeState, SourcePosition } from "@/engine/types.ts";
import { WARNING_LENGTH_MAX, WARNINGS_MAX } from "@/engine/world/guest.ts";
import { DATA, list, number, type Shape, text, wholeNumber } from "@/lib/shapes.ts";
import { STAGE_COUNT_MAX } from "@/lib/stages/stage.ts";
import { DEBUG_REPLY } from "./debug_shapes.ts";
import { parseShape } from "./parse_shape.ts";
import type { ChildMessage } from "./protocol.ts";
import { ACTION, LIST_LENGTH_MAX, STEP, TEXT, TRACE_SHAPES } from "./trace_limits.ts";

const COUNTEREXAMPLE = TRACE_SHAPES.get<Counterexample>("counterexample");
const POSITION = TRACE_SHAPES.get<SourcePosition>("position");

const CHECK = v.object({
  name: TEXT,
  promise: TEXT,
  verdict: v.picklist(["passed", "failed", "ran out", "not run"]),
  message: TEXT,
  counterexample: v.nullable(COUNTEREXAMPLE),
  isTooLongToShow: v.optional(v.literal(true)),
  isUnreached: v.optional(v.literal(true)),
  isBackstop: v.optional(v.literal(true)),
  coverage: TEXT,
  position: v.optional(POSITION),
});

const JUDGMENT = v.object({
  name: TEXT,
  promise: TEXT,
  failedAt: v.optional(STEP),
  message: TEXT,
});

const REPLAY = v.object({
  counterexample: COUNTEREXAMPLE,
  judgements: list(JUDGMENT, 1_000),
  lines: list(list(STEP, LIST_LENGTH_MAX), LIST_LENGTH_MAX),
  logs: v.optional(
    list(list(list(DATA, LIST_LENGTH_MAX), LIST_LENGTH_MAX), LIST_LENGTH_MAX),
  ),
  start: TRACE_SHAPES.get<InitialNodeState[]>("start"),
  isCut: v.boolean(),
});

const NONCE = text(100);
const COUNT = wholeNumber(Number.MAX_SAFE_INTEGER);
const MILLISECONDS = number(0, 1e9);

const MESSAGES = {
  accepted: v.object({ nonce: NONCE, kind: v.literal("accepted") }),
  check: v.object({
    nonce: NONCE,
    kind: v.literal("check"),
    check: CHECK,
    cpuMs: v.optional(MILLISECONDS),
  }),
  plan: v.object({ nonce: NONCE, kind: v.literal("plan"), checksCpuMs: MILLISECONDS }),
  done: v.object({
    nonce: NONCE,
    kind: v.literal("done"),
    verdict: v.picklist(["passed", "failed", "ran out"]),
    score: wholeNumber(100),
    doesBasicWork: v.optional(v.boolean()),
    checks: list(CHECK, 1_000),
    warnings: v.optional(
      list(
        v.object({ line: STEP, text: text(WARNING_LENGTH_MAX) }),
        WARNINGS_MAX,
      ),
    ),
    stats: v.object({ schedules: COUNT, events: COUNT, states: COUNT }),
    cpuMs: MILLISECONDS,
    times: v.object({
      prepare: MILLISECONDS,
      run: MILLISECONDS,
      shrink: MILLISECONDS,
    }),
  }),
  played: v.object({
    nonce: NONCE,
    kind: v.literal("played"),
    played: v.nullable(REPLAY),
    choices: v.nullable(list(ACTION, LIST_LENGTH_MAX)),
  }),
  debugged: v.object({
    nonce: NONCE,
    kind: v.literal("debugged"),
    reply: v.nullable(DEBUG_REPLY),
  }),
  signature: v.object({
    nonce: NONCE,
    kind: v.literal("signature"),
    failures: list(v.object({ script: TEXT, check: TEXT }), LIST_LENGTH_MAX),
  }),
  stage: v.object({
    nonce: NONCE,
    kind: v.literal("stage"),
    stage: wholeNumber(STAGE_COUNT_MAX + 1, 1),
  }),
  "not gradable": v.object({
    nonce: NONCE,
    kind: v.literal("not gradable"),
    reason: TEXT,
    position: v.optional(POSITION),
  }),
  "ran out": v.object({
    nonce: NONCE,
    kind: v.literal("ran out"),
    limit: v.picklist(["fuel", "depth", "memory", "output"]),
    reason: TEXT,
    position: v.optional(POSITION),
  }),
  "our fault": v.object({
    nonce: NONCE,
    kind: v.literal("our fault"),
    reason: TEXT,
  }),
} satisfies { [Kind in ChildMessage["kind"]]: Shape<Extract<ChildMessage, { kind: Kind }>> };

const MESSAGE: Shape<ChildMessage> = v.variant("kind", Object.values(MESSAGES));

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
  return parseShape(MESSAGE, value);
}
