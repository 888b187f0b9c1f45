import type { Fault } from "../declared_world.ts";
import { parseScript } from "../schedulers/script.ts";
import { scriptedPlan } from "../schedulers/scripted_plan.ts";
import type { ScriptedPlan } from "../suite.ts";
import type { Data } from "../types.ts";
import type { Body, Field } from "./description.ts";
import type { Service } from "./service.ts";
import { isRead } from "./single_copy.ts";

const NODE = /\bn(\d+)\b/g;
/** A text in quotes counts as one piece, whatever it contains. */
const STEP = /(?:"(?:[^"\\]|\\.)*"|[^;\n])+/g;
const PART = /(?:"(?:[^"\\]|\\.)*"|[^&])+/g;
const WORD = /"(?:[^"\\]|\\.)*"|\S+/g;

const FAULTS_OF_VERBS: Readonly<Record<string, Fault>> = {
  drop: "loss",
  duplicate: "duplication",
  hold: "delay",
  partition: "partition",
  cut: "partition",
  crash: "crash",
  power: "power failure",
  pause: "pause",
  skew: "clock jump",
};

/**
 * Turns an example into a plan. Semicolons or line breaks separate its steps:
 *
 *     n1 add 5               a command with its fields in order; then the cluster runs for a while
 *     n1 add 5 & n2 add 3    commands at the same time
 *     n1 add 5 & drop n1>n2  a line of a script, before the cluster runs
 *     partition n1 | n2 n3   a line of a script
 *
 * @throws SyntaxError if a step is invalid, or beyond the service's limits.
 */
export function translateExample(service: Service, name: string, example: string): ScriptedPlan {
  const steps = (example.match(STEP) ?? []).map((step) => splitStep(step));
  const uniqueTexts = new Set<Data>();
  const script = steps.flatMap((parts) => {
    const lines = parts.map((part) =>
      isCommand(part) ? translateCommand(service, part, uniqueTexts) : checkLine(service, part)
    );
    return parts.some(isCommand) ? [...lines, formatPause(service)] : lines;
  });
  const addresses = steps.flat().map((part) => isCommand(part) ? part.split(" ")[0] : part);
  const numbers = [...addresses.join(" ").matchAll(NODE)].map(([, number]) => Number(number));
  const { usual, max } = service.world.nodes;
  const count = Math.max(usual, ...numbers);
  if (count > max) throw new SyntaxError(`there is no n${count}, since nodes.max is ${max}`);
  return scriptedPlan(name, service.createCluster(count), script.join("\n"));
}

/** Returns the line that gives a command time for its answer. */
export function formatPause({ description }: Service): string {
  return `run ${Math.ceil(description.answersWithinMs / 4)}ms`;
}

function splitStep(step: string): string[] {
  return (step.match(PART) ?? []).map((part) => part.trim()).filter((part) => part !== "");
}

function isCommand(part: string): boolean {
  return /^n\d+\b/.test(part);
}

function translateCommand({ description }: Service, part: string, uniqueTexts: Set<Data>): string {
  const { commands } = description;
  const [node, op = "", ...words] = part.match(WORD)!;
  if (!Object.hasOwn(commands, op)) {
    throw new SyntaxError(
      `"${part}" has no known command: use ${Object.keys(commands).join(", ")}`,
    );
  }
  const fields = Object.entries(commands[op]);
  if (words.length !== fields.length) {
    const names = fields.map(([name]) => name.toUpperCase());
    throw new SyntaxError(`write "${part}" as "${[node, op, ...names].join(" ")}"`);
  }
  const values = fields.map(([name, field], index) => {
    const value = readValue(field, words[index]);
    if ("isUnique" in field && field.isUnique && !isRead(description, op)) {
      if (uniqueTexts.has(value)) throw new SyntaxError(`"${part}" repeats a unique ${name}`);
      uniqueTexts.add(value);
    }
    if (value !== undefined) return [name, value];
    throw new SyntaxError(`in "${part}", ${words[index]} is not among the values of ${name}`);
  });
  const body: Body = { op, ...Object.fromEntries(values) };
  // In a script, # starts a comment.
  return `command ${node} ${JSON.stringify(body).replaceAll("#", "\\u0023")}`;
}

function readValue(field: Field, word: string): Data {
  const text: string = word.startsWith('"') ? JSON.parse(word) : word;
  if ("length" in field) return field.find((choice) => String(choice) === text);
  if ("stem" in field) return text;
  const number = Number(word);
  return Number.isInteger(number) && number >= field.min && number <= field.max
    ? number
    : undefined;
}

function checkLine({ world }: Service, line: string): string {
  const [{ verb, torn } = { verb: "", torn: undefined }] = parseScript(line);
  if (verb === "command") throw new SyntaxError(`write "${line}" like "n1 add 5"`);
  const fault = torn === undefined ? FAULTS_OF_VERBS[verb] : "crash";
  if (fault === undefined || world.faults.includes(fault)) return line;
  throw new SyntaxError(`"${line}" needs "${fault}" in faults`);
}
