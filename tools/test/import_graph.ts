import { buildSync } from "esbuild";
import { createBundleOptions } from "@/files/bundle_options.ts";

/** For each TypeScript file, the project's files that it imports at run time. */
export type ImportGraph = ReadonlyMap<string, readonly string[]>;

/** Asks the bundler for the imports of some files, and of all files that they reach. */
export function readImportGraph(paths: readonly string[]): ImportGraph {
  const contents = paths.map((path) => `import ${JSON.stringify(`./${path}`)};`).join("\n");
  const { metafile } = buildSync({
    ...createBundleOptions(Deno.cwd()),
    stdin: { contents, resolveDir: Deno.cwd() },
    packages: "external",
    logOverride: {},
    write: false,
    metafile: true,
  });
  return new Map(
    Object.entries(metafile!.inputs).filter(([path]) => path !== "<stdin>").map((
      [path, { imports }],
    ) => [
      path,
      imports.filter(({ external }) => !external).map((each) => each.path),
    ]),
  );
}

/** Returns some files together with all files that they import, directly or indirectly, sorted. */
export function findReachable(graph: ImportGraph, roots: readonly string[]): string[] {
  const reachable = new Set(roots);
  // The loop also visits paths that are added while it runs.
  for (const path of reachable) {
    for (const target of graph.get(path) ?? []) reachable.add(target);
  }
  return [...reachable].sort();
}
