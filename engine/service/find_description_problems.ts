import { FAULTS_EXCEPT_CLOCKS } from "../declared_world.ts";
import { NODES_MAX } from "../world/world.ts";
import type { Field, ServiceDescription } from "./description.ts";

const FAULTS: readonly string[] = [...FAULTS_EXCEPT_CLOCKS, "clock drift", "clock jump"];
/** A message takes up to 30 ms, and a node gets several commands at once. */
const DEADLINE_MS_MIN = 500;
/** Each run simulates the whole deadline, with all heartbeats. */
const DEADLINE_MS_MAX = 10_000;
/** Names become types, fields and words of examples. */
const NAME = /^[a-z][a-zA-Z0-9]*$/;

/** Returns the mistakes in a description, each with its fix. Only `truthlab check` reads its types. */
export function findDescriptionProblems(description: ServiceDescription): string[] {
  return [...checkCluster(description), ...checkPromise(description), ...checkModel(description)];
}

function* checkCluster({ node, nodes, faults }: ServiceDescription): Generator<string> {
  if (!/^[A-Z]\w*$/.test(node ?? "")) yield `node is ${node}: name a class, such as "Counter"`;
  if (!isInRange(nodes?.min, 1, NODES_MAX) || !isInRange(nodes.max, nodes.min, NODES_MAX)) {
    yield `nodes needs a min and a max from 1 to ${NODES_MAX}`;
  }
  if (!Array.isArray(faults)) yield "faults needs a list, which may be empty";
  else {
    for (const fault of faults.filter((each) => !FAULTS.includes(each))) {
      yield `there is no fault "${fault}": choose from ${FAULTS.join(", ")}`;
    }
  }
}

function* checkPromise(description: ServiceDescription): Generator<string> {
  const { promise, answersWithinMs, worksWith, nodes, reads = {} } = description;
  if (promise !== "one copy" && promise !== "copies agree") {
    yield 'promise must be "one copy" or "copies agree"';
  }
  if (promise === "copies agree" && Object.keys(reads).length === 0) {
    yield "copies can only be compared by reading them: add a command to reads";
  }
  if (!isInRange(answersWithinMs, DEADLINE_MS_MIN, DEADLINE_MS_MAX)) {
    yield `answersWithinMs must be a whole number from ${DEADLINE_MS_MIN} to ${DEADLINE_MS_MAX}`;
  }
  if (![undefined, "a majority", "one node"].includes(worksWith)) {
    yield 'worksWith must be "a majority" or "one node"';
  }
  if (worksWith === "one node" && promise === "one copy") {
    yield 'no program acts like one copy if each node must answer alone: use "a majority"';
  }
  if (worksWith === "a majority" && nodes?.max < 3) yield "a majority needs at least 3 nodes";
}

function* checkModel(description: ServiceDescription): Generator<string> {
  const { commands = {}, updates = {}, reads = {}, initial } = description;
  if (initial === undefined) yield "initial is missing: give the state before the first command";
  if (Object.keys(updates).length === 0) yield "updates is empty: add a command that changes state";
  for (const op of Object.keys({ ...updates, ...reads })) {
    if (!Object.hasOwn(commands, op)) yield `${op} is no command: add it to commands`;
  }
  for (const [op, fields] of Object.entries(commands)) {
    if (!NAME.test(op)) yield `the command "${op}" needs a name like addItem`;
    if (Object.hasOwn(updates, op) === Object.hasOwn(reads, op)) {
      yield `${op} needs one function, either in updates or in reads`;
    }
    for (const [name, field] of Object.entries(fields)) {
      if (!NAME.test(name) || name === "op") yield `${op} can't have a field "${name}": rename it`;
      if (!isField(field)) {
        yield `${name} of ${op} needs values: { min: 1, max: 9 }, { stem: "job" } or ["x", "y"]`;
      } else if ("isUnique" in field && !("stem" in field)) {
        yield `${name} of ${op}: only texts can be unique`;
      }
    }
  }
}

function isField(field: Field): boolean {
  if (typeof field !== "object" || field === null) return false;
  if ("length" in field) {
    return field.length > 0 && field.every((each) => each === null || typeof each !== "object");
  }
  if ("stem" in field) return typeof field.stem === "string";
  return Number.isSafeInteger(field.min) && isInRange(field.max, field.min, Infinity);
}

function isInRange(number: number, min: number, max: number): boolean {
  return Number.isSafeInteger(number) && number >= min && number <= max;
}
