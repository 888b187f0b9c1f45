import type { Observation } from "@/engine/mod.ts";
import type { Command } from "./api.ts";

/** Returns the command if the observation shows one from a client, and not from an operator. */
export function readClientCommand(observation: Observation): Command | undefined {
  if (observation.kind !== "command") return;
  const body = observation.command.body as object;
  return "key" in body ? body as Command : undefined;
}

/** Describes a command for a sentence: `the command "c1" (add seats + 2)`. */
export function describeCommand(command: Command): string {
  const { id, op } = command;
  const value = op === "put" ? ` = ${command.value}` : op === "add" ? ` + ${command.amount}` : "";
  return `the command "${id}" (${op} ${nameKey(command)}${value})`;
}

/** Quotes a key unless it is a word. */
export function nameKey({ key }: Command): string {
  return /^[a-z]\w*$/i.test(key) ? key : JSON.stringify(key);
}

export function sortSteps(...steps: readonly number[]): number[] {
  return [...new Set(steps)].sort((one, other) => one - other);
}
