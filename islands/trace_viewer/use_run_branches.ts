import { useEffect, useRef, useState } from "preact/hooks";
import { isSameEvent } from "@/engine/counterexamples/abridge_events.ts";
import type { LoggedValues } from "@/engine/counterexamples/line_tracing_guest.ts";
import type {
  BranchRequest,
  CheckOutcome,
  InitialNodeState,
  ReplayedRun,
} from "@/engine/counterexamples/replay_request.ts";
import type { Counterexample } from "@/engine/types.ts";
import { collectMessages } from "@/components/story/collect_messages.ts";
import type { SharedRun } from "@/lib/share_link.ts";
import type { ClientReplayOutcome } from "../run/run_client.ts";
import { describeBranch } from "./describe_choice.ts";
import { NOTHING_HAPPENS } from "./list_choices.ts";
import { listShownNodes } from "./list_shown_nodes.ts";
import type { Replayer } from "./use_replayer.ts";

/**
 * A run that the viewer shows, with everything that is known about it: the original run, or a
 * branch in which the reader has chosen other actions.
 */
export interface RunBranch extends SharedRun {
  /** Description of all chosen alternatives; absent for the original run. */
  readonly choicesText?: string;
  /** Index of the event that is selected initially. Default: the story's choice. */
  readonly startRow?: number;
  /** Program of the run; empty if it is not available. */
  readonly source: string;
  /** Reason why a replay did not give this run, or "". */
  readonly replayProblem: string;
  /** The program's log output by step; empty if unknown. */
  readonly logs: readonly (readonly LoggedValues[])[];
  readonly judgements: readonly CheckOutcome[];
  readonly start: readonly InitialNodeState[];
  /** True until the replay has returned what the trace does not contain, such as `start`. */
  readonly isLoading: boolean;
  /**
   * True if the original run is a demo. In a demo, only exceptions count as failures, since the
   * checks of the exercise may expect other scenarios.
   */
  readonly isDemo: boolean;
  /** True if the run was longer than `counterexample` shows. */
  readonly isTruncated: boolean;
  /** Reason why a branch has fewer events than expected, or "". */
  readonly endReason: string;
  /**
   * Index of the event at which this branch left the previous run; undefined for the original run.
   */
  readonly branchRow?: number;
}

export interface RunBranches {
  readonly run: RunBranch;
  /** Number of alternatives chosen so far. */
  readonly depth: number;
  /** True if the reader has returned to `run` from a branch. */
  readonly hasReturned: boolean;
  readonly isBusy: boolean;
  /** Reason why a branch could not be replayed, or "". */
  readonly problem: string;
  branch(branching: BranchRequest, source: string): void;
  /** Undoes the last choice, or all of them if `isToStart` is true. */
  back(isToStart: boolean): void;
}

export interface BranchOptions {
  readonly shared: SharedRun;
  readonly replayer: Replayer;
  /** False to leave out what the program prints. Default: true. */
  readonly tellsLogs?: boolean;
}

/** Empty list that stays the same object in all renders, so that nothing is computed again. */
const EMPTY_LIST: readonly never[] = [];

/** Manages the original run and the branches that the reader created by other choices. */
export function useRunBranches({ shared, replayer, tellsLogs = true }: BranchOptions): RunBranches {
  const { counterexample } = shared;
  const replay = useReplay(counterexample, replayer, tellsLogs);
  const replayedRun = replay?.run;
  const [branches, setBranches] = useState<readonly RunBranch[]>([]);
  /** Index of the event that the reader returned to from a branch. */
  const [returnRow, setReturnRow] = useState<number>();
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState("");
  const latestRequestId = useRef(0);

  const originalRun: RunBranch = {
    ...shared,
    source: counterexample.program,
    replayProblem: replay?.problem ?? "",
    logs: replayedRun?.logs ?? EMPTY_LIST,
    judgements: replayedRun?.judgements ?? [createOwnJudgement(shared)],
    start: counterexample.start ?? replayedRun?.start ?? EMPTY_LIST,
    isLoading: replay === undefined,
    isDemo: counterexample.culprit === 0,
    isTruncated: false,
    endReason: "",
  };
  const latestRun = branches.at(-1) ?? originalRun;
  const run = returnRow === undefined ? latestRun : { ...latestRun, startRow: returnRow };

  const branch = async (branching: BranchRequest, source: string) => {
    const requestId = ++latestRequestId.current;
    setBusy(true);
    setProblem("");
    const claim = toCounterexampleRef(run.counterexample);
    const outcome = await replayer.play(source, { claim, branching, tellsLogs });
    if (latestRequestId.current !== requestId) return;
    setBusy(false);
    if (outcome.kind !== "played") setProblem(outcome.kind === "stopped" ? "" : outcome.reason);
    else if (outcome.played === null) setProblem(HIDDEN_CHECK_TEXT);
    else {
      const newBranch = createBranch(run, { source, branching, played: outcome.played });
      setBranches([...branches, newBranch]);
      setReturnRow(undefined);
    }
  };
  return {
    run,
    depth: branches.length,
    hasReturned: returnRow !== undefined,
    isBusy,
    problem,
    branch,
    back(isToStart) {
      latestRequestId.current++;
      setBusy(false);
      setProblem("");
      setReturnRow(branches.at(isToStart ? 0 : -1)?.branchRow);
      setBranches(isToStart ? [] : branches.slice(0, -1));
    },
  };
}

/** The replayed run, or the reason why there is none. */
interface Replay {
  readonly run?: ReplayedRun;
  readonly problem?: string;
}

/** Replays a run to get what its trace does not contain. Returns undefined until that is done. */
function useReplay(
  counterexample: Counterexample,
  replayer: Replayer,
  tellsLogs: boolean,
): Replay | undefined {
  const { program } = counterexample;
  const [replay, setReplay] = useState<Replay | undefined>(
    replayer.canPlay(program) ? undefined : {},
  );
  useEffect(() => {
    if (!replayer.canPlay(program)) return;
    let isCancelled = false;
    replayer.play(program, { claim: toCounterexampleRef(counterexample), tellsLogs })
      .then((outcome) => isCancelled || setReplay(readReplay(outcome, counterexample)));
    return () => {
      isCancelled = true;
    };
  }, [counterexample]);
  return replay;
}

function readReplay(outcome: ClientReplayOutcome, original: Counterexample): Replay {
  if (outcome.kind === "stopped") return { problem: "The replay was stopped." };
  if (outcome.kind !== "played") return { problem: outcome.reason };
  if (outcome.played === null) return { problem: HIDDEN_CHECK_TEXT };
  if (isSameRun(outcome.played.counterexample, original)) return { run: outcome.played };
  return { problem: "A replay of this run goes differently, so its values are unknown." };
}

/** Message for runs that cannot be continued here, since only the server has their check. */
export const HIDDEN_CHECK_TEXT =
  "The check that found this run is hidden, so it cannot run here. Open " +
  "it from your own submission.";

export function toCounterexampleRef({ check, plan, seed, schedule }: Counterexample) {
  return { check, plan, seed, schedule };
}

function isSameRun(one: Counterexample, other: Counterexample): boolean {
  const otherEvents = other.trace.events;
  const events = one.trace.events.slice(0, otherEvents.length);
  return events.length > 0 && events.every((event, row) => isSameEvent(event, otherEvents[row]));
}

/** Returns the result of the counterexample's check, which is known without a replay. */
function createOwnJudgement({ promise, message, counterexample }: SharedRun): CheckOutcome {
  return { name: counterexample.check, promise, failedAt: counterexample.culprit, message };
}

function createBranch(
  from: RunBranch,
  { source, branching, played }: {
    readonly source: string;
    readonly branching: BranchRequest;
    readonly played: ReplayedRun;
  },
): RunBranch {
  const { counterexample, logs = [], start, isCut } = played;
  const { step, isInstead, choice } = branching;
  const row = Math.min(counterexample.trace.events.length - 1, isInstead ? step - 1 : step);
  const judgements = sortJudgements(played.judgements, from);
  const [{ failedAt, message }] = judgements;
  const nodes = listShownNodes(counterexample.trace, from.counterexample.trace.nodes);
  return {
    promise: from.promise,
    language: from.language,
    message: failedAt === undefined ? describePass(from) : message,
    counterexample: { ...counterexample, trace: { ...counterexample.trace, nodes } },
    choicesText: describeBranch(from, branching),
    startRow: Math.max(0, row),
    source,
    replayProblem: "",
    logs,
    judgements,
    start,
    isLoading: false,
    isTruncated: isCut,
    endReason: explainEarlyEnd(
      choice === NOTHING_HAPPENS ? removeStep(from, step) : from,
      branching,
      played,
    ),
    branchRow: step - 1,
    isDemo: from.isDemo,
  };
}

/**
 * Returns the run without one of its events. If the reader chose that the event does not happen, a
 * complete branch has as many events as this run.
 */
function removeStep(
  { counterexample }: RunBranch,
  step: number,
): Pick<RunBranch, "counterexample"> {
  const { trace } = counterexample;
  const events = trace.events.filter((event) => event.step !== step);
  return { counterexample: { ...counterexample, trace: { ...trace, events } } };
}

/**
 * Returns the checks in the order in which the page shows them. In a demo, one that failed comes
 * first.
 */
function sortJudgements(
  judgements: readonly CheckOutcome[],
  { isDemo }: RunBranch,
): readonly CheckOutcome[] {
  const failed = judgements.find(({ failedAt }) => failedAt !== undefined);
  if (!isDemo || failed === undefined) return judgements;
  return [failed, ...judgements.filter((each) => each !== failed)];
}

function describePass({ isDemo }: RunBranch): string {
  return isDemo ? "No exception on this branch." : "The check passes on this branch.";
}

/**
 * Explains why a branch is shorter than the run that it started from, or why some of its messages
 * have not arrived. Returns "" if neither is the case, or if a failed check already explains it.
 */
export function explainEarlyEnd(
  { counterexample: { trace } }: { readonly counterexample: Counterexample },
  { isInstead, then }: Pick<BranchRequest, "isInstead" | "then">,
  { counterexample, judgements, isCut }: ReplayedRun,
): string {
  const count = counterexample.trace.events.length;
  if (isCut || judgements.some(({ failedAt }) => failedAt === count)) return "";
  if (count >= trace.events.length + (isInstead ? 0 : 1)) {
    return judgements.some(({ failedAt }) => failedAt !== undefined)
      ? ""
      : describeMessagesInFlight(counterexample, then);
  }
  if (then === "nothing") return "The run ends there, because you chose “stop”.";
  if (then === "calm") return "The run ends after one second without faults.";
  return "The run is shorter, because some recorded events cannot happen after this choice.";
}

/** Warns that a passed check has not seen the effects of all messages. */
function describeMessagesInFlight({ trace }: Counterexample, then: BranchRequest["then"]): string {
  const count = collectMessages(trace).filter(({ fate }) => fate === "under way").length;
  if (count === 0 || then === "calm") return "";
  const [messages, them] = count === 1
    ? ["1 message has", "it"]
    : [`${count} messages have`, "them"];
  return `But ${messages} not arrived yet. To deliver ${them}, choose “continue without faults”.`;
}
