/** Maximum number of objects for which scanning a list is faster than hashing. */
const SCANNED_MAX = 100;

/**
 * Numbers the objects of a graph in the order of their visits, to find aliases. Most graphs are
 * small and new, and adding a new object to a Map takes six times as long as scanning a short list.
 */
export class ObjectNumbers {
  readonly #first: object[] = [];
  #others: Map<object, number> | undefined;

  get size(): number {
    return this.#first.length + (this.#others?.size ?? 0);
  }

  /** Returns the number of a known object. For a new one, gives it the next number and returns -1. */
  visit(object: object): number {
    const index = this.#first.indexOf(object);
    if (index >= 0) return index;
    if (this.#first.length < SCANNED_MAX) {
      this.#first.push(object);
      return -1;
    }
    const number = (this.#others ??= new Map()).get(object) ?? -1;
    if (number < 0) this.#others.set(object, this.size);
    return number;
  }
}
