import { xoroshiro128plusFromState } from "pure-rand/generator/xoroshiro128plus";
import { hashText } from "./hash_text.ts";

const UINT32_RANGE = 0x1_0000_0000;

/**
 * The engine's only source of random numbers: xoroshiro128+ (Blackman and Vigna, 2018, by
 * pure-rand), seeded through splitmix32 so that neighboring seeds give unrelated streams.
 */
export class Random {
  readonly #generator: { next(): number };

  /** The same seed and stream name give the same numbers on every platform. */
  constructor(seed: number, stream = "") {
    const start = (seed ^ hashText(stream)) >>> 0;
    const drawWord = (number: number): number => splitmix((start + number * 0x9e3779b9) >>> 0) | 0;
    const words = [drawWord(1), drawWord(2), drawWord(3), drawWord(4)];
    // An all-zero state would never change.
    if (words.every((word): boolean => word === 0)) words[0] = 1;
    this.#generator = xoroshiro128plusFromState(words);
  }

  /** Returns an integer from 0 to 2^32 - 1. */
  uint32(): number {
    return this.#generator.next() >>> 0;
  }

  /**
   * Returns a number in [0, 1) with 32 random bits. That is enough for delays and probabilities, at
   * half the cost of 53 bits.
   */
  unit(): number {
    return this.uint32() / UINT32_RANGE;
  }

  /** Returns an integer from `min` to `max`, both included. */
  between(min: number, max: number): number {
    return min + Math.floor(this.unit() * (max - min + 1));
  }

  /** Returns true with the given probability. Draws no number if the result is certain. */
  chance(probability: number): boolean {
    return probability > 0 && (probability >= 1 || this.unit() < probability);
  }

  /** Returns a random item. */
  pick<Item>(items: readonly Item[]): Item {
    if (items.length === 0) throw new RangeError("Cannot pick from an empty list");
    return items[this.between(0, items.length - 1)];
  }

  /** Returns a copy in random order (Fisher and Yates). */
  shuffle<Item>(items: readonly Item[]): Item[] {
    const shuffled = [...items];
    for (let last = shuffled.length - 1; last > 0; last--) {
      const other = this.between(0, last);
      [shuffled[last], shuffled[other]] = [shuffled[other], shuffled[last]];
    }
    return shuffled;
  }
}

/**
 * Derives the seed for a run from its plan's name and its index. Similar inputs give unrelated
 * seeds.
 */
export function deriveSeed(seed: number, name: string, index: number): number {
  return splitmix((splitmix((seed ^ hashText(name)) >>> 0) + index) >>> 0);
}

function splitmix(state: number): number {
  let mixed = Math.imul(state ^ (state >>> 16), 0x21f0aaad);
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97);
  return (mixed ^ (mixed >>> 15)) >>> 0;
}
