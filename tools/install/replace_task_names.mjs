import { readFileSync } from "node:fs";

const COMMANDS = JSON.parse(readFileSync(new URL("../commands.json", import.meta.url), "utf8"));
const TASK = new RegExp(
  `\\bdeno task (?:--quiet )?(?=${Object.keys(COMMANDS).join("|")}|\\$)`,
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
