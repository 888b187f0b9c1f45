import {
  type Data,
  linearizable,
  mentionRetry,
  type Model,
  type Moment,
  type Monitor,
  type MonitorFactory,
  type NodeId,
  type Observation,
  type RetriedWrite,
  selectKinds,
  type Violation,
} from "@/engine/mod.ts";
import type { Command, Write } from "./api.ts";
import { ArrivalLog } from "./arrival_log.ts";
import { describeCommand, describeResult, quote } from "./describe_command.ts";
import { ViewLog } from "./view_log.ts";

/** Checks that no answer shows a write twice, and that a write's answer never changes. */
export const noRepeatedWrites: MonitorFactory = (_, { nodes }) =>
  new AnswerMonitor(
    new ViewLog(nodes),
    (answer, writes) =>
      findChangedAnswer(answer) ?? findRepeatedAppend(answer, writes) ??
        findRepeatedPut(answer, writes),
  );

/** Checks that the answers of the current primary reflect all confirmed writes. */
export const nothingLost: MonitorFactory = (_, { nodes }) =>
  new AnswerMonitor(
    new ViewLog(nodes),
    (answer, writes, logs) =>
      answer.isFromPrimary ? reportMissedWrite(answer, writes, logs) : undefined,
  );

/** Checks that the answers of all other servers do, too. */
export const noStaleAnswers: MonitorFactory = (_, { nodes }) =>
  new AnswerMonitor(
    new ViewLog(nodes),
    (answer, writes, logs) =>
      answer.isFromPrimary ? undefined : reportMissedWrite(answer, writes, logs),
  );

/** Checks that a single copy that handles each command once could have given the same answers. */
export function linearizableStore(): Monitor {
  return linearizable<string, Command, Data>({
    model: STORE_MODEL,
    readCommand: ({ body }) => body,
    readAnswer: (output) => ({ kind: "done", output }),
    describe: describeResult,
  });
}

const STORE_MODEL: Model<string, Command, Data> = {
  initial: "",
  apply: applyCommand,
  allows: (value, command, output) => output === applyCommand(value, command),
  keyOf: String,
  partOf: ({ key }) => key,
  isRead: ({ op }) => op === "get",
  isOverwrite: ({ op }) => op === "put",
  matters: (command, others) =>
    command.op !== "get" &&
    others.some(({ output }) => typeof output === "string" && output.includes(command.value)),
};

function applyCommand(value: string, command: Command): string {
  if (command.op === "get") return value;
  return command.op === "put" ? command.value : value + command.value;
}

/** A client's command, with its retries. */
interface Call<Kind extends Command = Command> {
  readonly command: Kind;
  readonly askedStep: number;
  /** Step of the last retry. Until then, the same as `askedStep`. */
  lastAskedStep: number;
  firstAnswer?: Answer;
}

interface Answer {
  readonly call: Call;
  readonly value: Data;
  readonly node: NodeId;
  readonly step: number;
  /** Number of the view service's view at that step. */
  readonly viewNumber: number;
  readonly isFromPrimary: boolean;
}

type Writes = readonly Call<Write>[];

/** The events of a run that can explain a wrong answer. */
interface Logs {
  readonly views: ViewLog;
  readonly arrivals: ArrivalLog;
}

/** Judges each answer, given all writes of its key so far. */
class AnswerMonitor implements Monitor {
  readonly observedKinds = selectKinds(
    "start",
    "crash",
    "save",
    "send",
    "deliver",
    "command",
    "reply",
  );
  readonly calls = new Map<string, Call>();
  readonly writesByKey = new Map<string, Call<Write>[]>();
  readonly arrivals = new ArrivalLog();

  constructor(
    readonly views: ViewLog,
    readonly judge: (answer: Answer, writes: Writes, logs: Logs) => Violation | undefined,
  ) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { node, step } = moment;
    this.views.observe(moment, observation);
    this.arrivals.observe(moment, observation);
    if (observation.kind === "command") this.recordCall(observation.command.body, step);
    if (observation.kind !== "reply") return;
    const call = this.calls.get(observation.id);
    if (call === undefined) return;
    const viewNumber = this.views.record.view.number;
    const isFromPrimary = node === this.views.findPrimary();
    const answer = { call, value: observation.result, node, step, viewNumber, isFromPrimary };
    call.firstAnswer ??= answer;
    return this.judge(answer, this.writesByKey.get(call.command.key) ?? [], this);
  }

  hasJudged(): boolean {
    return [...this.calls.values()].some(({ firstAnswer }) => firstAnswer !== undefined);
  }

  private recordCall(command: Command, step: number): void {
    const known = this.calls.get(command.id);
    if (known !== undefined) {
      known.lastAskedStep = step;
      return;
    }
    const call = { command, askedStep: step, lastAskedStep: step };
    this.calls.set(command.id, call);
    if (command.op === "get") return;
    if (!this.writesByKey.has(command.key)) this.writesByKey.set(command.key, []);
    this.writesByKey.get(command.key)!.push(call as Call<Write>);
  }
}

function isConfirmedBefore({ firstAnswer }: Call, { askedStep }: Call): boolean {
  return firstAnswer !== undefined && firstAnswer.step < askedStep;
}

interface SplitValue {
  readonly value: string;
  readonly parts: readonly string[];
  /** Includes the empty value, which leaves no trace. */
  readonly distinctParts: ReadonlySet<string>;
}

let lastSplit: SplitValue | undefined;

/**
 * Splits a key's value into those of its writes. Each of them is empty, or has one "+" in front.
 * Caches the last result, since several monitors split the same answer in a row.
 */
function splitValue(value: string): SplitValue {
  if (value === lastSplit?.value) return lastSplit;
  const parts = value.split("+").slice(1).map((part) => `+${part}`);
  return lastSplit = { value, parts, distinctParts: new Set(parts).add("") };
}

function describeAnswer({ step, node, call, value }: Answer): string {
  return `At step ${step}, ${node} answered ${describeCommand(call.command)} with ${quote(value)}`;
}

function listSteps(...steps: readonly number[]): number[] {
  return [...new Set(steps)].sort((one, other) => one - other);
}

function findChangedAnswer(answer: Answer): Violation | undefined {
  const first = answer.call.firstAnswer!;
  if (answer.call.command.op === "get" || Object.is(first.value, answer.value)) return;
  return {
    message: `${describeAnswer(answer)}. But at step ${first.step}, ${first.node} had answered ` +
      `the same command with ${quote(first.value)}.`,
    steps: listSteps(first.step, answer.step),
    nodes: [answer.node, first.node],
    label: "another answer",
  };
}

function findRepeatedAppend(answer: Answer, writes: Writes): Violation | undefined {
  if (typeof answer.value !== "string") return;
  const counts = new Map<string, number>();
  for (const part of splitValue(answer.value).parts) counts.set(part, (counts.get(part) ?? 0) + 1);
  for (const { command: { value } } of writes) counts.set(value, (counts.get(value) ?? 0) - 1);
  const repeated = writes.findLast(({ command }) => counts.get(command.value)! > 0);
  if (repeated === undefined) return;
  const { command, askedStep, lastAskedStep } = repeated;
  const retryText = lastAskedStep > askedStep ? `, and again at step ${lastAskedStep}` : "";
  return {
    message: `${describeAnswer(answer)}, which has ${quote(command.value)} too often. A client ` +
      `had sent ${describeCommand(command)} at step ${askedStep}${retryText}.`,
    steps: listSteps(askedStep, lastAskedStep, answer.step),
    nodes: [answer.node],
    label: "write applied twice",
  };
}

function findRepeatedPut(answer: Answer, writes: Writes): Violation | undefined {
  const missed = findMissedWrite(answer, writes);
  const confirmation = missed?.firstAnswer;
  // After a change of views, the write may have been lost instead.
  if (confirmation?.node !== answer.node || confirmation.viewNumber !== answer.viewNumber) return;
  const retried = findRetriedPut(answer, writes, missed!);
  const message = `${describeAnswer(answer)}, although it had confirmed ` +
    `${describeCommand(missed!.command)} at step ${confirmation.step}.`;
  const steps = listSteps(confirmation.step, answer.step);
  return retried && {
    ...mentionRetry({ message, steps, nodes: [answer.node] }, retried),
    label: "write applied twice",
  };
}

/** Finds an older `put` that the answer shows, and that was sent again after the missed write. */
function findRetriedPut({ value }: Answer, writes: Writes, missed: Call): RetriedWrite | undefined {
  const put = writes.findLast((write) =>
    write.command.op === "put" && (value as string).startsWith(write.command.value) &&
    isConfirmedBefore(write, missed) && write.lastAskedStep > missed.firstAnswer!.step
  );
  return put && {
    description: describeCommand(put.command),
    answeredStep: put.firstAnswer!.step,
    retryStep: put.lastAskedStep,
  };
}

/** Finds a write that the answer must show, since no `put` can have come after it, and does not. */
function findMissedWrite({ call, value }: Answer, writes: Writes): Call<Write> | undefined {
  // An answer such as "OK" is wrong, but says nothing about the key's value.
  if (typeof value !== "string" || (value !== "" && !value.includes("+"))) return;
  const { distinctParts } = splitValue(value);
  const puts = writes.filter(({ command }) => command.op === "put");
  // The cheapest test comes first: the last put excuses most writes.
  const lastPut = puts.at(-1);
  const mayOverwrite = (put: Call, write: Call) => put !== write && !isConfirmedBefore(put, write);
  return writes.findLast((write) =>
    (lastPut === undefined || !mayOverwrite(lastPut, write)) &&
    !distinctParts.has(write.command.value) && isConfirmedBefore(write, call) &&
    !puts.some((put) => mayOverwrite(put, write))
  );
}

function reportMissedWrite(answer: Answer, writes: Writes, logs: Logs): Violation | undefined {
  const missed = findMissedWrite(answer, writes);
  if (missed === undefined) return;
  const { node, step } = missed.firstAnswer!;
  const role = answer.isFromPrimary ? "was" : "was not";
  const retried = answer.isFromPrimary ? findRetriedPut(answer, writes, missed) : undefined;
  const missText = `${describeAnswer(answer)}. But ${node} had confirmed ` +
    `${describeCommand(missed.command)} at step ${step}, before the client asked at step ` +
    `${answer.call.askedStep}.`;
  if (retried !== undefined) {
    const steps = listSteps(step, answer.call.askedStep, answer.step);
    return mentionRetry({ message: missText, steps, nodes: [answer.node, node] }, retried);
  }
  const causes = [
    explainNewPrimary(answer.isFromPrimary ? node : answer.node, logs),
    answer.isFromPrimary ? explainLateMessage(missed, logs) : undefined,
  ].filter((cause) => cause !== undefined);
  return {
    message: `${missText} The view service was in view ${answer.viewNumber}, and ` +
      `${answer.node} ${role} its primary.${causes.map(({ text }) => ` ${text}`).join("")}`,
    steps: listSteps(
      step,
      answer.call.askedStep,
      answer.step,
      ...causes.flatMap(({ steps }) => steps),
    ),
    nodes: [...new Set([answer.node, node, ...causes.map((cause) => cause.node)])],
    label: answer.isFromPrimary ? "confirmed write lost" : "stale answer",
  };
}

interface Cause {
  readonly text: string;
  readonly steps: readonly number[];
  readonly node: NodeId;
}

/** A crash is easy to see in the diagram, but a timeout of the view service is not. */
function explainNewPrimary(node: NodeId, { views }: Logs): Cause | undefined {
  const step = views.deposedSteps.get(node);
  if (step === undefined || node === views.record.view.primary) return;
  const text = `The service had replaced ${node} at step ${step}, because its pings were late.`;
  return { text, steps: [step], node };
}

function explainLateMessage(write: Call<Write>, { arrivals }: Logs): Cause | undefined {
  const { node: sender, step: confirmedStep } = write.firstAnswer!;
  const overtaken = arrivals.findOvertaken(sender, write.askedStep);
  if (overtaken === undefined || overtaken.newer.step > confirmedStep) return;
  const { older, newer } = overtaken;
  return {
    text: `A message from before that write had reached ${older.to} at step ${older.step}, ` +
      `after a newer one at step ${newer.step}.`,
    steps: [newer.step, older.step],
    node: older.to,
  };
}
