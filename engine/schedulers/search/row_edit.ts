/**
 * A step changes only a few words of a row. An edit lists these changes, and also how they change
 * the row's digest. A search can thus recognize a known state without building its row.
 *
 * The digest is a sum of pseudorandom terms (Zobrist hashing): one for each node's state, one for
 * the monitors' state, one for each message, and one for each use of a bound. It has 64 bits, in
 * two halves.
 */

/** Stands for a missing position or id. */
export const NONE = -1;

/** Offsets within the bounds section of a row. */
export const BOUND_OFFSET = {
  timeouts: 0,
  crashes: 1,
  duplicates: 2,
  commands: 3,
  count: 4,
} as const;

/** Changes to a row, except to the state of the monitors. */
export interface RowChanges {
  /** Index of the node that takes the step, and the ids of its states before and after it. */
  readonly node: number;
  readonly from: number;
  readonly to: number;
  /** Id of the message that leaves the network, or `NONE`. */
  readonly taken: number;
  /** Ids of the messages that enter it. */
  readonly sent: readonly number[];
  /** The bounds that the step uses: see `BOUND_OFFSET`. */
  readonly spent: readonly number[];
}

export interface RowEdit extends RowChanges {
  /** The amounts by which the halves of the digest change. */
  readonly low: number;
  readonly high: number;
}

/** Kinds of terms in a digest. */
export const TERM = { local: 1, monitors: 2, message: 3, bound: 4 } as const;

export function createRowEdit(changes: RowChanges): RowEdit {
  const { node, from, to, taken, sent, spent } = changes;
  const [low, high] = [sumTerms(changes, lowTerm), sumTerms(changes, highTerm)];
  return { node, from, to, taken, sent, spent, low, high };
}

function sumTerms({ from, to, taken, sent, spent }: RowChanges, term: typeof lowTerm): number {
  let sum = term(TERM.local, to) - term(TERM.local, from);
  if (taken !== NONE) sum -= term(TERM.message, taken);
  for (const id of sent) sum += term(TERM.message, id);
  for (const bound of spent) sum += term(TERM.bound, bound);
  return sum | 0;
}

export function lowTerm(kind: number, id: number): number {
  return finalizeHash(Math.imul(id, 0xcc9e2d51) + Math.imul(kind, 0x9e3779b9) | 0);
}

export function highTerm(kind: number, id: number): number {
  return finalizeHash(Math.imul(id, 0x1b873593) + Math.imul(kind, 0x27d4eb2f) | 0);
}

/** The finalizer of MurmurHash3: every bit of the result depends on every bit of the argument. */
export function finalizeHash(hash: number): number {
  let mixed = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return mixed ^ (mixed >>> 16);
}

/** Builds edited copies of rows, all in the same buffer. */
export class RowWriter {
  words = new Int32Array(256);
  readonly #boundsOffset: number;
  readonly #messagesOffset: number;

  constructor(boundsOffset: number) {
    this.#boundsOffset = boundsOffset;
    this.#messagesOffset = boundsOffset + BOUND_OFFSET.count;
  }

  /** Writes the edited row into `words`, and returns its length. */
  write(row: Int32Array, { node, to, taken, sent, spent }: RowChanges): number {
    const lengthMax = row.length + sent.length;
    if (lengthMax > this.words.length) this.words = new Int32Array(2 * lengthMax);
    const { words } = this;
    const messagesOffset = this.#messagesOffset;
    // For rows this short, loops are faster than the methods of typed arrays.
    let length = 0;
    for (; length < messagesOffset; length++) words[length] = row[length];
    for (let at = messagesOffset; at < row.length; at++) {
      if (row[at] === taken) taken = NONE;
      else words[length++] = row[at];
    }
    for (let index = 0; index < sent.length; index++) {
      let at = length++;
      for (; at > messagesOffset && words[at - 1] > sent[index]; at--) words[at] = words[at - 1];
      words[at] = sent[index];
    }
    if (node !== NONE) words[node] = to;
    for (let index = 0; index < spent.length; index++) {
      // A row holds the index of the next command, and what is left of every other bound.
      words[this.#boundsOffset + spent[index]] += spent[index] === BOUND_OFFSET.commands ? 1 : -1;
    }
    return length;
  }
}
