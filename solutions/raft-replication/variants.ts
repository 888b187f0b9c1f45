// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  acknowledges_batches: {
    why: "Reads its messages every 8 ms, and accepts several AppendEntries with one reply.",
    edits: [
      [`} from "./api.ts";`, `} from "@/exercises/raft-replication/api.ts";`],
      [
        `  private role: "follower" | "candidate" | "leader" = "follower";`,
        `  private role: "follower" | "candidate" | "leader" = "follower";
  private inbox: [NodeId, Message][] = [];
  /** True while it reads an AppendEntries that is followed by another. */
  private isQuiet = false;`,
      ],
      [
        "  onTimer(name: string): void {",
        `  onTimer(name: string): void {
    if (name === "inbox") return this.readInbox();`,
      ],
      [
        "  onMessage(from: NodeId, message: Message): void {",
        `  onMessage(from: NodeId, message: Message): void {
    if (this.inbox.length === 0) this.context.setTimer("inbox", 8);
    this.inbox.push([from, message]);
  }

  /** One reply is enough for all that a leader has sent in the meantime. */
  private readInbox(): void {
    const inbox = this.inbox;
    this.inbox = [];
    inbox.forEach(([from, message], index) => {
      this.isQuiet = inbox.slice(index + 1).some(([other, { type, term }]) =>
        other === from && type === message.type && term === message.term
      );
      this.read(from, message);
    });
  }

  private read(from: NodeId, message: Message): void {`,
      ],
      [
        `    }
    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });`,
        `    }
    if (success && this.isQuiet) return;
    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });`,
      ],
    ],
  },
  answers_later: {
    why: "Answers clients only at its next heartbeat.",
    edits: [
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private done: string[] = [];`,
      ],
      [
        "  private sendAppends(): void {",
        `  private sendAppends(): void {
    for (const id of this.done.splice(0)) this.context.reply(id, { ok: true });`,
      ],
      [
        `if (this.role === "leader" && command !== null) this.context.reply(command.id, { ok: true });`,
        `if (this.role === "leader" && command !== null) this.done.push(command.id);`,
      ],
    ],
  },
  begins_at_commit_index: {
    why: "A new leader first sends the entries after its commit index.",
    edits: [[
      "this.nextIndex[peer] = this.log.length + 1;",
      "this.nextIndex[peer] = this.commitIndex + 1;",
    ]],
  },
  binary_search: {
    why: "The leader finds the last entry that it shares with a follower by binary search.",
    edits: [[
      "this.nextIndex[from] = Math.max(1, Math.min(this.nextIndex[from] - 1, matchIndex + 1));",
      "this.nextIndex[from] = Math.max(1, (this.matchIndex[from] + this.nextIndex[from]) >> 1);",
    ]],
  },
  bodies_and_waiting_clients: {
    why:
      "The log contains only the commands' bodies. The leader remembers waiting clients by index and term, and tells them if their entry is lost.",
    edits: [
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private waiting = new Map<number, { id: string; term: number }>();`,
      ],
      [
        "    this.log.push({ term: this.term, command });",
        `    this.log.push({ term: this.term, command: command.body });
    this.waiting.set(this.log.length, { id: command.id, term: this.term });`,
      ],
      [
        `      // Null where another leader began its term with an entry for no client.
      const command = this.log[this.lastApplied - 1].command as Command | null;
      this.context.apply(this.lastApplied, command?.body ?? null);
      if (this.role === "leader" && command !== null) this.context.reply(command.id, { ok: true });`,
        `      const { term, command } = this.log[this.lastApplied - 1];
      this.context.apply(this.lastApplied, command);
      const waiting = this.waiting.get(this.lastApplied);
      if (waiting !== undefined) this.context.reply(waiting.id, { ok: waiting.term === term });
      this.waiting.delete(this.lastApplied);`,
      ],
    ],
  },
  compares_last_term_of_message: {
    why: "Replaces everything after `prevLogIndex` if it lacks the message's last entry.",
    edits: [[
      `    entries.forEach((entry, offset) => {
      const index = prevLogIndex + offset + 1;
      if (this.termAt(index) === entry.term) return;
      this.log.length = index - 1;
      this.log.push(entry);
    });`,
      `    const last = entries.at(-1);
    if (last === undefined || this.termAt(prevLogIndex + entries.length) === last.term) return;
    this.log.length = prevLogIndex;
    this.log.push(...entries);`,
    ]],
  },
  fast_backup: {
    why:
      "A refusal contains the conflicting term and its first index, so the leader can skip the whole term.",
    edits: [
      [
        `
  private onAppended(from: NodeId, message: AppendEntriesReply): void {`,
        `
  private backUp({ conflictTerm, conflictIndex }: AppendEntriesReply): number {
    for (let index = this.log.length; index > 0; index--) {
      if (this.termAt(index) === conflictTerm) return index + 1;
    }
    return Math.max(1, conflictIndex as number);
  }

  private onAppended(from: NodeId, message: AppendEntriesReply): void {`,
      ],
      [
        "this.nextIndex[from] = Math.max(1, Math.min(this.nextIndex[from] - 1, matchIndex + 1));",
        "this.nextIndex[from] = this.backUp(message);",
      ],
      [
        "let matchIndex = prevLogIndex + entries.length;",
        "const matchIndex = prevLogIndex + entries.length;",
      ],
      ["} else matchIndex = this.log.length;", "}"],
      [
        `    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });`,
        `    const conflictTerm = this.termAt(prevLogIndex) || -1;
    let conflictIndex = Math.min(prevLogIndex, this.log.length + 1);
    while (conflictIndex > 1 && this.termAt(conflictIndex - 1) === conflictTerm) conflictIndex--;
    this.context.send(from, {
      type: "AppendEntriesReply",
      term: this.term,
      success,
      matchIndex,
      conflictTerm,
      conflictIndex,
    });`,
      ],
    ],
  },
  forwards: {
    why:
      "Followers pass commands on to the leader, which sends entries only with its heartbeats. Any node that applies a command answers the client.",
    edits: [
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private leader: NodeId | null = null;`,
      ],
      [
        `    if (this.role !== "leader") {
      this.context.reply(command.id, { ok: false });
      return;
    }
    this.log.push({ term: this.term, command });
    this.sendAppends();`,
        `    if (this.role === "leader") this.log.push({ term: this.term, command });
    else if (this.leader === null) this.context.reply(command.id, { ok: false });
    else this.context.send(this.leader, { type: "Forward", command });`,
      ],
      [
        "  onMessage(from: NodeId, message: Message): void {",
        `  onMessage(from: NodeId, message: Message | { type: "Forward"; command: Command }): void {
    if (message.type === "Forward") {
      const { command } = message;
      const isKnown = this.log.some((entry) =>
        (entry.command as Command | null)?.id === command.id
      );
      if (this.role === "leader" && !isKnown) this.log.push({ term: this.term, command });
      return;
    }`,
      ],
      [
        `      this.becomeFollower();
      success = prevLogIndex <= this.log.length && this.termAt(prevLogIndex) === prevLogTerm;`,
        `      this.becomeFollower();
      this.leader = from;
      success = prevLogIndex <= this.log.length && this.termAt(prevLogIndex) === prevLogTerm;`,
      ],
      [
        `if (this.role === "leader" && command !== null) this.context.reply(command.id, { ok: true });`,
        "if (command !== null) this.context.reply(command.id, { ok: true });",
      ],
    ],
  },
  from_the_beginning: {
    why:
      "The leader sends its whole log until it knows what a follower has, and applies whole commands.",
    edits: [
      ["this.nextIndex[peer] = this.log.length + 1;", "this.nextIndex[peer] = 1;"],
      [
        "this.context.apply(this.lastApplied, command?.body ?? null);",
        "this.context.apply(this.lastApplied, command);",
      ],
    ],
  },
  map_log: {
    why: "The log is a Map by index, with a placeholder at 0. Its entries have additional fields.",
    edits: [
      [
        `  /** The entry with index 1 is log[0]. */
  private log: Entry[] = [];`,
        `  private log = new Map<number, Entry>([[0, { term: 0, command: null }]]);
  private last = 0;`,
      ],
      [
        "this.log.push({ term: this.term, command });",
        "this.log.set(++this.last, { term: this.term, command });",
      ],
      ["const lastLogIndex = this.log.length;", "const lastLogIndex = this.last;"],
      [
        "const lastTerm = this.termAt(this.log.length);",
        "const lastTerm = this.termAt(this.last);",
      ],
      [
        "(message.lastLogTerm === lastTerm && message.lastLogIndex >= this.log.length);",
        "(message.lastLogTerm === lastTerm && message.lastLogIndex >= this.last);",
      ],
      ["this.nextIndex[peer] = this.log.length + 1;", "this.nextIndex[peer] = this.last + 1;"],
      [
        `    const prevLogIndex = this.nextIndex[peer] - 1;
    this.context.send(peer, {`,
        `    const prevLogIndex = this.nextIndex[peer] - 1;
    const entries = [];
    for (let index = prevLogIndex + 1; index <= this.last; index++) {
      entries.push({ index, ...this.log.get(index)! });
    }
    this.context.send(peer, {`,
      ],
      ["entries: this.log.slice(prevLogIndex),", "entries,"],
      ["matches.push(this.log.length);", "matches.push(this.last);"],
      [
        "success = prevLogIndex <= this.log.length && this.termAt(prevLogIndex) === prevLogTerm;",
        "success = this.log.get(prevLogIndex)?.term === prevLogTerm;",
      ],
      ["} else matchIndex = this.log.length;", "} else matchIndex = this.last;"],
      [
        `      this.log.length = index - 1;
      this.log.push(entry);`,
        `      for (; this.last >= index; this.last--) this.log.delete(this.last);
      this.last = index;
      this.log.set(index, { term: entry.term, command: entry.command });`,
      ],
      [
        "const command = this.log[this.lastApplied - 1].command as Command | null;",
        "const command = this.log.get(this.lastApplied)!.command as Command | null;",
      ],
      ["return this.log[index - 1]?.term ?? 0;", "return this.log.get(index)?.term ?? 0;"],
    ],
  },
  noop_applied: {
    why:
      "A new leader appends an entry without a client's command, and nodes apply it like any other.",
    edits: [
      [
        `    }
    this.sendAppends();`,
        `    }
    this.log.push({ term: this.term, command: null });
    this.sendAppends();`,
      ],
      [
        `      // Null where another leader began its term with an entry for no client.
`,
        "",
      ],
      [
        "this.context.apply(this.lastApplied, command?.body ?? null);",
        "this.context.apply(this.lastApplied, command);",
      ],
    ],
  },
  noop_on_election: {
    why:
      "A new leader appends an entry without a client's command. Nodes skip its index when they apply entries.",
    edits: [
      [
        `    }
    this.sendAppends();`,
        `    }
    this.log.push({ term: this.term, command: null });
    this.sendAppends();`,
      ],
      [
        `      // Null where another leader began its term with an entry for no client.
`,
        "",
      ],
      [
        `      this.context.apply(this.lastApplied, command?.body ?? null);
      if (this.role === "leader" && command !== null) this.context.reply(command.id, { ok: true });`,
        `      if (command === null) continue;
      this.context.apply(this.lastApplied, command.body);
      if (this.role === "leader") this.context.reply(command.id, { ok: true });`,
      ],
    ],
  },
  noop_undefined_and_pairs: {
    why: "The entry of a new leader has no `command` field, and messages have serial numbers.",
    edits: [
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private serial = 0;`,
      ],
      [
        `    }
    this.sendAppends();`,
        `    }
    this.log.push({ term: this.term, command: undefined });
    this.sendAppends();`,
      ],
      [
        "      leaderId: this.context.id,",
        `      leaderId: this.context.id,
      serial: this.serial++,`,
      ],
      [
        `      // Null where another leader began its term with an entry for no client.
      const command = this.log[this.lastApplied - 1].command as Command | null;
      this.context.apply(this.lastApplied, command?.body ?? null);
      if (this.role === "leader" && command !== null) this.context.reply(command.id, { ok: true });`,
        `      const command = this.log[this.lastApplied - 1].command as Command | undefined;
      this.context.apply(this.lastApplied, command?.body);
      if (this.role === "leader" && command) this.context.reply(command.id, { ok: true });`,
      ],
    ],
  },
  one_at_a_time: {
    why: "Heartbeats are empty, entries travel one by one, and nextIndex goes back by one.",
    edits: [
      [
        `else if (this.role === "leader") this.sendAppends();`,
        `else if (this.role === "leader") this.sendAppends(true);`,
      ],
      ["private sendAppends(): void {", "private sendAppends(isHeartbeat = false): void {"],
      [
        "for (const peer of this.context.peers) this.sendAppend(peer);",
        "for (const peer of this.context.peers) this.sendAppend(peer, isHeartbeat);",
      ],
      [
        "private sendAppend(peer: NodeId): void {",
        "private sendAppend(peer: NodeId, isHeartbeat = false): void {",
      ],
      [
        "entries: this.log.slice(prevLogIndex),",
        "entries: isHeartbeat ? [] : this.log.slice(prevLogIndex, prevLogIndex + 1),",
      ],
      [
        "this.nextIndex[from] = Math.max(1, Math.min(this.nextIndex[from] - 1, matchIndex + 1));",
        "this.nextIndex[from] = Math.max(1, this.nextIndex[from] - 1);",
      ],
      [
        "    this.nextIndex[from] = this.matchIndex[from] + 1;",
        `    this.nextIndex[from] = this.matchIndex[from] + 1;
    if (this.nextIndex[from] <= this.log.length) this.sendAppend(from);`,
      ],
    ],
  },
  one_message_an_entry: {
    why:
      "Sends each missing entry in a message of its own, and all of them again after each refusal.",
    edits: [[
      `    this.context.send(peer, {
      type: "AppendEntries",
      term: this.term,
      leaderId: this.context.id,
      prevLogIndex,
      prevLogTerm: this.termAt(prevLogIndex),
      entries: this.log.slice(prevLogIndex),
      leaderCommit: this.commitIndex,
    });`,
      `    // A heartbeat, and after it each missing entry in a message of its own.
    for (let index = prevLogIndex; index <= this.log.length; index++) {
      this.context.send(peer, {
        type: "AppendEntries",
        term: this.term,
        leaderId: this.context.id,
        prevLogIndex: Math.max(prevLogIndex, index - 1),
        prevLogTerm: this.termAt(Math.max(prevLogIndex, index - 1)),
        entries: index === prevLogIndex ? [] : [this.log[index - 1]],
        leaderCommit: this.commitIndex,
      });
    }`,
    ]],
  },
  pipeline_and_forwarding: {
    why: "Followers pass commands on, and the leader streams small batches without waiting.",
    of: "variants/resend_from_the_start",
    edits: [
      [
        `  | { type: "AppendEntriesReply"; term: number; success: boolean; upTo: number };`,
        `  | { type: "AppendEntriesReply"; term: number; success: boolean; upTo: number }
  | { type: "Forward"; term: number; command: Command };`,
      ],
      [
        `const PAGE_SIZE = 64;
`,
        `const BATCH_SIZE = 24;

interface Progress {
  /** The follower has confirmed the log up to here. */
  confirmed: number;
  /** The next message begins after this index. */
  sent: number;
}
`,
      ],
      [
        "  private applied = 0;",
        `  private applied = 0;
  private leader: NodeId | null = null;`,
      ],
      [
        `  private readonly confirmed = new Map<NodeId, number>();
  /** The log holds only bodies. This says who waits for the entry at an index. */
  private readonly waiting = new Map<number, { id: string; term: number }>();`,
        "  private readonly progress = new Map<NodeId, Progress>();",
      ],
      [
        `    if (this.role !== "leader") return this.context.reply(command.id, { ok: false });
    // The next heartbeat takes it along.
    this.log.push({ term: this.term, command: command.body });
    this.waiting.set(this.lastIndex(), { id: command.id, term: this.term });`,
        `    if (this.role === "leader") this.propose(command);
    else if (this.leader === null) this.context.reply(command.id, { ok: false });
    else this.context.send(this.leader, { type: "Forward", term: this.term, command });`,
      ],
      [
        "      this.votedFor = null;",
        `      this.votedFor = null;
      this.leader = null;`,
      ],
      [
        `        if (isCurrent && message.success) this.onConfirmed(from, message.upTo);
        return;`,
        `        if (isCurrent && this.role === "leader") this.onAnswer(from, message.success, message.upTo);
        return;
      case "Forward":
        if (this.role === "leader") this.propose(message.command);
        return;`,
      ],
      [
        "    this.votedFor = this.context.id;",
        `    this.votedFor = this.context.id;
    this.leader = null;`,
      ],
      [
        "    this.confirmed.clear();",
        `    for (const peer of this.context.peers) {
      this.progress.set(peer, { confirmed: 0, sent: this.lastIndex() });
    }
    this.log.push({ term: this.term, command: null });`,
      ],
      [
        `  private replicate(peer: NodeId): void {
    const after = this.confirmed.get(peer) ?? 0;`,
        `  private propose(command: Command): void {
    if (this.log.some((entry) => (entry.command as Command | null)?.id === command.id)) return;
    this.log.push({ term: this.term, command });
    for (const peer of this.context.peers) this.replicate(peer);
  }

  private replicate(peer: NodeId): void {
    const progress = this.progress.get(peer);
    if (progress === undefined) return;
    const entries = this.log.slice(progress.sent, progress.sent + BATCH_SIZE);`,
      ],
      [
        `      prevLogIndex: after,
      prevLogTerm: this.termAt(after),
      entries: this.log.slice(after, after + PAGE_SIZE),`,
        `      prevLogIndex: progress.sent,
      prevLogTerm: this.termAt(progress.sent),
      entries,`,
      ],
      [
        `    });
  }`,
        `    });
    progress.sent += entries.length;
  }`,
      ],
      [
        `  private onConfirmed(peer: NodeId, upTo: number): void {
    if (this.role !== "leader" || upTo <= (this.confirmed.get(peer) ?? 0)) return;
    this.confirmed.set(peer, upTo);
    for (let index = this.lastIndex(); index > this.applied; index--) {
      const holders = [...this.confirmed.values()].filter((mark) => mark >= index).length + 1;
      if (this.isMajority(holders) && this.termAt(index) === this.term) this.applyUpTo(index);`,
        `  private onAnswer(peer: NodeId, success: boolean, upTo: number): void {
    const progress = this.progress.get(peer);
    if (progress === undefined) return;
    if (!success) {
      // The next heartbeat tries again from there.
      progress.sent = Math.min(progress.sent, Math.max(progress.confirmed, upTo));
      return;`,
      ],
      [
        "    if (upTo < this.lastIndex()) this.replicate(peer);",
        `    if (upTo <= progress.confirmed) return;
    progress.confirmed = upTo;
    progress.sent = Math.max(progress.sent, upTo);
    const marks = [...this.progress.values()].map((other) => other.confirmed);
    const ranked = [this.lastIndex(), ...marks].sort((one, other) => other - one);
    const shared = ranked[Math.floor(ranked.length / 2)];
    if (this.termAt(shared) === this.term) this.applyUpTo(shared);
    if (progress.sent < this.lastIndex()) this.replicate(peer);`,
      ],
      [
        "    if (isCurrent) this.follow();",
        `    if (isCurrent) this.follow();
    if (isCurrent) this.leader = from;`,
      ],
      [
        "  private applyUpTo(index: number): void {",
        `  private applyUpTo(index: number): void {
    if (index <= this.applied) return;`,
      ],
      [
        `      const { term, command } = this.log[this.applied++];
      if (command !== null) this.context.apply(this.applied, command);
      const client = this.waiting.get(this.applied);
      if (client !== undefined) this.context.reply(client.id, { ok: client.term === term });
      this.waiting.delete(this.applied);`,
        `      const { term, command } = this.log[this.applied];
      this.context.apply(++this.applied, command);
      if (this.role === "leader" && term === this.term && command !== null) {
        this.context.reply((command as Command).id, { ok: true });
      }`,
      ],
    ],
  },
  pipelined_batches_and_forwarding: {
    why: "The leader streams batches of eight without waiting, and followers pass commands on.",
    of: "variants/binary_search_for_the_match",
    edits: [
      [
        "/** On success, the last entry that agrees. Otherwise, the one that was refused. */",
        "/** On success, the last entry that agrees. Otherwise, the entry to go back to. */",
      ],
      [
        "type Message = RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply;",
        `interface Forward {
  type: "Forward";
  command: Command;
}`,
      ],
      [
        `/** The follower's log agrees up to \`match\`, and did not agree at \`mismatch\`. */
interface Progress {`,
        `type Message = RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply | Forward;

interface Progress {
  next: number;`,
      ],
      [
        `  mismatch: number;
`,
        "",
      ],
      [
        "const HEARTBEAT_MS = 45;",
        `const HEARTBEAT_MS = 60;
const BATCH = 8;`,
      ],
      [
        "  private applied = 0;",
        `  private applied = 0;
  private lastLeader: NodeId | null = null;`,
      ],
      [
        `  /** The clients that wait, by the index of their entry. */
  private waiting = new Map<number, { id: string; term: number }>();`,
        `  /** The ids of the commands that this node answers when it applies them. */
  private waiting = new Set<string>();`,
      ],
      [
        `    if (this.role !== "leader") return this.context.reply(command.id, { ok: false });
    this.log.push({ term: this.term, command: command.body });
    this.waiting.set(this.lastIndex(), { id: command.id, term: this.term });`,
        `    if (this.role === "leader") this.propose(command);
    else if (this.lastLeader === null) this.context.reply(command.id, { ok: false });
    else this.context.send(this.lastLeader, { type: "Forward", command });`,
      ],
      [
        "  onMessage(from: NodeId, message: Message): void {",
        `  onMessage(from: NodeId, message: Message): void {
    if (message.type === "Forward") return this.propose(message.command);`,
      ],
      [
        `this.context.setTimer("election", 250 + this.context.random() * 300);`,
        `this.context.setTimer("election", 200 + this.context.random() * 200);`,
      ],
      [
        "  private lead(): void {",
        `  private lead(): void {
    this.lastLeader = null;`,
      ],
      [
        `      this.followers.set(peer, { match: 0, mismatch: this.lastIndex() + 1 });
    }`,
        `      this.followers.set(peer, { next: this.lastIndex() + 1, match: 0 });
    }
    this.log.push({ term: this.term, command: null });`,
      ],
      [
        "  private heartbeat(): void {",
        `  private propose(command: Command): void {
    if (this.role !== "leader") return;
    if (this.log.some((entry) => (entry.command as Command | null)?.id === command.id)) return;
    this.log.push({ term: this.term, command });
    this.waiting.add(command.id);
    for (const [peer, follower] of this.followers) {
      if (follower.next === this.lastIndex()) this.replicate(peer, follower);
    }
  }

  private heartbeat(): void {`,
      ],
      [
        `  private replicate(peer: NodeId, { match, mismatch }: Progress): void {
    const isSearching = mismatch > match + 1;
    const prevLogIndex = isSearching ? Math.ceil((match + mismatch) / 2) : match;`,
        `  private replicate(peer: NodeId, follower: Progress): void {
    const prevLogIndex = follower.next - 1;
    const entries = this.log.slice(prevLogIndex, prevLogIndex + BATCH);
    follower.next += entries.length;`,
      ],
      ["entries: isSearching ? [] : this.log.slice(match),", "entries,"],
      [
        `    const gap = follower.mismatch - follower.match;
    if (reply.success) follower.match = Math.max(follower.match, reply.index);
    else follower.mismatch = Math.min(follower.mismatch, reply.index);
    this.advanceCommit();
    if (gap > 1 && follower.mismatch - follower.match < gap) this.replicate(peer, follower);`,
        `    if (!reply.success) {
      // The next heartbeat tries again, so a burst of refusals causes no burst of messages.
      follower.next = Math.max(follower.match, Math.min(follower.next - 1, reply.index)) + 1;
    } else if (reply.index > follower.match) {
      follower.match = reply.index;
      follower.next = Math.max(follower.next, reply.index + 1);
      this.advanceCommit();
      if (follower.next <= this.lastIndex()) this.replicate(peer, follower);
    }`,
      ],
      [
        `    const fits = prevLogIndex <= this.lastIndex() && this.termAt(prevLogIndex) === prevLogTerm;
    if (request.term < this.term || !fits) return this.answer(leader, false, prevLogIndex);
    let index = prevLogIndex;
    for (const entry of entries) {
      index += 1;
      if (this.termAt(index) !== entry.term) this.log.splice(index - 1, Infinity, entry);`,
        `    if (request.term < this.term) return this.answer(leader, false, this.lastIndex());
    this.lastLeader = leader;
    if (prevLogIndex > this.lastIndex()) return this.answer(leader, false, this.lastIndex());
    const ownTerm = this.termAt(prevLogIndex);
    if (ownTerm !== prevLogTerm) {
      return this.answer(leader, false, this.log.findIndex((entry) => entry.term === ownTerm));`,
      ],
      [
        `    this.applyUpTo(Math.min(leaderCommit, index));
    this.answer(leader, true, index);`,
        `    const firstNew = entries.findIndex((entry, offset) => {
      return this.termAt(prevLogIndex + offset + 1) !== entry.term;
    });
    if (firstNew >= 0) {
      this.log = [...this.log.slice(0, prevLogIndex + firstNew), ...entries.slice(firstNew)];
    }
    const confirmed = prevLogIndex + entries.length;
    this.applyUpTo(Math.min(leaderCommit, confirmed));
    this.answer(leader, true, confirmed);`,
      ],
      [
        "const entry = this.log[this.applied];",
        "const command = this.log[this.applied].command as Command | null;",
      ],
      [
        `      this.context.apply(this.applied, entry.command);
      const client = this.waiting.get(this.applied);
      this.waiting.delete(this.applied);
      if (client !== undefined) this.context.reply(client.id, { ok: client.term === entry.term });`,
        `      this.context.apply(this.applied, command);
      if (command !== null && this.waiting.delete(command.id)) {
        this.context.reply(command.id, { ok: true });
      }`,
      ],
    ],
  },
  pre_vote: {
    why:
      "Asks in a pre-vote whether it could win, and starts an election only then. Nodes that hear from a leader refuse (Ongaro's dissertation, sections 4.2.3 and 9.6).",
    edits: [
      [
        "export class RaftNode {",
        `interface PreVote {
  type: "PreVote";
  for: number;
  last: number;
  lastTerm: number;
}

interface PreVoteReply {
  type: "PreVoteReply";
  for: number;
  yes: boolean;
  term: number;
}

export class RaftNode {`,
      ],
      [
        "  /** The entry with index 1 is log[0]. */",
        `  private supporters: NodeId[] = [];
  private heardAtMs = -Infinity;
  /** The entry with index 1 is log[0]. */`,
      ],
      [
        `if (name === "election") this.startElection();`,
        `if (name === "election") this.askAround();`,
      ],
      [
        "  onMessage(from: NodeId, message: Message): void {",
        `  onMessage(from: NodeId, message: Message | PreVote | PreVoteReply): void {
    if (message.type === "PreVote") return this.onPreVote(from, message);
    if (message.type === "PreVoteReply") return this.onPreVoteReply(from, message);
    const isLoyal = this.role === "leader" || this.context.now() - this.heardAtMs < ELECTION_MS;
    if (message.type === "RequestVote" && message.term > this.term && isLoyal) return;`,
      ],
      [
        `
  private startElection(): void {`,
        `
  private askAround(): void {
    this.role = "follower";
    this.supporters = [this.context.id];
    this.resetElectionTimer();
    const last = this.log.length;
    for (const peer of this.context.peers) {
      this.context.send(peer, {
        type: "PreVote",
        for: this.term + 1,
        last,
        lastTerm: this.termAt(last),
      });
    }
  }

  private onPreVote(from: NodeId, message: PreVote): void {
    const lastTerm = this.termAt(this.log.length);
    const isUpToDate = message.lastTerm > lastTerm ||
      (message.lastTerm === lastTerm && message.last >= this.log.length);
    const isLoyal = this.role === "leader" || this.context.now() - this.heardAtMs < ELECTION_MS;
    const yes = isUpToDate && !isLoyal && message.for > this.term;
    this.context.send(from, { type: "PreVoteReply", for: message.for, yes, term: this.term });
  }

  private onPreVoteReply(from: NodeId, message: PreVoteReply): void {
    if (message.term > this.term) {
      this.term = message.term;
      this.votedFor = null;
      this.becomeFollower();
    }
    if (this.role !== "follower" || !message.yes || message.for !== this.term + 1) return;
    if (!this.supporters.includes(from)) this.supporters.push(from);
    if (this.supporters.length * 2 > this.context.peers.length + 1) this.startElection();
  }

  private startElection(): void {
    this.supporters = [];`,
      ],
      [
        `      this.becomeFollower();
      success = prevLogIndex <= this.log.length && this.termAt(prevLogIndex) === prevLogTerm;`,
        `      this.becomeFollower();
      this.heardAtMs = this.context.now();
      success = prevLogIndex <= this.log.length && this.termAt(prevLogIndex) === prevLogTerm;`,
      ],
    ],
  },
  sends_ahead: {
    why:
      "Sends the next entries before the last ones are confirmed, and goes back after a refusal.",
    edits: [
      [
        `      leaderCommit: this.commitIndex,
    });
  }`,
        `      leaderCommit: this.commitIndex,
    });
    this.nextIndex[peer] = this.log.length + 1;
  }`,
      ],
      [
        `      this.nextIndex[from] = Math.max(1, Math.min(this.nextIndex[from] - 1, matchIndex + 1));
      this.sendAppend(from);`,
        `      this.nextIndex[from] = Math.max(1, Math.min(this.matchIndex[from] + 1, matchIndex + 1));
      if (message.asked === this.matchIndex[from]) {
        this.nextIndex[from] = Math.max(1, this.matchIndex[from]);
      }`,
      ],
      [
        `    this.nextIndex[from] = this.matchIndex[from] + 1;
`,
        "",
      ],
      [
        `    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });`,
        `    this.context.send(from, {
      type: "AppendEntriesReply",
      term: this.term,
      success,
      matchIndex,
      asked: prevLogIndex,
    });`,
      ],
    ],
  },
  slow_timers: {
    why: "Has the slowest timers that are allowed.",
    edits: [[
      `const HEARTBEAT_MS = 50;
const ELECTION_MS = 150;`,
      `const HEARTBEAT_MS = 100;
const ELECTION_MS = 300;`,
    ]],
  },
  steps_down_without_majority: {
    why:
      "A leader that hears from no majority for a while steps down (Ongaro's dissertation, section 6.2).",
    edits: [
      [
        "  private commitIndex = 0;",
        `  private beats = 0;
  private heard = new Set<NodeId>();
  private commitIndex = 0;`,
      ],
      [
        `    else if (this.role === "leader") this.sendAppends();`,
        `    else if (this.role === "leader") {
      this.beats++;
      if (this.beats % 10 === 0) {
        const isCutOff = this.heard.size * 2 < this.context.peers.length;
        this.heard.clear();
        if (isCutOff) return this.becomeFollower();
      }
      this.sendAppends();
    }`,
      ],
      [
        "    const matchIndex = message.matchIndex as number;",
        `    const matchIndex = message.matchIndex as number;
    this.heard.add(from);`,
      ],
    ],
  },
  stores_later: {
    why: "Handles the leader's messages 5 ms late, all together, and then answers each one.",
    edits: [
      [`} from "./api.ts";`, `} from "@/exercises/raft-replication/api.ts";`],
      [
        `
  onTimer(name: string): void {`,
        `
  /** What leaders have sent, in the order in which it came. It is stored a moment later. */
  private queue: { from: NodeId; message: AppendEntries }[] = [];

  onTimer(name: string): void {
    if (name === "store") {
      const queue = this.queue;
      this.queue = [];
      for (const { from, message } of queue) this.onAppendEntries(from, message);
      return;
    }`,
      ],
      [
        "        return this.onAppendEntries(from, message);",
        `        if (this.queue.length === 0) this.context.setTimer("store", 5);
        this.queue.push({ from, message });
        return;`,
      ],
    ],
  },
  tells_of_commits_at_once: {
    why: "Tells followers about a commit immediately.",
    edits: [[
      "    if (this.termAt(index) === this.term) this.commit(index);",
      `    if (this.termAt(index) !== this.term || index <= this.commitIndex) return;
    this.commit(index);
    this.sendAppends();`,
    ]],
  },
  term_summaries: {
    why:
      "Entries travel only with heartbeats, and a refusal lists where each term of the log ends.",
    of: "variants/pipelined_batches",
    edits: [
      [
        `  /** On success, the last confirmed index. Otherwise, the \`prevLogIndex\` to try next. */
  index: number;
}`,
        `  /** The last confirmed index; 0 in a refusal. */
  index: number;
  /** In a refusal, each term in the follower's log with the index of its last entry. */
  termEnds?: Map<number, number>;
}`,
      ],
      [
        `const HEARTBEAT_MS = 60;
const BATCH_SIZE = 4;`,
        "const HEARTBEAT_MS = 35;",
      ],
      [
        `    this.replaceAfter(this.lastIndex(), [{ term: this.term, command }]);
    this.waiting.set(this.lastIndex(), { id: command.id, term: this.term });
    this.replicateToAll();`,
        `    this.replaceAfter(this.lastIndex(), [{ term: this.term, command: command.body }]);
    this.waiting.set(this.lastIndex(), { id: command.id, term: this.term });`,
      ],
      [
        `    this.replaceAfter(this.lastIndex(), [{ term: this.term, command: null }]);
`,
        "",
      ],
      [
        `    const entries = this.entriesAfter(prevLogIndex).slice(0, BATCH_SIZE);
    progress.cursor += entries.length;`,
        "    const entries = this.entriesAfter(prevLogIndex);",
      ],
      [
        `      progress.cursor = Math.max(progress.matched, Math.min(progress.cursor, reply.index));
      return this.replicate(from, progress);`,
        `      progress.cursor = Math.max(progress.matched, this.commonPrefix(reply.termEnds ?? new Map()));
      return;`,
      ],
      [
        `    if (progress.cursor < this.lastIndex()) this.replicate(from, progress);
`,
        "",
      ],
      [
        "  private advanceCommit(): void {",
        `  /** Returns the last index at which a follower with these terms agrees with this log. */
  private commonPrefix(theirEnds: Map<number, number>): number {
    const shared = [...this.termEnds()].map(([term, end]) =>
      Math.min(end, theirEnds.get(term) ?? 0)
    );
    return Math.max(0, ...shared);
  }

  private advanceCommit(): void {`,
      ],
      [
        "if (request.term < this.term) return { ...reply, success: false, index: this.lastApplied };",
        "if (request.term < this.term) return { ...reply, success: false, index: 0 };",
      ],
      [
        "return { ...reply, success: false, index: this.retryPoint(prevLogIndex) };",
        "return { ...reply, success: false, index: 0, termEnds: this.termEnds() };",
      ],
      [
        `  /** Returns the end of a log that is too short, or the index before the conflicting term. */
  private retryPoint(refused: number): number {
    if (refused > this.lastIndex()) return this.lastIndex();
    let index = refused;
    while (index > this.lastApplied && this.termAt(index) === this.termAt(refused)) index--;
    return index;
  }

`,
        "",
      ],
      [
        "  private setBallot(term: number, votedFor: NodeId | null): void {",
        `  private termEnds(): Map<number, number> {
    return new Map(this.log.map(({ term }, offset) => [term, offset + 1]));
  }

  private setBallot(term: number, votedFor: NodeId | null): void {`,
      ],
    ],
  },
  uses_up_messages: {
    why: "Takes entries out of the message that brought them, one by one.",
    edits: [
      [
        `    entries.forEach((entry, offset) => {
      const index = prevLogIndex + offset + 1;
      if (this.termAt(index) === entry.term) return;`,
        `    const rest = entries as Entry[];
    for (let index = prevLogIndex + 1; rest.length > 0; index++) {
      const entry = rest.shift()!;
      if (this.termAt(index) === entry.term) continue;`,
      ],
      [
        `      this.log.push(entry);
    });
  }`,
        `      this.log.push(entry);
    }
  }`,
      ],
    ],
  },
  expects_no_unasked_reply: {
    why: "Throws on a reply to a kind of request that it has never sent. No real node sends one.",
    edits: [
      [
        "        return this.onVote(from, message);",
        `        if (this.votes.length === 0) throw new Error("This node has never been a candidate");
        return this.onVote(from, message);`,
      ],
      [
        "        return this.onAppended(from, message);",
        `        if (!(from in this.nextIndex)) throw new Error("This node has never been the leader");
        return this.onAppended(from, message);`,
      ],
    ],
  },
} satisfies Variants;
