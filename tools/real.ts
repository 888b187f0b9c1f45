/** Runs a learner's store as three real processes. See `deno task real --help`. */
import { ROOT } from "@/files/root.ts";
import { getLanguage, locateFiles } from "@/languages/languages.ts";
import { loadCheckoutRuntime } from "./exercise/load_checkout_runtime.ts";
import { checkoutNodeCommand } from "./real/checkout_node_command.ts";
import type { Places } from "./real/find_programs.ts";
import { createRealCommand } from "./real/real_command.ts";
import { runCommand } from "./terminal/run_command.ts";

const readStarter: Places["readStarter"] = (slug, language) =>
  Deno.readTextFile(`${ROOT}/${locateFiles(slug, getLanguage(language)).starter}`)
    .catch(() => undefined);

await runCommand(
  createRealCommand(
    "deno task real",
    { cwd: Deno.cwd(), readStarter },
    { nodeCommand: checkoutNodeCommand, loadRuntime: loadCheckoutRuntime },
  ),
);
