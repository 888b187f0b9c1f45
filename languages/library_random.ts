import { Random } from "@/engine/world/random.ts";

/** The multiples of the golden ratio spread evenly between 0 and 1. */
const REPETITION_STEP = 0.6180339887498949;

/**
 * Passes the engine's random numbers on to a language's library, such as `Math.random`. In a search,
 * these numbers are all the same. A loop that draws until it gets another one must end, so each
 * repetition moves on by a step.
 */
export class LibraryRandom {
  /** The number that the running handler has drawn last, or -1. */
  #lastDraw = -1;
  #repetitionCount = 0;

  /** Call it before each handler, so that no handler's numbers depend on an earlier one. */
  reset(): void {
    this.#lastDraw = -1;
  }

  draw(random: () => number): number {
    const number = random();
    this.#repetitionCount = number === this.#lastDraw ? this.#repetitionCount + 1 : 0;
    this.#lastDraw = number;
    return (number + this.#repetitionCount * REPETITION_STEP) % 1;
  }
}

/** Returns repeatable numbers for an instance that is not a node, such as a monitor's. */
export function createOwnRandom(): () => number {
  let random: Random | undefined;
  return () => (random ??= new Random(0, "instance")).unit();
}
