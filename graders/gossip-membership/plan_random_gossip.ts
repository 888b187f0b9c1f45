// hidden: truthlab-hidden-7f3a
import { type Plan, type PlannedCommand, planWalks, type Random } from "@/engine/mod.ts";
import type { Message, News, NodeId } from "@/exercises/gossip-membership/api.ts";
import { createCluster } from "@/exercises/gossip-membership/cluster.ts";
import { STATUSES } from "@/exercises/gossip-membership/news.ts";

const RUNS = 25;
const MESSAGES_PER_RUN = 30;

/**
 * Creates a plan in which scripted peers send n1 random messages. Their incarnations rise slowly,
 * so that much of the news is close to n1's opinion. Their `seq`s are small, like those of n1's pings.
 * Like the starter, a peer never uses a number twice, and begins its news with itself.
 */
export function planRandomGossip(name: string, peers: readonly NodeId[]): Plan {
  const commands = (random: Random): PlannedCommand[] => {
    const gapMs = random.pick([5, 30, 150]);
    const firstIncarnation = random.pick([0, 0, 7, 997]);
    const sentCounts = new Map<NodeId, number>();
    return Array.from({ length: MESSAGES_PER_RUN }, (_, index) => {
      const from = random.pick(peers);
      const seq = sentCounts.get(from) ?? 0;
      sentCounts.set(from, seq + 1);
      const lowest = firstIncarnation + (index >> 3);
      const message = drawMessage(random, { from, peers, seq, lowest });
      const body = { to: "n1", message } as never;
      return {
        atMs: index * gapMs,
        node: from,
        command: { id: `c${index + 1}`, client: "", body },
      };
    });
  };
  return planWalks(name, { ...createCluster(["n1"], peers), commands }, RUNS);
}

interface MessageOptions {
  readonly from: NodeId;
  readonly peers: readonly NodeId[];
  /** The number for a ping or a ping request. */
  readonly seq: number;
  /** The lowest incarnation in the message. */
  readonly lowest: number;
}

function drawMessage(random: Random, { from, peers, seq, lowest }: MessageOptions): Message {
  const others = peers.filter((peer) => peer !== from);
  const subjects = ["n1", ...others].filter(() => random.chance(0.5));
  const news = [from, ...random.shuffle(subjects)].map((node): News => ({
    node,
    status: node === from ? "alive" : random.pick(STATUSES),
    incarnation: lowest + random.between(0, 2),
  }));
  const type = random.pick(["ping", "ping-req", "ack"] as const);
  if (type === "ack") return { type, seq: random.between(0, 5), news };
  return type === "ping-req"
    ? { type, seq, target: random.pick(others), news }
    : { type, seq, news };
}
