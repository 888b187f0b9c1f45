import { type Compare, sortItems, sortTypedItems } from "./sort_items.ts";

type List = Record<number, unknown> & { readonly length: number };
type Sort = (list: List, compare: Compare<unknown>) => List;

const TYPED_ARRAY_PROTOTYPE: Int8Array = Object.getPrototypeOf(Int8Array.prototype);
const ARRAY_LENGTH_MAX = 2 ** 32 - 1;

/**
 * Makes `sort` and `toSorted` the same on every platform. JavaScript leaves their result open if
 * the comparison contradicts itself, as `a > b` does, so Run and Submit could disagree. Must be
 * called before lockdown.
 */
export function replaceSorts(): void {
  const { reverse, sort, toReversed, toSorted, values } = TYPED_ARRAY_PROTOTYPE;
  const sortTypedArray: Sort = (list, compare) => {
    const items = sortTypedItems<unknown>([...values.call(list)], compare);
    items.forEach((item, index) => list[index] = item);
    return list;
  };
  Object.assign(Array.prototype, {
    sort: withComparison(Array.prototype.sort, sortArray),
    toSorted: withComparison(Array.prototype.toSorted, copyAndSortArray),
  });
  Object.assign(TYPED_ARRAY_PROTOTYPE, {
    sort: withComparison(sort, sortTypedArray),
    toSorted: withComparison(toSorted, (list, compare) => {
      // Unlike `slice`, `toReversed` makes a copy without calling the constructor of a subclass.
      return sortTypedArray(reverse.call(toReversed.call(list)), compare);
    }),
  });
}

/**
 * Returns a method that uses `sort` if it gets a comparison. All other calls have the same result
 * on every platform. A proxy has the name of the built-in, and does not reveal its source code.
 */
function withComparison(builtIn: (...values: never[]) => unknown, sort: Sort): unknown {
  return new Proxy(builtIn, {
    apply: (_, list, values) =>
      typeof values[0] === "function" && list !== undefined && list !== null
        ? sort(Object(list), values[0])
        : Reflect.apply(builtIn, list, values),
  });
}

/** Sorts an array or an object like it. Undefined items go to the end, followed by the holes. */
function sortArray(list: List, compare: Compare<unknown>): List {
  const length = readLength(list);
  if (length < 2) return list;
  const items: unknown[] = [];
  let undefinedCount = 0;
  for (let index = 0; index < length; index++) {
    const item = list[index];
    if (item !== undefined) items.push(item);
    else if (index in list) undefinedCount++;
  }
  sortItems(items, compare);
  let index = 0;
  for (; index < items.length; index++) list[index] = items[index];
  for (; undefinedCount > 0; undefinedCount--) list[index++] = undefined;
  while (index < length) delete list[index++];
  return list;
}

function copyAndSortArray(list: List, compare: Compare<unknown>): List {
  return sortArray(Array.prototype.toSpliced.call(list, 0, 0), compare);
}

function readLength(list: List): number {
  return Math.min(Math.trunc(list.length) || 0, ARRAY_LENGTH_MAX);
}
