import {
  checkLinearizability,
  type Model,
  type Operation,
} from "../linearizability/check_linearizability.ts";
import { describeOperation, listOperationSteps } from "../linearizability/client_operations.ts";
import { SCRIPT_CLIENT } from "../script_client.ts";
import type { ClientOperation, Command, Data, Moment, Monitor, NodeId } from "../types.ts";
import type { Observation, Violation } from "../types.ts";
import { selectKinds } from "../world/observed_kinds.ts";
import { UndecidedError } from "../world/undecided_error.ts";
import { assertCallbacks } from "./assert_options.ts";
import { canonicalText, formatValue } from "./canonical_text.ts";
import { reportUnreadable } from "./report_unreadable.ts";

/** Outcome of an operation, according to the answer to its client. */
export type Answer<Output> =
  | { readonly kind: "done"; readonly output: Output }
  /** The operation was rejected and can no longer take effect. */
  | { readonly kind: "refused" };

export interface LinearizableOptions<State, Input, Output> {
  readonly model: Model<State, Input, Output>;
  /** Returns undefined for a command that is not an operation of the model. */
  readonly readCommand: (command: Command) => Input | undefined;
  /**
   * Describes an operation at a node: `wrote "x"`. `output` is undefined without an answer.
   * Default: the client's command and answer as data.
   */
  readonly describe?: (input: Input, output: Output | undefined) => string;
  /** Returns undefined if the reply leaves open whether the operation takes effect. */
  readonly readAnswer: (result: Data, input: Input) => Answer<Output> | undefined;
}

/**
 * Linearizability: the replies that clients get can be explained by executing the operations one
 * after another, each at some instant between its command and its reply (see
 * `checkLinearizability`). Commands with the same id are retries of one operation, which ends with
 * the first reply. A further reply to a read may have any value since the first command.
 */
export function linearizable<State, Input, Output>(
  options: LinearizableOptions<State, Input, Output>,
): Monitor {
  assertCallbacks("linearizable", options, ["readCommand", "readAnswer"]);
  const { model } = options;
  if (typeof model?.apply !== "function" || typeof model.allows !== "function") {
    throw new TypeError(
      "The suite cannot use linearizable: model is not a model, such as registerModel() returns",
    );
  }
  return new Linearizable(options);
}

/** Number of further writes that a message lists. It has more if its reads returned more values. */
const CONTEXT_SHOWN_MAX = 3;
/** Maximum number of operations in a message. Of more, it lists the first and the last ones. */
const OPERATIONS_SHOWN_MAX = 20;

interface Call<Input, Output> {
  /** The node that answered, or else the first one that was asked. */
  node: NodeId;
  readonly client: string;
  readonly input: Input;
  readonly calledAt: number;
  readonly calledStep: number;
  /** Step of the last retry before or after the reply; -1 if there was none. */
  retryStep: number;
  output?: Output;
  returnedAt: number;
  returnedStep: number;
}

type Place = Pick<Moment, "node" | "step">;

class Linearizable<State, Input, Output> implements Monitor {
  readonly observedKinds = selectKinds("command", "reply");
  readonly calls = new Map<string, Call<Input, Output>>();
  /** Logical time: the number of events so far. Only their order matters. */
  logicalTime = 0;

  constructor(readonly options: LinearizableOptions<State, Input, Output>) {}

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "command") this.recordCall(observation.command, node, step);
    if (observation.kind !== "reply") return;
    const unreadable = this.recordAnswer(observation.id, observation.result, { node, step });
    // A search has only step 0 and never calls `finish`, so it needs a verdict after each reply.
    return unreadable ?? (step === 0 ? this.finish() : undefined);
  }

  finish(): Violation | undefined {
    const operations = [...this.calls].map(([id, call]): Operation<Input, Output> => ({
      id,
      client: call.client,
      input: call.input,
      output: call.output,
      calledAt: call.calledAt,
      returnedAt: call.returnedAt,
    }));
    const result = checkLinearizability(this.options.model, operations);
    if (result.verdict === "unknown") {
      throw new UndecidedError(
        `The checker gave up on a run with ${operations.length} operations: too many of them were ` +
          "open at once, and it found no order that explains their answers.",
      );
    }
    return result.verdict === "illegal"
      ? this.explain(result.operations, result.context, operations)
      : undefined;
  }

  hasJudged(): boolean {
    return this.calls.values().some(({ input, returnedAt }) =>
      returnedAt !== Infinity && this.hasWrongAnswers(input)
    );
  }

  /** Returns false for an operation whose answer the model ignores, such as a write. */
  private hasWrongAnswers(input: Input): boolean {
    const { model } = this.options;
    try {
      return !model.allows(model.initial, input, Symbol("no answer") as Output);
    } catch {
      // The model has tried to read the answer.
      return true;
    }
  }

  private explain(
    conflicting: readonly Operation<Input, Output>[],
    context: readonly Operation<Input, Output>[],
    history: readonly Operation<Input, Output>[],
  ): Violation {
    // If nobody wrote to the key that was read, its value may come from another key.
    const hasOnlyReads = context.length === 0 &&
      conflicting.every(({ input }) => this.options.model.isRead(input));
    const writes = new Set(this.findWritesOfReads(conflicting, hasOnlyReads ? history : context));
    for (const write of context.toReversed()) {
      if (writes.size < CONTEXT_SHOWN_MAX) writes.add(write);
    }
    const shown = [...conflicting, ...writes].sort((one, other) => one.calledAt - other.calledAt);
    const skipped = shown.splice(
      OPERATIONS_SHOWN_MAX / 2,
      Math.max(0, shown.length - OPERATIONS_SHOWN_MAX),
    );
    const texts = shown.map((each) => this.describe(each));
    if (skipped.length > 0) texts.splice(OPERATIONS_SHOWN_MAX / 2, 0, `${skipped.length} more`);
    // The history was legal until its last answer: see `minimizeViolation`.
    const culpritAt = Math.max(...conflicting.map(({ returnedAt }) => returnedAt).filter(isFinite));
    const operations = shown.map((each) => ({
      ...this.toClientOperation(each),
      ...each.returnedAt === culpritAt && { isCulprit: true as const },
    }));
    const hiddenCount = context.length - writes.size;
    return {
      message: `No order of the operations explains these answers: ${texts.join("; ")}.` +
        (hiddenCount > 0 ? ` Other writes that are not listed: ${hiddenCount}.` : ""),
      steps: listOperationSteps(operations),
      nodes: operations.map(({ node }) => node),
      operations,
    };
  }

  /** Returns for each read the last of the candidates that writes the value that it returned. */
  private findWritesOfReads(
    conflicting: readonly Operation<Input, Output>[],
    candidates: readonly Operation<Input, Output>[],
  ): Operation<Input, Output>[] {
    const { model } = this.options;
    return conflicting.flatMap((read) => {
      const isReadFrom = (state: State) => model.allows(state, read.input, read.output as Output);
      if (!model.isRead(read.input) || isReadFrom(model.initial)) return [];
      return candidates.findLast(({ input, calledAt }) =>
        calledAt < read.returnedAt && isReadFrom(model.apply(model.initial, input))
      ) ?? [];
    });
  }

  private recordCall(command: Command, node: NodeId, step: number): void {
    const known = this.calls.get(command.id);
    if (known !== undefined) {
      known.retryStep = step;
      return;
    }
    const input = this.options.readCommand(command);
    if (input === undefined) return;
    this.calls.set(command.id, {
      node,
      client: command.client,
      input,
      calledAt: this.logicalTime++,
      calledStep: step,
      retryStep: -1,
      returnedAt: Infinity,
      returnedStep: -1,
    });
  }

  /** Returns a violation if `readAnswer` returns something that is not an answer. */
  private recordAnswer(id: string, result: Data, { node, step }: Place): Violation | undefined {
    const call = this.calls.get(id);
    if (call === undefined) return;
    const answer = this.options.readAnswer(result, call.input);
    if (answer === undefined || answer === null) return;
    if (answer.kind !== "done" && answer.kind !== "refused") {
      const expected = '{kind: "done", output}, {kind: "refused"} or undefined';
      return reportUnreadable({ node, step }, { callback: "readAnswer", value: answer, expected });
    }
    if (call.returnedAt !== Infinity) {
      if (answer.kind === "done") this.recordFurtherAnswer(id, answer.output, { node, step });
    } else if (answer.kind === "done") {
      call.node = node;
      call.output = answer.output;
      call.returnedAt = this.logicalTime++;
      call.returnedStep = step;
    } else if (call.retryStep < 0) {
      // After a retry, another attempt may still be in flight, and take effect.
      this.calls.delete(id);
    }
  }

  /** Records another value that a read has returned, as a read of its own. */
  private recordFurtherAnswer(id: string, output: Output, { node, step }: Place): void {
    const call = this.calls.get(id)!;
    if (!this.options.model.isRead(call.input)) return;
    const text = canonicalText(output);
    const furtherId = `${id}\n${text}`;
    if (text === canonicalText(call.output) || this.calls.has(furtherId)) return;
    const returnedAt = this.logicalTime++;
    this.calls.set(furtherId, { ...call, node, output, returnedAt, returnedStep: step });
  }

  private toClientOperation({ id, input, output }: Operation<Input, Output>): ClientOperation {
    const { node, calledStep, retryStep, returnedStep } = this.calls.get(id)!;
    const answerText = returnedStep < 0 ? "" : `: ${formatData(output)}`;
    return {
      node,
      label: this.options.describe?.(input, output) ?? formatData(input) + answerText,
      calledStep,
      ...returnedStep >= 0 && { answeredStep: returnedStep },
      ...retryStep >= 0 && { retryStep },
    };
  }

  private describe(operation: Operation<Input, Output>): string {
    const shown = this.toClientOperation(operation);
    if (this.options.describe !== undefined) return describeOperation(shown);
    const { client, input, output } = operation;
    const asker = client === SCRIPT_CLIENT ? "a client" : client;
    const asked = `${asker} asked ${formatData(input)} at step ${shown.calledStep}`;
    return shown.answeredStep === undefined
      ? `${asked} and got no answer from ${shown.node}`
      : `${asked} and got ${formatData(output)} from ${shown.node} at step ${shown.answeredStep}`;
  }
}

function formatData(data: Data): string {
  return formatValue(canonicalText(data));
}
