import * as v from "valibot";
import { FINITE_NUMBER, list } from "@/lib/shapes.ts";
import { decodeActions, encodeActions } from "@/lib/raft_lab/timed_actions.ts";
import type { TimedAction } from "@/lib/scene/simulation.ts";
import type { RunAnswer } from "../run/protocol.ts";

/** Maximum number of handler calls. A run of the lab's maximum length has fewer. */
const CALLS_MAX = 60_000;
const EFFECTS_PER_CALL_MAX = 200;
/** Maximum length of the lists in a node's state: its votes and its log. */
const STATE_LIST_LENGTH_MAX = 1_000;

const EFFECT = v.variant("kind", [
  v.object({ kind: v.literal("send"), to: v.string() }),
  v.object({ kind: v.literal("setTimer"), name: v.string(), delayMs: FINITE_NUMBER }),
  v.object({ kind: v.literal("clearTimer"), name: v.string() }),
  v.object({ kind: v.literal("apply"), index: FINITE_NUMBER }),
]);

/** It becomes the fields of an object on the page, so other fields could replace its methods. */
const STATE = v.strictObject({
  role: v.picklist(["follower", "candidate", "leader"]),
  term: FINITE_NUMBER,
  votes: list(v.unknown(), STATE_LIST_LENGTH_MAX),
  log: list(v.object({ term: FINITE_NUMBER }), STATE_LIST_LENGTH_MAX),
  commitIndex: FINITE_NUMBER,
});

const CALL = v.object({
  effects: list(EFFECT, EFFECTS_PER_CALL_MAX),
  state: STATE,
  threw: v.optional(v.string()),
});

/** A list of actions is valid if a link could contain it. */
const ACTIONS = v.pipe(
  v.array(v.looseObject({ action: v.looseObject({}) })),
  v.check((actions) =>
    decodeActions(encodeActions(actions as unknown as TimedAction[])) !== undefined
  ),
);

const ANSWER = v.variant("kind", [
  v.object({ kind: v.literal("ready") }),
  v.object({ kind: v.literal("cluster"), id: FINITE_NUMBER, calls: list(CALL, CALLS_MAX) }),
  v.object({
    kind: v.literal("shortened"),
    id: FINITE_NUMBER,
    atMs: FINITE_NUMBER,
    actions: ACTIONS,
  }),
  v.object({
    kind: v.picklist(["not gradable", "ran out", "our fault"]),
    id: FINITE_NUMBER,
    reason: v.string(),
  }),
]);

/**
 * Reads a message from the frame in which somebody else's program runs. The program may have taken
 * over its worker, so every field is checked. Returns undefined if the message makes no sense.
 */
export function readFrameAnswer(data: unknown): RunAnswer | undefined {
  return v.is(ANSWER, data) ? data as RunAnswer : undefined;
}
