/** The parts of a counterexample, with the size limits for a child process and for replays. */
import type { Action, DataTypes } from "@/engine/types.ts";
import { DATA, FINITE_NUMBER, number, text, wholeNumber } from "@/lib/shapes.ts";
import { TraceShapes } from "@/lib/trace_shapes.ts";

export const LIST_LENGTH_MAX = 50_000;
const SHORT_LIST_LENGTH_MAX = 1_000;

/** A name, or a message for learners. */
export const TEXT = text(20_000);
/** A step, a line or a count. */
export const STEP = wholeNumber(10_000_000);
export const PROGRAM = text(1_000_000);
const SEED = wholeNumber(0xffff_ffff);
const SAFE_NUMBER = number(-Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);

/** The lists that grow with a run. */
const LONG_LISTS = new Set([
  "counterexample.namedSteps",
  "counterexample.schedule",
  "counterexample.sentence",
  "counterexample.slice",
  "event.calls",
  "event.causes",
  "event.changes",
  "event.checkCalls",
  "event.effects",
  "event.prevented",
  "stalledNode.handlers.lines",
  "start.disk",
  "start.timers",
  "trace.events",
  "types.constants",
]);

export const TRACE_SHAPES = new TraceShapes({
  string: TEXT,
  integer: STEP,
  number: SAFE_NUMBER,
  data: DATA,
  listLengthMax: (path) => LONG_LISTS.has(path) ? LIST_LENGTH_MAX : SHORT_LIST_LENGTH_MAX,
  fields: {
    "action.command.body": DATA,
    "counterexample.program": PROGRAM,
    "counterexample.seed": SEED,
    "messageReference.digest": SAFE_NUMBER,
    // The number may come from the program's data, so it can be larger than any step.
    "sentencePart.step": wholeNumber(Number.MAX_SAFE_INTEGER),
    "start.timers.atMs": FINITE_NUMBER,
    "trace.seed": SEED,
  },
});

export const ACTION = TRACE_SHAPES.get<Action>("action");
export const DATA_TYPES = TRACE_SHAPES.get<DataTypes>("types");
