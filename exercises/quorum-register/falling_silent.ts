import {
  type Command,
  type Context,
  markProvided,
  type Node,
  type NodeId,
  type Plan,
  planWalks,
  PROFILES,
  scriptedPlan,
} from "@/engine/mod.ts";
import { ANSWERED_WITHIN_MS, type Cluster, drawCommands, spawn } from "./register.ts";

/** Enough messages for both rounds of a few commands. */
const MESSAGES_MAX = 6;
/** Enough writes for a node to give up on a peer that answers none of them. */
const MISSED_WRITE_COUNT = 30;

/**
 * Runs the learner's node for a number of messages, and ignores everything after that. Without a limit
 * on messages, it falls silent at its first command.
 */
class FailingNode implements Node {
  #messagesLeft: number;

  constructor(private readonly context: Context, readonly register: Node, messageCount = Infinity) {
    markProvided(this, { field: "register" });
    this.#messagesLeft = messageCount;
  }

  onStart(): void {
    this.register.onStart?.();
  }

  onCommand(command: Command): void {
    if (this.#messagesLeft === Infinity) {
      this.#messagesLeft = 0;
      this.context.note("status", "silent");
    }
    if (this.#messagesLeft > 0) this.register.onCommand?.(command);
  }

  onMessage(from: NodeId, message: never): void {
    if (this.#messagesLeft-- > 0) this.register.onMessage?.(from, message);
    if (this.#messagesLeft <= 0) this.context.note("status", "silent");
  }

  onTimer(name: string): void {
    if (this.#messagesLeft > 0) this.register.onTimer?.(name);
  }
}

/** Creates random runs in which some nodes fall silent while commands are open. */
export function planFallingSilent(nodes: NodeId[], silentNodes: NodeId[], runs: number): Plan {
  const cluster: Cluster = {
    nodes,
    silentNodes,
    spawn(context, program) {
      const register = spawn(context, program);
      if (!silentNodes.includes(context.id)) return register;
      return new FailingNode(context, register, 1 + Math.floor(MESSAGES_MAX * context.random()));
    },
  };
  // These nodes miss many messages but answer first, so rounds often count on their old copies.
  const links = nodes.flatMap((node) =>
    silentNodes.flatMap((silent) => [
      [`${node}>${silent}`, { delayMs: [1, 5], loss: 0.4 }],
      [`${silent}>${node}`, { delayMs: [1, 5] }],
    ])
  );
  return planWalks(`${nodes.length} nodes, and silence from ${silentNodes.join(" and ")}`, {
    ...cluster,
    stepsMax: 150,
    settleMs: ANSWERED_WITHIN_MS,
    faults: { ...PROFILES.lossy, links: Object.fromEntries(links) },
    commands: (random) => drawCommands(random, nodes, { count: 5, untilMs: 400 }),
  }, runs);
}

/** Creates a run in which n1 needs a node that was unreachable for long, and has said nothing since. */
export function planChangingMinority(): Plan {
  const cluster: Cluster = {
    nodes: ["n1", "n2", "n3"],
    silentNodes: ["n2"],
    spawn(context, program) {
      const register = spawn(context, program);
      return context.id === "n2" ? new FailingNode(context, register) : register;
    },
  };
  const write = (number: number): string => `command n1 {"op":"write","value":"v${number}"}
    expect n1 reply within ${ANSWERED_WITHIN_MS}ms
    run 500ms\n`;
  return scriptedPlan(
    "n3 misses many writes, and then n2 falls silent",
    { ...cluster, stepsMax: 800 },
    `partition n1 n2 | n3
    ${Array.from({ length: MISSED_WRITE_COUNT }, (_, index) => write(index + 1)).join("")}
    drop n1>n3 all?
    settle ${ANSWERED_WITHIN_MS}ms
    command n2 {"op":"read"}
    command n1 {"op":"read"}
    settle ${ANSWERED_WITHIN_MS}ms`,
  );
}
