import {
  findNextStop,
  isInTextOf,
  isStep,
  type LearnerStop,
  type Stop,
  type StopId,
  trackAt,
} from "./path.ts";

/** The stop that "Continue" leads to. */
export interface NextStop extends LearnerStop {
  /** Says that the path turns here: into a new part or track, or back to an earlier stop. */
  readonly turn?: string;
}

/** Returns the stop that "Continue" leads to after the current one, and how the path turns there. */
export function planNextStop(
  stops: readonly LearnerStop[],
  currentId?: StopId,
): NextStop | undefined {
  const next = findNextStop(stops, currentId);
  return next && { ...next, turn: describeTurn(stops, next, currentId) };
}

export function hasBegun(stops: readonly LearnerStop[]): boolean {
  return stops.some(({ isDone, workedAt }) => isDone || workedAt !== undefined);
}

/** Lists the titles of a track's parts, in order. */
export function listParts(stops: readonly Stop[], trackId: string | undefined): string[] {
  return [...new Set(stops.filter(({ track }) => track === trackId).map(({ part }) => part!))];
}

function describeTurn(
  stops: readonly LearnerStop[],
  next: LearnerStop,
  currentId?: StopId,
): string | undefined {
  if (isInTextOf(next, currentId)) return "Still open on this page";
  if (currentId === undefined && next.workedAt !== undefined) return "Back to your program";
  const current = stops.find(({ id }) => id === currentId);
  if (current === undefined || current.track !== next.track) {
    return stops.find(({ track }) => track === trackAt(next))?.trackTitle;
  }
  const wasSkipped = stops.slice(stops.indexOf(next), stops.indexOf(current) + 1)
    .some((stop) => stop.isDone && isStep(stop));
  if (wasSkipped) return "Still open from earlier";
  const firstOfPart = stops.find(({ track, part }) => track === next.track && part === next.part);
  if (next !== firstOfPart) return undefined;
  return `Part ${listParts(stops, next.track).indexOf(next.part!) + 1} begins: ${next.part}`;
}
