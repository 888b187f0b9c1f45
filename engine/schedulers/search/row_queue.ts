/** Number of words in a block of the queue, unless a row needs more. */
const BLOCK_WORDS = 1 << 13;
/** Number of words before each row: its length, and the index of its state. */
const HEADER_WORDS = 2;

/** A part of the queue. Its rows are between `head` and `tail`. */
interface Block {
  readonly words: Int32Array;
  head: number;
  tail: number;
  next: Block | undefined;
}

/**
 * A queue of integer rows in typed arrays, which take less memory than objects. It reuses its
 * blocks, and never moves a row.
 */
export class RowQueue {
  size = 0;
  /** Maximum memory used so far, in bytes. */
  bytes = 0;
  readonly #spareBlocks: Block[] = [];
  #first = this.#takeBlock(0);
  #last = this.#first;
  /** For each row length, an array that `pop` reuses. */
  readonly #reusedRows: Int32Array[] = [];

  push(index: number, row: Int32Array, length: number): void {
    if (this.#last.tail + HEADER_WORDS + length > this.#last.words.length) {
      this.#last = this.#last.next = this.#takeBlock(HEADER_WORDS + length);
    }
    const { words, tail } = this.#last;
    words[tail] = length;
    words[tail + 1] = index;
    for (let at = 0; at < length; at++) words[tail + HEADER_WORDS + at] = row[at];
    this.#last.tail += HEADER_WORDS + length;
    this.size++;
  }

  /** Returns the oldest row, as a copy that is valid until the next call. */
  pop(): { index: number; row: Int32Array } {
    if (this.#first.head === this.#first.tail) {
      this.#spareBlocks.push(this.#first);
      this.#first = this.#first.next!;
    }
    const { words, head } = this.#first;
    const length = words[head];
    const row = this.#reusedRows[length] ??= new Int32Array(length);
    for (let at = 0; at < length; at++) row[at] = words[head + HEADER_WORDS + at];
    this.#first.head += HEADER_WORDS + length;
    this.size--;
    return { index: words[head + 1], row };
  }

  #takeBlock(wordsMin: number): Block {
    let words = wordsMin <= BLOCK_WORDS ? this.#spareBlocks.pop()?.words : undefined;
    if (words === undefined) {
      words = new Int32Array(Math.max(BLOCK_WORDS, wordsMin));
      this.bytes += words.byteLength;
    }
    return { words, head: 0, tail: 0, next: undefined };
  }
}
