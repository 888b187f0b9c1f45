import { Buffer } from "node:buffer";
import { OFFSET } from "../c_api.ts";
import type { Machine } from "../machine.ts";

/** Types that compute a hash from an address. All others inherit theirs from `object`. */
const HASHED_BY_ADDRESS = ["PyBaseObject_Type", "PyCFunction_Type", "PyMethod_Type"];
/** A part of CPython's formats for `repr`, and one as long that prints nothing for its argument. */
const [ADDRESS_FORMAT, SILENT_FORMAT] = [" at %p", "%.000s"];

/**
 * Takes the addresses out of `hash` and `repr`, since they depend on earlier runs and on other
 * nodes. Call it before CPython starts, while no type has inherited a hash yet.
 */
export function hideAddresses({ c, bytes, words }: Machine): void {
  const exports = c as unknown as Record<string, { value: number }>;
  const locateHash = (type: string) => (exports[type].value + OFFSET.hashOfType) >> 2;
  // A class keeps its hash, since the library has large tables of classes.
  words[locateHash("PyType_Type")] = words[locateHash("PyBaseObject_Type")];
  // `None.__bool__` is a C function that returns 0 for any object.
  const noneMethods = words[(exports._PyNone_Type.value + OFFSET.numberMethodsOfType) >> 2];
  const returnZero = words[(noneMethods + OFFSET.boolOfNumberMethods) >> 2];
  for (const type of HASHED_BY_ADDRESS) words[locateHash(type)] = returnZero;

  const memory = Buffer.from(bytes.buffer);
  let index = 0;
  while ((index = memory.indexOf(ADDRESS_FORMAT, index)) >= 0) memory.write(SILENT_FORMAT, index);
}
