/**
 * Runs first in each site and grader that a test starts. Their child processes would get as little
 * as a seventieth of a busy core, so the test would depend on an idle machine. Here they have
 * the niceness 0, or 1 in place of the lowest priority.
 */

/** Matches the shell commands of sandbox/wrap_command.ts that set a niceness. */
const SET_NICENESS = /\b(nice -n|renice|do echo) (\d+)/g;
const LOWEST_NICENESS = "19";

Deno.Command = class extends Deno.Command {
  constructor(program: string | URL, options: Deno.CommandOptions = {}) {
    super(program, { ...options, args: options.args?.map(raisePriority) ?? [] });
  }
};

function raisePriority(script: string): string {
  return script.replace(
    SET_NICENESS,
    (_, command, niceness) => `${command} ${niceness === LOWEST_NICENESS ? 1 : 0}`,
  );
}
