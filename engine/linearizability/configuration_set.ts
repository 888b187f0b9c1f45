const CAPACITY_MIN = 1 << 4;
const ALL_BITS = 0xffff_ffff;

/**
 * Remembers the configurations that a search has tried. A configuration is the set of operations
 * ordered so far, and the resulting state. This is Lowe's memoization: two orders of the same
 * operations that lead to the same state have the same future.
 *
 * Operations are numbered by invocation, so the ordered ones are nearly always a prefix: only the
 * words of the bit set that are neither full nor empty are stored. Compares whole configurations,
 * not digests.
 */
export class ConfigurationSet {
  readonly #completedBits: Uint32Array;
  readonly #pendingBits: Uint32Array;
  readonly #completedCount: number;
  readonly #stateIds = new Map<string, number>();
  #operationsHash = 0;
  /**
   * Hash table with open addressing. Each slot contains the start of a configuration in the arena,
   * plus one. 0 means that the slot is empty.
   */
  #slots = new Uint32Array(CAPACITY_MIN);
  #hashes = new Int32Array(CAPACITY_MIN);
  #count = 0;
  /** All configurations, one after the other, as `#write` stores them. */
  #arena = new Uint32Array(CAPACITY_MIN * 8);
  #arenaEnd = 0;

  constructor(completedCount: number, pendingCount: number) {
    this.#completedCount = completedCount;
    this.#completedBits = new Uint32Array((completedCount + 31) >> 5);
    this.#pendingBits = new Uint32Array((pendingCount + 31) >> 5);
  }

  /**
   * Returns true if the current order contains the operation with this number. Pending operations
   * have the highest numbers.
   */
  has(operation: number): boolean {
    const isPending = operation >= this.#completedCount;
    const words = isPending ? this.#pendingBits : this.#completedBits;
    const bit = isPending ? operation - this.#completedCount : operation;
    return (words[bit >> 5] >>> (bit & 31) & 1) === 1;
  }

  /** Adds an operation to the current order, or removes it if it is there. */
  toggle(operation: number): void {
    const isPending = operation >= this.#completedCount;
    const words = isPending ? this.#pendingBits : this.#completedBits;
    const bit = isPending ? operation - this.#completedCount : operation;
    words[bit >> 5] ^= 1 << (bit & 31);
    this.#operationsHash ^= mixBits(operation + 1);
  }

  /**
   * Adds the configuration of the current order and this state. Returns false if the set contains
   * it already.
   */
  add(stateKey: string): boolean {
    let stateId = this.#stateIds.get(stateKey);
    if (stateId === undefined) this.#stateIds.set(stateKey, stateId = this.#stateIds.size);
    const hash = this.#operationsHash ^ mixBits(~stateId);
    const start = this.#arenaEnd;
    this.#write(stateId);
    let slot = hash & (this.#slots.length - 1);
    for (; this.#slots[slot] !== 0; slot = (slot + 1) & (this.#slots.length - 1)) {
      if (this.#hashes[slot] === hash && this.#isSameConfiguration(this.#slots[slot] - 1, start)) {
        this.#arenaEnd = start;
        return false;
      }
    }
    this.#slots[slot] = start + 1;
    this.#hashes[slot] = hash;
    if (++this.#count * 2 > this.#slots.length) this.#grow();
    return true;
  }

  /**
   * Appends a configuration to the arena, as words: length, state, pending operations, index of the
   * first stored word, and the stored words of the bit set.
   */
  #write(stateId: number): void {
    const words = this.#completedBits;
    let firstIndex = 0;
    while (firstIndex < words.length && words[firstIndex] === ALL_BITS) firstIndex++;
    let lastIndex = words.length - 1;
    while (lastIndex >= firstIndex && words[lastIndex] === 0) lastIndex--;
    const length = 3 + this.#pendingBits.length + lastIndex - firstIndex + 1;
    if (this.#arenaEnd + length > this.#arena.length) {
      const larger = new Uint32Array(2 * (this.#arena.length + length));
      larger.set(this.#arena);
      this.#arena = larger;
    }
    const arena = this.#arena;
    let offset = this.#arenaEnd;
    arena[offset++] = length;
    arena[offset++] = stateId;
    arena[offset++] = firstIndex;
    for (let index = 0; index < this.#pendingBits.length; index++) {
      arena[offset++] = this.#pendingBits[index];
    }
    for (let index = firstIndex; index <= lastIndex; index++) arena[offset++] = words[index];
    this.#arenaEnd = offset;
  }

  #isSameConfiguration(one: number, other: number): boolean {
    const arena = this.#arena;
    const length = arena[one];
    for (let index = 0; index < length; index++) {
      if (arena[one + index] !== arena[other + index]) return false;
    }
    return true;
  }

  #grow(): void {
    const slots = new Uint32Array(2 * this.#slots.length);
    const hashes = new Int32Array(slots.length);
    for (let oldSlot = 0; oldSlot < this.#slots.length; oldSlot++) {
      if (this.#slots[oldSlot] === 0) continue;
      let slot = this.#hashes[oldSlot] & (slots.length - 1);
      while (slots[slot] !== 0) slot = (slot + 1) & (slots.length - 1);
      slots[slot] = this.#slots[oldSlot];
      hashes[slot] = this.#hashes[oldSlot];
    }
    this.#slots = slots;
    this.#hashes = hashes;
  }
}

function mixBits(number: number): number {
  let mixed = Math.imul(number ^ (number >>> 16), 0x21f0_aaad);
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0x735a_2d97);
  return mixed ^ (mixed >>> 15);
}
