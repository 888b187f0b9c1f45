import { canonicalText, type Data, formatValue } from "@/engine/mod.ts";
import type { Command } from "./api.ts";

/** Describes a command: `the command "c1" (append "+1" to cart)`. */
export function describeCommand(command: Command): string {
  const key = nameKey(command);
  const action = command.op === "get"
    ? `get ${key}`
    : `${command.op} ${quote(command.value)} ${command.op === "put" ? "in" : "to"} ${key}`;
  return `the command "${command.id}" (${action})`;
}

/** Describes what a server did: `appended "+2" to cart and answered "+1+2"`. */
export function describeResult(command: Command, answer: Data): string {
  const key = nameKey(command);
  if (command.op === "get") return `read ${key} as ${quote(answer)}`;
  const action = command.op === "put"
    ? `set ${key} to ${quote(command.value)}`
    : `appended ${quote(command.value)} to ${key}`;
  const isPlain = answer === undefined || (command.op === "put" && answer === command.value);
  return isPlain ? action : `${action} and answered ${quote(answer)}`;
}

export function quote(value: Data): string {
  return formatValue(canonicalText(value));
}

/** Quotes a key unless it is a word. */
function nameKey({ key }: Command): string {
  return /^[a-z]\w*$/i.test(key) ? key : JSON.stringify(key);
}
