import type { Context, Data, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";

export const CONSISTENCY_GUARANTEES = ["eventual", "causal", "linearizable"] as const;
export type Guarantee = typeof CONSISTENCY_GUARANTEES[number];

export const PEOPLE = ["Ana", "Ben", "Cem"];
export const CHAT_QUESTION = "Tea?";
export const CHAT_ANSWER = "Yes!";

/** The ids of all copies: one for each person and guarantee. */
export const CHAT_COPY_IDS = CONSISTENCY_GUARANTEES.flatMap((each) =>
  PEOPLE.map((name) => `${name}, ${each}`)
);

interface Post {
  readonly text: string;
  /** Texts that the author had seen before writing this post. */
  readonly seenBefore: readonly string[];
}

export interface ChatCopyMessage {
  readonly kind: "update" | "query" | "store" | "reply";
  readonly posts: readonly Post[];
  /** Number of the operation that waits for a reply. */
  readonly operation: number;
}

const SYNC_INTERVAL_MS = 60;

/**
 * A copy of a chat, and the person who uses it. Ben answers as soon as he sees the question.
 *
 * - eventual: a read returns what this copy has. Each copy sends its own person's posts to the
 *   others, again and again.
 * - causal: the same, but a read leaves out a post until all that its author had seen has arrived.
 * - linearizable: reads and writes ask a majority (Attiya, Bar-Noy and Dolev, 1995). With three
 *   copies, that is this one and the first to reply.
 */
export class CopyNode implements Node {
  /** Texts that the person saw at the last read. Undefined before the first read. */
  seenTexts: readonly string[] | undefined;
  /** Posts that have arrived at this copy. */
  posts: readonly Post[] = [];
  private ownPosts: readonly Post[] = [];
  private isReading = false;
  private readonly replyHandlers = new Map<number, (posts: readonly Post[]) => void>();
  private lastOperation = 0;
  private readonly name: string;
  private readonly guarantee: Guarantee;
  private readonly peers: readonly NodeId[];

  constructor(private readonly context: Context) {
    const [name, guarantee] = context.id.split(", ");
    this.name = name;
    this.guarantee = guarantee as Guarantee;
    this.peers = context.peers.filter((peer) => peer.endsWith(guarantee));
  }

  onStart(): void {
    if (this.name === "Ana") this.write(CHAT_QUESTION);
    if (this.name === "Ben") this.readChat();
    this.context.setTimer("sync", SYNC_INTERVAL_MS);
  }

  onCommand(): void {
    this.readChat();
  }

  onTimer(): void {
    this.context.setTimer("sync", SYNC_INTERVAL_MS);
    if (this.guarantee !== "linearizable") this.send("update", this.ownPosts);
    if (this.isReading) this.readChat();
  }

  onMessage(from: NodeId, { kind, posts, operation }: ChatCopyMessage): void {
    if (kind === "reply") {
      this.replyHandlers.get(operation)?.(posts);
      this.replyHandlers.delete(operation);
      return;
    }
    this.add(posts);
    if (kind !== "update") {
      const reply: ChatCopyMessage = { kind: "reply", posts: this.posts, operation };
      this.context.send(from, reply as unknown as Data);
    } else if (this.isReading) this.readChat();
  }

  /** Reads the chat now, and again whenever new posts may have arrived. */
  private readChat(): void {
    this.isReading = true;
    if (this.guarantee !== "linearizable") return this.showPosts();
    this.askPeers("query", [], (posts) => {
      this.add(posts);
      // First store what this read returns on a majority, so that no later read returns less.
      const latestPosts = this.posts;
      this.askPeers("store", latestPosts, () => this.showPosts(latestPosts));
    });
  }

  private showPosts(posts = this.posts): void {
    const hasPost = (text: string) => posts.some((post) => post.text === text);
    const visiblePosts = this.guarantee === "causal"
      ? posts.filter(({ seenBefore }) => seenBefore.every(hasPost))
      : posts;
    this.seenTexts = visiblePosts.toSorted((one, other) =>
      one.seenBefore.length - other.seenBefore.length
    )
      .map(({ text }) => text);
    const shouldAnswer = this.name === "Ben" && this.seenTexts.includes(CHAT_QUESTION);
    if (shouldAnswer && this.ownPosts.length === 0) this.write(CHAT_ANSWER);
  }

  private write(text: string): void {
    this.ownPosts = [{ text, seenBefore: this.seenTexts ?? [] }];
    this.add(this.ownPosts);
    if (this.guarantee === "linearizable") this.askPeers("store", this.ownPosts, () => {});
    else this.send("update", this.ownPosts);
  }

  private add(posts: readonly Post[]): void {
    this.posts = [...this.posts, ...posts.filter((post) => !hasAllPosts(this, [post]))];
  }

  private askPeers(
    kind: "query" | "store",
    posts: readonly Post[],
    onReply: (posts: readonly Post[]) => void,
  ): void {
    this.replyHandlers.set(++this.lastOperation, onReply);
    this.send(kind, posts);
  }

  private send(kind: ChatCopyMessage["kind"], posts: readonly Post[]): void {
    const message: ChatCopyMessage = { kind, posts, operation: this.lastOperation };
    for (const peer of this.peers) this.context.send(peer, message as unknown as Data);
  }
}

/** True if a copy has all these posts. */
export function hasAllPosts({ posts }: CopyNode, others: readonly Post[]): boolean {
  return others.every(({ text }) => posts.some((post) => post.text === text));
}

/** Returns what Cem saw under a guarantee. Undefined before he looks. */
export function listPostsSeenByCem(
  world: World,
  guarantee: Guarantee,
): readonly string[] | undefined {
  return findProgram<CopyNode>(world, `Cem, ${guarantee}`)!.seenTexts;
}
