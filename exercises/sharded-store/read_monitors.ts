import {
  canonicalText,
  type Data,
  formatValue,
  linearizable,
  mentionRetry,
  type Model,
  type Moment,
  type Monitor,
  type NodeId,
  type Observation,
  type Progress,
  type RetriedWrite,
  selectKinds,
  type Violation,
} from "@/engine/mod.ts";
import type { Command, Put } from "./api.ts";
import { describeCommand, nameKey, readClientCommand, sortSteps } from "./commands.ts";

/** A client's command, with the first answer to it. */
interface Call {
  readonly command: Command;
  readonly firstSentStep: number;
  lastSentStep: number;
  /** Infinity until the answer. */
  answeredStep: number;
  answeredBy: NodeId;
}

interface Read extends Call {
  readonly value: number;
}

/** Checks one answer to a `get`, given all writes of its key so far. */
type ReadChecker = (read: Read, writes: readonly Call[]) => Violation | undefined;

class ReadMonitor implements Monitor {
  readonly observedKinds = selectKinds("command", "reply");
  readonly calls = new Map<string, Call>();
  readonly writesByKey = new Map<string, Call[]>();
  hasSeenRead = false;

  constructor(readonly checkRead: ReadChecker) {}

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    const command = readClientCommand(observation);
    if (command !== undefined) this.recordCall(command, step);
    if (observation.kind !== "reply") return;
    const call = this.calls.get(observation.id);
    if (call === undefined) return;
    const answer = { answeredStep: step, answeredBy: node };
    if (call.answeredStep === Infinity) Object.assign(call, answer);
    const value = observation.result;
    if (call.command.op !== "get" || typeof value !== "number") return;
    this.hasSeenRead = true;
    const writes = this.writesByKey.get(call.command.key) ?? [];
    return this.checkRead({ ...call, ...answer, value }, writes);
  }

  hasJudged(): boolean {
    return this.hasSeenRead;
  }

  private recordCall(command: Command, step: number): void {
    const known = this.calls.get(command.id);
    if (known !== undefined) return void (known.lastSentStep = step);
    const call = {
      command,
      firstSentStep: step,
      lastSentStep: step,
      answeredStep: Infinity,
      answeredBy: "",
    };
    this.calls.set(command.id, call);
    if (command.op === "get") return;
    if (!this.writesByKey.has(command.key)) this.writesByKey.set(command.key, []);
    this.writesByKey.get(command.key)!.push(call);
  }
}

/** Checks that a read does not miss a write that was confirmed before the read began. */
export function noStaleReads(): Monitor {
  return new ReadMonitor((read, writes) => {
    if (!isCounter(writes)) {
      const missedPut = findMissedPut(read, writes);
      return missedPut &&
        mentionRetry(
          reportMissedWrite(read, missedPut, ""),
          findRetriedPut(read, writes, missedPut),
        );
    }
    const adds = writes.filter(({ answeredStep }) => answeredStep < read.firstSentStep);
    const sum = sumAmounts(adds);
    if (adds.length === 0 || read.value >= sum) return;
    return reportMissedWrite(read, adds.at(-1)!, ` So the value was at least ${sum}.`);
  });
}

function reportMissedWrite(read: Read, write: Call, conclusion: string): Violation {
  return {
    message: `${describeAnswer(read)}. But ${write.answeredBy} had confirmed ` +
      `${describeCommand(write.command)} at step ${write.answeredStep}, before a client asked ` +
      `for the value at step ${read.firstSentStep}.${conclusion}`,
    steps: sortSteps(write.answeredStep, read.firstSentStep, read.answeredStep),
    nodes: [read.answeredBy, write.answeredBy],
    label: "misses a write",
  };
}

/** Checks that no read shows that a write has taken effect twice. */
export function noRepeatedWrites(): Monitor {
  return new ReadMonitor((read, writes) =>
    isCounter(writes) ? checkAddedOnce(read, writes) : checkPutOnce(read, writes)
  );
}

function checkAddedOnce(read: Read, adds: readonly Call[]): Violation | undefined {
  const sum = sumAmounts(adds);
  if (read.value <= sum) return;
  const retried = adds.find(({ firstSentStep, lastSentStep }) => lastSentStep > firstSentStep);
  const retryText = retried === undefined
    ? ""
    : ` They had sent ${describeCommand(retried.command)} at step ${retried.firstSentStep}, and ` +
      `again at step ${retried.lastSentStep}.`;
  const { firstSentStep, lastSentStep } = retried ?? adds[0];
  return {
    message: `${describeAnswer(read)}, but clients had added only ${sum}.${retryText}`,
    steps: sortSteps(firstSentStep, lastSentStep, read.answeredStep),
    nodes: [read.answeredBy],
    label: "counts a write twice",
  };
}

function checkPutOnce(read: Read, writes: readonly Call[]): Violation | undefined {
  const missedPut = findMissedPut(read, writes);
  // Another group may just have an old copy. This one had the newer value, and went back.
  if (missedPut?.answeredBy !== read.answeredBy) return;
  const retried = findRetriedPut(read, writes, missedPut);
  const message = `${describeAnswer(read)}, although it had confirmed ` +
    `${describeCommand(missedPut.command)} at step ${missedPut.answeredStep}.`;
  const steps = sortSteps(missedPut.answeredStep, read.answeredStep);
  return retried && {
    ...mentionRetry({ message, steps, nodes: [read.answeredBy] }, retried),
    label: "an old value is back",
  };
}

/** Finds a `put` with the value that was read, which a client sent again after the missed one. */
function findRetriedPut(
  read: Read,
  writes: readonly Call[],
  missed: Call,
): RetriedWrite | undefined {
  const put = listPutsOf(read.value, writes)
    .find(({ lastSentStep }) => lastSentStep > missed.firstSentStep);
  return put && { ...put, description: describeCommand(put.command), retryStep: put.lastSentStep };
}

/** Returns whether the writes only make their key grow, so that its value shows what is missing. */
function isCounter(writes: readonly Call[]): boolean {
  return writes.length > 0 &&
    writes.every(({ command }) => command.op === "add" && command.amount >= 0);
}

function sumAmounts(adds: readonly Call[]): number {
  return adds.reduce((sum, { command }) => sum + (command.op === "add" ? command.amount : 0), 0);
}

/**
 * For a key without additions, finds a `put` that had replaced the value that a read returned, and
 * was confirmed before the read began.
 */
function findMissedPut(read: Read, writes: readonly Call[]): Call | undefined {
  if (writes.some(({ command }) => command.op === "add")) return;
  const oldPuts = listPutsOf(read.value, writes);
  if (oldPuts.length === 0 && read.value !== 0) return;
  const writtenStep = Math.max(0, ...oldPuts.map(({ answeredStep }) => answeredStep));
  return writes.findLast(({ firstSentStep, answeredStep }) =>
    firstSentStep > writtenStep && answeredStep < read.firstSentStep
  );
}

function listPutsOf(value: number, puts: readonly Call[]): Call[] {
  return puts.filter(({ command }) => (command as Put).value === value);
}

function describeAnswer({ command, answeredBy, answeredStep, value }: Read): string {
  return `At step ${answeredStep}, ${answeredBy} said that ${nameKey(command)} is ${value}`;
}

const STORE_MODEL: Model<number, Command, Data> = {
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

/** Checks that a single copy that handles each command once could have given the same answers. */
export function linearizableStore(): Monitor {
  return new LinearizableStore();
}

class LinearizableStore implements Monitor {
  readonly observedKinds = selectKinds("command", "reply");
  readonly linearizability = linearizable<number, Command, Data>({
    model: STORE_MODEL,
    readCommand: ({ body }) => body as Command,
    readAnswer: (output) => ({ kind: "done", output }),
    describe: labelOperation,
  });

  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (observation.kind !== "command") return this.linearizability.observe(moment, observation);
    // For the engine, each retry has an id of its own. The id in the body stays the same.
    const id = readClientCommand(observation)?.id;
    if (id === undefined) return;
    const command = { ...observation.command, id };
    return this.linearizability.observe(moment, { kind: "command", command });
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

function labelOperation(command: Command, answer: Data): string {
  if (command.op === "put") return `set ${nameKey(command)} to ${command.value}`;
  if (command.op === "add") return `added ${command.amount} to ${nameKey(command)}`;
  return `read ${nameKey(command)} as ${formatValue(canonicalText(answer))}`;
}
