// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  commit_hint: {
    why: "Saves its commit index, and applies all entries up to there as soon as it restarts.",
    edits: [
      [
        "  log: Entry[];",
        `  log: Entry[];
  commitIndex: number;`,
      ],
      [
        "    this.log = saved.log;",
        `    this.log = saved.log;
    this.commit(Math.min(saved.commitIndex, this.log.length));`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    const { term, votedFor, log, commitIndex } = this;
    this.context.save("state", { term, votedFor, log, commitIndex });`,
      ],
    ],
  },
  cuts_at_once: {
    why: "Deletes conflicting entries as soon as it knows of the conflict, also from its disk.",
    edits: [[
      "      } else matchIndex = this.log.length;",
      `      } else {
        if (prevLogIndex <= this.log.length) {
          this.log.length = prevLogIndex - 1;
          this.persist();
        }
        matchIndex = this.log.length;
      }`,
    ]],
  },
  group_commit: {
    why: "Collects messages for 3 ms, syncs its disk once for all of them, and then answers.",
    edits: [
      [`} from "./api.ts";`, `} from "@/exercises/raft-persistence/api.ts";`],
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private readonly answers = new Map<NodeId, AppendEntriesReply>();`,
      ],
      [
        `    if (name === "election") this.startElection();`,
        `    if (name === "election") this.startElection();
    else if (name === "disk") this.flush();`,
      ],
      [
        "      this.term = message.term;",
        `      // Nothing is said of an older term any more.
      this.answers.clear();
      this.term = message.term;`,
      ],
      [
        "  private startElection(): void {",
        `  private startElection(): void {
    this.answers.clear();`,
      ],
      [
        `    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });`,
        `    const answer: AppendEntriesReply = {
      type: "AppendEntriesReply",
      term: this.term,
      success,
      matchIndex,
    };
    if (!success) return this.context.send(from, answer);
    const last = this.answers.get(from)?.matchIndex as number | undefined;
    if (last === undefined || last < matchIndex) this.answers.set(from, answer);
    this.context.setTimer("disk", 3);`,
      ],
      [
        `
  /** An old message may say less than is known by now: nothing is cut off that does not differ. */`,
        `
  /** One sync for all that came in the last 3 ms; only then is it acknowledged. */
  private flush(): void {
    this.context.sync();
    for (const [leader, answer] of this.answers) this.context.send(leader, answer);
    this.answers.clear();
  }

  /** An old message may say less than is known by now: nothing is cut off that does not differ. */`,
      ],
      [
        "    if (hasChanged) this.persist();",
        `    if (hasChanged) {
      this.context.write("state", { term: this.term, votedFor: this.votedFor, log: this.log });
    }`,
      ],
    ],
  },
  journal_of_changes: {
    why: "The disk is an append-only journal of votes, entries and commits that a restart replays.",
    of: "variants/key_per_entry",
    edits: [
      [
        "/** On success, the last confirmed index. Otherwise, the follower's last applied index. */",
        "/** On success, the last confirmed index. Otherwise, the `prevLogIndex` to try next. */",
      ],
      [
        `  write(key: string, value: unknown): void;
  sync(): void;`,
        "  save(key: string, value: unknown): void;",
      ],
      [
        `interface Ballot {
  readonly term: number;
  readonly votedFor: NodeId | null;
}`,
        `type Change =
  | { kind: "ballot"; term: number; votedFor: NodeId | null }
  | { kind: "entries"; after: number; entries: readonly Entry[] }
  | { kind: "commit"; index: number };`,
      ],
      [
        "const HEARTBEAT_MS = 60;",
        `const HEARTBEAT_MS = 60;
const BATCH_SIZE = 4;`,
      ],
      [
        `  /** Whether the disk's cache may hold writes that are not durable. */
  private needsSync = true;`,
        "  private journalLength = 0;",
      ],
      [
        `    const ballot = this.context.load("ballot") as Ballot | undefined;
    this.term = ballot?.term ?? 0;
    this.votedFor = ballot?.votedFor ?? null;
    const length = (this.context.load("length") as number | undefined) ?? 0;
    for (let index = 1; index <= length; index++) {
      this.log.push(this.context.load(\`entry:\${index}\`) as Entry);
    }`,
        "    this.replayJournal();",
      ],
      [
        "return this.send(from, this.answerAppend(message));",
        "return this.context.send(from, this.answerAppend(message));",
      ],
      ["      this.send(peer, {", "      this.context.send(peer, {"],
      [
        `this.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
        `this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
      ],
      [
        `    const entries = this.entriesAfter(prevLogIndex);
    this.send(peer, {`,
        `    const entries = this.entriesAfter(prevLogIndex).slice(0, BATCH_SIZE);
    progress.cursor += entries.length;
    this.context.send(peer, {`,
      ],
      [
        "progress.cursor = Math.max(progress.matched, reply.index);",
        "progress.cursor = Math.max(progress.matched, Math.min(progress.cursor, reply.index));",
      ],
      [
        `    progress.cursor = Math.max(progress.cursor, progress.matched);
    this.advanceCommit();
  }`,
        `    progress.cursor = Math.max(progress.cursor, progress.matched);
    this.advanceCommit();
    if (progress.cursor < this.lastIndex()) this.replicate(from, progress);
  }`,
      ],
      [
        "if (this.termAt(index) === this.term) this.applyUpTo(index);",
        "if (this.termAt(index) === this.term) this.commit(index);",
      ],
      [
        "      return { ...reply, success: false, index: this.lastApplied };",
        "      return { ...reply, success: false, index: this.retryPoint(prevLogIndex) };",
      ],
      [
        "this.applyUpTo(Math.min(leaderCommit, confirmed));",
        "this.commit(Math.min(leaderCommit, confirmed));",
      ],
      [
        "  // ---- The log and the state machine ----",
        `  /** Returns the end of a log that is too short, or the index before the conflicting term. */
  private retryPoint(refused: number): number {
    if (refused > this.lastIndex()) return this.lastIndex();
    let index = refused;
    while (index > this.lastApplied && this.termAt(index) === this.termAt(refused)) index--;
    return index;
  }

  // ---- The log and the state machine ----`,
      ],
      [
        `    if (index <= this.lastApplied) return;
    this.flush();`,
        "    if (index <= this.lastApplied) return;",
      ],
      [
        `    this.term = term;
    this.votedFor = votedFor;
    this.write("ballot", { term, votedFor });`,
        `    this.record({ kind: "ballot", term, votedFor });`,
      ],
      [
        `    if (index < this.log.length) this.write("length", index);
    this.log = [...this.log.slice(0, index), ...entries];
    entries.forEach((entry, offset) => this.write(\`entry:\${index + offset + 1}\`, entry));
    this.write("length", this.log.length);`,
        `    this.record({ kind: "entries", after: index, entries });`,
      ],
      [
        `  private write(key: string, value: unknown): void {
    this.context.write(key, value);
    this.needsSync = true;`,
        `  private record(change: Change): void {
    this.context.save(\`change:\${this.journalLength++}\`, change);
    this.perform(change);`,
      ],
      [
        `  private flush(): void {
    if (this.needsSync) this.context.sync();
    this.needsSync = false;`,
        `  private perform(change: Change): void {
    if (change.kind === "ballot") {
      this.term = change.term;
      this.votedFor = change.votedFor;
    } else if (change.kind === "entries") {
      this.log = [...this.log.slice(0, change.after), ...change.entries];
    } else {
      this.applyUpTo(change.index);
    }`,
      ],
      [
        `  private send(to: NodeId, message: Message): void {
    this.flush();
    this.context.send(to, message);
  }
}`,
        `  private replayJournal(): void {
    for (let position = 0;; position++) {
      const change = this.context.load(\`change:\${position}\`) as Change | undefined;
      if (change === undefined) return;
      this.perform(change);
      this.journalLength = position + 1;
    }
  }

  private commit(index: number): void {
    if (index > this.lastApplied) this.record({ kind: "commit", index });
  }
}`,
      ],
    ],
  },
  journal_synced_before_sends: {
    why:
      "The disk is a journal of changes, synced only before a send and replayed after a restart.",
    of: "variants/chain_with_a_head",
    edits: [
      [
        `  save(key: string, value: unknown): void;
  write(key: string, value: unknown): void;`,
        `  write(key: string, value: unknown): void;
  sync(): void;`,
      ],
      ["const PAGE_SIZE = 64;", "const BATCH_SIZE = 50;"],
      [
        `interface Ballot {
  term: number;
  votedFor: NodeId | null;
}`,
        `type Change =
  | { kind: "ballot"; term: number; votedFor: NodeId | null }
  | { kind: "entries"; after: number; entries: Entry[] };`,
      ],
      [
        `interface Link {
  command: unknown;
  previousTerm: number;`,
        `interface Progress {
  /** The follower has confirmed the log up to here. */
  confirmed: number;
  /** The next message begins after this index. */
  sent: number;`,
      ],
      [
        "  private readonly confirmed = new Map<NodeId, number>();",
        `  private readonly progress = new Map<NodeId, Progress>();
  private journalLength = 0;
  private isDirty = false;`,
      ],
      [
        `    const ballot = this.context.load("ballot") as Ballot | undefined;
    this.term = ballot?.term ?? 0;
    this.votedFor = ballot?.votedFor ?? null;
    this.loadChain();
    this.applyUpTo((this.context.load("committed") as number | undefined) ?? 0);`,
        `    this.replayJournal();
    this.context.sync();`,
      ],
      [
        `    // The next heartbeat takes it along.
    this.replaceTail(this.lastIndex(), [{ term: this.term, command }]);`,
        `    this.replaceTail(this.lastIndex(), [{ term: this.term, command }]);
    for (const peer of this.context.peers) this.replicate(peer);`,
      ],
      [
        "if (isCurrent && message.success) this.onConfirmed(from, message.upTo);",
        `if (isCurrent && this.role === "leader") this.onAnswer(from, message.success, message.upTo);`,
      ],
      ["      this.context.send(peer, {", "      this.send(peer, {"],
      [
        `this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
        `this.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
      ],
      [
        "    this.confirmed.clear();",
        `    for (const peer of this.context.peers) {
      this.progress.set(peer, { confirmed: 0, sent: this.lastIndex() });
    }`,
      ],
      [
        `  /** Begins at index 1 in each term, so a follower never has to refuse. */
`,
        "",
      ],
      [
        `    const after = this.confirmed.get(peer) ?? 0;
    this.context.send(peer, {`,
        `    const progress = this.progress.get(peer);
    if (progress === undefined) return;
    const entries = this.log.slice(progress.sent, progress.sent + BATCH_SIZE);
    this.send(peer, {`,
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
        `this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, upTo });`,
        `this.send(from, { type: "AppendEntriesReply", term: this.term, success, upTo });`,
      ],
      ["// ---- The disk ----", "// ---- The journal ----"],
      [
        `  private storeBallot(): void {
    this.context.save("ballot", { term: this.term, votedFor: this.votedFor });`,
        `  private replayJournal(): void {
    for (;;) {
      const change = this.context.load(\`journal:\${this.journalLength}\`) as Change | undefined;
      if (change === undefined) return;
      this.journalLength++;
      if (change.kind === "entries") {
        this.log.splice(change.after, Infinity, ...change.entries);
      } else {
        this.term = change.term;
        this.votedFor = change.votedFor;
      }
    }
  }

  private storeBallot(): void {
    this.record({ kind: "ballot", term: this.term, votedFor: this.votedFor });`,
      ],
      [
        `    this.log.length = after;
    for (const entry of entries) {
      const link: Link = { command: entry.command, previousTerm: this.termAt(this.lastIndex()) };
      this.log.push(entry);
      this.context.write(\`link:\${this.lastIndex()}:\${entry.term}\`, link);
    }
    const head = [this.lastIndex(), this.termAt(this.lastIndex())];
    this.context.save("head", head);`,
        `    this.log.splice(after, Infinity, ...entries);
    this.record({ kind: "entries", after, entries });`,
      ],
      [
        `  private loadChain(): void {
    let [index, term] = (this.context.load("head") as [number, number] | undefined) ?? [0, 0];
    for (; index > 0; index--) {
      const link = this.context.load(\`link:\${index}:\${term}\`) as Link;
      this.log.push({ term, command: link.command });
      term = link.previousTerm;
    }
    this.log.reverse();`,
        `  private record(change: Change): void {
    this.context.write(\`journal:\${this.journalLength++}\`, change);
    this.isDirty = true;`,
      ],
      [
        "  // ---- The log ----",
        `  private send(to: NodeId, message: Message): void {
    this.flush();
    this.context.send(to, message);
  }

  private flush(): void {
    if (this.isDirty) this.context.sync();
    this.isDirty = false;
  }

  // ---- The log ----`,
      ],
      [
        "    if (index <= this.applied) return;",
        `    if (index <= this.applied) return;
    this.flush();`,
      ],
      [
        `    // Only a hint: if it gets lost, the leader says it again.
    this.context.write("committed", this.applied);
`,
        "",
      ],
    ],
  },
  many_keys: {
    why:
      "Saves each entry under its own key. Saves the length of the log last, or first when it deletes entries.",
    edits: [
      [
        `/** What a node must know after a crash. All else it can find out again. */
interface Saved {
  term: number;
  votedFor: NodeId | null;
  log: Entry[];
}

`,
        "",
      ],
      [
        "  private commitIndex = 0;",
        `  private saved: Entry[] = [];
  private savedLength = 0;
  private commitIndex = 0;`,
      ],
      [
        `    const saved = context.load("state") as Saved | undefined;
    if (saved === undefined) return;
    this.term = saved.term;
    this.votedFor = saved.votedFor;
    this.log = saved.log;`,
        `    const [term, votedFor] = (context.load("vote") ?? [0, null]) as [number, NodeId | null];
    this.term = term;
    this.votedFor = votedFor;
    this.savedLength = (context.load("length") ?? 0) as number;
    for (let index = 1; index <= this.savedLength; index++) {
      this.log.push(context.load(\`entry \${index}\`) as Entry);
    }
    this.saved = [...this.log];`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    this.context.save("vote", [this.term, this.votedFor]);
    let same = 0;
    while (same < this.log.length && this.saved[same]?.term === this.log[same].term) same++;
    if (same < this.savedLength) this.context.save("length", same);
    for (let index = same + 1; index <= this.log.length; index++) {
      this.context.save(\`entry \${index}\`, this.log[index - 1]);
    }
    if (same < this.log.length) this.context.save("length", this.log.length);
    this.savedLength = this.log.length;
    this.saved = [...this.log];`,
      ],
    ],
  },
  new_life_new_term: {
    why: "Begins a new term at each restart, and saves it before it does anything else.",
    edits: [[
      `    this.term = saved.term;
    this.votedFor = saved.votedFor;
    this.log = saved.log;
  }`,
      `    this.log = saved.log;
    this.term = saved.term + 1;
    this.persist();
  }`,
    ]],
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
    this.persist();
    this.sendAppends();`,
      ],
      [
        "      const command = this.log[this.lastApplied - 1].command as Command;",
        `      const command = this.log[this.lastApplied - 1].command as Command | null;
      if (command === null) continue;`,
      ],
    ],
  },
  queued_replies: {
    why: "Queues its replies for 49 ms, and sends them early if the term changes.",
    edits: [
      ["const ELECTION_MS = 150;", "const ELECTION_MS = 250;"],
      [
        "  private lastApplied = 0;",
        `  private lastApplied = 0;
  private flushed = 0;
  private syncDue = false;
  private outbox: [NodeId, Message][] = [];`,
      ],
      [
        "  onTimer(name: string): void {",
        `  onTimer(name: string): void {
    if (name === "sync") {
      this.syncDue = false;
      this.flush();
      if (this.role === "leader") this.advanceCommit();
      return;
    }
    if (name === "flush") return this.flush();`,
      ],
      [
        `    this.log.push({ term: this.term, command });
    this.persist();`,
        `    this.log.push({ term: this.term, command });
    this.persist();
    if (!this.syncDue) this.context.setTimer("sync", 45);
    this.syncDue = true;`,
      ],
      [
        "    if (message.term > this.term) {",
        `    if (message.term > this.term) {
      this.flush();`,
      ],
      [
        "  private startElection(): void {",
        `  private startElection(): void {
    this.flush();`,
      ],
      [
        `    this.votes = [this.context.id];
    this.persist();`,
        `    this.votes = [this.context.id];
    this.persist();
    this.context.sync();`,
      ],
      [
        `    this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
        `    this.queue(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
      ],
      ["    matches.push(this.log.length);", "    matches.push(this.flushed);"],
      [
        `    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });`,
        `    this.queue(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });`,
      ],
      [
        "      this.log.length = index - 1;",
        `      this.log.length = index - 1;
      this.flushed = Math.min(this.flushed, index - 1);`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    this.context.write("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
      ],
      [
        `      if (this.role === "leader") this.context.reply(command.id, { ok: true });
    }`,
        `      if (this.role === "leader") this.context.reply(command.id, { ok: true });
    }
  }

  private queue(to: NodeId, message: Message): void {
    if (this.outbox.length === 0) this.context.setTimer("flush", 49);
    this.outbox.push([to, message]);
  }

  private flush(): void {
    this.context.sync();
    this.flushed = this.log.length;
    for (const [to, message] of this.outbox.splice(0)) this.context.send(to, message);`,
      ],
    ],
  },
  restores_commit_index: {
    why: "Restores its commit index, and applies the entries again at the next commit.",
    edits: [
      [
        "    this.log = saved.log;",
        `    this.log = saved.log;
    this.commitIndex = (saved as unknown as { commitIndex: number }).commitIndex;`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    const { term, votedFor, log, commitIndex } = this;
    this.context.save("state", { term, votedFor, log, commitIndex });`,
      ],
    ],
  },
  restores_next_index: {
    why: "Restores its `nextIndex` for each follower, and uses it when it leads again.",
    edits: [
      [
        "    this.log = saved.log;",
        `    this.log = saved.log;
    this.nextIndex = (saved as unknown as { nextIndex: Record<NodeId, number> }).nextIndex;`,
      ],
      [
        "this.nextIndex[peer] = this.log.length + 1;",
        "this.nextIndex[peer] = Math.min(this.nextIndex[peer] ?? Infinity, this.log.length + 1);",
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    const { term, votedFor, log, nextIndex } = this;
    this.context.save("state", { term, votedFor, log, nextIndex });`,
      ],
    ],
  },
  saves_as_text: {
    why: "Saves its whole state as one text after every message, even if nothing has changed.",
    edits: [
      [
        `const saved = context.load("state") as Saved | undefined;`,
        `const saved = context.load("all") as string | undefined;`,
      ],
      [
        `    this.term = saved.term;
    this.votedFor = saved.votedFor;
    this.log = saved.log;`,
        `    const { term, votedFor, log } = JSON.parse(saved) as Saved;
    this.term = term;
    this.votedFor = votedFor;
    this.log = log;`,
      ],
      [
        `    }
    this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
        `    }
    this.persist();
    this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
      ],
      [
        `    }
    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });`,
        `    }
    this.persist();
    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    const { term, votedFor, log, nextIndex, matchIndex } = this;
    this.context.save("all", JSON.stringify({ term, votedFor, log, nextIndex, matchIndex }));`,
      ],
    ],
  },
  slots_and_saved_commit_index: {
    why:
      "Each entry has its own key, and a restarted node applies at once what it knew as committed.",
    of: "variants/journal_of_changes_too",
    edits: [
      [
        `type Change =
  | { kind: "ballot"; term: number; votedFor: NodeId | null }
  | { kind: "entries"; after: number; entries: readonly Entry[] };`,
        `interface Ballot {
  term: number;
  votedFor: NodeId | null;
}`,
      ],
      ["const HEARTBEAT_MS = 50;", "const HEARTBEAT_MS = 80;"],
      [
        `  private journalLength = 0;
`,
        "",
      ],
      [
        `    // The last change may have reached only the disk's cache.
    this.context.sync();
    for (;;) {
      const change = this.context.load(\`change \${this.journalLength}\`) as Change | undefined;
      if (change === undefined) break;
      this.replay(change);
      this.journalLength += 1;
    }`,
        `    const ballot = this.context.load("ballot") as Ballot | undefined;
    this.term = ballot?.term ?? 0;
    this.votedFor = ballot?.votedFor ?? null;
    const length = this.loadNumber("length");
    for (let slot = 0; slot < length; slot++) {
      this.log.push(this.context.load(\`slot \${slot}\`) as Entry);
    }
    this.applyUpTo(Math.min(this.loadNumber("committed"), length));`,
      ],
      [
        "    this.waiting.add(command.id);",
        `    this.waiting.add(command.id);
    for (const [peer, follower] of this.followers) {
      if (follower.next === this.lastIndex()) this.replicate(peer, follower);
    }`,
      ],
      [
        `      this.recordBallot();
    }`,
        `      this.saveBallot();
    }`,
      ],
      [
        `    this.recordBallot();
    this.votes.clear();`,
        `    this.saveBallot();
    this.votes.clear();`,
      ],
      [
        `      this.recordBallot();
      this.resetElectionTimer();`,
        `      this.saveBallot();
      this.resetElectionTimer();`,
      ],
      [
        `this.context.setTimer("election", 200 + this.context.random() * 200);`,
        `this.context.setTimer("election", 240 + this.context.random() * 240);`,
      ],
      [
        `    this.replaceAfter(this.lastIndex(), [{ term: this.term, command: null }]);
`,
        "",
      ],
      ["// ---- The journal ----", "// ---- The disk ----"],
      [
        `  private recordBallot(): void {
    this.record({ kind: "ballot", term: this.term, votedFor: this.votedFor });`,
        `  private saveBallot(): void {
    this.context.save("ballot", { term: this.term, votedFor: this.votedFor });`,
      ],
      [
        `
  private replaceAfter(after: number, entries: readonly Entry[]): void {
    this.record({ kind: "entries", after, entries });
    this.log = [...this.log.slice(0, after), ...entries];`,
        `
  /** Slots count only up to the saved length. */
  private replaceAfter(after: number, entries: readonly Entry[]): void {
    if (after < this.log.length) this.context.save("length", after);
    this.log.length = after;
    for (const entry of entries) {
      this.context.write(\`slot \${this.log.length}\`, entry);
      this.log.push(entry);
    }
    this.context.save("length", this.log.length);`,
      ],
      [
        `  private record(change: Change): void {
    this.context.write(\`change \${this.journalLength}\`, change);
    this.context.sync();
    this.journalLength += 1;`,
        `  /** Losing this value does no harm: the leader tells it again. */
  private noteCommitted(index: number): void {
    if (index > this.loadNumber("committed")) this.context.write("committed", index);`,
      ],
      [
        `  private replay(change: Change): void {
    if (change.kind === "ballot") {
      this.term = change.term;
      this.votedFor = change.votedFor;
    } else {
      this.log.splice(change.after, Infinity, ...change.entries);
    }`,
        `  private loadNumber(key: string): number {
    return (this.context.load(key) as number | undefined) ?? 0;`,
      ],
      [
        `      }
    }
  }`,
        `      }
    }
    this.noteCommitted(this.applied);
  }`,
      ],
    ],
  },
  syncs_before_sending: {
    why: "Writes without syncing, and syncs once before it sends the first message of a handler.",
    edits: [
      [
        `/** What a node must know after a crash. All else it can find out again. */
interface Saved {
  term: number;
  votedFor: NodeId | null;
  log: Entry[];
}

`,
        "",
      ],
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  /** After a crash, the cache may still hold writes that were never synced. */
  private isDirty = true;`,
      ],
      [
        `    const saved = context.load("state") as Saved | undefined;
    if (saved === undefined) return;
    this.term = saved.term;
    this.votedFor = saved.votedFor;
    this.log = saved.log;`,
        `    this.term = (context.load("term") ?? 0) as number;
    this.votedFor = (context.load("votedFor") ?? null) as NodeId | null;
    this.log = (context.load("log") ?? []) as Entry[];`,
      ],
      ["      this.context.send(peer, {", "      this.send(peer, {"],
      [
        `this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
        `this.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
      ],
      [
        `    this.context.send(peer, {
      type: "AppendEntries",`,
        `    this.send(peer, {
      type: "AppendEntries",`,
      ],
      [
        `this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });`,
        `this.send(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    this.context.write("term", this.term);
    this.context.write("votedFor", this.votedFor);
    this.context.write("log", this.log);
    this.isDirty = true;`,
      ],
      [
        "  private commit(index: number): void {",
        `  private send(to: NodeId, message: unknown): void {
    if (this.isDirty) this.context.sync();
    this.isDirty = false;
    this.context.send(to, message);
  }

  private commit(index: number): void {`,
      ],
    ],
  },
  two_blobs_in_turn: {
    why: "Saves its state under two keys in turn, with a number, and restores the newer one.",
    edits: [
      [
        "  log: Entry[];",
        `  log: Entry[];
  version: number;`,
      ],
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private version = 0;`,
      ],
      [
        `    const saved = context.load("state") as Saved | undefined;`,
        `    const places = [context.load("even"), context.load("odd")] as (Saved | undefined)[];
    const saved = places.sort((one, other) => (other?.version ?? 0) - (one?.version ?? 0))[0];`,
      ],
      [
        "    this.log = saved.log;",
        `    this.log = saved.log;
    this.version = saved.version;`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    this.version++;
    const { version, term, votedFor, log } = this;
    this.context.save(version % 2 === 0 ? "even" : "odd", { version, term, votedFor, log });`,
      ],
    ],
  },
  vote_keyed_by_term: {
    why: "Saves each vote under its own key, which contains the term.",
    edits: [
      [
        `/** What a node must know after a crash. All else it can find out again. */
interface Saved {
  term: number;
  votedFor: NodeId | null;
  log: Entry[];
}

`,
        "",
      ],
      [
        `    const saved = context.load("state") as Saved | undefined;
    if (saved === undefined) return;
    this.term = saved.term;
    this.votedFor = saved.votedFor;
    this.log = saved.log;`,
        `    // After a crash, the cache may still hold writes that were never synced.
    context.sync();
    this.term = (context.load("term") ?? 0) as number;
    this.votedFor = (context.load(\`vote in \${this.term}\`) ?? null) as NodeId | null;
    this.log = (context.load("log") ?? []) as Entry[];`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    if (this.votedFor !== null) this.context.write(\`vote in \${this.term}\`, this.votedFor);
    this.context.write("log", this.log);
    this.context.save("term", this.term);`,
      ],
    ],
  },
  wakes_up_as_leader: {
    why: "A leader that restarts still leads its term.",
    edits: [
      [
        "  log: Entry[];",
        `  log: Entry[];
  isLeader: boolean;`,
      ],
      [
        `    this.log = saved.log;
  }`,
        `    this.log = saved.log;
    if (!saved.isLeader) return;
    this.role = "leader";
    for (const peer of context.peers) {
      this.nextIndex[peer] = this.log.length + 1;
      this.matchIndex[peer] = 0;
    }
  }`,
      ],
      [
        `  onStart(): void {
    this.resetElectionTimer();`,
        `  onStart(): void {
    if (this.role === "leader") this.sendAppends();
    else this.resetElectionTimer();`,
      ],
      [
        `      this.votedFor = null;
      this.persist();
      this.becomeFollower();`,
        `      this.votedFor = null;
      this.becomeFollower();
      this.persist();`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    const { term, votedFor, log, role } = this;
    this.context.save("state", { term, votedFor, log, isLeader: role === "leader" });`,
      ],
    ],
  },
  write_ahead_log: {
    why: "Saves numbered changes, and replays them in order after a restart.",
    edits: [
      [
        `/** What a node must know after a crash. All else it can find out again. */
interface Saved {
  term: number;
  votedFor: NodeId | null;
  log: Entry[];
}`,
        `type Change =
  | { kind: "vote"; term: number; votedFor: NodeId | null }
  | { kind: "log"; from: number; entries: Entry[] };`,
      ],
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private changes = 0;
  private saved: Entry[] = [];
  private savedVote = "0,";`,
      ],
      [
        `    const saved = context.load("state") as Saved | undefined;
    if (saved === undefined) return;
    this.term = saved.term;
    this.votedFor = saved.votedFor;
    this.log = saved.log;`,
        `    for (;;) {
      const change = context.load(\`change \${this.changes}\`) as Change | undefined;
      if (change === undefined) break;
      this.changes++;
      if (change.kind === "vote") {
        this.term = change.term;
        this.votedFor = change.votedFor;
      } else this.log.splice(change.from, Infinity, ...change.entries);
    }
    this.saved = [...this.log];
    this.savedVote = [this.term, this.votedFor].join();`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    const vote = [this.term, this.votedFor].join();
    if (vote !== this.savedVote) {
      this.note({ kind: "vote", term: this.term, votedFor: this.votedFor });
    }
    this.savedVote = vote;
    let from = 0;
    while (from < this.log.length && this.saved[from]?.term === this.log[from].term) from++;
    if (from < this.log.length || from < this.saved.length) {
      this.note({ kind: "log", from, entries: this.log.slice(from) });
    }
    this.saved = [...this.log];`,
      ],
      [
        "  private commit(index: number): void {",
        `  private note(change: Change): void {
    this.context.save(\`change \${this.changes++}\`, change);
  }

  private commit(index: number): void {`,
      ],
    ],
  },
} satisfies Variants;
