import { ROOT } from "@/files/root.ts";
import type { Waits, WaitScenario } from "./print_waits.ts";
import { runProgram } from "./run_program.ts";

/** Grades a scenario's programs with the queue and the grader of a checkout. */
export async function measureWaits(root: string, scenario: WaitScenario): Promise<Waits> {
  const path = await Deno.makeTempFile();
  try {
    await Deno.writeTextFile(path, JSON.stringify(scenario));
    const flags = ["--cached-only", "--config=deno.json", "-RWES", "--allow-run"];
    const command = [Deno.execPath(), "run", ...flags, `${ROOT}/tools/bench/print_waits.ts`, path];
    return JSON.parse(await runProgram(command, root));
  } finally {
    await Deno.remove(path);
  }
}
