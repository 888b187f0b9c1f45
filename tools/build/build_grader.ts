/**
 * Builds only the program and the images for the grader's child processes. Tasks that grade but serve no pages run
 * this instead of `deno task build`.
 */
import { describeLeftOutExercises } from "@/files/left_out_exercises.ts";
import { buildChildBundle, writeChildBundle } from "@/sandbox/child_bundle.ts";
import { runCommand } from "../terminal/run_command.ts";
import { leaveOutBrokenExercises } from "./leave_out_broken_exercises.ts";
import { buildImages } from "./build_images.ts";
import { explainBuildError } from "./explain_build_error.ts";

await runCommand({
  help: "Builds the program for the grader's child processes. With --cold, it caches no code.",
  options: { cold: { type: "boolean" } },
  async run({ cold }) {
    await leaveOutBrokenExercises(Deno.cwd()).catch(explainBuildError);
    for (const warning of describeLeftOutExercises(Deno.cwd())) {
      console.error(`Warning: ${warning}`);
    }
    await buildImages(Deno.cwd()).catch(explainBuildError);
    await (cold ? writeChildBundle : buildChildBundle)(Deno.cwd()).catch(explainBuildError);
  },
});
