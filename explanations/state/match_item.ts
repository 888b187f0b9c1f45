import { CUT, isContainer, isSameData, listParts } from "@/engine/world/to_json.ts";
import { readPart } from "./parts.ts";

/**
 * Finds an item of a collection in another state of that collection. The board and the story both
 * take an item without a match for one that a step has added or removed.
 *
 * @param identify returns the part by which an item of a list is recognized. Default: all of it.
 * @returns its key there, or undefined if it is missing. A trace keeps only the end of a long
 * collection, so an item that may just be out of sight keeps its key, at which `readPart` finds `CUT`.
 */
export function matchItem(
  key: string,
  own: object,
  other: unknown,
  identify: (item: unknown) => unknown = (item) => item,
): string | undefined {
  if (!Array.isArray(own)) return readPart(other, [key]) === undefined ? undefined : key;
  const identity = identify(readPart(own, [key]));
  const listEqual = (list: unknown): string[] =>
    listParts<unknown>(isContainer(list) ? list : [])
      .filter(([, item]) => isSameData(identify(item), identity)).map(([key]) => key);
  // Of equal items, the first matches the first.
  const match = listEqual(other).at(listEqual(own).indexOf(key));
  return match ?? (readPart(other, [key]) === CUT ? key : undefined);
}
