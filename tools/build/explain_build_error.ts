import { StartError } from "@/lib/start_error.ts";

/** Turns errors that the user can fix into a one-line message. */
export function explainBuildError(error: unknown): never {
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
