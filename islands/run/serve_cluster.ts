import "@/sandbox/inner/lockdown.ts";
import type { Guest } from "@/engine/world/guest.ts";
import type { World } from "@/engine/world/world.ts";
import { LAB_PROPERTIES } from "@/lib/raft_lab/properties.ts";
import { recordCluster, simulateCluster } from "@/lib/raft_lab/record_cluster.ts";
import { toErrorOutcome } from "./to_error_outcome.ts";
import type {
  ClusterRequest,
  ClusterRunOutcome,
  RunAnswer,
  ShortenOutcome,
  ShortenRequest,
} from "./protocol.ts";
import type { Runtime } from "./runtime.ts";
import { type FindViolationTime, shortenRun } from "./shorten_run.ts";

/** The part of the worker's global scope that this file uses. */
interface ClusterScope {
  onmessage: ((event: MessageEvent<ClusterRequest | ShortenRequest>) => void) | null;
  postMessage(answer: RunAnswer): void;
}

/** Answers requests in the worker that runs programs of other learners: see `FrameWorker`. */
export function serveCluster(runtime: Runtime): void {
  const scope = globalThis as unknown as ClusterScope;
  scope.onmessage = ({ data }) => {
    const outcome = data.kind === "cluster"
      ? runCluster(runtime, data)
      : shortenClusterRun(runtime, data);
    scope.postMessage({ ...outcome, id: data.id });
  };
  scope.postMessage({ kind: "ready" });
}

export function runCluster(runtime: Runtime, { source, run }: ClusterRequest): ClusterRunOutcome {
  try {
    return { kind: "cluster", calls: recordCluster(loadRaft(runtime, source), run) };
  } catch (error) {
    return toErrorOutcome(error);
  }
}

/** Loads a program that was written for one of the Raft exercises. */
function loadRaft(runtime: Runtime, source: string): Guest {
  return runtime.createGuest({ source, exports: { RaftNode: "class" } });
}

/** Maximum duration of the search for a shorter run, before the language's factor. */
const SHORTEN_MS_MAX = 4_000;
/** Interval of virtual time after which the property is checked again. */
const SIMULATION_STEP_MS = 5;

function shortenClusterRun(
  runtime: Runtime,
  { source, run, property }: ShortenRequest,
): ShortenOutcome {
  try {
    const guest = loadRaft(runtime, source);
    const findViolationTime: FindViolationTime = (actions, untilMs) => {
      const simulation = simulateCluster(
        guest,
        { ...run, actions },
        {
          monitors: () => property < 0 ? [] : [LAB_PROPERTIES[property].watch(run.servers)],
          describe: () => "",
        },
      );
      while (!isBroken(simulation.world) && simulation.nowMs < untilMs) {
        simulation.advanceTo(simulation.nowMs + SIMULATION_STEP_MS);
      }
      return isBroken(simulation.world) ? simulation.nowMs : undefined;
    };
    const endMs = performance.now() + SHORTEN_MS_MAX * runtime.language.cpuFactor;
    const violatingRun = { actions: run.actions, atMs: run.untilMs };
    return {
      kind: "shortened",
      ...shortenRun(violatingRun, findViolationTime, () => performance.now() > endMs),
    };
  } catch (error) {
    return toErrorOutcome(error);
  }
}

/** Returns whether the watched property is broken, or the program threw an exception. */
function isBroken({ violations, exception }: World): boolean {
  return exception !== undefined || violations[0] !== undefined;
}
