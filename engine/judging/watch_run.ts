import type { Scenario } from "../suite.ts";
import type { Context, Data, Node, NodeId, Observation } from "../types.ts";
import { copyData } from "../world/copy_data.ts";
import { markProvided } from "../world/provided_code.ts";

/** Class that the learner's file must export in exercises about writing a monitor. */
export const EXPORTS = { Monitor: "class" } as const;

/** Label of the note that contains the report of the learner's monitor. */
export const REPORT_LABEL = "your monitor says";

/**
 * Describes an observation at a node as an event for the learner's monitor. Returns undefined if
 * the monitor does not see it.
 */
export type DescribeObservation = (node: NodeId, observation: Observation) => Data;

/** An instance of the learner's class. Never trust what it returns. */
interface LearnersMonitor {
  readonly observe: (event: Data) => unknown;
}

/**
 * Creates the nodes of a trusted program, and lets the learner's monitor watch them. Each run has
 * one monitor, which sees the events of all nodes in order. Schedules must not crash a node in the
 * middle of a handler: the monitor would see effects that never happen.
 */
export function spawnWatched(
  describe: DescribeObservation,
  create: (context: Context) => Node,
): Scenario["spawn"] {
  let watcher: Watcher | undefined;
  return (context, program) => {
    // The same node always starts first, and a restarted node keeps its context.
    const isNewRun = context.id === watcher?.first.id && context !== watcher.first;
    if (watcher === undefined || isNewRun) {
      const monitor = new (program.Monitor as new () => LearnersMonitor)();
      watcher = new Watcher(describe, monitor, context);
    }
    return new WatchedNode(context, watcher, create);
  };
}

/** Passes the events of one run to the learner's monitor until it reports something. */
class Watcher {
  #hasReport = false;

  /** `first` is the context of the node that started first. */
  constructor(
    readonly describe: DescribeObservation,
    readonly monitor: LearnersMonitor,
    readonly first: Context,
  ) {
    if (typeof monitor.observe !== "function") {
      throw new TypeError("Your class Monitor has no method observe(event)");
    }
  }

  observe(context: Context, observation: Observation): void {
    const event = this.describe(context.id, observation);
    if (event === undefined || this.#hasReport) return;
    const report = this.monitor.observe(copyData(event));
    // A monitor may end with `return isBroken && "..."`.
    if (report === undefined || report === null || report === false) return;
    this.#hasReport = true;
    context.note(REPORT_LABEL, typeof report === "string" ? report : `(${typeof report})`);
  }
}

/**
 * A node whose events are passed to the learner's monitor. Its other fields are private, so the trace
 * shows nothing that the monitor cannot see.
 */
class WatchedNode implements Node {
  readonly monitor: LearnersMonitor;
  readonly #node: Node;
  readonly #observe: (observation: Observation) => void;

  constructor(context: Context, watcher: Watcher, create: (context: Context) => Node) {
    markProvided(this, { field: "monitor", isShared: true, isLibrary: true });
    this.monitor = watcher.monitor;
    const observe = (observation: Observation) => watcher.observe(context, observation);
    this.#observe = observe;
    this.#node = create({
      ...context,
      send(to, message) {
        context.send(to, message);
        observe({ kind: "send", to, message });
      },
      apply(index, command) {
        context.apply(index, command);
        observe({ kind: "apply", index, command });
      },
      reply(id, result) {
        context.reply(id, result);
        observe({ kind: "reply", id, result });
      },
      note(label, data) {
        context.note(label, data);
        observe({ kind: "note", label, data });
      },
    });
  }

  onStart(): void {
    this.#node.onStart?.();
  }

  onMessage(from: NodeId, message: never): void {
    this.#observe({ kind: "deliver", from, message });
    this.#node.onMessage?.(from, message);
  }

  onTimer(name: string): void {
    this.#node.onTimer?.(name);
  }

  onCommand(command: Parameters<NonNullable<Node["onCommand"]>>[0]): void {
    this.#observe({ kind: "command", command });
    this.#node.onCommand?.(command);
  }
}
