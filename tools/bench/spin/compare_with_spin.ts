import { ROOT } from "@/files/root.ts";
import { type Benchmark, median } from "../benchmark.ts";
import { requireProgram } from "../require_program.ts";
import { runProgram } from "../run_program.ts";
import { PROTOCOLS, type SearchTotals } from "./search_protocol.ts";

const ROUNDS = 5;
const FOLDER = `${ROOT}/tools/bench/spin`;

/**
 * Spin's partial-order reduction removes no state of these models. These options leave out that work,
 * and other features that the models don't need.
 */
const TUNED_OPTIONS = ["-DNOREDUCE", "-DNOBOUNDCHECK", "-DNOFAIR", "-DNOCOMP"];
/** Maximum CPU time of the engine, as a multiple of the tuned Spin's, with room for noise. */
const TUNED_RATIO_MAX = 1.7;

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
      const compile = [gcc, "-O2", "-DSAFETY", "-w", "pan.c", "-o"];
      await runProgram([...compile, "pan"], folder);
      await runProgram([...compile, "tuned", ...TUNED_OPTIONS], folder);
      benchmarks.push(...await compareSearches(name, folder));
    }
    return benchmarks;
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
}

/** Each search gets a new process. */
async function compareSearches(name: string, spinFolder: string): Promise<[string, Benchmark][]> {
  const { tableBits, ratioMax } = PROTOCOLS[name];
  const search = [Deno.execPath(), "run", "--cached-only", `${FOLDER}/search_protocol.ts`, name];
  const compare = async (engine: SearchTotals, command: string): Promise<number> => {
    const spin = parseSpinReport(await runProgram(["sh", "-c", `${command}; times`], spinFolder));
    if (engine.states !== spin.states) {
      throw new Error(`${name}: the engine finds ${engine.states} states, and Spin ${spin.states}`);
    }
    return engine.cpuMs / spin.cpuMs;
  };
  const toDefault: number[] = [];
  const toTuned: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const engine: SearchTotals = JSON.parse(await runProgram(search, ROOT));
    toDefault.push(await compare(engine, "./pan"));
    toTuned.push(await compare(engine, `./tuned -w${tableBits}`));
  }
  return [
    [`spin-${name}`, {
      unit: "times Spin's CPU time",
      target: { atMost: ratioMax },
      method: "All states, with one safety property and without symmetry reduction, against " +
        `Spin's default options, median of ${ROUNDS} pairs. The engine's time includes compiling ` +
        "JavaScript; Spin's does not include compiling C.",
      measure: () => median(toDefault),
    }],
    [`spin-${name}-tuned`, {
      unit: "times Spin's CPU time",
      target: { atMost: TUNED_RATIO_MAX },
      method: `The same against Spin with ${TUNED_OPTIONS.join(" ")} and -w${tableBits}.`,
      measure: () => median(toTuned),
    }],
  ];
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
