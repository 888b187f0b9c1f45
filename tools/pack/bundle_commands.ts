import * as esbuild from "esbuild";
import { listFiles } from "@/files/hash_files.ts";
import { createCommandOptions } from "../build/command_options.ts";
import { replaceTaskNames } from "../install/replace_task_names.mjs";

/**
 * Bundles the commands, with their packages, into `_fresh/commands/`. They start faster than from
 * source, and need no node_modules.
 */
export async function bundleCommands(root: string, commands: readonly string[]): Promise<void> {
  const outdir = `${root}/_fresh/commands`;
  await Deno.remove(outdir, { recursive: true }).catch(() => {});
  await esbuild.build({
    ...createCommandOptions(root, commands),
    outdir,
    chunkNames: "chunk-[hash]",
    splitting: true,
    minifySyntax: true,
    minifyWhitespace: true,
  });
  for (const path of await listFiles(root, ["_fresh/commands"])) {
    const text = await Deno.readTextFile(`${root}/${path}`);
    await Deno.writeTextFile(`${root}/${path}`, replaceTaskNames(text));
  }
}
