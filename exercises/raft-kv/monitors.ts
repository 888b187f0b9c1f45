import {
  CalmPeriod,
  canonicalText,
  type ClientOperation,
  type Command as EngineCommand,
  type Data,
  formatMs,
  formatValue,
  linearizable,
  mentionRetry,
  type Model,
  type Moment,
  type Monitor,
  type MonitorFactory,
  type NodeId,
  type Observation,
  type Progress,
  type RetriedWrite,
  sendLast,
  type Violation,
} from "@/engine/mod.ts";
import { joinNames, judgeEachCalm } from "@/engine/raft/mod.ts";
import type { Command, Put } from "./api.ts";
import { ANSWERED_WITHIN_MS, type Cluster, createGet, RETRY_AFTER_FAULTS_MS } from "./cluster.ts";
import { ELECTION_TIMEOUT_MS, readSentMessage } from "./raft.ts";

/** Maximum number of writes in the picture of a wrong read. */
const WRITES_SHOWN_MAX = 8;

/** A client's command, with the first answer to it. */
interface Call {
  readonly command: Command;
  /** Steps at which clients sent the command: the first time, and all retries. */
  readonly steps: number[];
  /**
   * Logical time: number of commands and answers up to this one. Steps cannot be compared instead,
   * since they are all 0 in a search.
   */
  readonly askedAt: number;
  lastAskedAt: number;
  answeredAt: number;
  answeredStep: number;
  /** Until the answer: the first node that was asked. */
  answeredBy: NodeId;
  answer: Data;
}

/** Checks one answer to a `get`. `writes` contains all writes of its key so far. */
type ReadChecker = (read: Call, writes: readonly Call[]) => Violation | undefined;

class ReadMonitor implements Monitor {
  readonly calls = new Map<string, Call>();
  readonly writesByKey = new Map<string, Call[]>();
  logicalTime = 0;
  hasSeenRead = false;

  constructor(readonly checkRead: ReadChecker) {}

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "command") {
      this.recordCall(observation.command.body as Command, node, step);
    }
    if (observation.kind !== "reply") return;
    const call = this.calls.get(observation.id);
    if (call === undefined) return;
    const answer = {
      answeredAt: ++this.logicalTime,
      answeredStep: step,
      answeredBy: node,
      answer: observation.result,
    };
    if (call.answeredAt === Infinity) Object.assign(call, answer);
    if (call.command.op !== "get" || typeof observation.result !== "number") return;
    this.hasSeenRead = true;
    return this.checkRead({ ...call, ...answer }, this.writesByKey.get(call.command.key) ?? []);
  }

  hasJudged(): boolean {
    return this.hasSeenRead;
  }

  private recordCall(command: Command, node: NodeId, step: number): void {
    const askedAt = ++this.logicalTime;
    const firstCall = this.calls.get(command.id);
    if (firstCall !== undefined) {
      firstCall.steps.push(step);
      firstCall.lastAskedAt = askedAt;
      return;
    }
    const call: Call = {
      command,
      steps: [step],
      askedAt,
      lastAskedAt: askedAt,
      answeredAt: Infinity,
      answeredStep: -1,
      answeredBy: node,
      answer: undefined,
    };
    this.calls.set(command.id, call);
    if (command.op === "get") return;
    if (!this.writesByKey.has(command.key)) this.writesByKey.set(command.key, []);
    this.writesByKey.get(command.key)!.push(call);
  }
}

/** Returns whether the writes only make their key grow, so that its value shows what is missing. */
function isCounter(writes: readonly Call[]): boolean {
  return writes.length > 0 &&
    writes.every(({ command }) => command.op === "add" && command.amount >= 0);
}

function sumAmounts(calls: readonly Call[]): number {
  return calls.reduce(
    (sum, { command }) => sum + (command.op === "add" ? command.amount : 0),
    0,
  );
}

/**
 * For a key without additions, finds a `put` that had replaced the value that a read returned, and
 * was confirmed before the read began. `oldPuts` are those with the value that was read.
 */
function findMissedPut(
  read: Call,
  writes: readonly Call[],
): { missedPut: Call; oldPuts: Call[] } | undefined {
  if (writes.some(({ command }) => command.op === "add")) return;
  const oldPuts = writes.filter(({ command }) => (command as Put).value === read.answer);
  if (oldPuts.length === 0 && read.answer !== 0) return;
  const writtenAt = Math.max(0, ...oldPuts.map(({ answeredAt }) => answeredAt));
  const missedPut = writes.findLast(({ askedAt, answeredAt }) =>
    askedAt > writtenAt && answeredAt < read.askedAt
  );
  return missedPut && { missedPut, oldPuts };
}

function listSteps(...steps: readonly number[]): number[] {
  return [...new Set(steps)].sort((one, other) => one - other);
}

/** Returns a wrong read with the last few writes that show why it is wrong. */
function listOperations(writes: readonly Call[], read: Call): ClientOperation[] {
  const calls = [...writes.slice(-WRITES_SHOWN_MAX), read];
  return calls.sort((one, other) => one.askedAt - other.askedAt).map((call) => {
    const { command, steps, answeredBy, answeredStep, answer } = call;
    return {
      node: answeredBy,
      label: labelOperation(command, answer),
      calledStep: steps[0],
      ...answeredStep >= 0 && { answeredStep },
      ...steps.length > 1 && { retryStep: steps.at(-1) },
      ...call === read && { isCulprit: true },
    };
  });
}

function labelOperation(command: Command, answer: Data): string {
  if (command.op === "put") return `set ${nameKey(command)} to ${command.value}`;
  if (command.op === "add") return `added ${command.amount} to ${nameKey(command)}`;
  return `read ${nameKey(command)} as ${formatValue(canonicalText(answer))}`;
}

function describeAnswer({ command, answeredBy, answeredStep, answer }: Call): string {
  return `At step ${answeredStep}, ${answeredBy} said that ${nameKey(command)} is ${answer}`;
}

/** Checks that no read shows that a write has taken effect twice. */
export function noRepeatedWrites(): Monitor {
  return new ReadMonitor((read, writes) =>
    isCounter(writes) ? checkAddedOnce(read, writes) : checkPutOnce(read, writes)
  );
}

function checkAddedOnce(read: Call, adds: readonly Call[]): Violation | undefined {
  const sum = sumAmounts(adds);
  if (read.answer as number <= sum) return;
  const retriedAdd = adds.find(({ steps }) => steps.length > 1);
  const retryText = retriedAdd === undefined
    ? ""
    : ` They had sent ${describeCommand(retriedAdd.command)} more than once, at steps ${
      joinNames(retriedAdd.steps.map(String))
    }.`;
  return {
    message: `${describeAnswer(read)}, but clients had added only ${sum}.${retryText}`,
    steps: listSteps(...(retriedAdd ?? adds[0]).steps, read.answeredStep),
    nodes: [read.answeredBy!],
    operations: listOperations(adds, read),
  };
}

function checkPutOnce(read: Call, writes: readonly Call[]): Violation | undefined {
  const { missedPut, oldPuts = [] } = findMissedPut(read, writes) ?? {};
  // Another node may just be behind. This one had the newer value, and went back.
  if (missedPut?.answeredBy !== read.answeredBy) return;
  const retried = findRetriedPut(oldPuts, missedPut);
  const message = `${describeAnswer(read)}, although it had confirmed ` +
    `${describeCommand(missedPut.command)} at step ${missedPut.answeredStep}.`;
  const steps = listSteps(missedPut.answeredStep, read.answeredStep);
  return retried && {
    ...mentionRetry({ message, steps, nodes: [read.answeredBy!] }, retried),
    label: undefined,
    operations: listOperations([retried, missedPut], read),
  };
}

/** Finds the old `put` that a client sent again after the missed one. */
function findRetriedPut(oldPuts: readonly Call[], missed: Call): Call & RetriedWrite | undefined {
  const put = oldPuts.find(({ lastAskedAt }) => lastAskedAt > missed.askedAt);
  return put && { ...put, description: describeCommand(put.command), retryStep: put.steps.at(-1)! };
}

/** Checks that a read does not miss a write that was confirmed before the read began. */
export function noStaleReads(): Monitor {
  return new ReadMonitor((read, writes) => {
    if (!isCounter(writes)) {
      const found = findMissedPut(read, writes);
      return found && {
        ...mentionRetry(
          reportMissedWrite(read, found.missedPut),
          findRetriedPut(found.oldPuts, found.missedPut),
        ),
        operations: listOperations([...found.oldPuts, found.missedPut], read),
      };
    }
    const adds = writes.filter(({ answeredAt }) => answeredAt < read.askedAt);
    const sum = sumAmounts(adds);
    if (adds.length === 0 || read.answer as number >= sum) return;
    const lastAdd = adds.reduce((one, other) => other.answeredAt > one.answeredAt ? other : one);
    return {
      ...reportMissedWrite(read, lastAdd, ` So ${nameKey(read.command)} was at least ${sum}.`),
      operations: listOperations(adds, read),
    };
  });
}

function reportMissedWrite(read: Call, write: Call, conclusion = ""): Violation {
  return {
    message: `${describeAnswer(read)}. But ${write.answeredBy} had confirmed ` +
      `${describeCommand(write.command)} at step ${write.answeredStep}, before a client asked ` +
      `for the value at step ${read.steps[0]}.${conclusion}`,
    steps: listSteps(write.answeredStep, read.steps[0], read.answeredStep),
    nodes: [read.answeredBy!, write.answeredBy!],
  };
}

const storeModel: Model<number, Command, Data> = {
  initial: 0,
  apply: (value, command) =>
    command.op === "put" ? command.value : value + (command.op === "add" ? command.amount : 0),
  allows: (value, command, output) => command.op !== "get" || value === output,
  keyOf: String,
  partOf: ({ key }) => key,
  isRead: ({ op }) => op === "get",
  isOverwrite: ({ op }) => op === "put",
  matters: ({ op }) => op !== "get",
};

/**
 * Checks linearizability: a single copy that handles each command once could have given the same
 * answers.
 */
export function linearizableStore(): Monitor {
  return new LinearizableStore();
}

class LinearizableStore implements Monitor {
  readonly linearizability = linearizable<number, Command, Data>({
    model: storeModel,
    readCommand: ({ body }) => body as Command,
    readAnswer: (output) => ({ kind: "done", output }),
    describe: labelOperation,
  });

  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (observation.kind !== "command") return this.linearizability.observe(moment, observation);
    // For the engine, each retry has an id of its own. Use the id in the body, which stays the
    // same.
    const { command } = observation;
    const { id } = command.body as Command;
    return this.linearizability.observe(moment, { kind: "command", command: { ...command, id } });
  }

  finish(): Violation | undefined {
    return this.linearizability.finish?.();
  }

  hasJudged(): boolean | undefined {
    return this.linearizability.hasJudged?.();
  }

  describeProgress(): Progress | undefined {
    return this.linearizability.describeProgress?.();
  }
}

/** Checks that a leader appends nothing while clients only read. */
export function noReadsInLog(): Monitor {
  return new NoReadsInLog();
}

class NoReadsInLog implements Monitor {
  /** By term: the length of the leader's log. Its first message has Raft's own entry. */
  readonly logLengths = new Map<number, number>();
  lastWriteMs: number | undefined;
  /** Step of the last read, if all writes before it were over. */
  readStep: number | undefined;
  hasLedAfterRead = false;

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { node, step } = moment;
    if (observation.kind === "command") this.recordCommand(moment, observation.command);
    const message = readSentMessage(observation);
    if (message?.type !== "AppendEntries") return;
    this.hasLedAfterRead ||= this.readStep !== undefined;
    const { term, prevLogIndex, entries } = message;
    const length = prevLogIndex + entries.length;
    const hasGrown = length > (this.logLengths.get(term) ?? length);
    this.logLengths.set(term, length);
    if (!hasGrown || (this.lastWriteMs !== undefined && this.readStep === undefined)) return;
    const entry = formatValue(canonicalText(entries.at(-1)!.command));
    return {
      message: `At step ${step}, ${node} appended the entry ${entry} to the log, although no put ` +
        "or add was open." +
        (this.readStep === undefined
          ? ""
          : ` A client had asked to read at step ${this.readStep}.`) +
        " Reads alone could then fill every node's log.",
      steps: listSteps(this.readStep ?? step, step),
      nodes: [node],
    };
  }

  hasJudged(): boolean {
    return this.hasLedAfterRead;
  }

  private recordCommand({ step, timeMs, calm }: Moment, { body }: EngineCommand): void {
    const { lastWriteMs } = this;
    if ((body as Command).op !== "get") {
      this.lastWriteMs = timeMs;
      this.readStep = undefined;
    } else if (
      lastWriteMs === undefined ||
      calm.countMs(lastWriteMs, timeMs) >= ANSWERED_WITHIN_MS
    ) this.readStep = step;
  }
}

/**
 * Checks that a command is answered if clients send it to every node after all faults have ended,
 * and Raft has a leader.
 */
export const everyCommandAnswered: MonitorFactory = (_, scenario) => {
  const { nodes, deadNodes, fragileNodes = [] } = scenario as Cluster;
  const aliveNodes = nodes.filter((node) => !deadNodes.includes(node));
  return judgeEachCalm(new EveryCommandAnswered(aliveNodes, fragileNodes));
};

/** Fair time without an election that shows that there is a leader: well over the longest timeout. */
const STEADY_AFTER_MS = 4 * ELECTION_TIMEOUT_MS;

/** A command that clients have sent after the recovery. */
interface Request {
  readonly command: Command;
  readonly nodes: Set<NodeId>;
  readonly firstStep: number;
  /** Time at which it first reached the last of these nodes. Retries do not change it. */
  sentMs: number;
  answeredMs: number;
}

class EveryCommandAnswered implements Monitor {
  calm = CalmPeriod.NONE;
  lastElectionMs = 0;
  /** By id. A client asks again because it has got no answer, so an earlier one does not count. */
  readonly requests = new Map<string, Request>();

  constructor(public aliveNodes: readonly NodeId[], readonly fragileNodes: readonly NodeId[]) {}

  observe(moment: Moment, observation: Observation): undefined {
    if (observation.kind === "crash" && this.fragileNodes.includes(moment.node)) {
      this.aliveNodes = this.aliveNodes.filter((node) => node !== moment.node);
    }
    if (moment.calm.startStep !== this.calm.startStep) this.requests.clear();
    this.calm = moment.calm;
    if (observation.kind === "command") this.recordCommand(moment, observation.command);
    else if (observation.kind === "reply") {
      const request = this.requests.get(observation.id);
      if (request !== undefined) request.answeredMs = Math.min(request.answeredMs, moment.timeMs);
    } else if (
      observation.kind === "crash" || readSentMessage(observation)?.type === "RequestVote"
    ) {
      this.lastElectionMs = moment.timeMs;
      this.requests.clear();
    }
  }

  finish(): Violation | undefined {
    const { startStep, startMs } = this.calm;
    for (const { command, firstStep, sentMs, answeredMs } of this.listDueRequests()) {
      if (answeredMs <= sentMs + ANSWERED_WITHIN_MS) continue;
      const call = { what: `answer "${command.id}" in time`, name: "reply", target: command.id };
      return {
        message:
          `There were no faults after step ${startStep}. After ${formatMs(sentMs - startMs)}, ` +
          `a client sent ${describeCommand(command)} to each of ` +
          `${joinNames(this.aliveNodes)}, and got no answer within ` +
          `${formatMs(ANSWERED_WITHIN_MS)}.`,
        steps: [startStep],
        nodes: this.aliveNodes,
        label: "command never answered",
        idleNodes: [],
        awaited: { ...call, nodes: [], sinceStep: firstStep },
      };
    }
  }

  hasJudged(): boolean {
    return this.listDueRequests().length > 0;
  }

  describeProgress(): Progress {
    const reads = this.aliveNodes.map((node) => ({ node, body: createGet("c999") }));
    return {
      recoveryMs: RETRY_AFTER_FAULTS_MS,
      commandMs: ANSWERED_WITHIN_MS,
      createClients: () => sendLast(...reads),
    };
  }

  private listDueRequests(): Request[] {
    return [...this.requests.values()].filter(({ nodes, sentMs }) =>
      this.aliveNodes.every((node) => nodes.has(node)) &&
      this.calm.countMs(sentMs) >= ANSWERED_WITHIN_MS
    );
  }

  private recordCommand({ node, step, timeMs }: Moment, { body }: EngineCommand): void {
    if (this.calm.countMs(this.lastElectionMs, timeMs) < STEADY_AFTER_MS) return;
    const command = body as Command;
    const request = this.requests.get(command.id) ??
      { command, nodes: new Set(), firstStep: step, sentMs: timeMs, answeredMs: Infinity };
    if (request.nodes.has(node)) return;
    request.nodes.add(node);
    request.sentMs = timeMs;
    this.requests.set(command.id, request);
  }
}

function describeCommand(command: Command): string {
  const { id, op } = command;
  const value = op === "put" ? ` = ${command.value}` : op === "add" ? ` + ${command.amount}` : "";
  return `the command "${id}" (${op} ${nameKey(command)}${value})`;
}

/** Quotes a key unless it is a word. */
function nameKey({ key }: Command): string {
  return /^[a-z]\w*$/i.test(key) ? key : JSON.stringify(key);
}
