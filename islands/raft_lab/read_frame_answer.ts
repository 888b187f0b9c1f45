import { isListOf, isNumber, isObject, isText } from "@/lib/data_shapes.ts";
import { decodeActions, encodeActions } from "@/lib/raft_lab/timed_actions.ts";
import type { TimedAction } from "@/lib/scene/simulation.ts";
import type { RunAnswer } from "../run/protocol.ts";

/** Maximum number of handler calls. A run of the lab's maximum length has fewer. */
const CALLS_MAX = 60_000;
const EFFECTS_PER_CALL_MAX = 200;
/** Maximum length of the lists in a node's state: its votes and its log. */
const STATE_LIST_LENGTH_MAX = 1_000;
const ROLES: readonly unknown[] = ["follower", "candidate", "leader"];

/**
 * Reads a message from the frame in which somebody else's program runs. The program may have taken
 * over its worker, so every field is checked. Returns undefined if the message makes no sense.
 */
export function readFrameAnswer(data: unknown): RunAnswer | undefined {
  return isAnswer(data) ? data as unknown as RunAnswer : undefined;
}

function isAnswer(data: unknown): boolean {
  if (!isObject(data)) return false;
  if (data.kind === "ready") return true;
  if (!isNumber(data.id)) return false;
  switch (data.kind) {
    case "cluster":
      return isListOf(data.calls, isCall, CALLS_MAX);
    case "shortened":
      return isNumber(data.atMs) && areActions(data.actions);
    case "not gradable":
    case "ran out":
    case "our fault":
      return isText(data.reason);
    default:
      return false;
  }
}

function isCall(value: unknown): boolean {
  return isObject(value) && isListOf(value.effects, isEffect, EFFECTS_PER_CALL_MAX) &&
    isState(value.state) &&
    (value.threw === undefined || isText(value.threw));
}

function isEffect(value: unknown): boolean {
  if (!isObject(value)) return false;
  switch (value.kind) {
    case "send":
      return isText(value.to);
    case "setTimer":
      return isText(value.name) && isNumber(value.delayMs);
    case "clearTimer":
      return isText(value.name);
    case "apply":
      return isNumber(value.index);
    default:
      return false;
  }
}

/**
 * Checks the state of a node. Other fields than these five are refused: the state becomes the
 * fields of an object on the page, so they could replace its methods.
 */
function isState(value: unknown): boolean {
  if (!isObject(value) || Object.keys(value).length !== 5) return false;
  const { role, term, votes, log, commitIndex } = value;
  return ROLES.includes(role) && isNumber(term) && isNumber(commitIndex) &&
    isListOf(votes, () => true, STATE_LIST_LENGTH_MAX) &&
    isListOf(log, (entry) => isObject(entry) && isNumber(entry.term), STATE_LIST_LENGTH_MAX);
}

/** Checks a list of actions. It is valid if a link could contain it. */
function areActions(value: unknown): boolean {
  const isAction = (each: unknown) => isObject(each) && isObject(each.action);
  return isListOf(value, isAction, Infinity) &&
    decodeActions(encodeActions(value as readonly TimedAction[])) !== undefined;
}
