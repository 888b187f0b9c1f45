import { describeMissingSandbox } from "./describe_os_sandbox.ts";
import type { ProcessLimits } from "./limits.ts";

/**
 * The parts of the outer sandbox that this machine supports. The inner sandbox, SES with a fuel
 * meter, works on every machine.
 */
export interface OsSandbox {
  /** Limits on CPU time and memory, and a session with its own priority, by `prlimit` and `setsid`. */
  readonly hasLimits: boolean;
  /** A limit on CPU time and a lower priority: part of `hasLimits`, or else by `nice` and `sh`. */
  readonly hasCpuLimit?: boolean;
  /** Namespaces without network, files or other processes, by bubblewrap. */
  readonly hasNamespaces: boolean;
  /** True if the kernel kills all processes in the sandbox when bubblewrap or its parent dies. */
  readonly diesWithParent?: boolean;
  /** True if processes inside cannot create their own user namespace: bubblewrap 0.8 or later. */
  readonly blocksUserNamespaces?: boolean;
  /** Error messages of the tools that are installed but do not work. */
  readonly errors?: Readonly<Partial<Record<OsSandboxPart, string>>>;
}

export type OsSandboxPart = Exclude<keyof OsSandbox, "errors" | "hasCpuLimit">;

/** Result of trying a tool. A tool that is not installed has no error message. */
export interface ProbeResult {
  readonly works: boolean;
  readonly error?: string;
}

/** Maximum length of a tool's error message. */
const ERROR_LENGTH_MAX = 300;

/** Detects which OS sandboxing tools work on this machine. */
export async function detectOsSandbox(probe: typeof probeTool = probeTool): Promise<OsSandbox> {
  const mounts = ["--ro-bind", "/", "/", "--dev", "/dev", "--tmpfs", "/tmp", ...READ_ONLY_ARGS];
  const sandboxedCommand = [...NAMESPACE_ARGS, ...mounts, "true"];
  const tiedBwrap = ["prlimit", "--cpu=5", ...KILL_WITH_PARENT_ARGS, "bwrap"];
  const [limits, namespaces, tied] = await Promise.all([
    probe(["prlimit", "--cpu=5", ...createSessionArgs(5, 0), "true"]),
    probe(["bwrap", ...sandboxedCommand]),
    probe([...tiedBwrap, ...sandboxedCommand]),
  ]);
  const hasCpuLimit = limits.works || (await probe([...createNiceArgs(5, 0), "true"])).works;
  if (!namespaces.works) {
    const errors = { hasLimits: limits.error, hasNamespaces: namespaces.error };
    return { hasLimits: limits.works, hasCpuLimit, hasNamespaces: false, errors };
  }
  // Test bubblewrap with the same wrappers that child processes get.
  const bwrap = tied.works ? tiedBwrap : ["bwrap"];
  const sealed = await probe([...bwrap, ...NO_USER_NAMESPACES_ARGS, ...sandboxedCommand]);
  return {
    hasLimits: limits.works,
    hasCpuLimit,
    hasNamespaces: true,
    diesWithParent: tied.works,
    blocksUserNamespaces: sealed.works,
    errors: {
      hasLimits: limits.error,
      diesWithParent: tied.error,
      blocksUserNamespaces: sealed.error,
    },
  };
}

/** Runs a command to see whether it works. Returns its error message as one line. */
export async function probeTool([command, ...args]: readonly string[]): Promise<ProbeResult> {
  try {
    const { success, code, stderr } = await new Deno.Command(command, {
      args,
      // As for child processes. In another locale, `describeMissingSandbox` would not know the errors.
      clearEnv: true,
      env: createToolEnv(),
      stdin: "null",
      stdout: "null",
    }).output();
    if (success) return { works: true };
    const message = new TextDecoder().decode(stderr).trim().replace(/\s+/g, " ");
    return { works: false, error: message.slice(0, ERROR_LENGTH_MAX) || `exit code ${code}` };
  } catch {
    return { works: false };
  }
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

/**
 * Arguments that run the rest of the command line as the first process of a new PID namespace. This
 * process dies with its parent, and the kernel then kills all others in the namespace.
 *
 * `--die-with-parent` alone is not enough: bubblewrap's child process waits for a signal from
 * bubblewrap, and would wait forever if bubblewrap was killed before sending it
 * (https://github.com/containers/bubblewrap/issues/633). bubblewrap 0.11 looks for its child in
 * /proc, so /proc must be the one of the new namespace.
 */
const KILL_WITH_PARENT_ARGS = [
  "setpriv",
  "--pdeathsig",
  "KILL",
  "unshare",
  "--user",
  "--map-current-user",
  "--pid",
  "--fork",
  "--kill-child",
  "--mount-proc",
];

const NAMESPACE_ARGS = ["--unshare-all", "--die-with-parent", "--cap-drop", "ALL"];

/**
 * Options of bubblewrap that prevent processes from creating their own user namespace, which would
 * expose kernel features that are otherwise reserved for root.
 */
const NO_USER_NAMESPACES_ARGS = ["--unshare-user", "--disable-userns"];

/**
 * Options of bubblewrap that make these folders read-only. Files written there would be kept in
 * memory, which the limits do not count.
 */
const READ_ONLY_ARGS = ["/", "/dev", "/tmp"].flatMap((path) => ["--remount-ro", path]);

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
    // Leave almost everything to V8's faster compiler, Maglev. TurboFan's code repays the time for
    // compiling it only after several seconds.
    "--invocation-count-for-turbofan=1000000",
    "--invocation-count-for-osr=100000",
    "--no-osr-from-maglev",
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
  let command = [deno, "run", "--no-prompt", "--no-config", "--no-lock", "--no-remote"];
  command.push("--no-npm", `--v8-flags=${v8Flags.join()}`, bundle);
  if (osSandbox.hasNamespaces) {
    const userNamespaceArgs = osSandbox.blocksUserNamespaces ? NO_USER_NAMESPACES_ARGS : [];
    // With limits, the process already has a session of its own, and would lose its priority in another.
    const sessionArgs = osSandbox.hasLimits ? [] : ["--new-session"];
    const namespaceArgs = [...userNamespaceArgs, ...sessionArgs, ...createNamespaceArgs(launch)];
    command = ["bwrap", ...namespaceArgs, ...command];
  }
  if (osSandbox.hasLimits) {
    const { cpuSeconds, dataMb } = limits;
    if (osSandbox.hasNamespaces && osSandbox.diesWithParent) {
      command = [...KILL_WITH_PARENT_ARGS, ...command];
    }
    const limitArgs = ["prlimit", `--data=${dataMb * 1024 * 1024}`, "--core=0"];
    command = [...limitArgs, ...createSessionArgs(cpuSeconds, niceness), ...command];
  } else if (osSandbox.hasCpuLimit) {
    command = [...createNiceArgs(limits.cpuSeconds, niceness), ...command];
  }
  return [command[0], command.slice(1)];
}

/**
 * Returns arguments that run the rest of the command line in a new session, with limited CPU time and
 * a lower priority. The session has no terminal, so it can neither type into one nor get its signals.
 */
function createSessionArgs(cpuSeconds: number, niceness: number): string[] {
  const commands = [
    limitCpuTime(cpuSeconds),
    ...niceness > 0 ? [lowerSessionPriority(niceness)] : [],
  ];
  const script = `{ ${commands.join("; ")}; } 2>/dev/null; exec nice -n ${niceness} "$@"`;
  return ["setsid", "sh", "-c", script, "sh"];
}

/** Like `createSessionArgs`, but without a session, and only with programs that macOS has too. */
function createNiceArgs(cpuSeconds: number, niceness: number): string[] {
  const script = `{ ulimit -c 0; ${limitCpuTime(cpuSeconds)}; } 2>/dev/null; exec "$@"`;
  return ["nice", "-n", String(niceness), "sh", "-c", script, "sh"];
}

/**
 * Returns a shell command that limits CPU time. The hard limit ends a process that ignores the signal
 * for the soft one. The command fails only if the inherited limit is lower. That one then stays, and a
 * process that reaches it has "died".
 */
function limitCpuTime(seconds: number): string {
  return `ulimit -S -t ${seconds} && ulimit -H -t ${seconds + 1}`;
}

/**
 * Returns a shell command that lowers the priority of its session. With autogroups, Linux compares
 * sessions, and `nice` does nothing. It lets ordinary users make one such change in 100 ms.
 */
function lowerSessionPriority(niceness: number): string {
  const write = `echo ${niceness} >/proc/self/autogroup`;
  return `[ -w /proc/self/autogroup ] && for _ in 1 2 3; do ${write} && break; sleep 0.1; done`;
}

/**
 * Returns all environment variables of a child process. Without `DENO_DIR`, Deno looks up the user's
 * home folder, and refuses to start if there is none, as in a container with an arbitrary user id.
 */
export function createChildEnv({ bundle, isBrief }: ChildLaunch): Record<string, string> {
  const DENO_DIR = findDenoFolder(findCodeCacheFolder(bundle), isBrief);
  return { ...createToolEnv(), NO_COLOR: "1", DENO_NO_UPDATE_CHECK: "1", DENO_DIR };
}

/** Returns the one variable that the sandbox's tools need: each of them looks up the next. */
function createToolEnv(): Record<string, string> {
  const canRead = Deno.permissions.querySync({ name: "env", variable: "PATH" }).state === "granted";
  const PATH = canRead ? Deno.env.get("PATH") : undefined;
  return PATH === undefined ? {} : { PATH };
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

/**
 * Returns bubblewrap's options. The sandbox contains only Deno, its shared libraries, the bundle
 * and its cache.
 */
function createNamespaceArgs({ deno, bundle, isBrief }: ChildLaunch): string[] {
  const libraries = ["/lib", "/lib64", "/usr/lib", "/usr/lib64", "/etc/ld.so.cache", "/nix/store"];
  return [
    ...NAMESPACE_ARGS,
    // Mounted before the files: a later mount at /tmp would hide files below it.
    "--dev",
    "/dev",
    "--tmpfs",
    "/tmp",
    "--setenv",
    "DENO_DIR",
    findDenoFolder("/cache", isBrief),
    "--unsetenv",
    "PATH",
    "--chdir",
    "/",
    ...[...libraries, findPartsFolder(bundle)].flatMap((path) => ["--ro-bind-try", path, path]),
    ...[deno, bundle].flatMap((path) => ["--ro-bind", path, path]),
    "--ro-bind-try",
    findCodeCacheFolder(bundle),
    "/cache",
    ...READ_ONLY_ARGS,
  ];
}
