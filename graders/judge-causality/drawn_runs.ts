// hidden: truthlab-hidden-7f3a
import {
  type Command,
  type Context,
  type Node,
  type NodeId,
  type Plan,
  planSwarm,
  type SwarmSetup,
} from "@/engine/mod.ts";
import { createUnluckyClients, planLongRun, spawnWatched, type Turn } from "@/lib/judging/mod.ts";
import { readEvent } from "@/exercises/judge-causality/posts.ts";
import { WORLD } from "@/exercises/judge-causality/world.ts";

const MISTAKES = ["no waiting", "one may be missing", "author only", "others only"] as const;

/** How the forum of one run behaves. Only the mistake can break the promise. */
interface Habits {
  /** The rule by which an unlucky post waits for its causes. */
  readonly mistake: typeof MISTAKES[number];
  readonly showsOwnPosts: "never" | "at once" | "later" | "after each other post";
  readonly repeats: "nothing" | "duplicates" | "the first post";
  /**
   * Nodes whose posts reach only each other, except for unlucky ones. These then have one cause that
   * the other nodes miss, however many they know.
   */
  readonly hermits: readonly NodeId[];
}

/** By author: the number of posts that a user has seen. */
type Clock = Record<NodeId, number>;

interface Post {
  readonly post: string;
  readonly author: NodeId;
  /** The posts that the author had seen before. */
  readonly clock: Clock;
  readonly isUnlucky: boolean;
}

/** A forum with vector clocks, whose messages stay small in long runs. */
class DrawnForum implements Node {
  private readonly clock: Clock;
  private waiting: readonly Post[] = [];
  private firstPost: string | undefined;
  private ownPost: string | undefined;

  constructor(private readonly context: Context, private readonly habits: Habits) {
    this.clock = (context.load("clock") ?? {}) as Clock;
  }

  onCommand({ client, body }: Command): void {
    const { context, habits: { hermits, showsOwnPosts } } = this;
    const isUnlucky = client === "unlucky";
    const post: Post = { post: body, author: context.id, clock: { ...this.clock }, isUnlucky };
    this.markSeen(post);
    const readers = hermits.includes(context.id) && !isUnlucky ? hermits : context.peers;
    for (const reader of readers) if (reader !== context.id) context.send(reader, post);
    if (showsOwnPosts === "after each other post") this.ownPost = body;
    else if (showsOwnPosts === "at once") context.note("delivers", body);
    else if (showsOwnPosts === "later") context.send(context.id, post);
  }

  onMessage(from: NodeId, post: Post): void {
    if (!this.hasSeen(post)) {
      this.waiting = [...this.waiting, post];
      this.deliverReady();
    } else if (from === this.context.id || this.habits.repeats === "duplicates") {
      this.context.note("delivers", post.post);
    }
  }

  private deliverReady(): void {
    const next = this.waiting.find((post) => this.isReady(post));
    if (next === undefined) return;
    this.markSeen(next);
    this.waiting = this.waiting.filter(({ post }) => post !== next.post);
    this.context.note("delivers", next.post);
    if (this.ownPost !== undefined) this.context.note("delivers", this.ownPost);
    this.firstPost ??= next.post;
    if (this.habits.repeats === "the first post") this.context.note("delivers", this.firstPost);
    this.deliverReady();
  }

  private isReady({ author, clock, isUnlucky }: Post): boolean {
    const mistake = isUnlucky ? this.habits.mistake : undefined;
    let missingCount = 0;
    for (const node in clock) {
      if (mistake === (node === author ? "others only" : "author only")) continue;
      missingCount += Math.max(0, clock[node] - (this.clock[node] ?? 0));
    }
    return mistake === "no waiting" || missingCount <= (mistake === "one may be missing" ? 1 : 0);
  }

  private hasSeen({ author, clock }: Post): boolean {
    return (this.clock[author] ?? 0) > (clock[author] ?? 0);
  }

  private markSeen({ author, clock }: Post): void {
    this.clock[author] = (clock[author] ?? 0) + 1;
    this.context.save("clock", this.clock);
  }
}

/**
 * The posts between these have one author. Otherwise the number of chains of causes would explode,
 * and a correct monitor may follow each of them.
 */
const MIXED_FIRST_POSTS = 7;
const MIXED_LAST_POSTS = 3;

export const swarmPlan = planSwarm(WORLD, {
  work: 28_000,
  setUp(nodes, random) {
    const hermitCount = Math.min(nodes.length - 1, random.pick([0, 0, 1, 2]));
    const habits: Habits = {
      mistake: random.pick(MISTAKES),
      showsOwnPosts: random.pick(["never", "at once", "later", "after each other post"]),
      repeats: random.pick(["nothing", "duplicates", "duplicates", "the first post"]),
      hermits: random.shuffle(nodes).slice(0, hermitCount),
    };
    return { nodes, habits, spawn: spawnForum(habits) };
  },
  createClients(context) {
    const { scenario: { nodes, habits: { hermits } }, commandCount } = context;
    const { random, values, pickNode } = context;
    const others = nodes.filter((node) => !hermits.includes(node));
    const hermitsIndex = random.pick([0, random.between(0, commandCount - 1)]);
    const regular = random.pick(others);
    const drawAuthor = ({ index, isUnlucky }: Turn): NodeId => {
      if (hermits.length > 0 && (isUnlucky || index === hermitsIndex)) return pickNode(hermits);
      const isMiddle = index >= MIXED_FIRST_POSTS && index < commandCount - MIXED_LAST_POSTS;
      return isMiddle ? regular : pickNode(others);
    };
    return createUnluckyClients(context, (turn) => ({
      node: drawAuthor(turn),
      client: turn.isUnlucky ? "unlucky" : "user",
      body: values.text(WORLD.values.post),
    }));
  },
});

const LAST_INDEX = WORLD.commands.countMax - 1;

export const longRunPlans = [
  planHermitsRun("a cause from long ago", [0, LAST_INDEX], 10),
  planHermitsRun("a post from long ago", [0, 1], WORLD.outageMsMax),
  planHermitsRun("a cause after many posts", [LAST_INDEX - 1, LAST_INDEX], 10),
];

/** n2 gets the second post of n1 after this delay, and never the first. It writes all others. */
function planHermitsRun(
  name: string,
  [firstIndex, secondIndex]: readonly [number, number],
  delayMs: number,
): Plan {
  const spawn = spawnForum({
    mistake: "no waiting",
    showsOwnPosts: "never",
    repeats: "nothing",
    hermits: ["n1"],
  });
  return planLongRun(
    name,
    { nodes: ["n1", "n2"], spawn, faults: { links: { "n1>n2": { delayMs: [delayMs, delayMs] } } } },
    Array.from({ length: WORLD.commands.countMax }, (_, index) => ({
      node: index === firstIndex || index === secondIndex ? "n1" : "n2",
      client: index === secondIndex ? "unlucky" : "user",
      body: `p${index + 1}`,
    })),
  );
}

function spawnForum(habits: Habits): SwarmSetup["spawn"] {
  return spawnWatched(readEvent, (context) => new DrawnForum(context, habits));
}
