import process from "node:process";
import { describeLeftOutExercises } from "@/files/left_out_exercises.ts";
import { buildChildBundle } from "@/sandbox/child_bundle.ts";
import { build } from "./build/build.ts";
import { stopBundler } from "./build/bundle.ts";
import { analyzeBundle } from "./build/bundle_site.ts";
import { explainBuildError } from "./build/explain_build_error.ts";
import HELP from "./help/build.txt" with { type: "text" };
import { locateProgram } from "./permissions.ts";
import { runCommand } from "./terminal/run_command.ts";
import { showProgressLine } from "./terminal/show_progress_line.ts";

await runCommand({
  help: HELP,
  async run() {
    const startMs = performance.now();
    const completedSteps = await build(Deno.cwd()).finally(stopBundler).catch(explainBuildError);
    await Promise.all([analyzeBundle(locateProgram("start")), buildChildBundle(Deno.cwd())]);
    showProgressLine("", process.stderr);
    for (const warning of describeLeftOutExercises(Deno.cwd())) {
      console.error(`Warning: ${warning}`);
    }
    if (completedSteps.length === 0) return;
    console.error(
      `Built ${completedSteps.join(", ")} in ${Math.round(performance.now() - startMs)} ms`,
    );
  },
});
