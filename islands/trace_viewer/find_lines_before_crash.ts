import type { TraceEffect } from "@/engine/types.ts";
import { toEngineName } from "@/explanations/engine_names.ts";

/**
 * Matches a call of a `context` method that has an effect, and its first argument if that is a
 * string literal.
 */
const CALL_PATTERN =
  /\bcontext\.(send|set_?[Tt]imer|clear_?[Tt]imer|save|write|sync|apply|reply|note)\(\s*(?:["'`]([^"'`]*)["'`])?/;

/**
 * Returns the lines of a step up to the crash that interrupted it. The engine runs the handler to
 * its end, and then discards the effects after the crash. So the last effect that happened shows
 * how far the node came. Returns no lines if no call in the program fits that effect.
 *
 * @param lines The lines that ran, ordered by their last execution.
 * @param effects The effects that happened before the crash.
 */
export function findLinesBeforeCrash(
  source: string,
  lines: readonly number[],
  effects: readonly TraceEffect[],
): readonly number[] {
  const sourceLines = source.split("\n");
  const calls = lines.flatMap((line, index) => {
    const call = CALL_PATTERN.exec(sourceLines[line - 1] ?? "");
    return call === null ? [] : [{ kind: toEngineName(call[1]), name: call[2], end: index + 1 }];
  });
  const lastEffect = effects.at(-1);
  if (lastEffect === undefined) return lines.slice(0, Math.max(0, (calls[0]?.end ?? 0) - 1));
  const isLikeLastEffect = ({ kind, name }: { kind: string; name?: string }) =>
    kind === lastEffect.kind && (kind === "send" || name === undefined || name === lastEffect.name);
  const matchingCalls = calls.filter(isLikeLastEffect);
  const effectCount =
    effects.filter((effect, index) =>
      isLikeLastEffect(effect) && !isRepetition(effect, effects[index - 1])
    ).length;
  return lines.slice(0, matchingCalls[Math.min(effectCount, matchingCalls.length) - 1]?.end ?? 0);
}

/** Returns whether a loop probably sent both messages, to different nodes. */
function isRepetition(effect: TraceEffect, previous: TraceEffect | undefined): boolean {
  return effect.kind === "send" && previous?.kind === "send" && effect.to !== previous.to &&
    Object(effect.payload).type === Object(previous.payload).type;
}
