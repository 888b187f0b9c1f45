/**
 * Stable sorts that compare the same items in the same order as V8 15, with which programs were
 * graded. A comparison that contradicts itself, such as `a > b ? 1 : -1`, thus has the same result
 * as there. For arrays, that is Timsort with Powersort's order of merges, as described in
 * https://github.com/python/cpython/blob/main/Objects/listsort.txt
 */

export type Compare<Item> = (one: Item, other: Item) => number;

/** Length from which the sort looks for runs: parts that are already in order. */
const FIND_RUNS_LENGTH_MIN = 16;
/** Length from which the sort merges runs. */
const MERGE_LENGTH_MIN = 64;
/** Number of successive items from one run for which a search is worth its cost. */
const GALLOP_LENGTH_MIN = 7;

/** A part of the items. `end` is exclusive. */
interface Run {
  start: number;
  end: number;
}

interface SortState<Item> {
  readonly items: Item[];
  readonly compare: Compare<Item>;
  /** Number of successive items from one run after which a merge starts to gallop. */
  gallopAfter: number;
}

/** Sorts the items of an array, in place. */
export function sortItems<Item>(items: Item[], compare: Compare<Item>): void {
  const { length } = items;
  if (length < FIND_RUNS_LENGTH_MIN) return insertItems(items, compare, { start: 0, end: length });
  const state = { items, compare, gallopAfter: GALLOP_LENGTH_MIN };
  const pending: (Run & { power: number })[] = [];
  const mergeAt = (index: number) => {
    const [right] = pending.splice(index + 1, 1);
    mergeRuns(state, { ...pending[index] }, { ...right });
    pending[index].end = right.end;
  };
  let averageLength = length;
  while (averageLength >= MERGE_LENGTH_MIN) averageLength /= 2;
  for (let start = 0, count = 0; start < length; count++) {
    const runLengthMin = Math.floor((count + 1) * averageLength) -
      Math.floor(count * averageLength);
    const sortedEnd = findRunEnd(state, start);
    const end = Math.max(sortedEnd, Math.min(start + runLengthMin, length));
    insertItems(items, compare, { start, end, sortedEnd });
    const power = start === 0 ? 0 : computePower(pending.at(-1)!, { start, end }, length);
    while (pending.length > 1 && pending.at(-1)!.power > power) mergeAt(pending.length - 2);
    pending.push({ start, end, power });
    start = end;
  }
  while (pending.length > 1) {
    const isLeftShorter = pending.length > 2 &&
      lengthOf(pending.at(-3)!) < lengthOf(pending.at(-1)!);
    mergeAt(pending.length - (isLeftShorter ? 3 : 2));
  }
}

/** Returns the items of a typed array in order, by a plain merge sort. */
export function sortTypedItems<Item>(items: Item[], compare: Compare<Item>): Item[] {
  if (items.length < 2) return items;
  const left = sortTypedItems(items.slice(0, items.length >> 1), compare);
  const right = sortTypedItems(items.slice(items.length >> 1), compare);
  let leftIndex = 0, rightIndex = 0;
  return items.map(() => {
    const isRightNext = leftIndex === left.length ||
      (rightIndex < right.length && +compare(left[leftIndex], right[rightIndex]) > 0);
    return isRightNext ? right[rightIndex++] : left[leftIndex++];
  });
}

function lengthOf({ start, end }: Run): number {
  return end - start;
}

/** Sorts a part by binary insertion. Its items before `sortedEnd` are in order. */
function insertItems<Item>(
  items: Item[],
  compare: Compare<Item>,
  { start, end, sortedEnd = start + 1 }: Run & { readonly sortedEnd?: number },
): void {
  for (let next = sortedEnd; next < end; next++) {
    const item = items[next];
    let low = start, high = next;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (+compare(item, items[middle]) < 0) high = middle;
      else low = middle + 1;
    }
    for (let index = next; index > low; index--) items[index] = items[index - 1];
    items[low] = item;
  }
}

/** Returns the end of the run that begins at `start`. Reverses the run if it descends. */
function findRunEnd<Item>({ items, compare }: SortState<Item>, start: number): number {
  if (start + 1 === items.length) return items.length;
  const descendsAt = (index: number) => +compare(items[index], items[index - 1]) < 0;
  const isDescending = descendsAt(start + 1);
  let end = start + 2;
  while (end < items.length && descendsAt(end) === isDescending) end++;
  for (let low = start, high = end - 1; isDescending && low < high; low++, high--) {
    [items[low], items[high]] = [items[high], items[low]];
  }
  return end;
}

/** Returns how often the array must be halved to separate the middles of two adjacent runs. */
function computePower(left: Run, right: Run, length: number): number {
  const findPart = ({ start, end }: Run, power: number) =>
    Math.floor((start + end) * 2 ** (power - 1) / length);
  let power = 1;
  while (findPart(left, power) === findPart(right, power)) power++;
  return power;
}

/**
 * Returns the first index of a run for which `isBefore` is false. Takes growing steps from one end
 * of the run, and then searches by halving.
 */
function gallop(run: Run, isFromStart: boolean, isBefore: (index: number) => boolean): number {
  let low = run.start, high = run.end;
  for (let offset = 0; offset < lengthOf(run); offset = 2 * offset + 1) {
    const index = isFromStart ? run.start + offset : run.end - 1 - offset;
    const isLow = isBefore(index);
    if (isLow) low = index + 1;
    else high = index;
    if (isLow !== isFromStart) break;
  }
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Merges two adjacent runs, except for the items at both ends that are already in place. */
function mergeRuns<Item>(state: SortState<Item>, left: Run, right: Run): void {
  const { items, compare } = state;
  left.start = gallop(left, true, (index) => !(+compare(items[right.start], items[index]) < 0));
  if (lengthOf(left) === 0) return;
  right.end = gallop(right, false, (index) => +compare(items[index], items[left.end - 1]) < 0);
  if (lengthOf(right) > 0) new Merge(state, left, right).run();
}

/** Merges two runs from their starts if the left one is not longer, otherwise from their ends. */
class Merge<Item> {
  readonly #state: SortState<Item>;
  /** A copy of both runs, and the parts of it that are not merged yet. */
  readonly #copy: Item[];
  readonly #left: Run;
  readonly #right: Run;
  readonly #isForward: boolean;
  /** The runs that have the first and the last item to be written, as `mergeRuns` has found. */
  readonly #opening: Run;
  readonly #closing: Run;
  #target: number;

  constructor(state: SortState<Item>, left: Run, right: Run) {
    this.#state = state;
    this.#copy = state.items.slice(left.start, right.end);
    this.#left = { start: 0, end: lengthOf(left) };
    this.#right = { start: lengthOf(left), end: this.#copy.length };
    this.#isForward = lengthOf(left) <= lengthOf(right);
    this.#opening = this.#isForward ? this.#right : this.#left;
    this.#closing = this.#isForward ? this.#left : this.#right;
    this.#target = this.#isForward ? left.start : right.end - 1;
  }

  run(): void {
    let isOpen = this.#take(this.#opening, 1);
    while (isOpen) isOpen = this.#takeSingleItems() && this.#takeByGalloping();
    this.#take(this.#opening, lengthOf(this.#opening));
    this.#take(this.#closing, lengthOf(this.#closing));
  }

  /** Writes the next items of a run. Returns whether the rest still needs comparisons. */
  #take(run: Run, count: number): boolean {
    const { items } = this.#state;
    for (let taken = 0; taken < count; taken++) {
      if (this.#isForward) items[this.#target++] = this.#copy[run.start++];
      else items[this.#target--] = this.#copy[--run.end];
    }
    return lengthOf(this.#opening) > 0 && lengthOf(this.#closing) > 1;
  }

  #nextOf(run: Run): number {
    return this.#isForward ? run.start : run.end - 1;
  }

  #isInverted(leftIndex: number, rightIndex: number): boolean {
    const { compare } = this.#state;
    return +compare(this.#copy[rightIndex], this.#copy[leftIndex]) < 0;
  }

  #takeSingleItems(): boolean {
    let previous: Run | undefined;
    for (let streak = 0; streak < this.#state.gallopAfter;) {
      const isInverted = this.#isInverted(this.#nextOf(this.#left), this.#nextOf(this.#right));
      const run = isInverted ? this.#opening : this.#closing;
      if (!this.#take(run, 1)) return false;
      streak = run === previous ? streak + 1 : 1;
      previous = run;
    }
    return true;
  }

  #takeByGalloping(): boolean {
    const state = this.#state, left = this.#left, right = this.#right;
    state.gallopAfter++;
    for (let isWorthIt = true; isWorthIt;) {
      state.gallopAfter = Math.max(1, state.gallopAfter - 1);
      const leftCount = this.#count(left, (index) => !this.#isInverted(index, this.#nextOf(right)));
      if (!this.#take(left, leftCount) || !this.#take(right, 1)) return false;
      const rightCount = this.#count(right, (index) => this.#isInverted(this.#nextOf(left), index));
      if (!this.#take(right, rightCount) || !this.#take(left, 1)) return false;
      isWorthIt = Math.max(leftCount, rightCount) >= GALLOP_LENGTH_MIN;
    }
    state.gallopAfter++;
    return true;
  }

  /** Returns how many items of a run are written before the next one of the other run. */
  #count(run: Run, isBefore: (index: number) => boolean): number {
    const index = gallop(run, this.#isForward, isBefore);
    return this.#isForward ? index - run.start : run.end - index;
  }
}
