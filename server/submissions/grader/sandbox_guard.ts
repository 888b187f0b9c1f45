/**
 * Keeps strangers' programs from running without the operating system's sandbox. The database records
 * that a site has been public, so that the programs stay held after a restart, in a restored backup,
 * and in the site's other processes.
 */
import type { Database } from "@/server/db/schema.ts";
import { hasHadOutsideVisit, reportOutsideVisit } from "../queue/heartbeats.ts";

export interface SandboxGuard {
  /** Call this for each request from another machine or through a proxy. */
  noteOutsideVisit(): void;
  /** Returns why no learner's program may run, and how to fix that. Undefined if they may. */
  findHoldReason(): Promise<string | undefined>;
}

export interface SandboxGuardOptions {
  readonly db: Database;
  /** True if the settings show that other machines can reach the site. */
  readonly isPublic?: boolean;
  /** False if the operator trusts all learners. */
  readonly requiresOsSandbox?: boolean;
  /** Structured logger. */
  readonly log?: (line: Record<string, unknown>) => void;
}

/** @param sandboxAdvice how to complete the sandbox; undefined if it is complete. */
export function createSandboxGuard(
  { db, isPublic = false, requiresOsSandbox = true, log }: SandboxGuardOptions,
  sandboxAdvice: string | undefined,
): SandboxGuard {
  let report: Promise<void> | undefined;
  let hasLogged = false;
  const reason = "Submissions are kept, but not graded: this site is public, and its sandbox is " +
    `incomplete. To grade them, ${sandboxAdvice}, then restart the site.` +
    (Deno.build.os === "linux" ? "" : " If only you use it, set GRADER_REQUIRE_OS_SANDBOX=0.");
  return {
    noteOutsideVisit() {
      isPublic = true;
      // If the database fails, the next visit tries again.
      report ??= reportOutsideVisit(db).catch(() => report = undefined);
    },
    async findHoldReason() {
      if (sandboxAdvice === undefined || !requiresOsSandbox) return undefined;
      if (!isPublic && !await hasHadOutsideVisit(db)) return undefined;
      if (!hasLogged) log?.({ level: "error", event: "no-sandbox", reason });
      hasLogged = true;
      return reason;
    },
  };
}
