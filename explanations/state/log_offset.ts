/** Finds the field that tells how many entries a snapshot has replaced. */
import { CUT, UNDEFINED_TEXT } from "@/engine/world/to_json.ts";
import { isRecord } from "./format_briefly.ts";
import { isWholeNumber, type LogEvidence } from "./log_evidence.ts";
import { DEPTH_MAX, groupParts, type Path, readPath } from "./log_layout.ts";

export interface OffsetField {
  readonly path: Path;
  /** Its value before the first snapshot: 1 if it is the index of the first entry. */
  readonly zero: number;
}

/** What one state of a running node tells about its offset. */
export interface OffsetClue {
  readonly step: number;
  readonly fields: unknown;
  /** The offset that gives the entries the indices at which they are sent and applied. */
  readonly expected?: number;
  /** Number of places by which the entries have moved to the front since the previous clue. */
  readonly shift?: number;
  readonly isEmpty: boolean;
  /** The highest index that the node has ever applied. */
  readonly appliedIndex: number;
}

interface Rating {
  /** Undefined stands for a log that never loses its front. */
  readonly field?: OffsetField;
  readonly offsets: readonly (number | undefined)[];
  /** True if no entry ever changes its index. */
  readonly isSteady: boolean;
  /** Number of states whose entries are not at their expected indices. */
  readonly misfitCount: number;
  /** Number of states whose empty log does not begin where a snapshot ends. */
  readonly doubtCount: number;
}

/**
 * Returns the fields that can be the offset. They agree in all states. Returns none if the log needs
 * no offset, and undefined if that is unsure.
 *
 * A wrong program stores and sends entries at wrong indices. So only a run with a snapshot must fit the
 * indices in its messages, and only if no compaction has given the offset away.
 */
export function findOffsetFields(
  clues: readonly OffsetClue[],
  evidence: LogEvidence,
  logPath: Path,
): OffsetField[] | undefined {
  const plain = rate(undefined, clues, evidence);
  const ratings = listCandidates(clues, logPath)
    .map((field) => rate(field, clues, evidence))
    .filter(({ isSteady, misfitCount }) => isSteady && (misfitCount === 0 || !plain.isSteady))
    .filter(({ offsets }) => isPossible(offsets, clues, evidence))
    .sort(compareRatings);
  const [best] = ratings;
  if (best === undefined || plain.isSteady && compareRatings(plain, best) < 0) {
    const hasSnapshot = evidence.snapshotIndices.size > 0 || plain.doubtCount > 0;
    return plain.isSteady && (plain.misfitCount === 0 || !hasSnapshot) ? [] : undefined;
  }
  const ties = ratings.filter((rating) => compareRatings(rating, best) === 0);
  const agrees = ({ offsets }: Rating) =>
    offsets.every((offset, place) =>
      (offset ?? best.offsets[place]) === (best.offsets[place] ?? offset)
    );
  return ties.every(agrees) ? ties.map(({ field }) => field!) : undefined;
}

/**
 * Returns undefined if the fields do not tell the offset.
 *
 * @param isRecorded true for a state of the run, in which a field is missing only until it changes.
 */
export function readOffset(
  fields: unknown,
  { path, zero }: OffsetField,
  isRecorded: boolean,
): number | undefined {
  let value = fields;
  for (const key of path) {
    value = readPath(value, [key]);
    if (value === null || value === UNDEFINED_TEXT) return 0;
    if (value === undefined) return isRecorded ? 0 : undefined;
    // A long list has lost its placeholder.
    if (typeof value === "string" && value.startsWith(CUT)) return undefined;
  }
  return isWholeNumber(value) ? value - zero : undefined;
}

/** Lists the whole numbers in the fields, and in the placeholder that a log may begin with. */
function listCandidates(clues: readonly OffsetClue[], logPath: Path): OffsetField[] {
  const allFields = clues.map(({ fields }) => fields);
  const headPath = [...logPath, "0"];
  const heads = allFields.map((fields) => readPath(fields, headPath));
  const groups = [
    ...groupParts(allFields, DEPTH_MAX, (value) => isRecord(value) || isShortTuple(value)),
    ...groupParts(heads, 1, (value) => isRecord(value) || isShortTuple(value))
      .map(([path, values]) => [[...headPath, ...path], values] as const),
  ];
  return groups.filter(([, values]) => [...values].some(isWholeNumber)).flatMap(([path]) => {
    const first = readPath(allFields[0], path);
    return (isWholeNumber(first) ? [first] : [0, 1]).map((zero) => ({ path, zero }));
  });
}

function isShortTuple(value: unknown): boolean {
  return Array.isArray(value) && value.length <= DEPTH_MAX && value.some(isWholeNumber);
}

function rate(
  field: OffsetField | undefined,
  clues: readonly OffsetClue[],
  { snapshotIndices }: LogEvidence,
): Rating {
  const offsets = clues.map(({ fields }) => field ? readOffset(fields, field, true) : 0);
  const rating = { field, offsets, isSteady: true, misfitCount: 0, doubtCount: 0 };
  for (const [place, { expected, shift, isEmpty, appliedIndex }] of clues.entries()) {
    const [before, offset] = [offsets[place - 1], offsets[place]];
    if (offset === undefined) continue;
    if (shift !== undefined && before !== undefined && offset - before !== shift) {
      rating.isSteady = false;
    }
    if (expected !== undefined && expected !== offset) rating.misfitCount++;
    const isInstalled = offset > appliedIndex && snapshotIndices.has(offset);
    if (isEmpty && offset !== appliedIndex && !isInstalled) rating.doubtCount++;
  }
  return rating;
}

/** A snapshot includes only committed entries. A field that stays at zero tells nothing. */
function isPossible(
  offsets: Rating["offsets"],
  clues: readonly OffsetClue[],
  { committedIndices }: LogEvidence,
): boolean {
  return offsets.some((offset = 0) => offset > 0) &&
    offsets.every((offset = 0, place) =>
      offset >= 0 && offset <= committedIndices[clues[place].step]
    );
}

function compareRatings(one: Rating, other: Rating): number {
  return one.misfitCount - other.misfitCount || one.doubtCount - other.doubtCount;
}
