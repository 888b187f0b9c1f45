import {
  type ClientOperation,
  type Context,
  describeOperation,
  listOperationSteps,
  type Moment,
  type Node,
  type NodeId,
  type Observation,
  type Scenario,
  type ScriptedPlan,
  scriptedPlan,
  type Violation,
} from "@/engine/mod.ts";
import { compareWith, type CorrectMonitor, spawnWatched } from "@/lib/judging/mod.ts";
import type { Event } from "./api.ts";
import { INITIAL_VALUE, type Request } from "./programs.ts";

export type Program = new (context: Context) => Node;

export function createScriptedPlan(name: string, Program: Program, script: string): ScriptedPlan {
  return scriptedPlan(name, createRegisterScenario(Program), script);
}

/** Creates a scenario in which three nodes run this register program. */
export function createRegisterScenario(
  Program: Program,
  options: Partial<Scenario> = {},
): Scenario {
  return {
    nodes: ["n1", "n2", "n3"],
    stepsMax: 120,
    ...options,
    spawn: spawnWatched(readEvent, (context) => new Program(context)),
  };
}

/** Returns the event that the learner's monitor gets for an observation, if any. */
export function readEvent(node: NodeId, observation: Observation): Event | undefined {
  if (observation.kind === "command") {
    const { id, body } = observation.command;
    return { kind: "call", node, id, ...body as Request };
  }
  if (observation.kind !== "reply") return;
  const { id, result } = observation;
  return { kind: "answer", node, id, value: result as string };
}

/**
 * Creates a check that compares the reports of the learner's monitor with those of a correct one.
 */
export const createCheck = compareWith(() => new LinearizableSoFar());

/** A client's command. `calledAt` and `answeredAt` are the positions of its events in the run. */
interface Operation {
  readonly node: NodeId;
  /** The value that a write writes. Undefined for a read. */
  readonly written?: string;
  readonly calledAt: number;
  answer?: string;
  answeredAt: number;
  /** The steps of its call and of its answer, if any. */
  readonly steps: number[];
}

/** Checks after each answer whether all answers so far are linearizable. */
class LinearizableSoFar implements CorrectMonitor {
  readonly operations = new Map<string, Operation>();
  logicalTime = 0;

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    const event = readEvent(node, observation);
    if (event === undefined) return;
    const now = this.logicalTime++;
    if (event.kind === "call") {
      const written = event.op === "write" ? event.value : undefined;
      const operation = { node, written, calledAt: now, answeredAt: Infinity, steps: [step] };
      return void this.operations.set(event.id, operation);
    }
    const operation = this.operations.get(event.id)!;
    operation.answer = event.value;
    operation.answeredAt = now;
    operation.steps.push(step);
    const operations = [...this.operations.values()];
    return findOrder(operations, INITIAL_VALUE)
      ? undefined
      : describeViolation(operations, operation);
  }

  listOperations(): ClientOperation[] {
    return listClientOperations([...this.operations.values()]);
  }

  explain(): string {
    const order = findOrder([...this.operations.values()], INITIAL_VALUE) ?? [];
    if (order.length === 0) return "There is no answer yet.";
    const steps = order.map(({ node, written, answer }) =>
      written === undefined ? `${node} reads "${answer}"` : `${node} writes "${written}"`
    );
    return `This order explains all answers: ${steps.join(", ")}.`;
  }
}

/** Lists all writes and all answered reads. A shrunk run has only those that matter. */
function listClientOperations(
  history: readonly Operation[],
  culprit?: Operation,
): ClientOperation[] {
  const shown = history.filter(({ written, answer }) => (written ?? answer) !== undefined);
  return shown.map((operation): ClientOperation => {
    const { node, written, answer, steps: [calledStep, answeredStep] } = operation;
    return {
      node,
      label: `${written === undefined ? "read" : "wrote"} "${written ?? answer}"`,
      calledStep,
      ...answeredStep !== undefined && { answeredStep },
      ...operation === culprit && { isCulprit: true },
    };
  });
}

function describeViolation(history: readonly Operation[], culprit: Operation): Violation {
  const operations = listClientOperations(history, culprit);
  const descriptions = operations.map(describeOperation);
  return {
    message: `No order of the operations explains these answers: ${descriptions.join("; ")}.`,
    steps: listOperationSteps(operations),
    nodes: operations.map(({ node }) => node),
    operations,
  };
}

/** Finds an order of operations that explains all answers so far, starting with this value. */
function findOrder(remaining: readonly Operation[], value: string): Operation[] | undefined {
  const firstAnswerAt = Math.min(...remaining.map(({ answeredAt }) => answeredAt));
  if (firstAnswerAt === Infinity) return [];
  for (const operation of remaining) {
    const { written, answer, calledAt } = operation;
    const nextValue = written ?? value;
    // This also skips reads without an answer: no answer depends on them.
    if (calledAt > firstAnswerAt || (answer ?? written) !== nextValue) continue;
    const laterOperations = findOrder(remaining.filter((other) => other !== operation), nextValue);
    if (laterOperations !== undefined) return [operation, ...laterOperations];
  }
}
