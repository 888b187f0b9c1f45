/**
 * Prints a line for each entry point: its path and its exported names, with a colon before each
 * type. The lists up to 1.2.0 have all modules of `engine/` and `lib/`. For a release, run:
 *
 *     deno run --allow-read=. tests/releases/list_exports.ts > tests/releases/VERSION.txt
 */
import { ENTRY_POINTS } from "@/lib/entry_points.ts";

const EXPORT_LIST = /^export (type )?\{([^}]*)\}/gm;

for (const path of ENTRY_POINTS) {
  const source = await Deno.readTextFile(path);
  const names = new Set<string>();
  for (const [, type, list] of source.matchAll(EXPORT_LIST)) {
    for (const [, ownType, name] of list.matchAll(/(type )?(?:\w+ as )?(\w+)/g)) {
      names.add(type || ownType ? `:${name}` : name);
    }
  }
  await Deno.stdout.write(new TextEncoder().encode(`${[path, ...names].join(" ")}\n`));
}
