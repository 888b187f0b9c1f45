import type { DeclaredWorld } from "../../declared_world.ts";
import type { Data } from "../../types.ts";
import { hashText } from "../../world/hash_text.ts";

const CODE_OF_0 = 48;
/** The hash of every value that says nothing about a message's purpose. */
const DATA = 6;

/**
 * Sorts messages and timers by purpose, whatever a program calls their fields. Ids and the values of
 * commands contain digits or are among the world's unusual texts, so any other text names a type.
 */
export class Shapes {
  readonly #hashes = new Map<string, number>([["", DATA]]);

  constructor({ values = {} }: DeclaredWorld) {
    for (const each of Object.values(values)) {
      for (const text of "stem" in each && each.unusual || []) this.#hashes.set(text, DATA);
    }
  }

  /**
   * Returns a number that messages with the same purpose share. It depends on a message's type,
   * which fields it has, its booleans, and which of its lists are empty. So a heartbeat differs from
   * an AppendEntries with entries, and a refusal from a success.
   */
  ofMessage(message: Data): number {
    if (Array.isArray(message)) return this.#hashValue(message[0]) + 1;
    if (typeof message !== "object" || message === null) return this.#hashValue(message);
    let hash = 0;
    for (const name in message) {
      const nameHash = this.#hashValue(name);
      if (nameHash === DATA) continue;
      const valueHash = this.#hashValue((message as Record<string, Data>)[name]);
      hash = (Math.imul(hash ^ nameHash, 31) + valueHash) | 0;
    }
    return hash;
  }

  /** Returns a number that timers share if their names differ only in an id at the end. */
  ofTimer(name: string): number {
    const digitIndex = findDigit(name);
    return this.#hashValue(digitIndex < 0 ? name : name.slice(0, digitIndex));
  }

  #hashValue(value: Data): number {
    if (typeof value === "string") {
      const known = this.#hashes.get(value);
      if (known !== undefined || findDigit(value) >= 0) return known ?? DATA;
      const hash = hashText(value) | 0;
      this.#hashes.set(value, hash);
      return hash;
    }
    if (Array.isArray(value)) return value.length === 0 ? 1 : 2;
    if (typeof value === "boolean") return value ? 3 : 4;
    return value === undefined || value === null ? 5 : DATA;
  }
}

/** Returns the index of the first digit, or -1. A regular expression is slow in the sandbox. */
function findDigit(text: string): number {
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code >= CODE_OF_0 && code <= CODE_OF_0 + 9) return index;
  }
  return -1;
}
