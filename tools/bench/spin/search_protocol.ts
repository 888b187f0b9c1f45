/** As a program, searches the protocol that its argument names, and prints the totals as JSON. */
import { search } from "@/engine/schedulers/search/search.ts";
import { Space } from "@/engine/schedulers/search/space.ts";
import type { Context, Monitor, Node } from "@/engine/types.ts";
import { Process } from "@/engine/world/process.ts";
import { Random } from "@/engine/world/random.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import { readOwnCpuMs } from "../benchmark.ts";
import { ElectionNode, OneLeaderMonitor } from "./elections.ts";
import { ContenderNode, OneInsideMonitor } from "./mutual_exclusion.ts";
import { createTwoPhaseCommitNode, OneOutcomeMonitor } from "./two_phase_commit.ts";

/**
 * A protocol that is modeled twice: as nodes for the engine's search, and in Promela for the model
 * checker Spin.
 */
interface Protocol {
  readonly file: string;
  readonly nodes: readonly string[];
  readonly spawn: (context: Context) => Node;
  readonly monitor: Monitor;
  /** Option of the engine's search: see `SpaceOptions`. */
  readonly keepsMessages: boolean;
  /** The tuned Spin gets a table with 2 to the power of this many slots. */
  readonly tableBits: number;
  /** Maximum CPU time of the engine, as a multiple of Spin's: twice the usual, as runs vary. */
  readonly ratioMax: number;
}

export const PROTOCOLS: Readonly<Record<string, Protocol>> = {
  "two-phase-commit": {
    file: "two_phase_commit.pml",
    nodes: ["tm", "r1", "r2", "r3", "r4", "r5", "r6", "r7"],
    spawn: createTwoPhaseCommitNode,
    monitor: new OneOutcomeMonitor(),
    keepsMessages: true,
    tableBits: 20,
    ratioMax: 2.5,
  },
  elections: {
    file: "elections.pml",
    nodes: ["n1", "n2", "n3"],
    spawn: (context) => new ElectionNode(context),
    monitor: new OneLeaderMonitor(),
    keepsMessages: false,
    tableBits: 20,
    ratioMax: 1.8,
  },
  "mutual-exclusion": {
    file: "mutual_exclusion.pml",
    nodes: ["n1", "n2", "n3", "n4"],
    spawn: (context) => new ContenderNode(context),
    monitor: new OneInsideMonitor(),
    keepsMessages: false,
    tableBits: 23,
    ratioMax: 1.8,
  },
};

/** Result of a complete search. */
export interface SearchTotals {
  readonly states: number;
  readonly cpuMs: number;
}

function searchWithEngine({ nodes, spawn, monitor, keepsMessages }: Protocol): SearchTotals {
  const startMs = readOwnCpuMs();
  const space = new Space({
    nodes,
    spawn,
    guest: trustedGuest(() => ({})),
    processes: nodes.map((id) => new Process(id, nodes, new Random(0))),
    programs: nodes.map(() => ({})),
    monitors: [monitor],
    bounds: { timeouts: Infinity },
    keepsMessages,
    canCopy: true,
    hasClock: false,
    dice: 0.5,
  });
  const { distinctStates, found } = search(space, space.start(), {
    statesMax: Infinity,
    monitors: 1,
  });
  if (found[0] !== undefined) throw new Error(`The search found: ${found[0].violation?.message}`);
  return { states: distinctStates, cpuMs: Math.round(readOwnCpuMs() - startMs) };
}

if (import.meta.main) console.log(JSON.stringify(searchWithEngine(PROTOCOLS[Deno.args[0]])));
