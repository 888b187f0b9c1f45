import type { Data } from "@/engine/types.ts";
import { encode } from "@/engine/world/encode.ts";
import { mirrors } from "@/engine/world/foreign.ts";
import type { Signature } from "./load_program.ts";

/** Number of bits of an argument's id. Two ids and a flag make a small integer. */
const ID_BITS = 14;
/** The table has 2^15 places, and a new answer replaces the one in its place. */
const PLACE_BITS = 15;
/** Maximum length of an argument's encoding. Larger arguments rarely occur twice. */
const TEXT_LENGTH_MAX = 200;
const OBJECTS_MAX = 1_024;
const NO_ID = -1;

/** Returns whether a function takes two values, and gives an answer that the checks read. */
export function isComparison({ parameters, result }: Signature): boolean {
  return parameters.length === 2 && result.kind === "plain";
}

/**
 * Remembers how a program without variables compares values that Python cannot change, such as
 * tuples. Its answer can depend only on them, and the checks of a clock ask it a million times.
 */
export class KnownAnswers {
  /** By an argument's encoding. */
  readonly #ids = new Map<string, number>();
  readonly #idsByObject = new Map<object, number>();
  readonly #keys = new Int32Array(2 ** PLACE_BITS).fill(NO_ID);
  readonly #answers = new Array<unknown>(2 ** PLACE_BITS).fill(null);
  /** False after the first argument that can change. The others then have the same type. */
  #isUseful = true;

  /** Returns the known answer for these arguments, or that of `call`. */
  get(one: unknown, other: unknown, call: () => unknown): unknown {
    if (!this.#isUseful) return call();
    if (this.#ids.size > 2 ** ID_BITS - 2) this.#clear();
    const first = this.#identify(one);
    const second = this.#identify(other);
    if (first === NO_ID || second === NO_ID) return call();
    // `is` can tell one object from two equal ones.
    const key = (first << ID_BITS | second) << 1 | Number(one === other);
    const place = Math.imul(key, 0x9e3779b1) >>> 32 - PLACE_BITS;
    if (this.#keys[place] === key) return this.#answers[place];
    const answer = call();
    this.#isUseful = !mirrors.get(one as object) && !mirrors.get(other as object);
    if (typeof answer !== "object") {
      this.#keys[place] = key;
      this.#answers[place] = answer;
    }
    return answer;
  }

  #identify(value: unknown): number {
    if (typeof value !== "object" || value === null) return NO_ID;
    let id = this.#idsByObject.get(value);
    if (id !== undefined) return id;
    const text = encode(value as Data);
    id = text.length > TEXT_LENGTH_MAX ? NO_ID : this.#ids.get(text);
    if (id === undefined) this.#ids.set(text, id = this.#ids.size);
    if (this.#idsByObject.size >= OBJECTS_MAX) this.#idsByObject.clear();
    this.#idsByObject.set(value, id);
    return id;
  }

  #clear(): void {
    this.#ids.clear();
    this.#idsByObject.clear();
    this.#keys.fill(NO_ID);
  }
}
