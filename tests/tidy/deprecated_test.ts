import assert from "node:assert/strict";
import { ENTRY_POINTS } from "@/lib/entry_points.ts";
import { listProject, listSources, readSource } from "@/tools/sources/list_sources.ts";
import { parseImports, resolveImport } from "@/tools/sources/parse_imports.ts";

const REDIRECTED_PATHS = Object.keys(JSON.parse(await readSource("deno.json")).scopes["./"])
  .map((specifier) => specifier.slice("@/".length));

/** A deprecated list of exports, or a deprecated entry of a list. */
const OLD_EXPORT = /@deprecated.*\*\/\s*(?:export (?:type )?\{([^}]*)\}|(?:type )?(\w+ as \w+))/g;

function listOldNames(source = ""): string[] {
  return [...source.matchAll(OLD_EXPORT)]
    .flatMap(([, list, entry]) => (list ?? entry).match(/\w+(?=\s*(?:,|$))/g)!);
}

Deno.test("deno.json redirects only paths that no longer exist", async () => {
  assert.deepEqual((await listProject()).filter((path) => REDIRECTED_PATHS.includes(path)), []);
});

Deno.test("the project imports no deprecated path or name", async () => {
  const sources = new Map<string, string>();
  for (const path of await listSources()) sources.set(path, await readSource(path));
  const complaints: string[] = [];

  for (const [path, source] of sources) {
    for (const { specifier, names } of parseImports(path, source)) {
      const target = resolveImport(path, specifier, {});
      if (!("path" in target)) continue;
      if (REDIRECTED_PATHS.includes(target.path) || target.path.includes("/deprecated/")) {
        complaints.push(`${path} imports ${specifier}`);
      }
      const used = listOldNames(sources.get(target.path)).filter((name) => names.includes(name));
      complaints.push(...used.map((name) => `${path} imports ${name}`));
    }
  }

  assert.deepEqual(listOldNames(sources.get("engine/suite.ts")), ["Survey", "Trial"]);
  assert.deepEqual(complaints, []);
});

Deno.test("entry points only list names, so that no hash has to cover them", async () => {
  const commentOrList = /\/\*[^]*?\*\/|\/\/.*|export (?:type )?\{(?:(?! as )[^}])*\} from ".+";/g;
  for (const path of ENTRY_POINTS) {
    assert.equal((await readSource(path)).replace(commentOrList, "").trim(), "", path);
  }
});
