/** Number of words in a block of the queue, unless a row needs more. */
const BLOCK_WORDS = 1 << 13;
/** Number of words before each row: its length, and both halves of its digest. */
const HEADER_WORDS = 3;
/** Follows the last row of a full block, in place of a length. */
const END_OF_BLOCK = -1;

/**
 * A queue of integer rows in typed arrays, which take less memory than objects. It reuses its
 * blocks, and never moves a row.
 */
export class RowQueue {
  size = 0;
  /** Maximum memory used so far, in bytes. */
  bytes = 0;
  /** Digest of the row that `pop` has returned last. */
  low = 0;
  high = 0;
  readonly #spareBlocks: Int32Array[] = [];
  /** The blocks after the first one, oldest first. */
  readonly #laterBlocks: Int32Array[] = [];
  #first = this.#takeBlock(0);
  #last = this.#first;
  /** Positions of the oldest row in the first block, and of the free space in the last one. */
  #head = 0;
  #tail = 0;
  /** For each row length, an array that `pop` reuses. */
  readonly #reusedRows: Int32Array[] = [];

  push(row: Int32Array, length: number, digest: Int32Array): void {
    if (this.#tail + HEADER_WORDS + length >= this.#last.length) this.#addBlock(length);
    const words = this.#last;
    const tail = this.#tail;
    words[tail] = length;
    words[tail + 1] = digest[0];
    words[tail + 2] = digest[1];
    for (let at = 0; at < length; at++) words[tail + HEADER_WORDS + at] = row[at];
    this.#tail += HEADER_WORDS + length;
    this.size++;
  }

  /** Returns the oldest row, as a copy that is valid until the next call. */
  pop(): Int32Array {
    if (this.#first[this.#head] === END_OF_BLOCK) this.#dropBlock();
    const words = this.#first;
    const head = this.#head;
    const length = words[head];
    this.low = words[head + 1];
    this.high = words[head + 2];
    const row = this.#reusedRows[length] ??= new Int32Array(length);
    for (let at = 0; at < length; at++) row[at] = words[head + HEADER_WORDS + at];
    this.#head += HEADER_WORDS + length;
    this.size--;
    return row;
  }

  #addBlock(length: number): void {
    this.#last[this.#tail] = END_OF_BLOCK;
    this.#last = this.#takeBlock(HEADER_WORDS + length + 1);
    this.#laterBlocks.push(this.#last);
    this.#tail = 0;
  }

  #dropBlock(): void {
    this.#spareBlocks.push(this.#first);
    this.#first = this.#laterBlocks.shift()!;
    this.#head = 0;
  }

  #takeBlock(wordsMin: number): Int32Array {
    const spare = wordsMin <= BLOCK_WORDS ? this.#spareBlocks.pop() : undefined;
    if (spare !== undefined) return spare;
    const words = new Int32Array(Math.max(BLOCK_WORDS, wordsMin));
    this.bytes += words.byteLength;
    return words;
  }
}
