import { describeMissingSandbox } from "./describe_os_sandbox.ts";
import type { ProcessLimits } from "./limits.ts";
import { probeOsSandbox, probeTool } from "./probe_os_sandbox.ts";
import { createToolEnv, type OsSandbox, wrapCommand } from "./wrap_command.ts";

export type { OsSandbox };

let detection: Promise<OsSandbox> | undefined;

/** Detects which parts of the outer sandbox work on this machine, once for each process. */
export function detectOsSandbox(): Promise<OsSandbox> {
  return detection ??= probeOsSandbox(probeTool);
}

/** Thrown if a part of the sandbox is missing and the operator requires all of it. */
export class OsSandboxError extends Error {
  override name = "OsSandboxError";
}

/**
 * Checks that the sandbox is complete, if the operator requires that.
 *
 * @throws OsSandboxError if a part of the operating system's sandbox is missing.
 */
export function requireOsSandbox(osSandbox: OsSandbox, isDemanded: boolean): void {
  const advice = describeMissingSandbox(osSandbox);
  if (!isDemanded || advice === undefined) return;
  throw new OsSandboxError(
    "GRADER_REQUIRE_OS_SANDBOX is set, and a part of the sandbox is missing: " +
      `${advice}; or unset it`,
  );
}

/** The program that a child process runs, and how it is started. */
export interface ChildLaunch {
  /** Path of the Deno executable. */
  readonly deno: string;
  /** Path of the file that the child process runs: see `buildChildBundle`. */
  readonly bundle: string;
  /** Niceness of the child process, from 0 to 19. The site has 0. */
  readonly niceness?: number;
  /**
   * True if its job is too short to repay optimizing WebAssembly, which takes about half a second
   * for CPython's main loop alone.
   */
  readonly isBrief?: boolean;
}

/** Returns the command that runs a child process with all available protections. */
export function createChildCommand(
  osSandbox: OsSandbox,
  limits: ProcessLimits,
  launch: ChildLaunch,
): [string, string[]] {
  const { deno, bundle, niceness = 0, isBrief } = launch;
  const v8Flags = [
    `--max-heap-size=${limits.heapMb}`,
    // Child processes live briefly and create many small objects. With more memory for new objects,
    // V8 collects garbage less often.
    "--min-semi-space-size=16",
    // Most programs then end before the first full garbage collection.
    "--initial-old-space-size=64",
    // Objects die with their run, even if many of them outlive a collection.
    "--no-allocation-site-pretenuring",
    // Compile the whole bundle at once, with its source positions, and cache it: see `buildChildBundle`.
    // Otherwise V8 compiles each function when it is first called, and the whole file again for the
    // first stack trace.
    "--no-lazy",
    "--no-enable-lazy-source-positions",
    // V8's first compiler, Sparkplug, is so fast that batches and a second thread only add work.
    "--no-concurrent-sparkplug",
    "--no-baseline-batch-compilation",
    // Five times the default. Maglev's code does not pay off for a short job, nor for the lockdown.
    "--invocation-count-for-maglev=2000",
    // Leave almost everything to V8's faster compiler, Maglev. TurboFan's code repays the time for
    // compiling it only after several seconds.
    "--invocation-count-for-turbofan=1000000",
    "--invocation-count-for-osr=100000",
    "--osr-from-maglev=0",
    // Compiling the first iteration of each loop separately costs more than it saves.
    "--no-maglev-loop-peeling",
    "--enable-experimental-regexp-engine-on-excessive-backtracks",
    // For CPython, these optimizations take longer than they save. Without inlining, the code of
    // V8's first compiler also counts no calls.
    "--no-wasm-inlining",
    "--no-wasm-inlining-call-indirect",
    "--no-wasm-deopt",
    "--no-wasm-loop-unrolling",
    "--no-wasm-loop-peeling",
    // Eight times the default, so that only CPython's busiest functions are optimized.
    "--wasm-tiering-budget=100000000",
    ...isBrief ? ["--no-wasm-dynamic-tiering", "--no-wasm-tier-up"] : [],
  ];
  const program = [deno, "run", "--no-prompt", "--no-config", "--no-lock", "--no-remote"];
  program.push("--no-npm", `--v8-flags=${v8Flags.join()}`, bundle);
  const fileArgs = createFileArgs(launch);
  const command = wrapCommand(program, osSandbox, { limits, niceness, fileArgs });
  return [command[0], command.slice(1)];
}

/**
 * Returns all environment variables of a child process. Without `DENO_DIR`, Deno looks up the user's
 * home folder, and refuses to start if there is none, as in a container with an arbitrary user id.
 */
export function createChildEnv({ bundle, isBrief }: ChildLaunch): Record<string, string> {
  const DENO_DIR = findDenoFolder(findCodeCacheFolder(bundle), isBrief);
  return { ...createToolEnv(), NO_COLOR: "1", DENO_NO_UPDATE_CHECK: "1", DENO_DIR };
}

/** Returns a child process's part of the cache. V8 rejects code that was compiled with other flags. */
export function findDenoFolder(cacheFolder: string, isBrief = false): string {
  return isBrief ? `${cacheFolder}/brief` : cacheFolder;
}

/** Returns the folder with the files that a bundle imports, if it has any. */
export function findPartsFolder(bundle: string): string {
  return `${bundle}.parts`;
}

/**
 * Returns the folder in which Deno caches the compiled bundle, for child processes to read. Deno
 * finds the code by the bundle's path, so a project that was moved or copied gets another folder.
 */
export function findCodeCacheFolder(bundle: string): string {
  const pathHash = [...bundle].reduce((hash, char) => hash * 31 + char.charCodeAt(0) >>> 0, 0);
  return `${bundle}.${pathHash.toString(16)}.cache`;
}

/** Returns the options of bubblewrap that add the bundle and its cache to the sandbox. */
function createFileArgs({ bundle, isBrief }: ChildLaunch): string[] {
  const parts = findPartsFolder(bundle);
  return [
    ["--setenv", "DENO_DIR", findDenoFolder("/cache", isBrief)],
    ["--ro-bind-try", parts, parts],
    ["--ro-bind", bundle, bundle],
    ["--ro-bind-try", findCodeCacheFolder(bundle), "/cache"],
  ].flat();
}
