/**
 * Prints a line for each module of `engine/` and `lib/` in a commit: its path and its exported
 * names, with a colon before each type. After a release, run:
 *
 *     deno run --allow-run=git tests/releases/list_exports.ts COMMIT > tests/releases/VERSION.txt
 */
const DECLARATION =
  /^export (?:async |abstract )?(?:(type|interface)|const|let|class|function\*?) (\w+)/gm;
const EXPORT_LIST = /^export (type )?\{([^}]*)\}/gm;

function git(...args: string[]): string {
  return new TextDecoder().decode(new Deno.Command("git", { args }).outputSync().stdout);
}

const [commit] = Deno.args;
for (const path of git("ls-tree", "-r", "--name-only", commit, "engine", "lib").split("\n")) {
  if (path === "" || /_test\.ts$|\.md$|^engine\/deprecated\//.test(path)) continue;
  const source = git("show", `${commit}:${path}`);
  const names = new Set<string>();
  for (const [, type, name] of source.matchAll(DECLARATION)) names.add(type ? `:${name}` : name);
  for (const [, type, list] of source.matchAll(EXPORT_LIST)) {
    for (const [, ownType, name] of list.matchAll(/(type )?(?:\w+ as )?(\w+)/g)) {
      names.add(type || ownType ? `:${name}` : name);
    }
  }
  await Deno.stdout.write(new TextEncoder().encode(`${[path, ...names].join(" ")}\n`));
}
