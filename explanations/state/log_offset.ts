/** Finds the field that tells how many entries a snapshot has replaced. */
import { CUT, UNDEFINED_TEXT } from "@/engine/world/to_json.ts";
import { isRecord } from "@/lib/is_record.ts";
import { isWholeNumber, type LogEvidence } from "./log_evidence.ts";
import { DEPTH_MAX, groupParts } from "./log_layout.ts";
import { type Path, readPart } from "./parts.ts";

export interface OffsetField {
  readonly path: Path;
  /** Its value before the first snapshot: 1 if it is the index of the first entry. */
  readonly zero: number;
}

/** What one state of a node tells about its offset. */
export interface OffsetClue {
  readonly step: number;
  readonly fields: unknown;
  /** The offset that gives the entries the indices at which they are sent and applied. */
  readonly expected?: number;
  /** Number of places by which the entries have moved to the front since the previous clue. */
  readonly shift?: number;
  /** True if the first entry goes, although the node has applied some and gets none in its place. */
  readonly losesFront: boolean;
  /** True if entries that have just arrived are in descending order. */
  readonly isReversed: boolean;
  /** True if the node applies a command that is in its log neither before nor after the step. */
  readonly dropsApplied: boolean;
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
  /** Number of states whose log lacks applied entries, or is empty where no snapshot ends. */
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
  placeholderPath: Path | undefined,
): OffsetField[] | undefined {
  if (clues.some(({ isReversed }) => isReversed)) return undefined;
  const plain = rate(undefined, clues, evidence);
  const ratings = listCandidates(clues, placeholderPath)
    .map((field) => rate(field, clues, evidence))
    .filter(({ isSteady, misfitCount }) => isSteady && (misfitCount === 0 || !plain.isSteady))
    .filter(({ offsets }) => isPossible(offsets, clues, evidence))
    .filter((rating) => !plain.isSteady || isBetter(rating, plain, evidence))
    .sort(compareRatings);
  const [best] = ratings;
  if (best === undefined) {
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
    value = readPart(value, [key]);
    if (value === null || value === UNDEFINED_TEXT) return 0;
    if (value === undefined) return isRecorded ? 0 : undefined;
    // A long list has lost its placeholder.
    if (typeof value === "string" && value.startsWith(CUT)) return undefined;
  }
  return isWholeNumber(value) ? value - zero : undefined;
}

/** Lists the whole numbers in the fields, and in the placeholder that a log may begin with. */
function listCandidates(clues: readonly OffsetClue[], placeholderPath?: Path): OffsetField[] {
  const allFields = clues.map(({ fields }) => fields);
  const groups = groupParts(allFields, DEPTH_MAX, isRecordOrTuple);
  if (placeholderPath !== undefined) {
    const placeholders = allFields.map((fields) => readPart(fields, placeholderPath));
    for (const [path, values] of groupParts(placeholders, 1, isRecordOrTuple)) {
      groups.push([[...placeholderPath, ...path], values]);
    }
  }
  return groups.filter(([, values]) => [...values].some(isWholeNumber)).flatMap(([path]) => {
    const first = clues[0].step === 0 ? readPart(allFields[0], path) : undefined;
    return (isWholeNumber(first) ? [first] : [0, 1]).map((zero) => ({ path, zero }));
  });
}

function isRecordOrTuple(value: unknown): boolean {
  return isRecord(value) ||
    Array.isArray(value) && value.length <= DEPTH_MAX && value.some(isWholeNumber);
}

function rate(
  field: OffsetField | undefined,
  clues: readonly OffsetClue[],
  { snapshotIndices }: LogEvidence,
): Rating {
  const offsets: (number | undefined)[] = [];
  const rating = { field, offsets, isSteady: true, misfitCount: 0, doubtCount: 0 };
  for (const clue of clues) {
    const { fields, expected, shift, isEmpty, appliedIndex, dropsApplied, losesFront } = clue;
    const before = offsets.at(-1);
    const offset = field ? readOffset(fields, field, true) : 0;
    offsets.push(offset);
    if (offset === undefined) continue;
    const movesWrongly = shift !== undefined && before !== undefined && offset - before !== shift;
    if (movesWrongly || (losesFront && offset === before)) return { ...rating, isSteady: false };
    if (expected !== undefined && expected !== offset) rating.misfitCount++;
    const isInstalled = offset > appliedIndex && snapshotIndices.has(offset);
    const isAdrift = isEmpty && offset !== appliedIndex && !isInstalled;
    if (isAdrift || dropsApplied && offset === 0) rating.doubtCount++;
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

/** If a node has only installed a snapshot, its empty log fits with and without an offset. */
function isBetter(rating: Rating, plain: Rating, { snapshotIndices }: LogEvidence): boolean {
  const order = compareRatings(rating, plain);
  return order < 0 || order === 0 && rating.offsets.some((offset) => snapshotIndices.has(offset!));
}

function compareRatings(one: Rating, other: Rating): number {
  return one.misfitCount - other.misfitCount || one.doubtCount - other.doubtCount;
}
