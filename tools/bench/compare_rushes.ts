import { Random } from "@/engine/world/random.ts";
import { ROOT } from "@/files/root.ts";
import { readExerciseFolders } from "../check/exercise_folders.ts";
import { type Benchmark, compareMs } from "./benchmark.ts";
import { quantile } from "./benchmark_load.ts";
import { measureWaits } from "./measure_waits.ts";
import { createProgramMix, drawProgram, PROGRAM_MIX_TEXT } from "./program_mix.ts";

const SEED = 20_270_109;
/** "small" is like the benchmark `load`. "mixed" has every exercise in every language. */
const RUSHES = [
  { name: "small", slugs: ["vector-clock"], languages: ["typescript"], count: 100, gapMs: 200 },
  { name: "mixed", slugs: undefined, languages: ["typescript", "python"], count: 80, gapMs: 500 },
] as const;

/** Compares the cost of a rush, and the longest waits in it, with those in another checkout. */
export async function compareRushes(otherRoot: string): Promise<[string, Benchmark][]> {
  const benchmarks: [string, Benchmark][] = [];
  for (const { name, slugs, languages, count, gapMs } of RUSHES) {
    const exercises = await Promise.all(languages.map((each) => readExerciseFolders(slugs, each)));
    const random = new Random(SEED, name);
    const ordinary = Array.from({ length: count }, () => {
      const folders = random.pick(exercises.flat());
      const source = drawProgram(createProgramMix(folders), random);
      return { slug: folders.slug, language: folders.language, source };
    });
    const scenario = { stuck: [], ordinary, gapMs };
    const sides = [await measureWaits(ROOT, scenario), await measureWaits(otherRoot, scenario)];
    const method = `Here over there. Two workers get ${count} programs, ${gapMs} ms apart: ` +
      `${PROGRAM_MIX_TEXT}. CPU time is that of the whole machine, for each program.`;
    const figures = {
      cpu: sides.map(({ cpuMs }) => cpuMs / count),
      p50: sides.map(({ waitsMs }) => quantile(waitsMs, 0.5)),
      p99: sides.map(({ waitsMs }) => quantile(waitsMs, 0.99)),
    };
    for (const [figure, timesMs] of Object.entries(figures)) {
      benchmarks.push([`against-rush-${name}-${figure}`, compareMs(timesMs, method)]);
    }
  }
  return benchmarks;
}
