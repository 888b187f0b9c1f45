/** Shows that wasteful programs reach the limit on counted work long before the one on CPU time. */
import { SUITE_WORK_MAX, TOO_MUCH_WORK_MESSAGE } from "@/engine/world/limit_work.ts";
import { ROOT } from "@/files/root.ts";
import { getLanguage, type LanguageName, LANGUAGES } from "@/languages/languages.ts";
import { buildChildBundle, readChildHashes } from "@/sandbox/child_bundle.ts";
import { DEFAULT_LIMITS } from "@/sandbox/limits.ts";
import { detectOsSandbox } from "@/sandbox/os_sandbox.ts";
import { hashGraders } from "@/server/submissions/grader/hash_graders.ts";
import {
  type LanguageGrader,
  openLanguageGrader,
} from "@/server/submissions/grader/language_grader.ts";
import type { Benchmark } from "../benchmark.ts";
import type { Extent } from "../benchmark_exercise.ts";
import { compareWithCpuLimit } from "../compare_with_cpu_limit.ts";

/** A program that does nothing keeps this check, so it gets all the check's runs. */
const JOB = { slug: "raft-persistence", only: ["election-safety"], seed: 1 };
/** Share of the limit on work that each program uses up. */
const WORK_SHARES: Readonly<Record<Extent, number>> = { all: 1 / 16, sample: 1 / 32 };

/** By name: what a node does every millisecond with a log of 300 entries. */
const WASTES: Readonly<Record<LanguageName, Readonly<Record<string, string>>>> = {
  typescript: {
    polling: "",
    filtering: "this.log.filter((entry) => entry.term > 100)",
    spreading: "this.log.map((entry) => ({ ...entry }))",
    sorting: "this.log.toSorted((one, other) => other.term - one.term)",
    indexing: "new Map(this.log.map((entry) => [entry.command.id, entry]))",
    json: "JSON.parse(JSON.stringify(this.log))",
    saving: 'this.context.save("log", this.log)',
  },
  python: {
    polling: "pass",
    filtering: '[entry for entry in self.log if entry["term"] > 100]',
    copying: "copy.deepcopy(self.log)",
    json: "json.loads(json.dumps(self.log))",
    saving: 'self.context.save("log", self.log)',
  },
};

const PROGRAMS: Readonly<Record<LanguageName, (waste: string) => string>> = {
  typescript: (waste) => `export class RaftNode {
      log = Array.from({ length: 300 }, (_, term) => ({ term, command: { id: "c" + term } }));
      constructor(readonly context) {}
      onStart() { this.context.setTimer("tick", 1); }
      onTimer() { this.onStart(); ${waste}; }
    }`,
  python: (waste) => `import copy, json
class RaftNode:
    def __init__(self, context):
        self.context = context
        self.log = [{"term": term, "command": {"id": f"c{term}"}} for term in range(300)]
    def on_start(self):
        self.context.set_timer("tick", 1)
    def on_timer(self, name):
        self.on_start()
        ${waste}
`,
};

export async function measureBenchmarks(extent: Extent): Promise<[string, Benchmark][]> {
  const bundle = await buildChildBundle(ROOT);
  const hashes = await hashGraders(ROOT, [JOB.slug], { child: await readChildHashes(bundle) });
  const child = { osSandbox: await detectOsSandbox(), deno: Deno.execPath(), bundle };
  const workShare = WORK_SHARES[extent];
  const method = `A program that wastes work, from 1/${1 / workShare} of the limit on work to all.`;
  const benchmarks: [string, Benchmark][] = [];
  for (const { name } of LANGUAGES) {
    const grader = await openLanguageGrader(name, { root: ROOT, hashes, child, warmCount: 0 });
    const limitMs = 1_000 * DEFAULT_LIMITS.cpuSeconds * getLanguage(name).cpuFactor;
    for (const [kind, waste] of Object.entries(WASTES[name])) {
      const source = PROGRAMS[name](waste);
      const startMs = await measureCpuMs(grader, source, 0);
      const workMs = await measureCpuMs(grader, source, workShare * SUITE_WORK_MAX) - startMs;
      const share = (startMs + workMs / workShare) / limitMs;
      benchmarks.push([`work-limit-${name}-${kind}`, compareWithCpuLimit(share, method)]);
    }
  }
  return benchmarks;
}

async function measureCpuMs(
  grader: LanguageGrader,
  source: string,
  workMax: number,
): Promise<number> {
  const outcome = await grader.run("verdict", {
    ...JOB,
    nonce: crypto.randomUUID(),
    source,
    workMax,
  });
  if (outcome.kind === "done" && outcome.checks.at(-1)?.message === TOO_MUCH_WORK_MESSAGE) {
    return outcome.cpuMs;
  }
  throw new Error(`A program did not use up its work: ${JSON.stringify(outcome).slice(0, 500)}`);
}
