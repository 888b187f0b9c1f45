// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  after_the_last_one_read: {
    fails: "causes-first",
    why:
      "A post names only one cause, the post that its author delivered last. Other causes may be missing.",
    edits: [
      [
        `  /** How many posts of each node its author had delivered when writing it. */
  readonly past: Readonly<Record<NodeId, number>>;`,
        "  readonly past: string;",
      ],
      [
        `  /** How many posts of each node were delivered here. */
  private readonly counts: Record<NodeId, number> = {};`,
        `  private readonly seen: string[] = [""];`,
      ],
      [
        `  constructor(private readonly context: Context) {
    for (const node of [context.id, ...context.peers]) this.counts[node] = 0;
  }`,
        "  constructor(private readonly context: Context) {}",
      ],
      [
        "const message: Message = { from: id, post: body, past: { ...this.counts } };",
        "const message: Message = { from: id, post: body, past: this.seen.at(-1)! };",
      ],
      [
        `    // What came before is not the next of its author any more.
    this.held = this.held.filter(({ from, past }) => past[from] >= this.counts[from]);`,
        "    this.held = this.held.filter(({ post }) => !this.seen.includes(post.id));",
      ],
      [
        `  private isReady({ from, past }: Message): boolean {
    return past[from] === this.counts[from] &&
      Object.entries(past).every(([node, count]) => this.counts[node] >= count);`,
        `  private isReady({ past }: Message): boolean {
    return this.seen.includes(past);`,
      ],
      [
        `  private deliver({ from, post }: Message): void {
    this.counts[from] += 1;`,
        `  private deliver({ post }: Message): void {
    this.seen.push(post.id);`,
      ],
    ],
  },
  answers_only_its_author: {
    fails: "everybody-delivers",
    why: "A node that has received a post sends its own posts only to that post's author.",
    edits: [
      [
        "  private place = 0;",
        `  private place = 0;
  private lastFrom: NodeId | undefined;`,
      ],
      [
        "    for (const peer of peers) this.context.send(peer, message);",
        `    const readers = this.lastFrom === undefined ? peers : [this.lastFrom];
    for (const peer of readers) this.context.send(peer, message);`,
      ],
      [
        "    this.held.push(message);",
        `    this.held.push(message);
    this.lastFrom = message.from;`,
      ],
    ],
  },
  as_many_in_all: {
    fails: "causes-first",
    why: "It compares how many posts were delivered in total, and not which ones.",
    edits: [[
      `    return past[from] === this.counts[from] &&
      Object.entries(past).every(([node, count]) => this.counts[node] >= count);`,
      `    const total = (counts: Readonly<Record<NodeId, number>>) =>
      Object.values(counts).reduce((sum, count) => sum + count, 0);
    return past[from] === this.counts[from] && total(this.counts) >= total(past);`,
    ]],
  },
  at_most_six_parents: {
    fails: "causes-first",
    why: "A post names only its six newest parents, so it can overtake a seventh.",
    of: "variants/sleeps_on_missing_parent",
    edits: [
      [
        "export class CausalBroadcast {",
        `const MAX_PARENTS = 6;

export class CausalBroadcast {`,
      ],
      [
        "const message: Message = { post: body, parents: [...this.tips] };",
        "const message: Message = { post: body, parents: [...this.tips].slice(-MAX_PARENTS) };",
      ],
    ],
  },
  author_is_not_looked_at: {
    fails: "order-of-writing",
    why:
      "It does not check the author's own counter, so an author's second post may come before the first.",
    edits: [[
      `    return past[from] === this.counts[from] &&
      Object.entries(past).every(([node, count]) => this.counts[node] >= count);`,
      `    return past[from] >= this.counts[from] &&
      Object.entries(past).every(([node, count]) => node === from || this.counts[node] >= count);`,
    ]],
  },
  batch_limit_drops_rest: {
    fails: "order-of-writing",
    why: "A batch is cut to 64 posts but the whole outbox is emptied, so the log has a gap.",
    of: "variants/streams_of_whole_log",
    edits: [
      [
        "const FLUSH_MS = 20;",
        `const FLUSH_MS = 20;
const MAX_BATCH = 64;`,
      ],
      [
        "const batch: Batch = { number: this.batchesSent, posts: this.outbox };",
        "const batch: Batch = { number: this.batchesSent, posts: this.outbox.slice(0, MAX_BATCH) };",
      ],
    ],
  },
  cascade_has_a_budget: {
    fails: "everybody-delivers",
    why:
      "One arrival may release at most 100 held messages, and the rest of the work list is lost.",
    of: "variants/parents_like_commits",
    edits: [
      [
        "export class CausalBroadcast {",
        `const MAX_STEPS = 100;

export class CausalBroadcast {`,
      ],
      [
        "    for (let message = work.pop(); message; message = work.pop()) {",
        `    let budget = MAX_STEPS;
    for (let message = work.pop(); message && budget-- > 0; message = work.pop()) {`,
      ],
    ],
  },
  checks_first_and_last_parent: {
    fails: "causes-first",
    why:
      "It waits only for the oldest and the newest parent, as if they enclosed the others, so a middle parent can come too late.",
    of: "variants/parents_like_commits",
    edits: [[
      "      const missing = parents.find((id) => !this.delivered.has(id));",
      `      const bounds = [...parents.slice(0, 1), ...parents.slice(-1)];
      const missing = bounds.find((id) => !this.delivered.has(id));`,
    ]],
  },
  counters_begin_as_undefined: {
    fails: "everybody-delivers",
    why:
      "The counters start as undefined instead of 0, so every comparison fails and nothing is delivered.",
    edits: [[
      `  constructor(private readonly context: Context) {
    for (const node of [context.id, ...context.peers]) this.counts[node] = 0;
  }`,
      "  constructor(private readonly context: Context) {}",
    ]],
  },
  counts_by_place_among_peers: {
    fails: "everybody-delivers",
    why:
      "The counters are an array in each node's own order of nodes, so an index means different nodes.",
    edits: [
      ["readonly past: Readonly<Record<NodeId, number>>;", "readonly past: readonly number[];"],
      [
        "  private readonly counts: Record<NodeId, number> = {};",
        `  private readonly counts: number[] = [];
  private readonly names: NodeId[];`,
      ],
      [
        "    for (const node of [context.id, ...context.peers]) this.counts[node] = 0;",
        `    this.names = [context.id, ...context.peers];
    this.counts = this.names.map(() => 0);`,
      ],
      [
        "const message: Message = { from: id, post: body, past: { ...this.counts } };",
        "const message: Message = { from: id, post: body, past: [...this.counts] };",
      ],
      [
        `    // What came before is not the next of its author any more.
    this.held = this.held.filter(({ from, past }) => past[from] >= this.counts[from]);`,
        `    const at = (from: NodeId) => this.names.indexOf(from);
    this.held = this.held.filter(({ from, past }) => past[at(from)] >= this.counts[at(from)]);`,
      ],
      [
        `    return past[from] === this.counts[from] &&
      Object.entries(past).every(([node, count]) => this.counts[node] >= count);`,
        `    const index = this.names.indexOf(from);
    return past[index] === this.counts[index] &&
      past.every((count, index) => this.counts[index] >= count);`,
      ],
      ["this.counts[from] += 1;", "this.counts[this.names.indexOf(from)] += 1;"],
    ],
  },
  counts_what_arrives: {
    fails: "causes-first",
    why:
      "When a post arrives, the node counts all its causes as delivered, although some may be missing.",
    edits: [[
      "    this.held.push(message);",
      `    this.held.push(message);
    for (const [node, count] of Object.entries(message.past)) {
      if (node !== message.from) this.counts[node] = Math.max(this.counts[node], count);
    }`,
    ]],
  },
  cuts_long_texts: {
    fails: "only-posts",
    why: "It cuts texts after 280 characters.",
    edits: [["post: body,", "post: { ...body, text: body.text.slice(0, 280) },"]],
  },
  delivers_at_once: {
    fails: "causes-first",
    why: "The node delivers every new post as soon as it arrives, and never waits for a cause.",
    edits: [[
      `    return past[from] === this.counts[from] &&
      Object.entries(past).every(([node, count]) => this.counts[node] >= count);`,
      "    return past[from] >= this.counts[from];",
    ]],
  },
  delivers_the_envelope: {
    fails: "only-posts",
    why: "The node delivers the whole message, with its counters, instead of the post.",
    edits: [
      [
        `  private deliver({ from, post }: Message): void {
    this.counts[from] += 1;`,
        `  private deliver(message: Message): void {
    this.counts[message.from] += 1;`,
      ],
      [
        "this.context.apply(this.place, post);",
        "this.context.apply(this.place, message as unknown as Post);",
      ],
    ],
  },
  delivers_the_text: {
    fails: "only-posts",
    why: "The node delivers only the text of the post, without its id.",
    edits: [[
      "this.context.apply(this.place, post);",
      "this.context.apply(this.place, post.text as unknown as Post);",
    ]],
  },
  drops_what_is_early: {
    fails: "everybody-delivers",
    why: "A post that arrives too early is dropped when the next message arrives.",
    edits: [["this.held.push(message);", "this.held = [message];"]],
  },
  drops_when_buffer_full: {
    fails: "everybody-delivers",
    why: "With 200 posts waited for, further early posts are dropped, and nobody sends them again.",
    of: "variants/names_newest_posts",
    edits: [
      [
        "export class CausalBroadcast {",
        `const MAX_WAITING = 200;

export class CausalBroadcast {`,
      ],
      [
        "      else this.sleepers.set(missing, [...(this.sleepers.get(missing) ?? []), message]);",
        `      else if (this.sleepers.size < MAX_WAITING) {
        this.sleepers.set(missing, [...(this.sleepers.get(missing) ?? []), message]);
      }`,
      ],
    ],
  },
  duplicates_are_delivered: {
    fails: "once",
    why:
      "The node does not recognize posts that it has already delivered, so it delivers duplicates.",
    edits: [
      [
        "    for (let next = this.next(); next !== undefined; next = this.next()) this.deliver(next);",
        `    for (let next = this.next(); next !== undefined; next = this.next()) {
      this.held.splice(this.held.indexOf(next), 1);
      this.deliver(next);
    }`,
      ],
      [
        `    // What came before is not the next of its author any more.
    this.held = this.held.filter(({ from, past }) => past[from] >= this.counts[from]);
`,
        "",
      ],
      [
        `    return past[from] === this.counts[from] &&
      Object.entries(past).every(([node, count]) => this.counts[node] >= count);`,
        `    return Object.entries(past).every(([node, count]) => this.counts[node] >= count) &&
      from !== this.context.id;`,
      ],
    ],
  },
  empty_texts_are_dropped: {
    fails: "everybody-delivers",
    why: "The node ignores posts with an empty text.",
    edits: [[
      "  onMessage(_from: NodeId, message: Message): void {",
      `  onMessage(_from: NodeId, message: Message): void {
    if (!message.post.text) return;`,
    ]],
  },
  first_in_first_out_only: {
    fails: "causes-first",
    why:
      "It checks only the order of each author's own posts. Posts by others that the author had read may be missing.",
    edits: [[
      `    return past[from] === this.counts[from] &&
      Object.entries(past).every(([node, count]) => this.counts[node] >= count);`,
      "    return past[from] === this.counts[from];",
    ]],
  },
  full_issue_strands_rest: {
    fails: "everybody-delivers",
    why: "An issue holds 64 posts and no timer is set for the rest, which are never sent.",
    of: "variants/numbered_newsletters",
    edits: [
      [
        "const COLLECT_MS = 40;",
        `const COLLECT_MS = 40;
const MAX_ENTRIES = 64;`,
      ],
      [
        "const entries = this.draft.splice(0);",
        "const entries = this.draft.splice(0, MAX_ENTRIES);",
      ],
    ],
  },
  large_batches_wait_too_long: {
    fails: "everybody-delivers",
    why: "A batch waits for 2.5 seconds, but with a large backlog, a post is due every 2 seconds.",
    of: "variants/sends_in_batches",
    edits: [['this.context.setTimer("flush", 10);', 'this.context.setTimer("flush", 2_500);']],
  },
  new_posts_postpone_the_batch: {
    fails: "everybody-delivers",
    why: "Each post sets the timer of its batch again, so the posts of a busy author never leave.",
    of: "variants/sends_in_batches",
    edits: [[
      'if (this.outbox.length === 0) this.context.setTimer("flush", 10);',
      'this.context.setTimer("flush", 600);',
    ]],
  },
  remembers_256_ids: {
    fails: "once",
    why: "Only the last 256 ids are remembered, so a very late relay is delivered again.",
    of: "variants/streams_of_whole_log",
    edits: [
      [
        "const FLUSH_MS = 20;",
        `const FLUSH_MS = 20;
const REMEMBERED = 256;`,
      ],
      [
        "    this.known.add(post.id);",
        `    this.known.add(post.id);
    if (this.known.size > REMEMBERED) this.known.delete([...this.known][0]);`,
      ],
    ],
  },
  four_causes_at_most: {
    fails: "causes-first",
    why: "A post names only its newest causes, which would be enough, but at most four of them.",
    edits: [
      [
        `type NodeId = string;

`,
        "",
      ],
      [
        `interface Command {
  readonly body: Post;
}

`,
        "",
      ],
      [
        `  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  send(to: NodeId, message: unknown): void;`,
        `  readonly id: string;
  readonly peers: readonly string[];
  send(to: string, message: unknown): void;`,
      ],
      [
        `  readonly from: NodeId;
`,
        "",
      ],
      [
        `  /** How many posts of each node its author had delivered when writing it. */
  readonly past: Readonly<Record<NodeId, number>>;`,
        "  readonly parents: readonly string[];",
      ],
      [
        `export class CausalBroadcast {
  /** How many posts of each node were delivered here. */
  private readonly counts: Record<NodeId, number> = {};`,
        `const PARENTS_MAX = 4;

export class CausalBroadcast {
  private readonly delivered = new Set<string>();`,
      ],
      ["private place = 0;", "private tips: readonly string[] = [];"],
      [
        `  constructor(private readonly context: Context) {
    for (const node of [context.id, ...context.peers]) this.counts[node] = 0;
  }`,
        "  constructor(private readonly context: Context) {}",
      ],
      [
        `  onCommand({ body }: Command): void {
    const { id, peers } = this.context;
    const message: Message = { from: id, post: body, past: { ...this.counts } };
    for (const peer of peers) this.context.send(peer, message);`,
        `  onCommand({ body }: { readonly body: Post }): void {
    const message: Message = { post: body, parents: this.tips.slice(-PARENTS_MAX) };
    for (const peer of this.context.peers) this.context.send(peer, message);`,
      ],
      [
        "onMessage(_from: NodeId, message: Message): void {",
        "onMessage(_from: string, message: Message): void {",
      ],
      [
        `    // What came before is not the next of its author any more.
    this.held = this.held.filter(({ from, past }) => past[from] >= this.counts[from]);
    return this.held.find((message) => this.isReady(message));`,
        `    this.held = this.held.filter(({ post }) => !this.delivered.has(post.id));
    return this.held.find(({ parents }) => parents.every((id) => this.delivered.has(id)));`,
      ],
      [
        `  private isReady({ from, past }: Message): boolean {
    return past[from] === this.counts[from] &&
      Object.entries(past).every(([node, count]) => this.counts[node] >= count);`,
        `  private deliver({ post, parents }: Message): void {
    this.delivered.add(post.id);
    this.tips = [...this.tips.filter((id) => !parents.includes(id)), post.id];
    this.context.apply(this.delivered.size, post);`,
      ],
      [
        `
  private deliver({ from, post }: Message): void {
    this.counts[from] += 1;
    this.place += 1;
    this.context.apply(this.place, post);
  }
`,
        "",
      ],
    ],
  },
  four_parents_at_most: {
    fails: "causes-first",
    why: "A post names only its four newest parents, so a fifth concurrent one can be overtaken.",
    of: "variants/names_newest_posts",
    edits: [
      [
        "export class CausalBroadcast {",
        `const MAX_PARENTS = 4;

export class CausalBroadcast {`,
      ],
      [
        "const message: Message = { post: body, parents: [...this.tips] };",
        "const message: Message = { post: body, parents: [...this.tips].slice(-MAX_PARENTS) };",
      ],
    ],
  },
  full_buffer_is_flushed: {
    fails: "causes-first",
    why: "Once 100 posts are held back, it delivers them all.",
    edits: [[
      "    this.held.push(message);",
      `    this.held.push(message);
    if (this.held.length > 100) for (const each of this.held.splice(0)) this.deliver(each);`,
    ]],
  },
  gives_up_on_old_gap: {
    fails: "order-of-writing",
    why:
      "It skips a page that has been missing for a minute, so later posts overtake a merely delayed one.",
    of: "variants/relayed_diaries",
    edits: [
      [
        "  apply(place: number, post: Post): void;",
        `  apply(place: number, post: Post): void;
  now(): number;`,
      ],
      [
        "  next: number;",
        `  next: number;
  gapSince?: number;`,
      ],
      [
        "const FLUSH_MS = 40;",
        `const FLUSH_MS = 40;
const GAP_TIMEOUT_MS = 60_000;`,
      ],
      [
        `    if (page.number < inbox.next) return;
    inbox.pages.set(page.number, page.posts);`,
        `    if (page.number < inbox.next) return;
    if (inbox.pages.size === 0) inbox.gapSince = this.context.now();
    inbox.pages.set(page.number, page.posts);
    if (this.context.now() - (inbox.gapSince ?? 0) > GAP_TIMEOUT_MS) {
      inbox.next = Math.min(...inbox.pages.keys());
    }`,
      ],
    ],
  },
  gives_up_waiting: {
    fails: "causes-first",
    why:
      "After a while, the node delivers the posts that it holds, even if their causes are missing.",
    edits: [
      [
        "  send(to: NodeId, message: unknown): void;",
        `  send(to: NodeId, message: unknown): void;
  setTimer(name: string, delayMs: number): void;`,
      ],
      [
        "    for (let next = this.next(); next !== undefined; next = this.next()) this.deliver(next);",
        `    for (let next = this.next(); next !== undefined; next = this.next()) this.deliver(next);
    if (this.held.length > 0) this.context.setTimer("patience", 150);`,
      ],
      [
        "  private next(): Message | undefined {",
        `  onTimer(): void {
    for (const one of this.held.splice(0)) {
      if (one.past[one.from] >= this.counts[one.from]) this.deliver(one);
    }
  }

  private next(): Message | undefined {`,
      ],
    ],
  },
  has_arrived_is_enough: {
    fails: "causes-first",
    why:
      "A cause counts as delivered as soon as it has arrived, although the node may still hold it.",
    edits: [
      [
        "  private place = 0;",
        `  private place = 0;
  private readonly arrived: Record<NodeId, Set<number>> = {};`,
      ],
      [
        "    this.held.push(message);",
        `    this.held.push(message);
    (this.arrived[message.from] ??= new Set()).add(message.past[message.from]);`,
      ],
      [
        "      Object.entries(past).every(([node, count]) => this.counts[node] >= count);",
        `      Object.entries(past).every(([node, count]) =>
        this.counts[node] >= count || this.arrived[node]?.has(count - 1)
      );`,
      ],
    ],
  },
  held_posts_expire: {
    fails: "everybody-delivers",
    why: "It drops a post that has waited for a minute.",
    edits: [[
      "  apply(place: number, post: Post): void;",
      `  apply(place: number, post: Post): void;
  now(): number;`,
    ], [
      "  private place = 0;",
      `  private place = 0;
  private readonly arrivals = new Map<Message, number>();`,
    ], [
      "    this.held.push(message);",
      `    const now = this.context.now();
    this.arrivals.set(message, now);
    this.held = this.held.filter((each) => now - this.arrivals.get(each)! < 60_000);
    this.held.push(message);`,
    ]],
  },
  held_posts_looked_at_once: {
    fails: "everybody-delivers",
    why:
      "After a delivery, the node does not check which of the posts it holds can be delivered now.",
    edits: [[
      "    for (let next = this.next(); next !== undefined; next = this.next()) this.deliver(next);",
      `    const next = this.next();
    if (next !== undefined) this.deliver(next);`,
    ]],
  },
  held_under_a_glued_name: {
    fails: "everybody-delivers",
    why:
      "Held posts are stored under author and number without a separator, so the eleventh post of n1 replaces the first one of n11.",
    edits: [
      [
        `type NodeId = string;

`,
        "",
      ],
      [
        `interface Command {
  readonly body: Post;
}

`,
        "",
      ],
      [
        `  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  send(to: NodeId, message: unknown): void;`,
        `  readonly id: string;
  readonly peers: readonly string[];
  send(to: string, message: unknown): void;`,
      ],
      [
        "  readonly from: NodeId;",
        `  readonly author: string;
  readonly number: number;
  /** How many posts of each node its author had delivered. */
  readonly past: Readonly<Record<string, number>>;`,
      ],
      [
        `  /** How many posts of each node its author had delivered when writing it. */
  readonly past: Readonly<Record<NodeId, number>>;
`,
        "",
      ],
      [
        `  /** How many posts of each node were delivered here. */
  private readonly counts: Record<NodeId, number> = {};
  private held: Message[] = [];`,
        `  private readonly counts: Record<string, number> = {};
  private readonly held: Record<string, Message> = {};`,
      ],
      [
        "onCommand({ body }: Command): void {",
        "onCommand({ body }: { readonly body: Post }): void {",
      ],
      [
        "    const message: Message = { from: id, post: body, past: { ...this.counts } };",
        `    const message: Message = {
      author: id,
      number: this.counts[id] + 1,
      past: { ...this.counts },
      post: body,
    };`,
      ],
      [
        `  onMessage(_from: NodeId, message: Message): void {
    this.held.push(message);
    for (let next = this.next(); next !== undefined; next = this.next()) this.deliver(next);`,
        `  onMessage(_from: string, message: Message): void {
    const { author, number } = message;
    if (number > this.counts[author]) this.held[\`\${author}\${number}\`] = message;
    for (let next = this.next(); next !== undefined; next = this.next()) {
      delete this.held[\`\${next.author}\${next.number}\`];
      this.deliver(next);
    }`,
      ],
      [
        `    // What came before is not the next of its author any more.
    this.held = this.held.filter(({ from, past }) => past[from] >= this.counts[from]);
    return this.held.find((message) => this.isReady(message));`,
        `    return Object.values(this.held).find(({ author, number, past }) =>
      number === this.counts[author] + 1 &&
      Object.entries(past).every(([node, count]) => this.counts[node] >= count)
    );`,
      ],
      [
        `  private isReady({ from, past }: Message): boolean {
    return past[from] === this.counts[from] &&
      Object.entries(past).every(([node, count]) => this.counts[node] >= count);
  }

  private deliver({ from, post }: Message): void {
    this.counts[from] += 1;`,
        `  private deliver({ author, post }: Message): void {
    this.counts[author] += 1;`,
      ],
    ],
  },
  in_order_of_ids: {
    fails: "everybody-delivers",
    why: "It assumes that the ids are consecutive numbers in the order of writing.",
    edits: [[
      `  private isReady({ from, past }: Message): boolean {
    return past[from] === this.counts[from] &&
      Object.entries(past).every(([node, count]) => this.counts[node] >= count);`,
      `  private isReady({ post }: Message): boolean {
    return Number(post.id.slice(1)) === this.place + 1;`,
    ]],
  },
  in_order_of_wall_clocks: {
    fails: "causes-first",
    why:
      "The node waits for two seconds, and then delivers posts in the order of their authors' clocks.",
    edits: [
      [
        "  apply(place: number, post: Post): void;",
        `  setTimer(name: string, delayMs: number): void;
  now(): number;
  apply(place: number, post: Post): void;`,
      ],
      [
        "  readonly post: Post;",
        `  readonly post: Post;
  readonly atMs: number;`,
      ],
      [
        "    const message: Message = { from: id, post: body, past: { ...this.counts } };",
        `    const message: Message = {
      from: id,
      post: body,
      atMs: this.context.now(),
      past: { ...this.counts },
    };`,
      ],
      [
        "for (let next = this.next(); next !== undefined; next = this.next()) this.deliver(next);",
        "this.context.setTimer(`deliver ${message.post.id}`, 2_000);",
      ],
      [
        "  private next(): Message | undefined {",
        `  onTimer(): void {
    const first = this.held.toSorted((one, other) => one.atMs - other.atMs)[0];
    this.held = this.held.filter(({ post }) => post.id !== first?.post.id);
    if (first !== undefined) this.deliver(first);
  }

  private next(): Message | undefined {`,
      ],
    ],
  },
  lamport_stamps: {
    fails: "causes-first",
    why:
      "It delivers posts in the order of Lamport timestamps, which do not tell whether a cause is missing.",
    edits: [
      [
        "  /** How many posts of each node its author had delivered when writing it. */",
        `  /** How many posts of each node its author had delivered when writing it. */
  readonly time: number;`,
      ],
      [
        "  private place = 0;",
        `  private place = 0;
  private time = 0;`,
      ],
      [
        "    const message: Message = { from: id, post: body, past: { ...this.counts } };",
        `    this.time += 1;
    const message: Message = {
      from: id,
      time: this.time,
      post: body,
      past: { ...this.counts },
    };`,
      ],
      [
        "private isReady({ from, past }: Message): boolean {",
        "private isReady({ from, time, past }: Message): boolean {",
      ],
      [
        "Object.entries(past).every(([node, count]) => this.counts[node] >= count);",
        "this.held.every((other) => other.time >= time);",
      ],
      [
        "  private deliver({ from, post }: Message): void {",
        `  private deliver({ from, time, post }: Message): void {
    this.time = Math.max(this.time, time);`,
      ],
    ],
  },
  name_and_number_glued: {
    fails: "everybody-delivers",
    why:
      "Posts are identified by author and number without a separator, so the eleventh post of n1 counts as a copy of the first one of n11.",
    edits: [
      [
        `type NodeId = string;

`,
        "",
      ],
      [
        `interface Command {
  readonly body: Post;
}

`,
        "",
      ],
      [
        `  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  send(to: NodeId, message: unknown): void;`,
        `  readonly id: string;
  readonly peers: readonly string[];
  send(to: string, message: unknown): void;`,
      ],
      ["readonly from: NodeId;", "readonly key: string;"],
      [
        `  /** How many posts of each node its author had delivered when writing it. */
  readonly past: Readonly<Record<NodeId, number>>;`,
        `  /** All that its author had delivered. */
  readonly causes: readonly string[];`,
      ],
      [
        `  /** How many posts of each node were delivered here. */
  private readonly counts: Record<NodeId, number> = {};`,
        "  private readonly delivered = new Set<string>();",
      ],
      ["private place = 0;", "private written = 0;"],
      [
        `  constructor(private readonly context: Context) {
    for (const node of [context.id, ...context.peers]) this.counts[node] = 0;
  }`,
        "  constructor(private readonly context: Context) {}",
      ],
      [
        `  onCommand({ body }: Command): void {
    const { id, peers } = this.context;
    const message: Message = { from: id, post: body, past: { ...this.counts } };
    for (const peer of peers) this.context.send(peer, message);`,
        `  onCommand({ body }: { readonly body: Post }): void {
    this.written += 1;
    const key = \`\${this.context.id}\${this.written}\`;
    const message: Message = { key, post: body, causes: [...this.delivered] };
    for (const peer of this.context.peers) this.context.send(peer, message);`,
      ],
      [
        "onMessage(_from: NodeId, message: Message): void {",
        "onMessage(_from: string, message: Message): void {",
      ],
      [
        `    // What came before is not the next of its author any more.
    this.held = this.held.filter(({ from, past }) => past[from] >= this.counts[from]);
    return this.held.find((message) => this.isReady(message));`,
        `    this.held = this.held.filter(({ key }) => !this.delivered.has(key));
    return this.held.find(({ causes }) => causes.every((cause) => this.delivered.has(cause)));`,
      ],
      [
        `  private isReady({ from, past }: Message): boolean {
    return past[from] === this.counts[from] &&
      Object.entries(past).every(([node, count]) => this.counts[node] >= count);`,
        `  private deliver({ key, post }: Message): void {
    this.delivered.add(key);
    this.context.apply(this.delivered.size, post);`,
      ],
      [
        `
  private deliver({ from, post }: Message): void {
    this.counts[from] += 1;
    this.place += 1;
    this.context.apply(this.place, post);
  }
`,
        "",
      ],
    ],
  },
  names_with_a_prefix_are_skipped: {
    fails: "causes-first",
    why: "It skips the author's counter with startsWith, so a post of n1 does not wait for n11.",
    edits: [[
      "this.counts[node] >= count)",
      "node.startsWith(from) || this.counts[node] >= count)",
    ]],
  },
  newest_held_first: {
    fails: "everybody-delivers",
    why: "The node keeps held posts in a stack, and checks only the newest one.",
    edits: [[
      "return this.held.find((message) => this.isReady(message));",
      "return this.held.slice(-1).find((message) => this.isReady(message));",
    ]],
  },
  not_twice_in_a_row: {
    fails: "once",
    why:
      "The node recognizes a duplicate only of the last post that it delivered, and not of earlier ones.",
    edits: [
      [
        "  private place = 0;",
        `  private place = 0;
  private last = "";`,
      ],
      [
        "    for (let next = this.next(); next !== undefined; next = this.next()) this.deliver(next);",
        `    for (let next = this.next(); next !== undefined; next = this.next()) {
      this.held.splice(this.held.indexOf(next), 1);
      this.deliver(next);
    }`,
      ],
      [
        `    // What came before is not the next of its author any more.
    this.held = this.held.filter(({ from, past }) => past[from] >= this.counts[from]);`,
        "    this.held = this.held.filter(({ post }) => post.id !== this.last);",
      ],
      [
        `  private isReady({ from, past }: Message): boolean {
    return past[from] === this.counts[from] &&
      Object.entries(past).every(([node, count]) => this.counts[node] >= count);`,
        `  private isReady({ past }: Message): boolean {
    return Object.entries(past).every(([node, count]) => this.counts[node] >= count);`,
      ],
      [
        "    this.counts[from] += 1;",
        `    this.counts[from] += 1;
    this.last = post.id;`,
      ],
    ],
  },
  one_held_post_an_author: {
    fails: "everybody-delivers",
    why: "The node holds only one post of each author. The next one replaces it.",
    edits: [[
      "this.held.push(message);",
      "this.held = [...this.held.filter(({ from }) => from !== message.from), message];",
    ]],
  },
  one_more_may_be_missing: {
    fails: "causes-first",
    why: "An off-by-one error: the node delivers a post although one of its causes is missing.",
    edits: [[
      "Object.entries(past).every(([node, count]) => this.counts[node] >= count);",
      "Object.entries(past).every(([node, count]) => this.counts[node] + 1 >= count);",
    ]],
  },
  one_delivery_in_205_ms: {
    fails: "everybody-delivers",
    why: "The node delivers one post every 205 ms, which is just too slow for a backlog of 15.",
    edits: [
      [
        "    this.context.apply(this.place, post);",
        `    if (this.queue.push([this.place, post]) === 1) this.context.setTimer("next", 205);
  }

  private readonly queue: [number, Post][] = [];

  onTimer(): void {
    this.context.apply(...this.queue.shift()!);
    if (this.queue.length > 0) this.context.setTimer("next", 205);`,
      ],
      ["  apply(place", "  setTimer(name: string, delayMs: number): void;\n  apply(place"],
    ],
  },
  one_pass_after_a_delivery: {
    fails: "everybody-delivers",
    why:
      "The node delivers an arriving post if it can, and then goes through its held posts only once.",
    edits: [[
      "    for (let next = this.next(); next !== undefined; next = this.next()) this.deliver(next);",
      `    if (this.isReady(message)) this.deliver(message);
    for (const one of this.held) if (this.isReady(one)) this.deliver(one);`,
    ]],
  },
  one_pass_over_held_posts: {
    fails: "everybody-delivers",
    why:
      "The node goes through its held posts only once, so it misses earlier ones that become ready meanwhile.",
    edits: [[
      "    for (let next = this.next(); next !== undefined; next = this.next()) this.deliver(next);",
      `    for (const one of [...this.held]) {
      if (this.isReady(one)) this.deliver(one);
    }
    this.held = this.held.filter(({ from, past }) => past[from] >= this.counts[from]);`,
    ]],
  },
  one_waiter_per_parent: {
    fails: "everybody-delivers",
    why:
      "A second post that waits for the same parent replaces the first, which is never delivered.",
    of: "variants/parent_links",
    edits: [[
      "this.waiting.set(missing, [...(this.waiting.get(missing) ?? []), next]);",
      "this.waiting.set(missing, [next]);",
    ]],
  },
  only_new_causes: {
    fails: "causes-first",
    why:
      "A post names what its author has read since the author's previous post, but not that previous post.",
    edits: [
      [
        `  /** How many posts of each node its author had delivered when writing it. */
  readonly past: Readonly<Record<NodeId, number>>;`,
        `  /** Posts that its author had read since it last wrote. */
  readonly past: readonly string[];`,
      ],
      [
        `  /** How many posts of each node were delivered here. */
  private readonly counts: Record<NodeId, number> = {};
`,
        "",
      ],
      [
        `
  constructor(private readonly context: Context) {
    for (const node of [context.id, ...context.peers]) this.counts[node] = 0;
  }`,
        `  private fresh: string[] = [];
  private readonly delivered = new Set<string>();

  constructor(private readonly context: Context) {}`,
      ],
      [
        "    const message: Message = { from: id, post: body, past: { ...this.counts } };",
        `    const message: Message = { from: id, post: body, past: this.fresh };
    this.fresh = [];`,
      ],
      [
        `    // What came before is not the next of its author any more.
    this.held = this.held.filter(({ from, past }) => past[from] >= this.counts[from]);`,
        "    this.held = this.held.filter(({ post }) => !this.delivered.has(post.id));",
      ],
      [
        `  private isReady({ from, past }: Message): boolean {
    return past[from] === this.counts[from] &&
      Object.entries(past).every(([node, count]) => this.counts[node] >= count);`,
        `  private isReady({ past }: Message): boolean {
    return past.every((id) => this.delivered.has(id));`,
      ],
      [
        "    this.counts[from] += 1;",
        `    if (from !== this.context.id) this.fresh.push(post.id);
    this.delivered.add(post.id);`,
      ],
    ],
  },
  only_the_first_held_post: {
    fails: "everybody-delivers",
    why:
      "The node checks only the first post that it holds, which may depend on the ones behind it.",
    edits: [[
      "return this.held.find((message) => this.isReady(message));",
      "return this.held.slice(0, 1).find((message) => this.isReady(message));",
    ]],
  },
  own_counter_ticks_on_delivery: {
    fails: "everybody-delivers",
    why:
      "A node increases its own counter at every delivery, so others wait for posts that nobody wrote.",
    edits: [[
      "  private deliver({ from, post }: Message): void {",
      `  private deliver({ from, post }: Message): void {
    if (from !== this.context.id) this.counts[this.context.id] += 1;`,
    ]],
  },
  own_posts_are_not_counted: {
    fails: "everybody-delivers",
    why: "The author does not count its own posts, so all of them get the same number.",
    edits: [["this.counts[from] += 1;", "if (from !== this.context.id) this.counts[from] += 1;"]],
  },
  own_posts_are_not_delivered: {
    fails: "everybody-delivers",
    why: "The author counts its own posts, but does not deliver them.",
    edits: [[
      "    this.counts[from] += 1;",
      `    this.counts[from] += 1;
    if (from === this.context.id) return;`,
    ]],
  },
  own_posts_wait_for_everybody: {
    fails: "everybody-delivers",
    why: "The author delivers its own post only when the next message arrives, which may be never.",
    edits: [["this.deliver(message);", "this.held.push(message);"]],
  },
  past_is_one_post_old: {
    fails: "causes-first",
    why:
      "A post carries the counters from before the last delivery, so its newest cause is missing in them.",
    edits: [
      [
        "  private place = 0;",
        `  private place = 0;
  private before: Record<NodeId, number> = {};`,
      ],
      [
        "    const message: Message = { from: id, post: body, past: { ...this.counts } };",
        `    const message: Message = {
      from: id,
      post: body,
      past: { ...this.before, [id]: this.counts[id] },
    };`,
      ],
      [
        "  private deliver({ from, post }: Message): void {",
        `  private deliver({ from, post }: Message): void {
    this.before = { ...this.counts };`,
      ],
    ],
  },
  past_with_itself: {
    fails: "everybody-delivers",
    why: "A post counts itself among its causes, so it waits for itself.",
    edits: [[
      "    const message: Message = { from: id, post: body, past: { ...this.counts } };",
      `    const past = { ...this.counts, [id]: this.counts[id] + 1 };
    const message: Message = { from: id, post: body, past };`,
    ]],
  },
  past_without_others: {
    fails: "causes-first",
    why:
      "A post tells how many posts its author wrote, but not which posts of others the author had read.",
    edits: [[
      "const message: Message = { from: id, post: body, past: { ...this.counts } };",
      "const message: Message = { from: id, post: body, past: { [id]: this.counts[id] } };",
    ]],
  },
  places_by_author: {
    fails: "numbered",
    why: "The places are numbered separately for each author.",
    edits: [
      [
        `  private place = 0;
`,
        "",
      ],
      [
        `    this.place += 1;
    this.context.apply(this.place, post);`,
        "    this.context.apply(this.counts[from], post);",
      ],
    ],
  },
  places_from_zero: {
    fails: "no-exception",
    why: "The first place is 0 instead of 1.",
    edits: [[
      `    this.place += 1;
    this.context.apply(this.place, post);`,
      `    this.context.apply(this.place, post);
    this.place += 1;`,
    ]],
  },
  ready_ones_together: {
    fails: "once",
    why:
      "The node collects all posts that are ready before it delivers them. Two copies of one post may be among them.",
    edits: [
      [
        "    for (let next = this.next(); next !== undefined; next = this.next()) this.deliver(next);",
        `    for (;;) {
      const ready = this.held.filter((one) => this.isReady(one));
      if (ready.length === 0) return;
      this.held = this.held.filter((one) => !ready.includes(one));
      for (const one of ready) this.deliver(one);
    }`,
      ],
      [
        `  private next(): Message | undefined {
    // What came before is not the next of its author any more.
    this.held = this.held.filter(({ from, past }) => past[from] >= this.counts[from]);
    return this.held.find((message) => this.isReady(message));
  }

`,
        "",
      ],
    ],
  },
  relays_one_hop_only: {
    fails: "order-of-writing",
    why: "A post that came by relay is not relayed again, so a log can miss a cause.",
    of: "variants/streams_of_whole_log",
    edits: [
      [
        "  readonly text: string;",
        `  readonly text: string;
  readonly hops?: number;`,
      ],
      [
        "    this.context.apply(this.place, post);",
        `    this.context.apply(this.place, { id: post.id, text: post.text });
    const hops = (post.hops ?? 0) + 1;
    if (hops > 2) return;`,
      ],
      ["this.outbox.push(post);", "this.outbox.push({ ...post, hops });"],
    ],
  },
  releases_all_that_is_held: {
    fails: "causes-first",
    why: "As soon as one held post can be delivered, the node delivers all of them.",
    edits: [[
      "    for (let next = this.next(); next !== undefined; next = this.next()) this.deliver(next);",
      `    if (this.next() === undefined) return;
    for (const one of this.held.splice(0)) {
      if (one.past[one.from] >= this.counts[one.from]) this.deliver(one);
    }`,
    ]],
  },
  retells_only_first_hand: {
    fails: "order-of-writing",
    why: "Posts heard second hand are not retold, so an answer can overtake them.",
    of: "variants/numbered_newsletters",
    edits: [
      [
        "for (const entry of next.entries) this.deliver(entry);",
        "for (const entry of next.entries) this.deliver(entry, entry.author === from);",
      ],
      [
        "private deliver(entry: Entry): void {",
        "private deliver(entry: Entry, retells = true): void {",
      ],
      [
        "    this.context.apply(this.delivered.size, entry.post);",
        `    this.context.apply(this.delivered.size, entry.post);
    if (!retells) return;`,
      ],
    ],
  },
  room_for_two: {
    fails: "everybody-delivers",
    why: "The node holds at most two posts, and drops the oldest to make room.",
    edits: [["this.held.push(message);", "this.held = [...this.held.slice(-1), message];"]],
  },
  skips_after_removing: {
    fails: "everybody-delivers",
    why:
      "The node removes posts from the list while it loops over it, which skips the post after each removed one.",
    edits: [[
      "    for (let next = this.next(); next !== undefined; next = this.next()) this.deliver(next);",
      `    this.held.forEach((one, index) => {
      if (!this.isReady(one)) return;
      this.held.splice(index, 1);
      this.deliver(one);
    });`,
    ]],
  },
  skips_what_is_missing: {
    fails: "order-of-writing",
    why:
      "The node delivers an author's later post first, and then treats the missing earlier ones as duplicates.",
    edits: [
      [
        `    return past[from] === this.counts[from] &&
      Object.entries(past).every(([node, count]) => this.counts[node] >= count);`,
        `    return past[from] >= this.counts[from] &&
      Object.entries(past).every(([node, count]) => node === from || this.counts[node] >= count);`,
      ],
      [
        `  private deliver({ from, post }: Message): void {
    this.counts[from] += 1;`,
        `  private deliver({ from, post, past }: Message): void {
    this.counts[from] = past[from] + 1;`,
      ],
    ],
  },
  sleeper_same_text_is_duplicate: {
    fails: "everybody-delivers",
    why: "Sleepers with the same text count as duplicates, so one post is lost.",
    of: "variants/sleeps_on_missing_parent",
    edits: [[
      "        this.sleepers.set(missing, [...(this.sleepers.get(missing) ?? []), next]);",
      `        const others = (this.sleepers.get(missing) ?? [])
          .filter(({ post }) => post.text !== next.post.text);
        this.sleepers.set(missing, [...others, next]);`,
    ]],
  },
  some_cause_is_enough: {
    fails: "causes-first",
    why:
      "The node delivers a post as soon as one of its causes was delivered, and not all of them.",
    edits: [[
      "Object.entries(past).every(([node, count]) => this.counts[node] >= count);",
      "Object.entries(past).some(([node, count]) => node !== from && this.counts[node] >= count);",
    ]],
  },
  sorts_positions_as_text: {
    fails: "everybody-delivers",
    why: "Held posts are sorted as text, so position 10 blocks position 9 for good.",
    of: "variants/one_sequencer",
    edits: [[
      "this.held.sort((one, other) => one.position - other.position);",
      "this.held.sort((one, other) => (`${one.position}` < `${other.position}` ? -1 : 1));",
    ]],
  },
  three_parents_at_most: {
    fails: "causes-first",
    why: "A post names only its three newest predecessors, so a fourth can be delivered after it.",
    of: "variants/parent_links",
    edits: [
      [
        "export class CausalBroadcast {",
        `const MAX_PARENTS = 3;

export class CausalBroadcast {`,
      ],
      [
        "const message: Message = { post: body, parents: [...this.heads] };",
        "const message: Message = { post: body, parents: [...this.heads].slice(-MAX_PARENTS) };",
      ],
    ],
  },
  tidies_texts: {
    fails: "only-posts",
    why: "The node removes spaces at the start and end of the text.",
    edits: [[
      "this.context.apply(this.place, post);",
      "this.context.apply(this.place, { ...post, text: post.text.trim() });",
    ]],
  },
  told_apart_by_text: {
    fails: "everybody-delivers",
    why:
      "The node treats a post as a duplicate if it has delivered another one with the same text.",
    edits: [
      [
        "  private place = 0;",
        `  private place = 0;
  private readonly texts = new Set<string>();`,
      ],
      [
        "    this.place += 1;",
        `    if (this.texts.has(post.text)) return;
    this.texts.add(post.text);
    this.place += 1;`,
      ],
    ],
  },
  waits_for_equal_counters: {
    fails: "everybody-delivers",
    why:
      "The node waits until its counters equal those of the author. If it has delivered more, it waits forever.",
    edits: [[
      "Object.entries(past).every(([node, count]) => this.counts[node] >= count);",
      "Object.entries(past).every(([node, count]) => this.counts[node] === count);",
    ]],
  },
  writes_to_itself_too: {
    fails: "once",
    why: "A node also sends its post to itself, and delivers it again when it arrives.",
    edits: [
      [
        "for (const peer of peers) this.context.send(peer, message);",
        "for (const peer of [...peers, id]) this.context.send(peer, message);",
      ],
      [
        "    for (let next = this.next(); next !== undefined; next = this.next()) this.deliver(next);",
        `    for (let next = this.next(); next !== undefined; next = this.next()) {
      this.held.splice(this.held.indexOf(next), 1);
      this.deliver(next);
    }`,
      ],
      [
        `    // What came before is not the next of its author any more.
    this.held = this.held.filter(({ from, past }) => past[from] >= this.counts[from]);`,
        `    // What came before is not the next of its author any more, but for one's own.
    this.held = this.held.filter(({ from, past }) =>
      from === this.context.id || past[from] >= this.counts[from]
    );`,
      ],
      [
        `    return past[from] === this.counts[from] &&
      Object.entries(past).every(([node, count]) => this.counts[node] >= count);`,
        `    return from === this.context.id ||
      past[from] === this.counts[from] &&
        Object.entries(past).every(([node, count]) => this.counts[node] >= count);`,
      ],
    ],
  },
  writes_to_the_first_peer: {
    fails: "everybody-delivers",
    why: "The node sends its posts to only one of the others.",
    edits: [[
      "for (const peer of peers) this.context.send(peer, message);",
      "for (const peer of peers.slice(0, 1)) this.context.send(peer, message);",
    ]],
  },
  remembers_last_128_arrivals: {
    fails: "once",
    why: "Only the last 128 arrivals are remembered, so a very late duplicate is delivered again.",
    of: "variants/names_newest_posts",
    edits: [
      ["      if (this.delivered.has(message.post.id)) continue;\n", ""],
      [
        "  onMessage(_from: string, message: Message): void {",
        `  private arrivals: string[] = [];
  private place = 0;

  onMessage(_from: string, message: Message): void {
    if (this.arrivals.includes(message.post.id)) return;
    this.arrivals = [...this.arrivals, message.post.id].slice(-128);`,
      ],
      ["apply(this.delivered.size, post)", "apply(++this.place, post)"],
    ],
  },
} satisfies Mutants;
