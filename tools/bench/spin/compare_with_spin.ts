import { fileURLToPath } from "node:url";
import process from "node:process";
import { search } from "@/engine/schedulers/search/search.ts";
import { Space } from "@/engine/schedulers/search/space.ts";
import type { Context, Monitor, Node } from "@/engine/types.ts";
import { Process } from "@/engine/world/process.ts";
import { Random } from "@/engine/world/random.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import { findOnPath } from "@/tools/test/find_on_path.ts";
import { type Benchmark, median } from "../benchmark.ts";
import { ElectionNode, OneLeaderMonitor } from "./elections.ts";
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
  /** Maximum CPU time of the engine, as a multiple of Spin's. */
  readonly ratioMax: number;
}

const PROTOCOLS: Readonly<Record<string, Protocol>> = {
  "two-phase-commit": {
    file: "two_phase_commit.pml",
    nodes: ["tm", "r1", "r2", "r3", "r4", "r5", "r6", "r7"],
    spawn: createTwoPhaseCommitNode,
    monitor: new OneOutcomeMonitor(),
    keepsMessages: true,
    ratioMax: 1.5,
  },
  elections: {
    file: "elections.pml",
    nodes: ["n1", "n2", "n3"],
    spawn: (context) => new ElectionNode(context),
    monitor: new OneLeaderMonitor(),
    keepsMessages: false,
    ratioMax: 1,
  },
};

/** Result of a complete search. */
interface SearchTotals {
  readonly states: number;
  readonly cpuMs: number;
}

const SPIN_ROUNDS = 3;

/**
 * Compares the CPU time of complete searches with that of Spin, whose models are compiled to C.
 * Both must find the same number of states.
 */
export async function compareWithSpin(): Promise<[string, Benchmark][]> {
  if (await findOnPath(["spin"]) === undefined || await findOnPath(["gcc"]) === undefined) {
    throw new Error('install Spin and a C compiler: run "sudo apt-get install spin gcc"');
  }
  const benchmarks: [string, Benchmark][] = [];
  for (const [name, protocol] of Object.entries(PROTOCOLS)) {
    const engineTotals = searchWithEngine(protocol);
    const spinTotals = await searchWithSpin(protocol);
    if (engineTotals.states !== spinTotals.states) {
      throw new Error(
        `${name}: the engine finds ${engineTotals.states} states, and Spin ${spinTotals.states}`,
      );
    }
    benchmarks.push([`spin-${name}`, {
      unit: "times Spin's CPU time",
      target: { atMost: protocol.ratioMax },
      method:
        `Engine ${engineTotals.cpuMs} ms, Spin ${spinTotals.cpuMs} ms for all ${engineTotals.states} states, ` +
        "with one safety property. Without symmetry reduction. The engine's time includes " +
        "compiling JavaScript; Spin's does not include generating and compiling C.",
      measure: () => engineTotals.cpuMs / spinTotals.cpuMs,
    }]);
  }
  return benchmarks;
}

function searchWithEngine({ nodes, spawn, monitor, keepsMessages }: Protocol): SearchTotals {
  const cpuBefore = process.cpuUsage();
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
  const { user, system } = process.cpuUsage(cpuBefore);
  return { states: distinctStates, cpuMs: Math.round((user + system) / 1_000) };
}

/** Searches with Spin, with its default partial-order reduction. */
async function searchWithSpin({ file }: Protocol): Promise<SearchTotals> {
  const folder = await Deno.makeTempDir({ prefix: "truthlab-spin-" });
  const run = (script: string) => runScript(script, folder);
  try {
    await run(
      `spin -a ${
        fileURLToPath(new URL(file, import.meta.url))
      } && gcc -O2 -DSAFETY -w -o pan pan.c`,
    );
    const rounds: SearchTotals[] = [];
    for (let round = 0; round < SPIN_ROUNDS; round++) {
      rounds.push(parseSpinReport(await run("./pan; times")));
    }
    return { states: rounds[0].states, cpuMs: median(rounds.map(({ cpuMs }) => cpuMs)) };
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
}

async function runScript(script: string, cwd: string): Promise<string> {
  const command = new Deno.Command("sh", { args: ["-c", script], cwd, stdin: "null" });
  const { success, stdout, stderr } = await command.output();
  const text = new TextDecoder().decode(stdout);
  if (!success) throw new Error(`Spin failed: ${text}${new TextDecoder().decode(stderr)}`);
  return text;
}

/**
 * Parses Spin's report, and the output of the shell's `times` after it. Its last two times are
 * those of child processes.
 */
function parseSpinReport(text: string): SearchTotals {
  const states = /(\d+) states, stored/.exec(text)?.[1];
  if (states === undefined || !text.includes("errors: 0")) {
    throw new Error(`Unexpected output from Spin: ${text}`);
  }
  const times = [...text.matchAll(/(\d+)m([\d.]+)s/g)].slice(-2);
  const seconds = times.reduce(
    (sum, [, minutes, rest]) => sum + 60 * Number(minutes) + Number(rest),
    0,
  );
  return { states: Number(states), cpuMs: Math.round(1_000 * seconds) };
}
