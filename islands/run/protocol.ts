import type { DebugReply, DebugRequest } from "@/debugger/protocol.ts";
import type { ReplayRequest, ReplayResult } from "@/engine/counterexamples/replay_request.ts";
import type { CounterexampleRef } from "@/engine/counterexamples/reproduce_failure.ts";
import type {
  CheckResult,
  Counterexample,
  NodeId,
  Outcome,
  Output,
  SourcePosition,
  Stats,
  Trace,
} from "@/engine/types.ts";
import type { ProgramWarning } from "@/engine/world/guest.ts";
import type { Opening } from "@/explanations/results/choose_opening.ts";
import type { ClusterRunOptions, HandlerCall } from "@/lib/raft_lab/record_cluster.ts";
import type { Stage } from "@/lib/stages/stage.ts";
import type { ViolatingRun } from "./shorten_run.ts";

/** Requests the exercise's public checks of a program. */
export interface RunRequest {
  readonly kind: "run";
  /** Repeated in all responses, so that the page can ignore those to an earlier request. */
  readonly id: number;
  readonly source: string;
  /** Saved tests. They run before the public checks. */
  readonly savedTests?: readonly SavedCounterexample[];
  /** Seed of the first additional random run. The page sends the one that failed last time. */
  readonly firstSeed?: number;
  /** If set, the checks run stage by stage, up to the first stage that fails. */
  readonly staging?: Staging;
}

/** Ends the public checks at their next pause. The worker answers with "ready". */
export interface StopRequest {
  readonly kind: "stop";
}

/** An exercise's stages, and where the learner is. */
export interface Staging {
  readonly stages: readonly Stage[];
  /** Number of the stage that the learner works on, from 1. Later stages show no failures. */
  readonly current: number;
}

/** How far a program got. */
export interface StagesResult {
  /** Number of stages before the first one that fails. */
  readonly passedCount: number;
  /** False once all stages pass. */
  readonly hasMore: boolean;
  /** The run of the last stage that passed, if the learner's own stage did. */
  readonly demo?: DemoRun;
  /** A run that shows the problem of the first stage that fails. */
  readonly opening?: Opening;
}

/** A demo, as the learner's program ran it. */
export interface DemoRun {
  readonly name: string;
  readonly about: string;
  readonly run: Counterexample;
}

/**
 * A counterexample that the learner has saved as a test. Contains everything that is needed to
 * replay it.
 */
export interface SavedCounterexample extends CounterexampleRef {
  /** Nodes that take part in the run. */
  readonly nodes: readonly NodeId[];
  /** The promise of the failed check, as a sentence. */
  readonly promise: string;
  /** The submission in which a hidden check failed. Only the server can replay that check. */
  readonly submission?: string;
}

/** Result of a check. `submission` is set for a saved test that the server replayed. */
export interface RunCheckResult extends CheckResult {
  readonly submission?: string;
  /** The first stage that the program does not pass. It decides the rule and the hint. */
  readonly stage?: number;
}

/** Prefix of the names that saved tests have in the results. */
export const SAVED_TEST_PREFIX = "kept-";

/** Requests a random run of a plan's scenario, as a trace. */
export interface TraceRequest {
  readonly kind: "trace";
  readonly id: number;
  readonly source: string;
  /** The name of one of the suite's plans. */
  readonly plan: string;
  readonly seed: number;
}

/**
 * Requests a replay of a counterexample's schedule, or the possible actions at one of its steps.
 */
export interface ReplayRunRequest {
  readonly kind: "play";
  readonly id: number;
  readonly source: string;
  readonly replay: ReplayRequest;
}

/** Asks the debugger a question about a run. */
export interface DebugRunRequest {
  readonly kind: "debug";
  readonly id: number;
  readonly source: string;
  readonly debug: DebugRequest;
}

/** Requests the suite's demos, and optionally a run of one of them. */
export interface DemoRequest {
  readonly kind: "demo";
  readonly id: number;
  readonly source: string;
  /** Name of the demo to run. If undefined, only lists the demos. */
  readonly name?: string;
}

/** Response to a `DemoRequest`: the exercise's demos, and the run of the requested one. */
export interface DemoAnswer {
  readonly kind: "demo";
  readonly demos: readonly { readonly name: string; readonly about: string }[];
  readonly run: Counterexample | null;
}

/** Requests a run of a Raft cluster with the program, for the lab. */
export interface ClusterRequest {
  readonly kind: "cluster";
  readonly id: number;
  readonly source: string;
  readonly run: ClusterRunOptions;
}

/** Requests a shorter run of the lab: one that breaks the same property with fewer actions. */
export interface ShortenRequest {
  readonly kind: "shorten";
  readonly id: number;
  readonly source: string;
  /** The run, up to the moment at which the property is broken. */
  readonly run: ClusterRunOptions;
  /** Index of the property in the lab; -1 if the program threw an exception. */
  readonly property: number;
}

/**
 * Result of a request for the public checks. Every kind except "done" contains the reason why there
 * are no results.
 */
export type RunOutcome = RunResult & {
  /** The program's output, if there is no failing run that has it. */
  readonly output?: Output;
};

type RunResult =
  | {
    readonly kind: "done";
    readonly verdict: Outcome;
    readonly checks: readonly RunCheckResult[];
    readonly warnings?: readonly ProgramWarning[];
    readonly stats: Stats;
    /** Seed of the additional random schedule that failed. */
    readonly failedSeed?: number;
    /** Set if the request had stages. Then `verdict` and `checks` are about those shown. */
    readonly stages?: StagesResult;
  }
  /** The program cannot be loaded. `reason` explains it to the learner. */
  | { readonly kind: "not gradable"; readonly reason: string; readonly position?: SourcePosition }
  | { readonly kind: "ran out"; readonly reason: string; readonly position?: SourcePosition }
  /** `isLoadError` is set if the worker has not started. */
  | { readonly kind: "our fault"; readonly reason: string; readonly isLoadError?: boolean };

/** Result of a `ReplayRunRequest`. */
export type ReplayOutcome =
  | ({ readonly kind: "played" } & ReplayResult)
  | Exclude<RunOutcome, { kind: "done" }>;

/** Result of a `DebugRunRequest`. `reply` is null if the suite has no such plan for that check. */
export type DebugOutcome =
  | { readonly kind: "debugged"; readonly reply: DebugReply | null }
  | Exclude<RunOutcome, { kind: "done" }>;

/** Result of a `DemoRequest`. */
export type DemoOutcome = DemoAnswer | Exclude<RunOutcome, { kind: "done" }>;

/** Result of a `ClusterRequest`. */
export type ClusterRunOutcome =
  | { readonly kind: "cluster"; readonly calls: readonly HandlerCall[] }
  | Exclude<RunOutcome, { kind: "done" }>;

/** Result of a `ShortenRequest`. */
export type ShortenOutcome =
  | ({ readonly kind: "shortened" } & ViolatingRun)
  | Exclude<RunOutcome, { kind: "done" }>;

/** Result of any request. */
export type WorkerOutcome =
  | RunOutcome
  | ReplayOutcome
  | DebugOutcome
  | DemoOutcome
  | ClusterRunOutcome
  | ShortenOutcome;

/** A message from the worker: ready, a check's result, progress, or the end. */
export type RunAnswer =
  | { readonly kind: "ready" }
  /** The public checks pause, and more runs follow. See `PausingRun` for `isPassing`. */
  | { readonly kind: "progress"; readonly id: number; readonly isPassing: boolean }
  | { readonly kind: "check"; readonly id: number; readonly check: CheckResult }
  | { readonly kind: "trace"; readonly id: number; readonly trace: Trace }
  | (WorkerOutcome & { readonly id: number });
