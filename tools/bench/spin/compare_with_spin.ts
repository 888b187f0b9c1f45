import { ROOT } from "@/lib/root.ts";
import { type Benchmark, median } from "../benchmark.ts";
import { requireProgram } from "../require_program.ts";
import { runProgram } from "../run_program.ts";
import { PROTOCOLS, type SearchTotals } from "./search_protocol.ts";

const ROUNDS = 5;
const FOLDER = `${ROOT}/tools/bench/spin`;

/**
 * Compares the CPU time of complete searches with that of Spin, whose models are compiled to C.
 * Both must find the same number of states.
 */
export async function compareWithSpin(): Promise<[string, Benchmark][]> {
  const spin = await requireProgram("spin", "spin");
  const gcc = await requireProgram("gcc", "gcc");
  const folder = await Deno.makeTempDir({ prefix: "truthlab-spin-" });
  try {
    const benchmarks: [string, Benchmark][] = [];
    for (const [name, { file }] of Object.entries(PROTOCOLS)) {
      await runProgram([spin, "-a", `${FOLDER}/${file}`], folder);
      await runProgram([gcc, "-O2", "-DSAFETY", "-w", "-o", "pan", "pan.c"], folder);
      benchmarks.push([`spin-${name}`, await compareSearches(name, folder)]);
    }
    return benchmarks;
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
}

/** Each search gets a new process. Spin uses its default partial-order reduction. */
async function compareSearches(name: string, spinFolder: string): Promise<Benchmark> {
  const search = [Deno.execPath(), "run", "--cached-only", `${FOLDER}/search_protocol.ts`, name];
  const ratios: number[] = [];
  while (ratios.length < ROUNDS) {
    const engine: SearchTotals = JSON.parse(await runProgram(search, ROOT));
    const spin = parseSpinReport(await runProgram(["sh", "-c", "./pan; times"], spinFolder));
    if (engine.states !== spin.states) {
      throw new Error(`${name}: the engine finds ${engine.states} states, and Spin ${spin.states}`);
    }
    ratios.push(engine.cpuMs / spin.cpuMs);
  }
  return {
    unit: "times Spin's CPU time",
    target: { atMost: PROTOCOLS[name].ratioMax },
    method:
      `All states, with one safety property and without symmetry reduction, median of ${ROUNDS} ` +
      "pairs. The engine's time includes compiling JavaScript; Spin's does not include compiling C.",
    measure: () => median(ratios),
  };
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
