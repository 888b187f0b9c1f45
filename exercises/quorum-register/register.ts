import {
  allDoneWithin,
  type CellInput,
  type ClientOperation,
  type Command,
  type Context,
  type Data,
  type FaultProfile,
  formatData,
  formatValue,
  linearizable,
  type Moment,
  type Monitor,
  type MonitorFactory,
  type Node,
  type NodeId,
  type Observation,
  type OpenCommand,
  OpenCommands,
  type OpenTask,
  type PlannedCommand,
  type Random,
  registerModel,
  type Scenario,
  type Violation,
} from "@/engine/mod.ts";
import type { Request } from "./api.ts";
import { WORLD } from "./world.ts";

type NodeClass = new (context: Context) => Node;

/** Time in which all commands must be answered, after the network has recovered. */
export const ANSWERED_WITHIN_MS = WORLD.deadlines.answered.ms;

/** Creates a node of the learner's class. */
export const spawn: Scenario["spawn"] = (context, program) =>
  new (program.QuorumRegister as NodeClass)(context);

export interface Cluster extends Pick<Scenario, "nodes" | "spawn"> {
  /** The nodes that are silent, or will be. They need not answer their commands. */
  readonly silentNodes: readonly NodeId[];
}

/** Creates a client's command. */
export function createCommand(number: number, request: Request): Command {
  return { id: `c${number}`, client: "a client", body: request as never };
}

interface CommandOptions {
  readonly count: number;
  readonly untilMs: number;
  /** Draws a value to write. Default: a new value for each write. */
  readonly draw?: (random: Random, number: number) => string;
}

/** Draws reads and writes at random nodes and times. */
export function drawCommands(
  random: Random,
  nodes: readonly NodeId[],
  { count, untilMs, draw = (_, number) => `v${number}` }: CommandOptions,
): PlannedCommand[] {
  const drawRequest = (number: number): Request =>
    random.chance(0.5) ? { op: "read" } : { op: "write", value: draw(random, number) };
  return Array.from({ length: count }, (_, index) => ({
    atMs: random.between(0, untilMs),
    node: random.pick(nodes),
    command: createCommand(index + 1, drawRequest(index + 1)),
  }));
}

/** Returns fault settings in which each message on these links takes 200 to 400 ms. */
export function slowLinks(...links: readonly string[]): FaultProfile["links"] {
  return Object.fromEntries(links.map((link) => [link, { delayMs: [200, 400] }]));
}

/** A command, with its answer if there was one. */
interface Call {
  readonly node: NodeId;
  readonly request: Request;
  readonly step: number;
  /**
   * Logical time: number of commands and answers up to this one. Steps cannot be compared instead,
   * since they are all 0 in a search.
   */
  readonly calledAt: number;
  answeredAt: number;
  answeredStep: number;
  answer: Data;
}

/** Checks a read that has just been answered. */
type ReadChecker = (read: Call, history: ReadMonitor) => Violation | undefined;

/** Records all commands, and checks each read when it is answered. */
class ReadMonitor implements Monitor {
  readonly openCalls = new Map<string, Call>();
  /** In the order of their answers. */
  readonly answeredCalls: Call[] = [];
  readonly writesByValue = new Map<Data, Call[]>();
  /** By value: the logical time at which a read first returned it. */
  readonly firstReadAt = new Map<Data, number>();
  logicalTime = 0;

  constructor(readonly checkRead: ReadChecker) {}

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "command") this.recordCall(observation.command, node, step);
    if (observation.kind !== "reply") return;
    const call = this.openCalls.get(observation.id);
    if (call === undefined) return;
    this.openCalls.delete(observation.id);
    this.answeredCalls.push(call);
    call.answeredAt = ++this.logicalTime;
    call.answeredStep = step;
    call.answer = observation.result;
    if (call.request.op !== "read") return;
    if (!this.firstReadAt.has(call.answer)) this.firstReadAt.set(call.answer, call.answeredAt);
    return this.checkRead(call, this);
  }

  hasJudged(): boolean {
    return this.firstReadAt.size > 0;
  }

  listWrites(value: Data): readonly Call[] {
    return this.writesByValue.get(value) ?? [];
  }

  /**
   * Returns a logical time by which all writes of a value had taken effect: 0 for the initial value,
   * and Infinity if there is no such time.
   */
  findWrittenAt(value: Data): number {
    const writes = this.listWrites(value);
    if (writes.length === 0) return value === null ? 0 : Infinity;
    const confirmedAt = Math.max(...writes.map(({ answeredAt }) => answeredAt));
    if (writes.length > 1) return confirmedAt;
    return Math.min(confirmedAt, this.firstReadAt.get(value) ?? Infinity);
  }

  /**
   * Finds a command that was answered before a read began, and whose value had replaced the one that
   * the read returned.
   */
  findNewerCall(read: Call, op: Request["op"]): Call | undefined {
    const writtenAt = this.findWrittenAt(read.answer);
    const lastWriteAt = this.listWrites(read.answer).at(-1)?.calledAt ?? 0;
    return this.answeredCalls.find(({ request, calledAt, answeredAt, answer }) => {
      if (request.op !== op || answeredAt < writtenAt || answeredAt > read.calledAt) return false;
      if (request.op === "write") return calledAt > writtenAt;
      const [firstWrite] = this.listWrites(answer);
      if (firstWrite === undefined || answer === read.answer) return false;
      // If the earlier read had the older value, it is the one to blame.
      return Math.max(calledAt, firstWrite.calledAt) > writtenAt &&
        this.findWrittenAt(answer) > lastWriteAt;
    });
  }

  /** Returns two calls that contradict each other, with the writes of the values that they read. */
  listOperations(newerCall: Call, read: Call): ClientOperation[] {
    const writes = [newerCall, read].flatMap(({ request, answer, answeredAt }) =>
      request.op === "read"
        ? this.listWrites(answer).findLast(({ calledAt }) => calledAt < answeredAt) ?? []
        : []
    );
    // If the old value's write was still open, a read shows that it had taken effect.
    const writtenAt = this.findWrittenAt(read.answer);
    const proof = this.answeredCalls.filter(({ request, answeredAt }) =>
      request.op === "read" && answeredAt === writtenAt
    );
    return [...new Set([...writes, ...proof, newerCall, read])]
      .sort((one, other) => one.calledAt - other.calledAt)
      .map((call) => ({ ...toClientOperation(call), ...call === read && { isCulprit: true } }));
  }

  private recordCall({ id, body }: Command, node: NodeId, step: number): void {
    const request = body as Request;
    const call: Call = {
      node,
      request,
      step,
      calledAt: ++this.logicalTime,
      answeredAt: Infinity,
      answeredStep: -1,
      answer: undefined,
    };
    this.openCalls.set(id, call);
    if (request.op === "read") return;
    this.writesByValue.set(request.value, this.listWrites(request.value).concat(call));
  }
}

/**
 * Checks that reads return only values that somebody has written, or null before the first write.
 */
export function onlyWrittenValues(): Monitor {
  return new ReadMonitor((read, history) => {
    const { answer, node, answeredStep } = read;
    if (answer === null || history.listWrites(answer).length > 0) return;
    return {
      message:
        `${node} answered a read with ${quote(answer)} at step ${answeredStep}, but nobody ` +
        "had written that. Before the first write, a read returns null.",
      steps: listSteps(read),
      nodes: [node],
    };
  });
}

/** Checks that a read never misses a write that was confirmed before the read began. */
export function noStaleReads(): Monitor {
  return new ReadMonitor((read, history) => {
    const missedWrite = history.findNewerCall(read, "write");
    if (missedWrite === undefined) return;
    const value = quote((missedWrite.request as { value: string }).value);
    return {
      message: `${read.node} answered the read of step ${read.step} with ${quote(read.answer)}. ` +
        `But ${missedWrite.node} had confirmed the newer value ${value} before, at step ` +
        `${missedWrite.answeredStep}.`,
      steps: listSteps(missedWrite, read),
      nodes: [read.node, missedWrite.node],
      operations: history.listOperations(missedWrite, read),
    };
  });
}

/** Checks that once a read has returned a new value, no later read returns an older one. */
export function noNewOldInversion(): Monitor {
  return new ReadMonitor((read, history) => {
    const earlierRead = history.findNewerCall(read, "read");
    if (earlierRead === undefined) return;
    return {
      message: `${earlierRead.node} answered a read with ${quote(earlierRead.answer)} at step ` +
        `${earlierRead.answeredStep}. ${read.node} answered a later read, which began at step ` +
        `${read.step}, with the older value ${quote(read.answer)}.`,
      steps: listSteps(earlierRead, read),
      nodes: [earlierRead.node, read.node],
      operations: history.listOperations(earlierRead, read),
    };
  });
}

function listSteps(...calls: readonly Call[]): number[] {
  const steps = calls.flatMap(({ step, answeredStep }) => [step, answeredStep]);
  return [...new Set(steps)].sort((one, other) => one - other);
}

function toClientOperation({ node, request, step, answeredStep, answer }: Call): ClientOperation {
  const label = request.op === "write" ? `wrote ${quote(request.value)}` : `read ${quote(answer)}`;
  return { node, label, calledStep: step, ...answeredStep >= 0 && { answeredStep } };
}

function quote(value: Data): string {
  return formatValue(typeof value === "string" ? JSON.stringify(value) : formatData(value));
}

/** Checks linearizability: a single copy could have given the same answers. */
export function linearizableRegister(): Monitor {
  return linearizable<Data, CellInput, Data>({
    model: registerModel(null),
    readCommand: ({ body }: Command) => {
      const request = body as Request;
      return request.op === "read" ? { kind: "read" } : { kind: "write", value: request.value };
    },
    readAnswer: (answer) => ({ kind: "done", output: answer }),
    describe: (input, answer) =>
      input.kind === "write" ? `wrote ${quote(input.value)}` : `read ${quote(answer)}`,
  });
}

/** Checks that the working nodes answer all commands in time, once the network has recovered. */
export const everyCommandAnswered: MonitorFactory = (_runContext, scenario) => {
  const { silentNodes = [] } = scenario as Partial<Cluster>;
  const condition = "more than half of the nodes could reach each other";
  return allDoneWithin(new CommandLog(silentNodes), ANSWERED_WITHIN_MS, condition);
};

class CommandLog extends OpenCommands {
  protected override describe({ id, body, node, step }: OpenCommand): Omit<OpenTask, "step"> {
    const request = body as Request;
    const requestText = request.op === "read" ? "read" : `write of ${quote(request.value)}`;
    return {
      words: `${node} still had not answered the ${requestText} of step ${step}`,
      label: `${request.op} gets no answer`,
      awaited: { what: `answer the ${request.op}`, name: "reply", target: id },
    };
  }
}
