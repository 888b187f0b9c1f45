import { ROOT } from "@/files/root.ts";
import type { CheckCommand } from "./start_public_checks.ts";

/**
 * Returns the command that runs an exercise's public checks. Its process can read this project and
 * environment variables, and nothing else.
 */
export function createCheckCommand(slug: string): CheckCommand {
  const { HOME = "", DENO_DIR = "" } = Deno.env.toObject();
  return {
    program: Deno.execPath(),
    args: ["run", "--no-prompt", "--cached-only", `--allow-read=${ROOT}`, "--allow-env"]
      .concat(`--config=${ROOT}/deno.json`, `${ROOT}/tools/exercise/run_public.ts`, slug),
    env: { NO_COLOR: "1", HOME, DENO_DIR },
  };
}
