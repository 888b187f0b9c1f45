// hidden: truthlab-hidden-7f3a
import {
  type ClientContext,
  type Command,
  type Context,
  type Node,
  type NodeId,
  type Plan,
  planSwarm,
  planWalks,
  type SwarmSetup,
} from "@/engine/mod.ts";
import { createUnluckyClients, planLongRun, spawnWatched } from "@/lib/judging/mod.ts";
import type { Message } from "@/exercises/judge-election/api.ts";
import { readEvent } from "@/exercises/judge-election/cluster.ts";
import { WORLD } from "@/exercises/judge-election/world.ts";

/** Tells a node to stand in a term, or to lead it. */
interface Instruction {
  readonly send: "RequestVote" | "AppendEntries";
  readonly term: number;
  readonly to: readonly NodeId[];
}

/**
 * A node whose elections an operator decides. It shows in a few steps what a Raft with mistakes
 * takes thousands for: many terms, old terms again, and leaders without votes.
 */
class OperatedNode implements Node {
  private term = 0;

  constructor(private readonly context: Context, private readonly votesAgain: boolean) {}

  onCommand({ body }: Command): void {
    const { send: type, term, to }: Instruction = body;
    this.term = term;
    for (const peer of to) this.context.send(peer, { type, term });
  }

  onMessage(from: NodeId, message: Message): void {
    const isNew = message.term > this.term;
    const term = this.term = Math.max(this.term, message.term);
    const success = message.term === term;
    if (message.type === "AppendEntries") {
      this.context.send(from, { type: "AppendEntriesReply", term, success });
    } else if (message.type === "RequestVote") {
      const voteGranted = isNew || success && this.votesAgain;
      this.context.send(from, { type: "RequestVoteReply", term, voteGranted });
    }
  }
}

/** Draws the instructions of one run. Only an unlucky one gives a term its second leader. */
class Operator {
  private readonly leaders = new Map<number, NodeId>();
  private newestTerm = 0;
  private readonly termStepMax: number;
  private readonly anyTermShare: number;
  private readonly oldTermShare: number;
  private readonly candidateShare: number;
  /** Share of instructions for all peers. The others have one, which keeps long runs cheap. */
  private readonly broadcastShare: number;

  constructor(private readonly context: ClientContext<SwarmSetup>) {
    const { random, commandCount } = context;
    this.termStepMax = random.pick([1, 1, 3, 30]);
    this.anyTermShare = random.pick([0, 0, 0.2, 0.8]);
    this.oldTermShare = random.pick([0, 0.1, 0.1, 0.5, 0.9]);
    this.candidateShare = random.pick([0, 0.1, 0.4]);
    this.broadcastShare = random.pick([0, 4, 12]) / commandCount;
  }

  instruct(isUnlucky: boolean): { node: NodeId; body: Instruction } {
    const { random, pickNode, scenario: { nodes } } = this.context;
    const isOld = this.leaders.size > 0 && (isUnlucky || random.chance(this.oldTermShare));
    const term = isOld ? this.drawLedTerm() : this.drawTerm();
    const leader = this.leaders.get(term);
    const isCandidate = !isUnlucky && random.chance(this.candidateShare);
    const node = leader === undefined || isCandidate || isUnlucky
      ? pickNode(nodes.filter((other) => other !== leader))
      : leader;
    if (!isCandidate) this.leaders.set(term, node);
    const peers = random.shuffle(nodes.filter((other) => other !== node));
    const to = random.chance(this.broadcastShare) ? peers : peers.slice(0, 1);
    return { node, body: { send: isCandidate ? "RequestVote" : "AppendEntries", term, to } };
  }

  private drawLedTerm(): number {
    const { random } = this.context;
    const terms = [...this.leaders.keys()];
    return random.pick([terms[0], terms.at(-1)!, random.pick(terms)]);
  }

  private drawTerm(): number {
    const { random, values } = this.context;
    if (random.chance(this.anyTermShare)) return values.number(WORLD.values.term);
    return this.newestTerm += random.between(1, this.termStepMax);
  }
}

export const swarmPlan = planSwarm(WORLD, {
  work: 32_000,
  setUp: (nodes, random) => ({ nodes, spawn: spawnCluster(random.chance(0.5)) }),
  createClients(context) {
    const operator = new Operator(context);
    return createUnluckyClients(
      context,
      ({ isUnlucky }) => ({ ...operator.instruct(isUnlucky), client: "operator" }),
    );
  },
});

export const longRunPlans = [
  planManyTerms("many terms, and the first one again", ["n1"]),
  planManyTerms("many changes of leader, and the first term again", ["n1", "n3"]),
];

/** The leaders take turns, and then n2 leads the first term. */
function planManyTerms(name: string, leaders: readonly NodeId[]): Plan {
  return planLongRun(
    name,
    { nodes: ["n1", "n2", "n3"], spawn: spawnCluster(false) },
    Array.from({ length: WORLD.commands.countMax }, (_, index) => {
      const isLast = index === WORLD.commands.countMax - 1;
      const node = isLast ? "n2" : leaders[index % leaders.length];
      const to = [node === "n3" ? "n1" : "n3"];
      const body: Instruction = { send: "AppendEntries", term: isLast ? 1 : index + 1, to };
      return { node, client: "operator", body };
    }),
  );
}

/**
 * n1 leads a term, and then any node stands in that term or a neighboring one, or leads it.
 * Afterwards, n2 leads the first term.
 */
export const interludePlan = planWalks("elections between two leaders of a term", {
  nodes: ["n1", "n2", "n3"],
  spawn: spawnCluster(true),
  stepsMax: 100,
  commands(random) {
    const interlude = Array.from({ length: random.between(1, 3) }, () => {
      const term = random.pick([1, 2, 2, 3]);
      const isLeader = term !== 2 && random.chance(0.5);
      const node = isLeader ? "n1" : random.pick(["n1", "n1", "n2", "n3"]);
      return { node, send: isLeader ? "AppendEntries" : "RequestVote", term };
    });
    const lead = { send: "AppendEntries", term: 2 };
    return [{ node: "n1", ...lead }, ...interlude, { node: "n2", ...lead }].map(
      ({ node, ...instruction }, index) => {
        const body = { ...instruction, to: ["n1", "n2", "n3"].filter((peer) => peer !== node) };
        const command = { id: `c${index + 1}`, client: "operator", body: body as never };
        return { atMs: 12 * index, node, command };
      },
    );
  },
}, 25);

/** Powers of two and ten, at which bit sets, tables and numbers as text go wrong. */
const ROUND_TERMS = [2, 10]
  .flatMap((base) => Array.from({ length: 16 }, (_, power) => base ** (power + 1)))
  .filter((term) => term <= WORLD.values.term.max);

/**
 * n1 leads a term near a round number, and may say so twice. n2 leads the terms that a monitor may
 * confuse with it, and then the term itself.
 */
export const similarTermsPlan = planWalks("terms that look alike", {
  nodes: ["n1", "n2", "n3"],
  spawn: spawnCluster(false),
  stepsMax: 100,
  commands(random) {
    const { max } = WORLD.values.term;
    const first = Math.min(max, random.pick(ROUND_TERMS) + random.between(-1, 1));
    const similar = [first * 10, ...ROUND_TERMS.map((distance) => first + distance)];
    const others = random.chance(0.4) ? similar.filter((term) => term <= max) : [];
    const ofN1 = random.chance(0.5) ? [first] : [first, first];
    return [...ofN1, ...others, first].map((term, index) => {
      const body: Instruction = { send: "AppendEntries", term, to: ["n3"] };
      const command = { id: `c${index + 1}`, client: "operator", body: body as never };
      return { atMs: index, node: index < ofN1.length ? "n1" : "n2", command };
    });
  },
}, 60);

function spawnCluster(votesAgain: boolean): SwarmSetup["spawn"] {
  return spawnWatched(readEvent, (context) => new OperatedNode(context, votesAgain));
}
