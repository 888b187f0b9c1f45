/** Maximum number of states, as a share of the slots. With that many, the table grows. */
const LOAD_FACTOR_MAX = 0.5;
const SLOTS_MIN = 1 << 10;
/** A state's record has both halves of its digest, its predecessor, and the action between them. */
const RECORD_WORDS = 4;

/**
 * The set of states that a search has seen, as 64-bit digests. Each state also has its predecessor
 * and the action between them, which is enough to reconstruct the path. That takes 24 to 48 bytes
 * per state. Two different states with the same digest would be treated as one. For a million
 * states, the probability of that is below 1 in 30 million.
 */
export class StateTable {
  /**
   * An open-addressing table, with small slots so that it fits into the processor's cache. A slot's
   * low bits have the index of a state plus one, or 0 if it is empty. The other bits are copied from
   * the digest, so a lookup rarely reads the record of another state.
   */
  #slots = new Int32Array(SLOTS_MIN);
  #records = new Int32Array(RECORD_WORDS * LOAD_FACTOR_MAX * SLOTS_MIN);
  #count = 0;

  get size(): number {
    return this.#count;
  }

  /** Current size of the table in bytes. */
  get bytes(): number {
    return this.#slots.byteLength + this.#records.byteLength;
  }

  /**
   * Adds a state by its digest: two signed 32-bit integers.
   *
   * @returns the state's index, starting at 0. If the state was known, returns `-(index + 1)`.
   */
  add(low: number, high: number, parent: number, action: number): number {
    const slots = this.#slots;
    const records = this.#records;
    const mask = slots.length - 1;
    let slot = low & mask;
    for (; slots[slot] !== 0; slot = (slot + 1) & mask) {
      if (((slots[slot] ^ low) & ~mask) !== 0) continue;
      const known = (slots[slot] & mask) - 1;
      const at = RECORD_WORDS * known;
      if (records[at] === low && records[at + 1] === high) return -(known + 1);
    }
    const index = this.#count++;
    const at = RECORD_WORDS * index;
    slots[slot] = (low & ~mask) | (index + 1);
    records[at] = low;
    records[at + 1] = high;
    records[at + 2] = parent;
    records[at + 3] = action;
    if (at + RECORD_WORDS === records.length) this.#grow();
    return index;
  }

  /** Returns the actions that lead from the first state to this one. */
  pathTo(index: number): number[] {
    const records = this.#records;
    const path: number[] = [];
    for (let at = RECORD_WORDS * index; records[at + 2] >= 0; at = RECORD_WORDS * records[at + 2]) {
      path.push(records[at + 3]);
    }
    return path.reverse();
  }

  #grow(): void {
    const records = new Int32Array(2 * this.#records.length);
    records.set(this.#records);
    this.#records = records;
    const slots = this.#slots = new Int32Array(2 * this.#slots.length);
    const mask = slots.length - 1;
    for (let index = 0; index < this.#count; index++) {
      const low = records[RECORD_WORDS * index];
      let slot = low & mask;
      while (slots[slot] !== 0) slot = (slot + 1) & mask;
      slots[slot] = (low & ~mask) | (index + 1);
    }
  }
}
