import "./install/refuse_windows.mjs";
import process from "node:process";
import { StartError } from "@/server/start_error.ts";
import { build } from "./build/build.ts";
import { stopBundler } from "./build/bundle.ts";
import { runCommand } from "./terminal/run_command.ts";
import { showProgressLine } from "./terminal/show_progress_line.ts";

const HELP =
  `Builds the files for browser and grader in _fresh/. Skips steps whose sources have not changed.

  deno task build

Other tasks run it automatically.`;

/** Turns errors that the user can fix into a one-line message. */
function explainBuildError(error: unknown): never {
  const { code, message } = error as { code?: string; message?: string };
  // esbuild reports a full disk only in its message.
  if (code === "ENOSPC" || message?.includes("no space left on device")) {
    throw new StartError("Cannot build into _fresh: the disk is full. Free some space");
  }
  if (code === "EROFS" || code === "EACCES") {
    throw new StartError(
      "Cannot build into _fresh: make it writable for this user, or serve the existing build with " +
        "deploy/start.sh",
    );
  }
  throw error;
}

await runCommand({
  help: HELP,
  async run() {
    const startMs = performance.now();
    const completedSteps = await build(Deno.cwd()).catch(explainBuildError);
    await stopBundler();
    if (completedSteps.length === 0) return;
    showProgressLine("", process.stderr);
    console.error(
      `Built ${completedSteps.join(", ")} in ${Math.round(performance.now() - startMs)} ms`,
    );
  },
});
