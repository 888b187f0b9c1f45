import { REAL_RAFT_SLUGS, STORE_SLUG } from "@/lib/learn_command.ts";
import { ANY_PROGRAM_FILE } from "../exercise/program_file.ts";
import { VERDICT_EXIT_CODES } from "../grade/exit_codes.ts";
import { SubmitError } from "../submit/submit_error.ts";
import type { Command } from "../terminal/run_command.ts";
import { RequestError } from "@/server/http/request_error.ts";
import { findPrograms, type Places } from "./find_programs.ts";
import {
  type Installation,
  RUN_MINUTES_MAX,
  runForReal,
  UNATTENDED_KILL_COUNT,
} from "./run_for_real.ts";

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
    help: formatHelp(name, places.site !== undefined),
    options: OPTIONS,
    run: async (choices) => await runForReal(await findPrograms(choices, places), installation),
    exitCodeOf(error) {
      if (error instanceof SubmitError) return error.exitCode;
      return error instanceof RequestError ? VERDICT_EXIT_CODES["not gradable"] : undefined;
    },
  };
}

function formatHelp(name: string, hasSite: boolean): string {
  return `Runs your store as three processes on this machine, and then checks its history.

  ${name} [--store FILE] [--raft FILE]

  --store  your program for ${STORE_SLUG}. Default: ${ANY_PROGRAM_FILE} in the folder ${STORE_SLUG}
  --raft   your program for ${REAL_RAFT_SLUGS.join(" or ")}, or "ours". Default: your program
           in the first of these folders that has one, and otherwise ours

A file that ends with .py is Python. Store and Raft may be in different languages.${
  hasSite ? SITE_HELP : ""
}

Press k to kill the leader, a to kill all nodes, r to restart them, and q to quit. A run ends after
${RUN_MINUTES_MAX} minutes at the latest. Without a terminal, the command kills all nodes once and the leader ${UNATTENDED_KILL_COUNT}
times, and then quits.

Exit code: 0 linearizable, 1 not linearizable or a program failed, 2 undecided or stuck, 3 a program
does not load, 4 a process failed, 64 wrong usage.`;
}
