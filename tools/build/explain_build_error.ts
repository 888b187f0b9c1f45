import process from "node:process";
import { StartError } from "@/lib/start_error.ts";
import { showProgressLine } from "../terminal/show_progress_line.ts";

/**
 * Call this before heavy work, which would crash at a limit of the shell.
 *
 * @throws StartError if `tools/launch.sh` has found such a limit.
 */
export function assertBuildAllowed(): void {
  const refusal = Deno.env.get("BUILD_REFUSAL");
  if (refusal !== undefined) throw new StartError(refusal);
}

/** Turns errors that the user can fix into a one-line message. */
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
  throw error;
}
