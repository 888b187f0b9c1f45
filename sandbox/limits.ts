/**
 * Limits that the operating system and V8 enforce for a child process. Those of the inner sandbox
 * are much lower: see `languages/typescript/runtime/meter.ts`.
 */
export interface ProcessLimits {
  /**
   * Maximum CPU time. For a verdict it is only a backstop, since counted work ends the grading first:
   * see `SUITE_WORK_MAX`.
   */
  readonly cpuSeconds: number;
  /** Maximum size of V8's heap. */
  readonly heapMb: number;
  /**
   * Maximum private memory, including array buffers, which the heap limit does not cover. On x86-64,
   * it also counts the 512 MB that V8 reserves for compiled code and barely uses. The rest must hold
   * a full heap, Python's memory and V8's compilers: V8 does not know this limit, so it may reach it
   * before it collects garbage.
   */
  readonly dataMb: number;
  /**
   * Maximum wall-clock time from the moment a child process accepts its job. It counts against the
   * program only on machines that cannot limit CPU time.
   */
  readonly wallMs: number;
  /**
   * Maximum number of bytes that a child process may print. Each counterexample is sent twice, and
   * half of the output is stored. The longest verdict on a known mutant takes a tenth of this.
   */
  readonly outputBytes: number;
  /**
   * Maximum number of bytes that a replay may print. Higher than `outputBytes`, since a replay is
   * longer and never stored.
   */
  readonly playedBytes: number;
}

/**
 * Limits for a verdict, which `ChildProcess` uses by default. The benchmark `work-limit` checks that a
 * machine half as fast reaches the limit on work before the one on CPU time.
 */
export const DEFAULT_LIMITS: ProcessLimits = {
  cpuSeconds: 600,
  heapMb: 256,
  dataMb: 1_024,
  wallMs: 1_800_000,
  outputBytes: 4 * 1024 * 1024,
  playedBytes: 16 * 1024 * 1024,
};

/** Limits for replays and questions, which make few runs and change no verdict. */
export const SHORT_CPU_LIMITS: ProcessLimits = {
  ...DEFAULT_LIMITS,
  cpuSeconds: 20,
  wallMs: 300_000,
};
