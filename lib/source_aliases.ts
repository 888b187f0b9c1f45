/**
 * Returns esbuild aliases for `@/` and for the released paths under `scopes` in deno.json: see
 * `engine/deprecated/moved_files.ts`.
 */
export function sourceAliases(root: string): Record<string, string> {
  const { scopes } = JSON.parse(Deno.readTextFileSync(`${root}/deno.json`));
  const released = Object.entries<string>(scopes["./"]);
  return {
    "@": root,
    ...Object.fromEntries(released.map(([from, to]) => [from, root + to.slice(1)])),
  };
}
