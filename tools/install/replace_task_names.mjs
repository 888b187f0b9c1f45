import { INSTALLED_COMMANDS } from "../commands.mjs";

const TASK = new RegExp(
  `\\bdeno task (?:--quiet )?(?=${INSTALLED_COMMANDS.join("|")}|\\$)`,
  "g",
);

/**
 * Replaces `deno task NAME` in help texts and messages, since the installed program has no tasks.
 * Keeps the tasks that only a checkout has.
 *
 * @param {string} text
 * @returns {string}
 */
export function replaceTaskNames(text) {
  return text.replaceAll(TASK, "truthlab ");
}
