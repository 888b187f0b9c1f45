/**
 * Builds a part of the workspace in the current folder: see `workspace.mjs`. The argument "images"
 * builds the languages' images. "grader" builds the child processes' bundle, and prints its path.
 */
import type { BuildFailure, Message } from "esbuild";
import { StartError } from "@/lib/start_error.ts";
import { buildChildBundle } from "@/sandbox/child_bundle.ts";
import { buildImages } from "../build/build_images.ts";

/** Describes an error in an author's file. Its path is the same as in EXERCISES_DIR. */
function describeError({ text, location }: Message): string {
  return location === null
    ? text
    : `${location.file}:${location.line}:${location.column + 1}: ${text}`;
}

try {
  if (Deno.args[0] === "images") await buildImages(Deno.cwd());
  else console.log(await buildChildBundle(Deno.cwd()));
} catch (error) {
  if (error instanceof StartError) {
    console.error(error.message);
    Deno.exit(1);
  }
  const { errors } = error as Partial<BuildFailure>;
  if (errors === undefined) throw error;
  console.error(["Cannot build the grader:", ...errors.map(describeError)].join("\n"));
  Deno.exit(1);
}
