/** A search stores each action as one number. */

/** Kinds of steps, encoded in an action's number. */
export const STEP_KIND = {
  deliver: 0,
  fire: 1,
  crash: 2,
  restart: 3,
  command: 4,
  duplicate: 5,
} as const;

const KIND_BITS = 3;
const EFFECT_COUNT_BITS = 5;
/** Maximum number of effects before a crash inside a handler that fits into an action's number. */
export const ENCODED_EFFECTS_MAX = (1 << EFFECT_COUNT_BITS) - 2;

/**
 * Decodes an action: kind, number of effects before a crash (-1 for none), and a message, timer or
 * node.
 */
export function decodeAction(code: number): { kind: number; torn: number; argument: number } {
  return {
    kind: code & ((1 << KIND_BITS) - 1),
    torn: ((code >> KIND_BITS) & ((1 << EFFECT_COUNT_BITS) - 1)) - 1,
    argument: code >> (KIND_BITS + EFFECT_COUNT_BITS),
  };
}

export function encodeAction(kind: number, argument: number): number {
  return (argument << (KIND_BITS + EFFECT_COUNT_BITS)) | kind;
}

/** Returns the action with a crash inside its handler, after a number of effects. */
export function withCrashAfter(action: number, effectCount: number): number {
  return action | ((effectCount + 1) << KIND_BITS);
}
