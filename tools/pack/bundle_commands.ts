import * as esbuild from "esbuild";
import { listFiles } from "@/lib/hash_files.ts";
import { createCommandOptions } from "../build/command_options.ts";
import packageCommands from "../commands.json" with { type: "json" };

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

/**
 * Replaces `deno task NAME` in help texts, since the installed program has no tasks. Keeps the tasks
 * that only a checkout has.
 */
export function replaceTaskNames(text: string): string {
  const names = Object.keys(packageCommands).join("|");
  return text.replaceAll(
    new RegExp(`\\bdeno task (?:--quiet )?(?=${names}|\\$)`, "g"),
    "truthlab ",
  );
}
