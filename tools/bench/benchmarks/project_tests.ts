import { dirname } from "node:path";
import { unzipSync } from "fflate";
import { LANGUAGES, locateFiles } from "@/languages/languages.ts";
import { PROJECT_NAME, zipProject } from "@/server/submissions/project.ts";
import { type Benchmark, measureMs } from "../benchmark.ts";
import { runProgram } from "../run_program.ts";

const TEST_COMMANDS = { typescript: ["npm", "test"], python: ["python3", "-m", "tests"] };

export async function measureBenchmarks(): Promise<[string, Benchmark][]> {
  const benchmarks: [string, Benchmark][] = [];
  for (const language of LANGUAGES) {
    const [raft, store] = ["raft-snapshots", "raft-kv"]
      .map((slug) => Deno.readTextFileSync(locateFiles(slug, language).solution));
    const zip = zipProject({ language: language.name, raft, store, mayPublish: true });
    const temp = await Deno.makeTempDir({ prefix: "truthlab-project-" });
    try {
      for (const [path, bytes] of Object.entries(unzipSync(zip))) {
        await Deno.mkdir(dirname(`${temp}/${path}`), { recursive: true });
        await Deno.writeFile(`${temp}/${path}`, bytes);
      }
      const folder = `${temp}/${PROJECT_NAME}`;
      if (language.name === "typescript") {
        await runProgram(["npm", "install"], folder);
      }
      const ms = await measureMs(() => runProgram(TEST_COMMANDS[language.name], folder));
      benchmarks.push([`project-tests-${language.name}`, {
        unit: "s",
        method: "Elapsed time of the downloaded project's own tests, with our solutions.",
        measure: () => ms / 1_000,
      }]);
    } finally {
      await Deno.remove(temp, { recursive: true });
    }
  }
  return benchmarks;
}
