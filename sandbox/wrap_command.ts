import { compileFilter } from "./compile_filter.ts";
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
  /** True if a seccomp filter refuses all but `ALLOWED_SYSTEM_CALLS`. Needs limits and namespaces. */
  readonly filtersSystemCalls?: boolean;
  /** True if each sandbox is limited to `THREADS_MAX`. Needs limits and namespaces. */
  readonly limitsThreads?: boolean;
  /** Error messages of the tools that are installed but do not work. */
  readonly errors?: Readonly<Partial<Record<OsSandboxPart, string>>>;
}

export type OsSandboxPart = Exclude<keyof OsSandbox, "errors" | "hasCpuLimit">;

interface WrapOptions {
  readonly limits: ProcessLimits;
  readonly niceness: number;
  /** Options of bubblewrap that add files. Without them, there are only the program and libraries. */
  readonly fileArgs: readonly string[];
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
export const KILL_WITH_PARENT_ARGS = [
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

export const NAMESPACE_ARGS = ["--unshare-all", "--die-with-parent", "--cap-drop", "ALL"];

/**
 * Options of bubblewrap that prevent processes from creating their own user namespace, which would
 * expose kernel features that are otherwise reserved for root.
 */
export const NO_USER_NAMESPACES_ARGS = ["--unshare-user", "--disable-userns"];

/**
 * Options of bubblewrap that make these folders read-only. Files written there would be kept in
 * memory, which the limits do not count.
 */
export const READ_ONLY_ARGS = ["/", "/dev", "/tmp"].flatMap((path) => ["--remount-ro", path]);

const LIBRARIES = ["/lib", "/lib64", "/usr/lib", "/usr/lib64", "/etc/ld.so.cache", "/nix/store"];

/**
 * Maximum number of processes and threads in one sandbox. However many cores there are, V8 starts at
 * most 16 workers, and Deno at most 32 threads for blocking calls.
 */
export const THREADS_MAX = 128;
/** Sets that limit inside the sandbox. Set outside, it would count all processes of the user. */
const INNER_PRLIMIT = "/usr/bin/prlimit";

/** Pages go before gradings, but a grading still gets 44% of a core that another program keeps busy. */
export const GRADING_NICENESS = 1;
/** In a rush, gradings fill every core, and pages need a greater lead. A grading then gets 10%. */
export const RUSH_NICENESS = 10;
export const LOWEST_NICENESS = 19;

/** The file descriptor from which bubblewrap reads the filter. */
const FILTER_FD = 3;

/**
 * Returns a command that runs a program in the outer sandbox. With `hasLimits`, the command's process
 * leads the session and the process group of all that it starts.
 */
export function wrapCommand(
  program: string[],
  osSandbox: OsSandbox,
  { limits, niceness, fileArgs }: WrapOptions,
): string[] {
  const { hasLimits, hasCpuLimit, hasNamespaces, diesWithParent, filtersSystemCalls } = osSandbox;
  const command = hasNamespaces ? wrapInNamespaces(program, osSandbox, fileArgs) : program;
  if (!hasLimits) {
    return hasCpuLimit ? [...createNiceArgs(limits.cpuSeconds, niceness), ...command] : command;
  }
  return [
    ...["prlimit", `--data=${limits.dataMb * 1024 * 1024}`, "--core=0"],
    ...createSessionArgs(limits.cpuSeconds, niceness, hasNamespaces && filtersSystemCalls),
    ...hasNamespaces && diesWithParent ? KILL_WITH_PARENT_ARGS : [],
    ...command,
  ];
}

function wrapInNamespaces(
  program: readonly string[],
  { hasLimits, blocksUserNamespaces, filtersSystemCalls, limitsThreads }: OsSandbox,
  fileArgs: readonly string[],
): string[] {
  return [
    "bwrap",
    NAMESPACE_ARGS,
    blocksUserNamespaces ? NO_USER_NAMESPACES_ARGS : [],
    // With limits, the process already has a session of its own, and would lose its priority in another.
    hasLimits ? [] : ["--new-session"],
    hasLimits && filtersSystemCalls ? ["--seccomp", String(FILTER_FD)] : [],
    ["--unsetenv", "PATH", "--chdir", "/"],
    // Mounted before the files: a later mount at /tmp would hide files below it.
    ["--dev", "/dev", "--tmpfs", "/tmp"],
    LIBRARIES.flatMap((path) => ["--ro-bind-try", path, path]),
    ["--ro-bind", program[0], program[0]],
    limitsThreads ? ["--ro-bind", INNER_PRLIMIT, INNER_PRLIMIT] : [],
    fileArgs,
    READ_ONLY_ARGS,
    limitsThreads ? [INNER_PRLIMIT, `--nproc=${THREADS_MAX}`] : [],
    program,
  ].flat();
}

/**
 * Returns arguments that run the rest of the command line in a new session, with limited CPU time and
 * a lower priority. The session has no terminal, so it can neither type into one nor get its signals.
 */
export function createSessionArgs(
  cpuSeconds: number,
  niceness: number,
  opensFilter = false,
): string[] {
  const commands = [
    limitCpuTime(cpuSeconds),
    ...niceness > 0 ? [lowerSessionPriority(niceness)] : [],
  ];
  const script = [
    `{ ${commands.join("; ")}; } 2>/dev/null`,
    ...opensFilter ? [openFilter()] : [],
    `exec nice -n ${niceness} "$@"`,
  ].join("; ");
  return ["setsid", "sh", "-c", script, "sh"];
}

/** Like `createSessionArgs`, but without a session, and only with programs that macOS has too. */
export function createNiceArgs(cpuSeconds: number, niceness: number): string[] {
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
 * Returns a command that gives a running sandbox the lowest priority. It begins with the same program
 * as the sandbox's own command, so the site needs no further permission.
 */
export function createLowerPriorityCommand(pid: number, { hasLimits }: OsSandbox): string[] {
  if (!hasLimits) return ["nice", "renice", String(LOWEST_NICENESS), "-p", String(pid)];
  // Unlike a start, this holds up nobody, so it can try for longer.
  const session = lowerSessionPriority(LOWEST_NICENESS, { pid: String(pid), attempts: 50 });
  return ["prlimit", "sh", "-c", `renice ${LOWEST_NICENESS} -g ${pid}; ${session}`];
}

/**
 * Returns a shell command that lowers the priority of a process's session. With autogroups, Linux
 * compares sessions, and `nice` does nothing. It lets ordinary users make one such change in 100 ms.
 */
function lowerSessionPriority(niceness: number, { pid = "self", attempts = 3 } = {}): string {
  const path = `/proc/${pid}/autogroup`;
  return `n=0; while [ -w ${path} ] && [ $((n += 1)) -le ${attempts} ]; ` +
    `do echo ${niceness} >${path} && break; sleep 0.1; done`;
}

/**
 * Returns shell commands that put the filter into a pipe at `FILTER_FD`. A pipeline would leave the
 * shell as a further process between us and the sandbox. So a here-document creates the pipe, and
 * `printf` refills it, since a here-document cannot contain zero bytes.
 */
function openFilter(): string {
  const escapes = compileFilter(Deno.build.arch).map((byte) => `\\${byte.toString(8)}`).join("");
  return `exec ${FILTER_FD}<<END\n\nEND\n` +
    `read -r _ <&${FILTER_FD} && printf '${escapes}' >>/proc/self/fd/${FILTER_FD} || exit`;
}

/** Returns the one variable that the sandbox's tools need: each of them looks up the next. */
export function createToolEnv(): Record<string, string> {
  const canRead = Deno.permissions.querySync({ name: "env", variable: "PATH" }).state === "granted";
  const PATH = canRead ? Deno.env.get("PATH") : undefined;
  return PATH === undefined ? {} : { PATH };
}
