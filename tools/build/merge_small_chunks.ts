/**
 * esbuild makes a chunk for each set of entry points that share a module, however small it is. A first
 * visit would need eighty requests for those. If all entry points that use a part of a group import the
 * whole group, it becomes one chunk.
 */
import type { Metafile, Plugin } from "esbuild";

/** Size up to which a chunk costs less than the request for it. */
const SMALL_BYTES_MAX = 3_000;

/** Modules that go into one chunk, and the entry points that load it. */
export interface ChunkGroup {
  readonly modules: readonly string[];
  readonly entryPoints: readonly string[];
}

/**
 * Returns a group for each list of entry points, with the small chunks that they need and that no
 * earlier group has. The first group also takes large ones.
 *
 * @param metafile of a build without groups.
 */
export function findChunkGroups(
  { outputs }: Metafile,
  entryPointLists: readonly (readonly string[])[],
): ChunkGroup[] {
  const entries = Object.entries(outputs)
    .flatMap(([path, { entryPoint }]) => entryPoint === undefined ? [] : { path, entryPoint });
  const listImports = (path: string): string[] =>
    outputs[path].imports.filter(({ kind }) => kind === "import-statement").map(({ path }) => path);
  // An entry point in a group would form a cycle with it. Modules of the sandbox have side effects.
  const canMove = (path: string): boolean =>
    outputs[path].entryPoint === undefined &&
    Object.keys(outputs[path].inputs).every((module) =>
      !module.startsWith("sandbox/") && !entries.some(({ entryPoint }) => entryPoint === module)
    );
  let taken = new Set<string>();
  return entryPointLists.map((entryPoints, index) => {
    const needed = entries.filter(({ entryPoint }) => entryPoints.includes(entryPoint))
      .flatMap(({ path }) => listImports(path))
      .filter((path) => canMove(path) && (index === 0 || outputs[path].bytes <= SMALL_BYTES_MAX));
    const chunks = keepClosed([...taken, ...needed], listImports).difference(taken);
    taken = taken.union(chunks);
    return {
      modules: [...chunks].flatMap((path) => Object.keys(outputs[path].inputs)),
      entryPoints: entries.filter(({ path }) => listImports(path).some((each) => chunks.has(each)))
        .map(({ entryPoint }) => entryPoint),
    };
  });
}

/** Leaves out the chunks that import others than these, which every user of the group would load. */
function keepClosed(
  paths: readonly string[],
  listImports: (path: string) => string[],
): Set<string> {
  const kept = new Set(paths);
  const isClosed = (path: string): boolean => kept.has(path) && listImports(path).every(isClosed);
  return new Set(paths.filter(isClosed));
}

/** Makes entry points import their groups. A repeated build asks for the groups again. */
export function mergeChunks(root: string, getGroups: () => readonly ChunkGroup[]): Plugin {
  return {
    name: "merge-chunks",
    setup(build) {
      build.onResolve({ filter: /^group:/ }, ({ path }) => ({ path, namespace: "groups" }));
      build.onLoad({ filter: /.*/, namespace: "groups" }, ({ path }) => {
        const { modules } = getGroups()[Number(path.replace("group:", ""))];
        const lines = modules.map((module) => `import {} from ${JSON.stringify(`./${module}`)};`);
        return { contents: lines.join("\n"), resolveDir: root };
      });
      build.onLoad({ filter: /\.tsx?$/ }, async ({ path }) => {
        const imports = getGroups().flatMap(({ entryPoints }, index) =>
          entryPoints.includes(path.slice(root.length + 1)) ? `import "group:${index}";` : []
        );
        if (imports.length === 0) return undefined;
        const contents = [await Deno.readTextFile(path), ...imports].join("\n");
        return { contents, loader: path.endsWith("x") ? "tsx" : "ts" };
      });
    },
  };
}
