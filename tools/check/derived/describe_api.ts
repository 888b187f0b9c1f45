import type { Field } from "@/engine/service/description.ts";
import type { Service } from "@/engine/service/service.ts";
import { type DataType, listTypes, sampleAnswerTypes } from "./sample_answer_types.ts";

/** The first line of an API that `check` may replace, after the sign for a comment. */
export const WRITTEN_LINE = "Written by the command `check`, from the description in exercise.ts.";

/** What a service's API says, in any language. */
export interface Api {
  readonly className: string;
  readonly commands: readonly {
    readonly op: string;
    readonly fields: readonly (readonly [name: string, types: readonly DataType[]])[];
    readonly answer: readonly DataType[];
  }[];
  readonly answer: readonly DataType[];
  /** The methods of the context. */
  readonly methods: readonly Method[];
}

export interface Method {
  readonly name: string;
  readonly parameters: readonly (readonly [name: string, type: DataType | "NodeId" | "Answer"])[];
  readonly returns?: DataType;
  /** At most 70 characters. */
  readonly comment: string;
}

const KEY_AND_VALUE = [["key", "string"], ["value", "unknown"]] as const;

const METHODS: readonly Method[] = [{
  name: "send",
  parameters: [["to", "NodeId"], ["message", "unknown"]],
  comment: "Sends a copy of plain data to a node, which may be this one.",
}, {
  name: "reply",
  parameters: [["id", "string"], ["answer", "Answer"]],
  comment: "Answers the command with this id, now or in a later handler.",
}, {
  name: "setTimer",
  parameters: [["name", "string"], ["delayMs", "number"]],
  comment: "Starts a timer, or restarts the one with this name. It fires once.",
}, {
  name: "clearTimer",
  parameters: [["name", "string"]],
  comment: "Stops a timer.",
}, {
  name: "now",
  parameters: [],
  returns: "number",
  comment: "Returns the time on this node's clock, in milliseconds.",
}, {
  name: "random",
  parameters: [],
  returns: "number",
  comment: "Returns a random number from 0 up to, but not including, 1.",
}];

const DISK_METHODS: readonly Method[] = [{
  name: "save",
  parameters: KEY_AND_VALUE,
  comment: "Writes a value to disk. A crash loses all else, including timers.",
}, {
  name: "load",
  parameters: [["key", "string"]],
  returns: "unknown",
  comment: "Returns the last value that was saved under the key, if any.",
}];

const CACHE_METHODS: readonly Method[] = [
  {
    name: "write",
    parameters: KEY_AND_VALUE,
    comment: "Like `save`, but a power failure loses it until `sync` follows.",
  },
  { name: "sync", parameters: [], comment: "Makes all earlier writes durable." },
];

export function describeApi({ description, world: { faults } }: Service): Api {
  const answersByOp = sampleAnswerTypes(description);
  const answers = [...answersByOp.values()].flat();
  const isCovered = (type: DataType): boolean =>
    typeof type === "object" && "literal" in type && answers.includes("string");
  return {
    className: description.node,
    commands: Object.entries(description.commands).map(([op, fields]) => ({
      op,
      fields: Object.entries(fields).map(([name, field]) => [name, listFieldTypes(field)]),
      answer: answersByOp.get(op)!,
    })),
    answer: answers.includes("unknown") ? ["unknown"] : answers.filter((type) => !isCovered(type)),
    methods: [
      ...METHODS,
      ...faults.includes("crash") ? DISK_METHODS : [],
      ...faults.includes("power failure") ? CACHE_METHODS : [],
    ],
  };
}

/** A program must not rely on the few choices of the tests, so these are any text. */
function listFieldTypes(field: Field): DataType[] {
  if ("length" in field) return listTypes(field, 0);
  return ["min" in field ? "number" : "string"];
}
