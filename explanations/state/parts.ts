/** Reads and compares the parts of a trace's data. */
import { CUT, isContainer, readCutCount } from "@/engine/world/to_json.ts";

/** The keys that lead to a part. An item of a list has its true index, even if the list is cut. */
export type Path = readonly string[];

/** Returns undefined if there is no such part, and `CUT` if the trace has left it out. */
export function readPart(data: unknown, path: Path): unknown {
  return path.reduce(readKey, data);
}

function readKey(container: unknown, key: string): unknown {
  if (container === CUT) return CUT;
  if (!isContainer(container)) return undefined;
  if (!Array.isArray(container)) {
    if (Object.hasOwn(container, key)) return Object(container)[key];
    return Object.hasOwn(container, CUT) ? CUT : undefined;
  }
  const cutCount = readCutCount(container[0]);
  if (Number(key) < cutCount) return CUT;
  return container[cutCount === 0 ? Number(key) : Number(key) - cutCount + 1];
}

export function startsWith(path: Path, start: Path): boolean {
  return start.every((key, place) => key === path[place]);
}

/** Returns the different keys of some containers, in the order of their first appearance. */
export function listAllKeys(containers: readonly unknown[]): string[] {
  const keys = containers.flatMap((each) => isContainer(each) ? Object.keys(each) : []);
  return [...new Set(keys)].filter((key) => key !== CUT);
}
