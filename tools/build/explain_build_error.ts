import process from "node:process";
import { pathToFileURL } from "node:url";
import type { BuildFailure } from "esbuild";
import { UPGRADE_ADVICE } from "@/server/exercises/deleted_names.ts";
import { StartError } from "@/server/start_error.ts";
import { showProgressLine } from "../terminal/show_progress_line.ts";

/** An exercise's file in an error, with its line and column. An import may have added a query. */
const EXERCISE_FILE = /<root>((?:exercises|graders|solutions)\/[^\s:?'"]+)(?:\?\w+)?(:\d+:\d+)?/;

/** An error of esbuild or Deno about an import of the engine that cannot be satisfied. */
const FAILED_IMPORT =
  /^(?:exercises|graders|solutions)\/.*(?:resolve|export in|not found|requested module) ["'].*\b(?:engine|lib)\//;

/**
 * Call this before heavy work, which would crash at a limit of the shell.
 *
 * @throws StartError if `tools/launch.sh` has found such a limit.
 */
export function assertBuildAllowed(): void {
  const refusal = Deno.env.get("BUILD_REFUSAL");
  if (refusal !== undefined) throw new StartError(refusal);
}

/** Turns errors that the user can fix into a message without a stack. */
export function explainBuildError(error: unknown): never {
  showProgressLine("", process.stderr);
  const { code, message } = error as { code?: string; message?: string };
  // esbuild reports a full disk only in its message.
  if (code === "ENOSPC" || message?.includes("no space left on device")) {
    throw new StartError(`Cannot build in ${Deno.cwd()}: the disk is full. Free some space`);
  }
  if (code === "EROFS" || code === "EACCES" || code === "EPERM") {
    throw new StartError(
      `Cannot build in ${Deno.cwd()}: make _fresh and node_modules writable for this user, or ` +
        "serve the existing build with deploy/start.sh",
    );
  }
  const problems = describeSourceErrors(error);
  if (problems.length > 0) throw new StartError(["Cannot build:", ...problems].join("\n"));
  throw error;
}

/**
 * Describes the errors in source files that stopped a build, as "FILE:LINE:COLUMN: MESSAGE". An
 * exercise's path is the same as in EXERCISES_DIR.
 */
export function describeSourceErrors(error: unknown): string[] {
  const problems = listProblems(error);
  return problems.some((problem) => FAILED_IMPORT.test(problem))
    ? [...problems, UPGRADE_ADVICE]
    : problems;
}

function listProblems(error: unknown): string[] {
  const { errors, code, message = "", stack = "" } = error as Partial<
    BuildFailure & { code: string }
  >;
  if (errors !== undefined) {
    return errors.map(({ text, location: at }) =>
      at && !at.file.startsWith("<") ? `${at.file}:${at.line}:${at.column + 1}: ${text}` : text
    );
  }
  const roots = [pathToFileURL(Deno.cwd()).href, Deno.cwd()];
  const text = roots.reduce((text, root) => text.replaceAll(`${root}/`, "<root>"), stack);
  const [, file, position = ""] = EXERCISE_FILE.exec(text) ?? [];
  if (file === undefined) return [];
  // A description lists its mistakes in indented lines.
  const [summary] = message.split(/\n(?! {2}\w)/);
  return [
    code === "ENOENT" ? `${file} is missing` : `${file}${position}: ${summary}`,
  ];
}
