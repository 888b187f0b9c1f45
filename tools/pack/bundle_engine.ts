import * as esbuild from "esbuild";
import ts from "typescript";

/** The folder of `truthlab/engine` in the package: see `exports` in package.json. */
const FOLDER = "_fresh/library";

/** Replaces `Map.groupBy`, which Node 20 lacks, without changing the user's globals. */
const GROUP_BY = `function groupBy_(items, keyOf) {
  const groups = new Map();
  let index = 0;
  for (const item of items) {
    const key = keyOf(item, index++);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key).push(item);
  }
  return groups;
}`;

/**
 * Writes `engine/mod.ts` into a package as one JavaScript file with type declarations. Neither Node
 * nor Deno runs TypeScript in node_modules.
 */
export async function bundleEngine(root: string, packageFolder: string): Promise<void> {
  const outDir = `${packageFolder}/${FOLDER}`;
  await esbuild.build({
    absWorkingDir: root,
    entryPoints: ["engine/mod.ts"],
    outdir: `${outDir}/engine`,
    bundle: true,
    format: "esm",
    target: "node20",
    define: { "Map.groupBy": "groupBy_" },
    footer: { js: GROUP_BY },
    logLevel: "silent",
  });
  const program = ts.createProgram([`${root}/engine/mod.ts`], {
    declaration: true,
    emitDeclarationOnly: true,
    // Deno has checked the types.
    noCheck: true,
    strict: true,
    target: ts.ScriptTarget.ESNext,
    module: ts.ModuleKind.Preserve,
    lib: ["lib.esnext.d.ts"],
    types: [],
    rootDir: root,
    outDir,
  });
  const { emitSkipped, diagnostics } = program.emit(
    undefined,
    (path, text) => ts.sys.writeFile(path, text.replaceAll(/("\.[^"\n]*)\.ts"/g, '$1.js"')),
  );
  if (!emitSkipped) return;
  const reasons = diagnostics.map(({ messageText }) =>
    ts.flattenDiagnosticMessageText(messageText, "\n")
  );
  throw new Error(`Cannot write the types of engine/mod.ts: ${reasons.join("\n")}`);
}
