import { measureMs, median } from "./benchmark.ts";

/** Runs Deno as a user would, not as CI does. Throws if the command fails. */
export async function runDeno(args: string[], env: Record<string, string> = {}): Promise<void> {
  const options = { args, env: { CI: "", ...env }, stdin: "null" } as const;
  const { success, stderr } = await new Deno.Command(Deno.execPath(), options).output();
  if (!success) throw new Error(`deno ${args.join(" ")}: ${new TextDecoder().decode(stderr)}`);
}

/** Runs some commands in turns, after a round to warm up. Returns each one's median wall time. */
export async function timeCommands(
  commands: readonly (() => Promise<void>)[],
  roundCount: number,
): Promise<number[]> {
  const times = commands.map((): number[] => []);
  for (let round = 0; round <= roundCount; round++) {
    for (const [index, run] of commands.entries()) times[index].push(await measureMs(run));
  }
  return times.map((each) => median(each.slice(1)));
}
