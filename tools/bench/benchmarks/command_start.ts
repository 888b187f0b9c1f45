import { openDatabase } from "@/server/db/open_database.ts";
import type { Benchmark } from "../benchmark.ts";
import { runDeno, timeCommands } from "../time_commands.ts";

const ROUND_COUNT = 11;

/** Compares short tasks with the start of Deno. */
export async function measureBenchmarks(): Promise<[string, Benchmark][]> {
  const folder = await Deno.makeTempDir();
  await Deno.writeTextFile(`${folder}/empty.ts`, "");
  await (await openDatabase(folder)).destroy();
  const tasks = {
    help: () => ["grade", "--help"],
    // A new exercise would change the checkout.
    "new-version": () => ["new", "--version"],
    backup: () => ["backup", `${folder}/${crypto.randomUUID()}.tar`],
  };
  const [denoMs, ...tasksMs] = await timeCommands([
    () => runDeno(["run", `${folder}/empty.ts`]),
    ...Object.values(tasks).map((list) => () => runDeno(["task", ...list()], { DATA_DIR: folder })),
  ], ROUND_COUNT);
  await Deno.remove(folder, { recursive: true });
  return Object.entries(tasks).map(([name, list], index) => [`command-start-${name}`, {
    unit: "times Deno's start",
    ...name === "help" && { target: { atMost: 4 } },
    method:
      `Wall time of "deno task ${list().join(" ").replace(/\/.*/, "FILE")}", against that of an ` +
      `empty program. Median of ${ROUND_COUNT}.`,
    measure: () => tasksMs[index] / denoMs,
  }]);
}
