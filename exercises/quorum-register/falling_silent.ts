import {
  type Command,
  type Context,
  markProvided,
  type Node,
  type NodeId,
  type Plan,
  planWalks,
  PROFILES,
} from "@/engine/mod.ts";
import { ANSWERED_WITHIN_MS, type Cluster, drawCommands, spawn } from "./register.ts";

/** Enough messages for both rounds of a few commands. */
const MESSAGES_MAX = 6;

/** Runs the learner's node for a random number of messages, and ignores everything after that. */
class FailingNode implements Node {
  #messagesLeft: number;

  constructor(private readonly context: Context, readonly register: Node) {
    markProvided(this, { field: "register" });
    this.#messagesLeft = 1 + Math.floor(MESSAGES_MAX * context.random());
  }

  onStart(): void {
    this.register.onStart?.();
  }

  onCommand(command: Command): void {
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
      return silentNodes.includes(context.id) ? new FailingNode(context, register) : register;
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
