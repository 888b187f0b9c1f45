import { VERDICT_EXIT_CODES } from "../grade/exit_codes.ts";
import HELP from "../help/real.txt" with { type: "text" };
import { SubmitError } from "../submit/submit_error.ts";
import type { Command } from "../terminal/run_command.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { findPrograms, type Places } from "./find_programs.ts";
import { type Installation, runForReal } from "./run_for_real.ts";

const OPTIONS = { store: { type: "string" }, raft: { type: "string" } } as const;

const SITE_HELP = `
Without a store on this machine, it signs you in and takes your programs from the site: your latest
store, and your last Raft that passed. To take one from there in any case, write "site" for FILE.`;

/** Defines the command for the learner's program and for a checkout. `name` starts it. */
export function createRealCommand(
  name: string,
  places: Places,
  installation: Installation,
): Command<typeof OPTIONS> {
  return {
    help: HELP.replace("deno task real", () => name) + (places.site === undefined ? "" : SITE_HELP),
    options: OPTIONS,
    run: async (choices) => await runForReal(await findPrograms(choices, places), installation),
    exitCodeOf(error) {
      if (error instanceof SubmitError) return error.exitCode;
      return error instanceof RequestError ? VERDICT_EXIT_CODES["not gradable"] : undefined;
    },
  };
}
