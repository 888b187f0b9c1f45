import {
  checkLinearizability,
  type LinearizabilityResult,
} from "../linearizability/check_linearizability.ts";
import type { Model, Operation } from "../linearizability/model.ts";
import type { Data, Moment, Monitor, NodeId, Observation, Violation } from "../types.ts";
import { formatData } from "../world/format_data.ts";
import { unpackBytes } from "./bytes.ts";

/** A note with which a client begins or ends an operation. */
interface HistoryEvent {
  readonly label: "call" | "return";
  readonly node: NodeId;
  readonly data: Data;
}

/**
 * Checks that the operations in the nodes' notes are linearizable. A node has one operation at a
 * time: if it calls again, the earlier operation never returns. A violation's message is only the end
 * of a sentence.
 */
export class OperationHistory implements Monitor {
  readonly events: HistoryEvent[] = [];
  /** A search would copy a model in a field, but it shares functions. */
  readonly judge: (operations: Operation[]) => LinearizabilityResult<Data, Data>;

  constructor(model: Model<Data, Data, Data>) {
    this.judge = (operations) =>
      checkLinearizability(model, unpackBytes(operations) as Operation[]);
  }

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind !== "note") return;
    const { label, data } = observation;
    if (label !== "call" && label !== "return") return;
    const isOpen = this.events.findLast((event) => event.node === node)?.label === "call";
    this.insert({ label, node, data });
    const message = label === "return" && !isOpen
      ? `${node} noted "return" without an open "call"`
      : this.findProblem();
    return message === undefined ? undefined : { message, steps: [step] };
  }

  /** Sorts adjacent calls, and adjacent returns. Their order would only multiply the states. */
  private insert(event: HistoryEvent): void {
    const previous = this.events.findLastIndex(({ label, node }) =>
      label !== event.label || node <= event.node
    );
    this.events.splice(previous + 1, 0, event);
  }

  private findProblem(): string | undefined {
    let result: LinearizabilityResult<Data, Data>;
    const operations = this.listOperations();
    try {
      result = this.judge(operations);
    } catch (error) {
      return `the model threw ${error}`;
    }
    if (result.verdict === "ok") return;
    if (result.verdict === "unknown") {
      return "there are too many operations to check `linearizable`: use fewer";
    }
    const ids = [...result.context, ...result.operations].map(({ id }) => id);
    const shown = operations.filter(({ id }) => ids.includes(id));
    return `the operations are not linearizable: ${describeOperations(shown)}`;
  }

  private listOperations(): Operation[] {
    return this.events.flatMap(({ label, node, data }, calledAt) => {
      if (label === "return") return [];
      const nextAt = this.events.findIndex((event, at) => at > calledAt && event.node === node);
      const end = this.events[nextAt]?.label === "return"
        ? { output: this.events[nextAt].data, returnedAt: nextAt }
        : { returnedAt: Infinity };
      return { id: String(calledAt), client: node, input: data, calledAt, ...end };
    });
  }
}

/** Lists operations in the order of their calls. "Then" means that all earlier ones have returned. */
function describeOperations(operations: readonly Operation[]): string {
  return operations.map(({ client, input, output, calledAt, returnedAt }, index) => {
    const isLater = operations.slice(0, index).every((other) => other.returnedAt < calledAt);
    const link = index === 0 ? "" : isLater ? "; then " : "; ";
    const end = returnedAt === Infinity
      ? " without an answer"
      : output === undefined
      ? ""
      : ` and got ${formatData(output)}`;
    return `${link}${client} called ${formatData(input)}${end}`;
  }).join("");
}
