import { decodeMoves, encodeMoves } from "../scene/moves.ts";
import type { SceneAction, TimedAction } from "../scene/simulation.ts";

/**
 * Maximum number of actions in a link. Anybody can edit a link, and more would keep the browser
 * busy.
 */
export const LAB_ACTIONS_MAX = 300;
/** Maximum duration of a run in a link, in virtual time. */
export const LAB_RUN_MS_MAX = 100_000;

/**
 * Encodes actions for the URL: `240x1.300c12` means that the first server crashes after 240 ms, and
 * that the link between the first two is cut after 300 ms.
 */
export function encodeActions(actions: readonly TimedAction[]): string {
  return actions.flatMap(({ atMs, action }) => {
    const word = encodeAction(action);
    return word === "" ? [] : [`${atMs}${word}`];
  }).join(".");
}

function encodeAction(action: SceneAction): string {
  if (action.kind === "rate") return `k${action.node + 1}-${Math.round(action.rate * 100)}`;
  if (action.kind === "loss") return `n${Math.round(action.share * 100)}`;
  // The lab has no controls for these actions, so links do not contain them.
  if (action.kind === "skew" || action.kind === "slow") return "";
  return encodeMoves([action]);
}

/** Decodes the output of `encodeActions`. Returns undefined if it is invalid or too long. */
export function decodeActions(text: string): TimedAction[] | undefined {
  const actions: TimedAction[] = [];
  for (const word of text === "" ? [] : text.split(".")) {
    const [, time, rest] = word.match(/^(\d{1,6})([a-z].*)$/) ?? [];
    const action = rest === undefined ? undefined : decodeAction(rest);
    const atMs = Number(time);
    const isInOrder = atMs >= (actions.at(-1)?.atMs ?? 0) && atMs <= LAB_RUN_MS_MAX;
    if (action === undefined || !isInOrder || actions.length === LAB_ACTIONS_MAX) return undefined;
    actions.push({ atMs, action });
  }
  return actions;
}

function decodeAction(word: string): SceneAction | undefined {
  const [, node, percent] = word.match(/^k([1-9])-([1-9]\d{1,2})$/) ?? [];
  if (node !== undefined) {
    return { kind: "rate", node: Number(node) - 1, rate: Number(percent) / 100 };
  }
  const [, share] = word.match(/^n(\d{1,2})$/) ?? [];
  if (share !== undefined) return { kind: "loss", share: Number(share) / 100 };
  return decodeMoves(word)?.[0];
}
