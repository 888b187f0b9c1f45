import {
  allDoneWithin,
  type BroadcastEvent,
  CalmPeriod,
  causalDelivery,
  type Clients,
  type Context,
  type Data,
  type Moment,
  type Monitor,
  type Node,
  type NodeId,
  type Observation,
  type OpenTask,
  type Progress,
  ReceiptLog,
  reportEarlyDelivery,
  type RunContext,
  type Scenario,
  selectKinds,
  sendLast,
  type TaskLog,
  type Violation,
} from "@/engine/mod.ts";
import type { Post } from "./api.ts";
import { WORLD } from "./world.ts";

type NodeClass = new (context: Context) => Node;

/** Creates a node of the learner's class. */
export const spawn: Scenario["spawn"] = (context, program) =>
  new (program.CausalBroadcast as NodeClass)(context);

/** Time in which all nodes must deliver all posts, after the network has recovered. */
export const DELIVERED_WITHIN_MS = WORLD.deadlines.delivered.ms;

/**
 * Returns the event if a node writes or delivers a post. Ignores deliveries without an id, which
 * another check reports.
 */
function readBroadcastEvent(observation: Observation): BroadcastEvent | undefined {
  if (observation.kind === "command") {
    return { kind: "broadcast", id: (observation.command.body as Post).id };
  }
  if (observation.kind !== "apply") return;
  const id = readPostId(observation.command);
  return id === undefined ? undefined : { kind: "deliver", id };
}

/** Returns the post's id if the observation is the delivery of a post. */
export function readDeliveredPostId(observation: Observation): string | undefined {
  return observation.kind === "apply" ? readPostId(observation.command) : undefined;
}

function readPostId(post: Data): string | undefined {
  const { id } = (post ?? {}) as { id?: unknown };
  return typeof id === "string" ? id : undefined;
}

/**
 * Returns whether a message contains this post, at any depth. The post must be an object with its
 * id and its text.
 */
function carriesPost(message: Data, id: string): boolean {
  if (typeof message !== "object" || message === null) return false;
  const post = message as Partial<Post>;
  if (post.id === id && typeof post.text === "string") return true;
  const isCollection = message instanceof Map || message instanceof Set;
  const parts: Data[] = isCollection ? [...message.entries()].flat() : Object.values(message);
  return parts.some((part) => carriesPost(part, id));
}

/** Checks causal order: a node delivers a post only after all posts that its author had seen. */
export function causalOrder(): Monitor {
  return causalDelivery({ read: readBroadcastEvent, containsBroadcast: carriesPost });
}

/** A post, and where and when it was written. */
interface WrittenPost {
  readonly post: Post;
  readonly node: NodeId;
  readonly step: number;
}

/**
 * Checks that every node delivers every post in time, including its own. A broadcast over reliable
 * links can promise this (validity and agreement; Hadzilacos and Toueg, "A modular approach to
 * fault-tolerant broadcasts", 1994, section 3).
 */
export function everyPostDelivered(_trial: RunContext, { nodes }: Scenario): Monitor {
  return new EveryPostDelivered(new DeliveryLog(nodes));
}

/** The new post at the end of a run. */
const LAST_POST = { id: "m999", text: "Anybody there?" };

const CONDITION = "the network had no faults";

/** Applies the deadline for a small backlog, or the longest wait between deliveries for a large one. */
class EveryPostDelivered implements Monitor {
  readonly deadlines: Monitor;
  calm = CalmPeriod.NONE;
  /** The end of the faults, the last delivery, or the first open post: whichever came last. */
  idleSince = { step: 0, timeMs: 0 };

  constructor(readonly log: DeliveryLog) {
    this.deadlines = allDoneWithin(log, DELIVERED_WITHIN_MS, CONDITION);
  }

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { step, timeMs } = moment;
    const { deliveryCount, lackingNodes: { size: openCount } } = this.log;
    const violation = this.findStall(timeMs) ?? this.deadlines.observe(moment, observation);
    const endsFaults = moment.calm.startStep !== this.calm.startStep;
    this.calm = moment.calm;
    if (endsFaults || openCount === 0 || this.log.deliveryCount > deliveryCount) {
      this.idleSince = { step, timeMs };
    }
    return violation;
  }

  finish(): Violation | undefined {
    return this.findStall(this.calm.endMs) ?? this.deadlines.finish?.();
  }

  hasJudged(): boolean | undefined {
    return !this.log.hasDeliveryWithoutId && this.deadlines.hasJudged?.();
  }

  describeProgress(): Progress | undefined {
    return this.deadlines.describeProgress?.();
  }

  findStall(nowMs: number): Violation | undefined {
    const { step, timeMs } = this.idleSince;
    const { ms } = WORLD.deadlines.progress;
    if (this.calm.countMs(timeMs, nowMs) <= ms || !this.log.isLarge) return;
    // No other deliveries fill the time in which the last post crosses the network.
    if ([...this.log.lackingNodes.keys()].every((id) => id === LAST_POST.id)) return;
    const task = this.log.findOpenPost();
    return task && {
      message: `${task.words}. No node delivered a post for over ${ms} ms after step ${step}, ` +
        `although ${CONDITION}.`,
      steps: [...new Set([task.step, step])],
      nodes: task.nodes,
      label: task.label,
      idleNodes: [task.node!],
      awaited: { ...task.awaited!, nodes: [task.node!], sinceStep: task.step },
    };
  }
}

class DeliveryLog implements TaskLog {
  readonly writtenPosts: WrittenPost[] = [];
  /**
   * True after a delivery without an id. It could have been any post, so `findOpenPost` no longer
   * reports missing ones. Another check reports the delivery itself.
   */
  hasDeliveryWithoutId = false;
  /** By open post: the nodes that have not delivered it. */
  readonly lackingNodes = new Map<string, Set<NodeId>>();
  /** The largest number of posts that were open at once. */
  backlog = 0;
  deliveryCount = 0;

  constructor(readonly nodes: readonly NodeId[]) {}

  createClients(): Clients {
    return sendLast({ node: this.nodes[0], body: LAST_POST });
  }

  get isLarge(): boolean {
    return this.backlog > WORLD.values.backlog.max;
  }

  observe({ node, step }: Moment, observation: Observation): void {
    if (observation.kind === "command") {
      const post = observation.command.body as Post;
      this.writtenPosts.push({ post, node, step });
      this.lackingNodes.set(post.id, new Set(this.nodes));
      this.backlog = Math.max(this.backlog, this.lackingNodes.size);
    }
    const id = readDeliveredPostId(observation);
    if (observation.kind === "apply" && id === undefined) this.hasDeliveryWithoutId = true;
    if (id === undefined || !this.lackingNodes.get(id)?.delete(node)) return;
    this.deliveryCount++;
    if (this.lackingNodes.get(id)!.size === 0) this.lackingNodes.delete(id);
  }

  findOpenTask(): OpenTask | undefined {
    return this.isLarge ? undefined : this.findOpenPost();
  }

  findOpenPost(): OpenTask | undefined {
    if (this.hasDeliveryWithoutId || this.lackingNodes.size === 0) return;
    for (const { post, node, step } of this.writtenPosts) {
      const [lackingNode] = this.lackingNodes.get(post.id) ?? [];
      if (lackingNode === undefined) continue;
      const postText = lackingNode === node
        ? `its own post ${post.id}`
        : `${post.id}, a post of ${node}`;
      const words = `${lackingNode} still had not delivered ${postText} (step ${step})`;
      return {
        words,
        step,
        nodes: [lackingNode, node],
        label: "post never delivered",
        node: lackingNode,
        awaited: { what: `deliver ${post.id}`, name: "apply", flags: { id: post.id } },
      };
    }
  }
}

/**
 * Checks FIFO order: nodes deliver the posts of one author in the order in which they were written.
 */
export function fifoOrder(): Monitor {
  return new FifoOrder();
}

class FifoOrder implements Monitor {
  readonly observedKinds = selectKinds("command", "deliver", "apply");
  readonly writtenPosts: WrittenPost[] = [];
  /** By node: ids of the posts that it has delivered. */
  readonly deliveredIds = new Map<NodeId, Set<string>>();
  readonly receipts = new ReceiptLog(carriesPost);

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { node, step } = moment;
    this.receipts.observe(moment, observation);
    if (observation.kind === "command") {
      this.writtenPosts.push({ post: observation.command.body as Post, node, step });
    }
    const id = readDeliveredPostId(observation);
    if (id === undefined) return;
    const deliveredIds = this.deliveredIds.get(node) ?? new Set();
    this.deliveredIds.set(node, deliveredIds.add(id));
    const index = this.writtenPosts.findIndex(({ post }) => post.id === id);
    const laterPost = this.writtenPosts[index];
    const earlierPost = this.writtenPosts.slice(0, Math.max(0, index)).find((one) =>
      one.node === laterPost.node && !deliveredIds.has(one.post.id)
    );
    if (earlierPost === undefined) return;
    const missingId = earlierPost.post.id;
    const reason =
      `${laterPost.node} wrote ${missingId} at step ${earlierPost.step}, before it wrote ${id} ` +
      `at step ${laterPost.step}`;
    return reportEarlyDelivery(
      { node, step, id, missing: missingId, reason, author: laterPost.node },
      this.receipts,
      [
        earlierPost.step,
        laterPost.step,
      ],
    );
  }

  /** A node has delivered a post that is not its author's first. */
  hasJudged(): boolean {
    const byAuthor = Map.groupBy(this.writtenPosts, ({ node }) => node);
    const later = [...byAuthor.values()].flatMap((posts) => posts.slice(1));
    return [...this.deliveredIds.values()].some((ids) =>
      later.some(({ post }) => ids.has(post.id))
    );
  }
}
