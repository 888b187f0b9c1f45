import type { Benchmark } from "../benchmark.ts";
import { runDeno, timeCommands } from "../time_commands.ts";

const SLUG = "judge-election";

export const benchmark: Benchmark = {
  unit: "times check --quick",
  target: { atMost: 1.5 },
  method: `Wall time of "deno task check ${SLUG}" when nothing has changed. Median of 3.`,
  async measure() {
    const commands = [[], ["--quick"]].map((args) => () =>
      runDeno(["task", "check", ...args, SLUG])
    );
    const [againMs, quickMs] = await timeCommands(commands, 3);
    return againMs / quickMs;
  },
};
