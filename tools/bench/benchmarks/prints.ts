import { ROOT } from "@/files/root.ts";
import { openGrader } from "@/server/submissions/grader/grader.ts";
import { type Benchmark, median } from "../benchmark.ts";
import { type Extent, gradeEach } from "../benchmark_exercise.ts";

const SLUG = "raft-replication";
const PATH = `solutions/${SLUG}/python/solution.py`;
const ROUNDS = { all: 5, sample: 3 };
const TEXT = 'f"{self.context.id} got {message}, log={self.log}"';

const PRINTS = [
  { name: "f-strings", imports: "", call: `print(${TEXT})`, atMost: 1.2 },
  { name: "logging", imports: "import logging\n", call: `logging.debug(${TEXT})`, atMost: 1.4 },
];

/** Compares the CPU time of a Python Raft that prints its log with that of the plain one. */
export async function measureBenchmarks(extent: Extent): Promise<[string, Benchmark][]> {
  const plain = await Deno.readTextFile(PATH);
  const sources = [plain, ...PRINTS.map(({ imports, call }) => imports + addCall(plain, call))];
  const programs = sources.map((source) =>
    ({ path: PATH, slug: SLUG, source, language: "python", kind: "variant" }) as const
  );
  const rounds: number[][] = [];
  const grader = await openGrader({ root: ROOT });
  try {
    while (rounds.length < ROUNDS[extent]) {
      const [first, ...others] = await gradeEach(grader, programs);
      rounds.push(others.map(({ cpuMs }) => cpuMs / first.cpuMs));
    }
  } finally {
    await grader.close();
  }
  return PRINTS.map(({ name, call, atMost }, index) => [`prints-${name}`, {
    unit: "times the plain program",
    target: { atMost },
    method: `CPU time of both child processes for ${SLUG}'s Python solution, with ${call} for ` +
      `each message. Median of ${rounds.length}.`,
    measure: () => median(rounds.map((ratios) => ratios[index])),
  }]);
}

function addCall(source: string, call: string): string {
  const changed = source.replace(/^ {4}def on_message\(.*\n/m, `$&        ${call}\n`);
  if (changed === source) throw new Error(`${PATH} has no method on_message`);
  return changed;
}
