/**
 * Builds a part of the workspace in the current folder: see `workspace.mjs`. The argument "images"
 * builds the languages' images. "grader" builds the child processes' bundle, and prints its path.
 */
import { buildChildBundle } from "@/sandbox/child_bundle.ts";
import { StartError } from "@/server/start_error.ts";
import { buildImages } from "../build/build_images.ts";
import { describeSourceErrors } from "../build/explain_build_error.ts";

try {
  if (Deno.args[0] === "images") await buildImages(Deno.cwd());
  else console.log(await buildChildBundle(Deno.cwd()));
} catch (error) {
  if (error instanceof StartError) {
    console.error(error.message);
    Deno.exit(1);
  }
  const problems = describeSourceErrors(error);
  if (problems.length === 0) throw error;
  console.error(["Cannot build the grader:", ...problems].join("\n"));
  Deno.exit(1);
}
