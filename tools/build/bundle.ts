import { type BuildContext, type BuildOptions, type BuildResult, context, stop } from "esbuild";

type Options = BuildOptions & { metafile: true };

let buildContexts = new Map<string, Promise<BuildContext<Options>>>();

/**
 * Bundles modules for a build step. Repeated calls in one process parse only changed files.
 *
 * @param sources of the build step.
 * @throws Error if the bundle contains another file, whose changes the build would miss.
 */
export async function bundleSources(
  sources: readonly string[],
  options: Options,
): Promise<BuildResult<Options>> {
  const key = JSON.stringify([options.outdir, options.entryPoints]);
  const buildContext = buildContexts.get(key) ?? context<Options>(options);
  buildContexts.set(key, buildContext);
  const result = await (await buildContext).rebuild();
  const allowedSources = ["deno.json", "node_modules", "tools/build", ...sources];
  for (const path of Object.keys(result.metafile.inputs)) {
    if (
      path.includes(":") || allowedSources.some((source) => `${path}/`.startsWith(`${source}/`))
    ) {
      continue;
    }
    throw new Error(`A bundle contains ${path}: add it to the sources of the build step`);
  }
  return result;
}

/** Stops esbuild's process, which would keep this one from exiting. */
export async function stopBundler(): Promise<void> {
  // With an open context, esbuild can print a deadlock as it ends.
  await Promise.allSettled([...buildContexts.values()].map(async (each) => (await each).dispose()));
  buildContexts = new Map();
  await stop();
}
