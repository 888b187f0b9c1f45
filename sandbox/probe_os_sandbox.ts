import { SHORT_CPU_LIMITS } from "./limits.ts";
import {
  createNiceArgs,
  createSessionArgs,
  createToolEnv,
  KILL_WITH_PARENT_ARGS,
  NAMESPACE_ARGS,
  NO_USER_NAMESPACES_ARGS,
  type OsSandbox,
  type OsSandboxPart,
  READ_ONLY_ARGS,
  wrapCommand,
} from "./wrap_command.ts";

/** Result of trying a tool. A tool that is not installed has no error message. */
interface ProbeResult {
  readonly works: boolean;
  readonly error?: string;
}

/** Maximum length of a tool's error message. */
const ERROR_LENGTH_MAX = 300;
/** Maximum time for one probe. A refused system call could leave Deno waiting forever. */
const PROBE_MS_MAX = 60_000;
const NOT_TRIED: ProbeResult = { works: false };

/** Fails unless the kernel enforces a limit on processes, and counts only those in the sandbox. */
const COUNTING_SCRIPT = `
  forks() { prlimit --nproc="$1" sh -c ': & wait' 2>/dev/null; }
  if forks 1; then echo "Linux exempts root" >&2; exit 1; fi
  forks 4 || { echo "needs Linux 5.14 and user namespaces" >&2; exit 1; }`;

/** Uses what a grading needs from the kernel: files, threads, timers, WebAssembly and pipes. */
const TRIAL_SCRIPT = `
  await Deno.readFile(await Deno.realPath("/dev/null"));
  await new Promise((resolve) => setTimeout(resolve));
  new WebAssembly.Memory({ initial: 1 }).grow(1);
  await Deno.stdin.read(new Uint8Array(1));
  Deno.stdout.writeSync(Uint8Array.of(Deno.cpuUsage().user));`;

/** Tries each part of the outer sandbox. */
export async function probeOsSandbox(probe: typeof probeTool): Promise<OsSandbox> {
  const mounts = ["--ro-bind", "/", "/", "--dev", "/dev", "--tmpfs", "/tmp", ...READ_ONLY_ARGS];
  const args = [...NAMESPACE_ARGS, ...mounts];
  const tiedBwrap = ["prlimit", "--cpu=5", ...KILL_WITH_PARENT_ARGS, "bwrap"];
  const [limits, namespaces, tied] = await Promise.all([
    probe(["prlimit", "--cpu=5", ...createSessionArgs(5, 0), "true"]),
    probe(["bwrap", ...args, "true"]),
    probe([...tiedBwrap, ...args, "true"]),
  ]);
  const hasBoth = limits.works && namespaces.works;
  // Test bubblewrap with the same wrappers that child processes get.
  const bwrap = tied.works ? tiedBwrap : ["bwrap"];
  const [cpuLimit, sealed, counting] = await Promise.all([
    limits.works ? limits : probe([...createNiceArgs(5, 0), "true"]),
    namespaces.works ? probe([...bwrap, ...NO_USER_NAMESPACES_ARGS, ...args, "true"]) : NOT_TRIED,
    hasBoth ? probe([...bwrap, ...args, "sh", "-c", COUNTING_SCRIPT]) : NOT_TRIED,
  ]);
  const base: OsSandbox = {
    hasLimits: limits.works,
    hasCpuLimit: cpuLimit.works,
    hasNamespaces: namespaces.works,
    diesWithParent: hasBoth && tied.works,
    blocksUserNamespaces: sealed.works,
  };
  const [filter, threads] = hasBoth
    ? await probeDeno(probe, base, counting)
    : [NOT_TRIED, NOT_TRIED];
  const errors: Record<OsSandboxPart, string | undefined> = {
    hasLimits: limits.error,
    hasNamespaces: namespaces.error,
    diesWithParent: hasBoth ? tied.error : undefined,
    blocksUserNamespaces: sealed.error,
    filtersSystemCalls: filter.error,
    limitsThreads: threads.error,
  };
  return { ...base, filtersSystemCalls: filter.works, limitsThreads: threads.works, errors };
}

/** Runs Deno under the filter and the limit on threads. If that fails, tries to keep one of them. */
async function probeDeno(
  probe: typeof probeTool,
  base: OsSandbox,
  counting: ProbeResult,
): Promise<[filter: ProbeResult, threads: ProbeResult]> {
  const program = [Deno.execPath(), "eval", "--no-config", "--ext=js", TRIAL_SCRIPT];
  const fileArgs = ["--setenv", "DENO_DIR", "/cache", "--setenv", "NO_COLOR", "1"];
  const options = { limits: SHORT_CPU_LIMITS, niceness: 0, fileArgs };
  const tryWith = (parts: Partial<OsSandbox>): Promise<ProbeResult> =>
    probe(wrapCommand(program, { ...base, ...parts }, options));
  const together = await tryWith({ filtersSystemCalls: true, limitsThreads: counting.works });
  if (together.works || !counting.works) return [together, counting];
  const filter = await tryWith({ filtersSystemCalls: true });
  return [filter, filter.works ? together : await tryWith({ limitsThreads: true })];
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
      signal: AbortSignal.timeout(PROBE_MS_MAX),
    }).output();
    if (success) return { works: true };
    const message = new TextDecoder().decode(stderr).trim().replace(/\s+/g, " ");
    return { works: false, error: message.slice(0, ERROR_LENGTH_MAX) || `exit code ${code}` };
  } catch {
    return { works: false };
  }
}
