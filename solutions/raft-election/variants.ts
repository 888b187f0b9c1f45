// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  answers_by_timer: {
    why: "Collects messages for a millisecond, and then handles them together and saves only once.",
    edits: [
      [
        "  private voters: NodeId[] = [];",
        `  private voters: NodeId[] = [];
  private inbox: [NodeId, Message][] = [];
  private hasChanged = false;
  private outbox: [NodeId, Message][] = [];`,
      ],
      [
        "    else this.sendHeartbeats();",
        `    else if (name === "heartbeat") this.sendHeartbeats();
    else for (const [from, message] of this.inbox.splice(0)) this.handle(from, message);
    this.flush();`,
      ],
      [
        "    if (message.term > this.term) this.followTerm(message.term);",
        `    this.inbox.push([from, message]);
    this.context.setTimer("inbox", 1);
  }

  private post(to: NodeId, message: Message): void {
    this.outbox.push([to, message]);
  }

  /** The disk first, then the network. */
  private flush(): void {
    if (this.hasChanged) {
      this.context.save("state", { term: this.term, votedFor: this.votedFor });
      this.hasChanged = false;
    }
    for (const [to, message] of this.outbox.splice(0)) this.context.send(to, message);
  }

  private handle(from: NodeId, message: Message): void {
    if (message.term > this.term) this.followTerm(message.term);`,
      ],
      [
        `      this.context.send(peer, {
        type: "RequestVote",`,
        `      this.post(peer, {
        type: "RequestVote",`,
      ],
      [
        `this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
        `this.post(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
      ],
      [
        `      this.context.send(peer, {
        type: "AppendEntries",`,
        `      this.post(peer, {
        type: "AppendEntries",`,
      ],
      [
        `this.context.send(from, { type: "AppendEntriesReply", term: this.term, success });`,
        `this.post(from, { type: "AppendEntriesReply", term: this.term, success });`,
      ],
      [
        `this.context.save("state", { term: this.term, votedFor: this.votedFor });`,
        "this.hasChanged = true;",
      ],
    ],
  },
  asks_again: {
    why:
      "A candidate repeats its request every 40 ms to nodes that have not answered. It also sends one to itself.",
    edits: [
      [
        "    else this.sendHeartbeats();",
        `    else if (name === "heartbeat") this.sendHeartbeats();
    else if (this.role === "candidate") this.ask();`,
      ],
      ["this.voters = [this.context.id];", "this.voters = [];"],
      [
        `    this.waitForLeader();
    for (const peer of this.context.peers) {`,
        `    this.waitForLeader();
    this.ask();
    this.countVotes();
  }

  private ask(): void {
    this.context.setTimer("ask", 40);
    for (const peer of [...this.context.peers, this.context.id]) {
      if (this.voters.includes(peer)) continue;`,
      ],
      [
        `    }
    this.countVotes();`,
        "    }",
      ],
      [
        `      this.save();
      this.waitForLeader();
    }`,
        `      this.save();
      if (this.role === "follower") this.waitForLeader();
    }`,
      ],
    ],
  },
  few_timeouts: {
    why: "Chooses each timeout at random from only two values.",
    edits: [[
      `    this.context.setTimer("election", ELECTION_MS + ELECTION_MS * this.context.random());`,
      `    this.context.setTimer(
      "election",
      ELECTION_MS + ELECTION_MS * Math.floor(2 * this.context.random()),
    );`,
    ]],
  },
  fire_and_rearm: {
    why: "Has a single timer, which fires every 25 ms, and counts how often it has fired.",
    edits: [
      [
        `  private voters: NodeId[] = [];
`,
        `  private voters: NodeId[] = [];
  private ticks = 0;
  private limit = 0;
`,
      ],
      [
        `    this.waitForLeader();
  }`,
        `    this.waitForLeader();
    this.context.setTimer("tick", 25);
  }`,
      ],
      [
        `    if (name === "election") this.stand();
    else this.sendHeartbeats();`,
        `    this.context.setTimer("tick", 25);
    this.ticks++;
    if (this.role === "leader" && this.ticks % 2 === 0) this.sendHeartbeats();
    else if (this.role !== "leader" && this.ticks >= this.limit) this.stand();
    return void name;`,
      ],
      [
        `    this.context.clearTimer("heartbeat");
`,
        "",
      ],
      [
        `    this.context.clearTimer("election");
`,
        "",
      ],
      [
        `    this.context.setTimer("heartbeat", HEARTBEAT_MS);
`,
        "",
      ],
      [
        `    this.context.setTimer("election", ELECTION_MS + ELECTION_MS * this.context.random());`,
        `    this.ticks = 0;
    this.limit = 7 + Math.floor((ELECTION_MS / HEARTBEAT_MS) * 2 * this.context.random());`,
      ],
    ],
  },
  journal: {
    why:
      "Keeps a journal on its disk, with a record for each change. Reads it from the beginning at each start.",
    edits: [
      [
        "  private voters: NodeId[] = [];",
        `  private voters: NodeId[] = [];
  private records = 0;`,
      ],
      [
        `    const saved = context.load("state") as { term: number; votedFor: NodeId | null } | undefined;
    if (saved === undefined) return;
    this.term = saved.term;
    this.votedFor = saved.votedFor;`,
        `    for (;;) {
      const record = context.load(\`record \${this.records}\`);
      if (record === undefined) break;
      [this.term, this.votedFor] = record as [number, NodeId | null];
      this.records++;
    }`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor });`,
        `    this.context.write(\`record \${this.records++}\`, [this.term, this.votedFor]);
    this.context.sync();`,
      ],
    ],
  },
  polling: {
    why: "Checks its clock every 10 ms instead of setting an election timer.",
    edits: [
      [
        "const ELECTION_MS = 150;",
        `const ELECTION_MS = 150;
const TICK_MS = 10;`,
      ],
      [
        `  private voters: NodeId[] = [];
`,
        `  private voters: NodeId[] = [];
  private standAtMs = 0;
  private heartbeatAtMs = 0;
`,
      ],
      [
        `    this.waitForLeader();
  }`,
        `    this.waitForLeader();
    this.context.setTimer("tick", TICK_MS);
  }`,
      ],
      [
        `  onTimer(name: string): void {
    if (name === "election") this.stand();
    else this.sendHeartbeats();`,
        `  onTimer(): void {
    this.context.setTimer("tick", TICK_MS);
    const nowMs = this.context.now();
    // A clock that was set back must not make it wait for ever.
    this.standAtMs = Math.min(this.standAtMs, nowMs + 2 * ELECTION_MS);
    this.heartbeatAtMs = Math.min(this.heartbeatAtMs, nowMs + HEARTBEAT_MS);
    if (this.role === "leader") {
      if (nowMs >= this.heartbeatAtMs) this.sendHeartbeats();
    } else if (nowMs >= this.standAtMs) this.stand();`,
      ],
      [
        `    this.context.clearTimer("heartbeat");
`,
        "",
      ],
      [
        `    this.context.clearTimer("election");
`,
        "",
      ],
      [
        `this.context.setTimer("heartbeat", HEARTBEAT_MS);`,
        "this.heartbeatAtMs = this.context.now() + HEARTBEAT_MS;",
      ],
      [
        `    this.context.setTimer("election", ELECTION_MS + ELECTION_MS * this.context.random());`,
        `    const waitMs = ELECTION_MS + ELECTION_MS * this.context.random();
    this.standAtMs = this.context.now() + waitMs;`,
      ],
    ],
  },
  pre_vote: {
    why:
      "First asks the others whether it could win, and starts a new term only if a majority says yes.",
    edits: [
      [
        `
const HEARTBEAT_MS = 50;`,
        `
type PreVote = Omit<RequestVote, "type"> & { type: "PreVote" };
type PreVoteReply = { type: "PreVoteReply"; nextTerm: number; isGood: boolean };

const HEARTBEAT_MS = 50;`,
      ],
      [
        `  private voters: NodeId[] = [];
`,
        `  private voters: NodeId[] = [];
  private supporters = new Set<NodeId>();
  private heardMs = -Infinity;
`,
      ],
      [`if (name === "election") this.stand();`, `if (name === "election") this.sound();`],
      [
        "  onMessage(from: NodeId, message: Message): void {",
        `  onMessage(from: NodeId, message: Message | PreVote | PreVoteReply): void {
    if (message.type === "PreVote") return this.onPreVote(from, message);
    if (message.type === "PreVoteReply") return this.onPreVoteReply(from, message);`,
      ],
      [
        `
  private stand(): void {`,
        `
  /** Would they vote for this node? */
  private sound(): void {
    this.becomeFollower();
    this.waitForLeader();
    this.supporters = new Set([this.context.id]);
    for (const peer of this.context.peers) {
      this.context.send(peer, {
        type: "PreVote",
        term: this.term + 1,
        lastLogIndex: this.log.length,
        lastLogTerm: this.lastLogTerm(),
      });
    }
    if (this.context.peers.length === 0) this.stand();
  }

  private onPreVote(from: NodeId, { term, lastLogIndex, lastLogTerm }: PreVote): void {
    const own = this.lastLogTerm();
    const isUpToDate = lastLogTerm > own ||
      (lastLogTerm === own && lastLogIndex >= this.log.length);
    // The clock may have jumped back.
    const silentMs = Math.abs(this.context.now() - this.heardMs);
    const hasLeader = this.role === "leader" || silentMs < ELECTION_MS;
    const isGood = term > this.term && isUpToDate && !hasLeader;
    this.context.send(from, { type: "PreVoteReply", nextTerm: term, isGood, term: 1e6 });
    // Who lags behind may never be heard otherwise.
    if (term <= this.term) {
      this.context.send(from, { type: "AppendEntriesReply", term: this.term, success: false });
    }
  }

  private onPreVoteReply(from: NodeId, { nextTerm, isGood }: PreVoteReply): void {
    if (this.role !== "follower" || nextTerm !== this.term + 1 || !isGood) return;
    this.supporters.add(from);
    if (this.supporters.size * 2 > this.context.peers.length + 1) this.stand();
  }

  private stand(): void {`,
      ],
      [
        `      this.waitForLeader();
    }
    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success });`,
        `      this.waitForLeader();
      this.heardMs = this.context.now();
      this.supporters.clear();
    }
    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success });`,
      ],
    ],
  },
  quick_split_retry: {
    why: "A candidate tries again sooner than a follower: after 30 to 200 ms.",
    edits: [[
      `    this.waitForLeader();
    for (const peer of this.context.peers) {`,
      `    this.context.setTimer("election", 30 + 170 * this.context.random());
    for (const peer of this.context.peers) {`,
    ]],
  },
  restart_bumps_term: {
    why: "Begins a new term at each restart, since it cannot have voted in that term.",
    edits: [[
      `  onStart(): void {
    this.waitForLeader();`,
      `  onStart(): void {
    // After a crash: a term in which it has surely not voted.
    if (this.term > 0) {
      this.term++;
      this.votedFor = null;
      this.save();
    }
    this.waitForLeader();`,
    ]],
  },
  silent_to_the_old: {
    why:
      "Ignores messages from older terms, as etcd does, and restarts its election timer whenever the term changes.",
    edits: [
      [
        "  onMessage(from: NodeId, message: Message): void {",
        `  onMessage(from: NodeId, message: Message): void {
    if (message.term < this.term) return;`,
      ],
      [`if (this.role === "leader") this.waitForLeader();`, "this.waitForLeader();"],
    ],
  },
  slow_and_lazy: {
    why:
      "Has slow timers: 300 to 600 ms for an election, and 100 ms for a heartbeat. Voting does not restart the election timer.",
    edits: [
      [
        `const HEARTBEAT_MS = 50;
const ELECTION_MS = 150;`,
        `const HEARTBEAT_MS = 100;
const ELECTION_MS = 300;`,
      ],
      [
        `      this.save();
      this.waitForLeader();`,
        "      this.save();",
      ],
      ["    this.sendHeartbeats();", `    this.context.setTimer("heartbeat", HEARTBEAT_MS / 2);`],
    ],
  },
  sticky: {
    why:
      "Protects its current leader: ignores vote requests for 150 ms after a heartbeat. A leader that hears from no majority for 300 ms steps down.",
    edits: [
      [
        `  private voters: NodeId[] = [];
`,
        `  private voters: NodeId[] = [];
  /** True until no leader was heard from for the shortest election timeout. */
  private hasLeader = true;
  /** Who has answered a heartbeat lately. */
  private answered = new Set<NodeId>();
`,
      ],
      [
        `  onStart(): void {
    this.waitForLeader();`,
        `  onStart(): void {
    // Before a crash it may have heard from a leader.
    this.context.setTimer("lease", ELECTION_MS);
    this.waitForLeader();`,
      ],
      [
        "    else this.sendHeartbeats();",
        `    else if (name === "heartbeat") this.sendHeartbeats();
    else if (name === "lease") this.hasLeader = false;
    else this.checkQuorum();`,
      ],
      [
        `  onMessage(from: NodeId, message: Message): void {
    if (message.term > this.term) this.followTerm(message.term);`,
        `  onMessage(from: NodeId, message: Message): void {
    if (message.type === "RequestVote" && this.hasLeader) return;
    if (message.term > this.term) this.followTerm(message.term);
    if (message.type === "AppendEntriesReply" && message.term === this.term) {
      this.answered.add(from);
    }`,
      ],
      [
        `    this.context.clearTimer("heartbeat");`,
        `    this.context.clearTimer("heartbeat");
    this.context.clearTimer("quorum");`,
      ],
      [
        "  private stand(): void {",
        `  private checkQuorum(): void {
    if ((this.answered.size + 1) * 2 <= this.context.peers.length + 1) {
      this.becomeFollower();
      this.waitForLeader();
    } else this.context.setTimer("quorum", 2 * ELECTION_MS);
    this.answered.clear();
  }

  private stand(): void {`,
      ],
      [
        "    this.sendHeartbeats();",
        `    this.answered.clear();
    this.context.setTimer("quorum", 2 * ELECTION_MS);
    this.sendHeartbeats();`,
      ],
      [
        `      this.waitForLeader();
    }
    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success });`,
        `      this.waitForLeader();
      this.hasLeader = true;
      this.context.setTimer("lease", ELECTION_MS);
    }
    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success });`,
      ],
    ],
  },
  term_saved_before_vote: {
    why:
      "Saves the term first and the vote second, under two keys. A crash in between leaves a vote that the node never sent.",
    edits: [
      [
        `    const saved = context.load("state") as { term: number; votedFor: NodeId | null } | undefined;
    if (saved === undefined) return;
    this.term = saved.term;
    this.votedFor = saved.votedFor;`,
        `    this.term = (context.load("term") as number | undefined) ?? 0;
    this.votedFor = (context.load("votedFor") as NodeId | null | undefined) ?? null;`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor });`,
        `    this.context.save("term", this.term);
    this.context.save("votedFor", this.votedFor);`,
      ],
    ],
  },
  thinks_before_it_votes: {
    why: "Sends its vote 2 ms after the request, if its term is still the same.",
    edits: [
      [
        "  private voters: NodeId[] = [];",
        `  private voters: NodeId[] = [];
  private letters: [NodeId, Message][] = [];`,
      ],
      [
        "    else this.sendHeartbeats();",
        `    else if (name === "heartbeat") this.sendHeartbeats();
    else {
      for (const [to, letter] of this.letters) {
        if (letter.term === this.term) this.context.send(to, letter);
      }
      this.letters = [];
    }`,
      ],
      [
        `    this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
        `    this.letters.push([from, { type: "RequestVoteReply", term: this.term, voteGranted }]);
    this.context.setTimer("answer", 2);`,
      ],
    ],
  },
  unique_timers_with_epoch: {
    why: "Gives each election timer a new name, and reacts only to the newest one.",
    edits: [
      [
        "  private voters: NodeId[] = [];",
        `  private voters: NodeId[] = [];
  private epoch = 0;`,
      ],
      [
        `    if (name === "election") this.stand();
    else this.sendHeartbeats();`,
        `    if (name === "heartbeat") this.sendHeartbeats();
    else if (name === \`election \${this.epoch}\`) this.stand();`,
      ],
      [`this.context.clearTimer("election");`, "this.epoch++;"],
      [
        `    this.context.setTimer("election", ELECTION_MS + ELECTION_MS * this.context.random());`,
        `    this.epoch++;
    this.context.setTimer(
      \`election \${this.epoch}\`,
      ELECTION_MS + ELECTION_MS * this.context.random(),
    );`,
      ],
    ],
  },
  votes_by_term: {
    why: "Remembers its votes in all terms in a Map, and stores terms as BigInt.",
    edits: [
      [
        `  private term = 0;
  private votedFor: NodeId | null = null;`,
        `  private currentTerm = 0n;
  private readonly votes = new Map<bigint, NodeId>();`,
      ],
      [
        `  constructor(private readonly context: Context, private readonly log: readonly Entry[]) {
    const saved = context.load("state") as { term: number; votedFor: NodeId | null } | undefined;`,
        `  private get term(): number {
    return Number(this.currentTerm);
  }

  private get votedFor(): NodeId | undefined {
    return this.votes.get(this.currentTerm);
  }

  private vote(candidate: NodeId): void {
    this.votes.set(this.currentTerm, candidate);
  }

  constructor(private readonly context: Context, private readonly log: readonly Entry[]) {
    const saved = context.load("votes") as { term: bigint; votes: Map<bigint, NodeId> } | undefined;`,
      ],
      [
        `    this.term = saved.term;
    this.votedFor = saved.votedFor;`,
        `    this.currentTerm = saved.term;
    this.votes = saved.votes;`,
      ],
      [
        `    this.term = term;
    this.votedFor = null;`,
        "    this.currentTerm = BigInt(term);",
      ],
      [
        `    this.term++;
    this.votedFor = this.context.id;`,
        `    this.currentTerm++;
    this.vote(this.context.id);`,
      ],
      [
        "const isFree = this.votedFor === null || this.votedFor === from;",
        "const isFree = this.votedFor === undefined || this.votedFor === from;",
      ],
      ["this.votedFor = from;", "this.vote(from);"],
      [
        `this.context.save("state", { term: this.term, votedFor: this.votedFor });`,
        `this.context.save("votes", { term: this.currentTerm, votes: this.votes });`,
      ],
    ],
  },
  waits_at_start: {
    why: "Waits almost the longest allowed time at its start. Only later timeouts are random.",
    edits: [[
      `    this.waitForLeader();
  }`,
      `    this.context.setTimer("election", 580);
  }`,
    ]],
  },
  first_heartbeat_after_inbox: {
    why:
      "Handles its messages in batches, up to 20 ms late. Its first heartbeat waits for a timer of 100 ms, like all others.",
    edits: [
      ["HEARTBEAT_MS = 50", "HEARTBEAT_MS = 100"],
      ["const ELECTION_MS = 150", "const ELECTION_MS = 250"],
      [
        "  private voters: NodeId[] = [];",
        `  private voters: NodeId[] = [];
  private readonly inbox: [NodeId, Message][] = [];
  private hasTimedOut = false;`,
      ],
      [
        "    else this.sendHeartbeats();",
        `    else if (name === "heartbeat" && this.role === "leader") this.sendHeartbeats();`,
      ],
      [
        `    if (name === "election") this.stand();`,
        `    this.hasTimedOut = name === "election";
    for (const [from, message] of this.inbox.splice(0)) this.handle(from, message);
    if (this.hasTimedOut && this.role !== "leader") this.stand();`,
      ],
      [
        "  private waitForLeader(): void {",
        "  private waitForLeader(): void {\n    this.hasTimedOut = false;",
      ],
      [
        "    if (message.term > this.term) this.followTerm(message.term);",
        `    if (this.inbox.push([from, message]) === 1) this.context.setTimer("inbox", 20);
  }

  private handle(from: NodeId, message: Message): void {
    if (message.term > this.term) this.followTerm(message.term);`,
      ],
      [
        `    this.context.clearTimer("election");
    this.sendHeartbeats();`,
        `    this.context.clearTimer("election");
    this.context.setTimer("heartbeat", HEARTBEAT_MS);`,
      ],
    ],
  },
  candidate_gives_up: {
    why:
      "A candidate whose timer fires becomes a follower, and stands again after another timeout.",
    edits: [
      [
        `    if (name === "election") this.stand();`,
        `    if (name === "election" && this.role === "candidate") {
      this.becomeFollower();
      this.waitForLeader();
    } else if (name === "election") this.stand();`,
      ],
    ],
  },
  calls_with_ids: {
    why:
      "Each request has an id, a timeout and retries. A reply counts only if it names an open request.",
    edits: [
      [
        "export class RaftNode {",
        `interface Call {
  readonly to: NodeId;
  readonly request: Message;
  readonly attempt: number;
}

export class RaftNode {
  private readonly node: Replica;
  private readonly calls = new Map<string, Call>();
  private servedId: string | undefined;

  constructor(private readonly context: Context, log: readonly Entry[]) {
    const send = (to: NodeId, message: unknown) => this.send(to, message as Message);
    this.node = new Replica({ ...context, send }, log);
  }

  onStart(): void {
    this.node.onStart();
  }

  onTimer(name: string): void {
    const call = this.calls.get(name);
    if (call === undefined) return this.node.onTimer(name);
    this.calls.delete(name);
    const { to, request, attempt } = call;
    const isWanted = request.type === "RequestVote" || this.node.role === "leader";
    if (attempt < 4 && isWanted && request.term === this.node.term) {
      this.call({ to, request, attempt: attempt + 1 });
    }
  }

  onMessage(from: NodeId, message: Message): void {
    const { header } = message as Message & { header: { id: string; replyTo: string } };
    if (message.type.endsWith("Reply")) {
      const isAwaited = this.calls.delete(header.replyTo);
      if (isAwaited) this.context.clearTimer(header.replyTo);
      else if (message.term <= this.node.term) return;
    } else this.servedId = header.id;
    this.node.onMessage(from, message);
  }

  private send(to: NodeId, message: Message): void {
    if (!message.type.endsWith("Reply")) this.call({ to, request: message, attempt: 1 });
    else this.context.send(to, { ...message, header: { replyTo: this.servedId } });
  }

  private call(call: Call): void {
    const id = \`call \${this.context.random()}\`;
    this.calls.set(id, call);
    this.context.setTimer(id, 70);
    this.context.send(call.to, { ...call.request, header: { id } });
  }
}

class Replica {`,
      ],
      ["  private role:", "  role:"],
      ["  private term = 0;", "  term = 0;"],
    ],
  },
  numbers_its_messages: {
    why:
      "Messages get serial numbers from top-level variables, and a reply with a known number is dropped.",
    edits: [
      [
        "export class RaftNode {",
        `let network: Context;
let epoch = 0;
let serial = 0;
const seen = new Set<string>();

function post(to: NodeId, message: object): void {
  network.send(to, { ...message, tag: \`\${network.id} \${epoch} \${++serial}\` });
}

export class RaftNode {`,
      ],
      [
        "    const saved =",
        `    network = context;
    epoch = (context.load("epoch") as number | undefined ?? 0) + 1;
    context.save("epoch", epoch);
    const saved =`,
      ],
      [
        "    if (message.term > this.term)",
        `    const { tag } = message as Message & { tag: string };
    if (seen.has(tag) && message.type.endsWith("Reply")) return;
    seen.add(tag);
    if (message.term > this.term)`,
      ],
      ['this.context.send(peer, {\n        type: "Req', 'post(peer, {\n        type: "Req'],
      ['this.context.send(peer, {\n        type: "App', 'post(peer, {\n        type: "App'],
      ['this.context.send(from, { type: "Req', 'post(from, { type: "Req'],
      ['this.context.send(from, { type: "App', 'post(from, { type: "App'],
    ],
  },
} satisfies Variants;
