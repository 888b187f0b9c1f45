import type { PythonClasses } from "./notation.ts";
import { toSnakeCase } from "./spell_data.ts";

/** Matches a class that consists of fields, and captures its name and body. */
const DATACLASS_PATTERN = /^class (\w+):\n((?: {4}\w+: .*\n)+)/gm;

/** Finds the dataclasses of an API in its text, for a page on which Python does not run. */
export function readApiClasses(api: string): PythonClasses {
  return {
    findClass(object) {
      const names = new Map(Object.keys(object).map((key) => [key, toSnakeCase(key)]));
      const name = [...api.matchAll(DATACLASS_PATTERN)]
        .find(([, , body]) => body.match(/\w+(?=: )/g)!.join() === [...names.values()].join())?.[1];
      return name === undefined ? undefined : { name, constants: [], names };
    },
  };
}
