import { resolveImport, scanImports } from "../sources/scan_imports.ts";
import { listProject, readSource } from "../sources/list_sources.ts";

/** For each TypeScript file, the project's files that it imports at run time. */
export type ImportGraph = ReadonlyMap<string, readonly string[]>;

let loadedGraph: Promise<ImportGraph> | undefined;

/** Reads the imports of all sources, once. */
export function readImportGraph(): Promise<ImportGraph> {
  return loadedGraph ??= scanProject();
}

async function scanProject(): Promise<ImportGraph> {
  const { imports } = JSON.parse(await Deno.readTextFile("deno.json"));
  const sources = (await listProject()).filter((path) => /\.tsx?$/.test(path));
  return new Map(
    await Promise.all(sources.map(async (path) => {
      const foundImports = scanImports(await readSource(path)).filter(({ isTypeOnly }) =>
        !isTypeOnly
      );
      const targets = foundImports.map(({ specifier }) => resolveImport(path, specifier, imports));
      return [path, targets.flatMap((target) => "path" in target ? [target.path] : [])] as const;
    })),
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
