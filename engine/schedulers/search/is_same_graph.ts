import { ForeignObject } from "../../world/foreign.ts";
import { ObjectNumbers } from "./object_numbers.ts";

/**
 * Returns true if two values are equal in shape, classes, aliases, order and values. That is much
 * faster than comparing the results of `encodeGraph`. An object of a program in another language
 * equals only itself.
 */
export function isSameGraph(one: unknown, other: unknown): boolean {
  return new Comparison().isSame(one, other);
}

class Comparison {
  readonly #ones = new ObjectNumbers();
  readonly #others = new ObjectNumbers();

  isSame(one: unknown, other: unknown): boolean {
    if (typeof one !== "object" || one === null) return Object.is(one, other);
    if (typeof other !== "object" || other === null) return false;
    const number = this.#ones.visit(one);
    if (number !== this.#others.visit(other)) return false;
    return number >= 0 || one === other || this.#hasSameParts(one, other);
  }

  #hasSameParts(one: object, other: object): boolean {
    if (Array.isArray(one)) return Array.isArray(other) && this.#hasSameItems(one, other);
    if (Object.getPrototypeOf(one) !== Object.getPrototypeOf(other)) return false;
    if (one instanceof Map || one instanceof Set) {
      return this.#hasSameEntries(one, other as typeof one);
    }
    if (one instanceof ForeignObject) return false;
    return this.#hasSameItems(Object.keys(one), Object.keys(other)) &&
      this.#hasSameItems(Object.values(one), Object.values(other));
  }

  #hasSameItems(ones: readonly unknown[], others: readonly unknown[]): boolean {
    if (ones.length !== others.length) return false;
    for (let index = 0; index < ones.length; index++) {
      if (!this.isSame(ones[index], others[index])) return false;
    }
    return true;
  }

  #hasSameEntries<Collection extends Map<unknown, unknown> | Set<unknown>>(
    one: Collection,
    other: Collection,
  ): boolean {
    if (one.size !== other.size) return false;
    return one.size === 0 || this.#hasSameItems(listEntries(one), listEntries(other));
  }
}

/** Returns keys and values alternately. In a Set, both are the same. */
function listEntries(collection: Map<unknown, unknown> | Set<unknown>): unknown[] {
  const parts: unknown[] = [];
  collection.forEach((value: unknown, key: unknown) => parts.push(key, value));
  return parts;
}
