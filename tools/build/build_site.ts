/** Builds the site before a task that needs it. Unlike `deno task build`, it leaves no message. */
import { existsSync } from "node:fs";
import process from "node:process";
import { sha256 } from "@/files/hash_files.ts";
import { LEFT_OUT_FILE } from "@/files/left_out_exercises.ts";
import { buildChildBundle } from "@/sandbox/child_bundle.ts";
import { removeUnusedBuilds } from "@/server/assets/remove_unused_builds.ts";
import { copyProgram } from "../pack/copy_program.ts";
import { locateProgram } from "../permissions.ts";
import { runCommand } from "../terminal/run_command.ts";
import { showProgressLine } from "../terminal/show_progress_line.ts";
import { build, lockBuilds } from "./build.ts";
import { stopBundler } from "./bundle.ts";
import { analyzeBundle } from "./bundle_site.ts";
import { explainBuildError } from "./explain_build_error.ts";

const COPIES_FOLDER = "_fresh/running";

/**
 * Copies the built site to a folder of its own, and returns the path of its program. `deno task start`
 * runs that copy, so that no edit and no later build in the checkout changes a running site.
 */
async function copySite(): Promise<string> {
  using _lock = await lockBuilds(Deno.cwd());
  const stamps = ["_fresh/site.json", "_fresh/manifest.json", LEFT_OUT_FILE].map((path) =>
    Deno.readTextFileSync(path)
  );
  const copy = `${COPIES_FOLDER}/${(await sha256(stamps.join())).slice(0, 12)}`;
  if (!existsSync(copy)) {
    await copyProgram(`${copy}.part`, ["_fresh/site"]);
    await Deno.rename(`${copy}.part`, copy);
  }
  await Deno.utime(copy, new Date(), new Date());
  await removeUnusedBuilds(COPIES_FOLDER);
  return `${copy}/${locateProgram("start")}`;
}

await runCommand({
  help:
    "Builds the site. With --copy, it also copies it, and prints the path of the copy's program.",
  options: { copy: { type: "boolean" } },
  async run({ copy }) {
    await build(Deno.cwd()).finally(stopBundler).catch(explainBuildError);
    showProgressLine("Preparing the site", process.stderr);
    const program = copy ? await copySite().catch(explainBuildError) : locateProgram("start");
    // The copy cannot use the checkout's compiled code, and caches its own.
    await Promise.all([analyzeBundle(program), !copy && buildChildBundle(Deno.cwd())]);
    showProgressLine("", process.stderr);
    if (copy) console.log(program);
  },
});
