// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  answers_later: {
    why: "Answers an InstallSnapshot after ten milliseconds, as if it had to write a large file.",
    edits: [
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private installed = { leader: "", index: 0, term: 0 };`,
      ],
      [
        `    if (name === "election") this.startElection();`,
        `    if (name === "installed") {
      const { leader, index: matchIndex, term } = this.installed;
      this.context.send(leader, { type: "InstallSnapshotReply", term, matchIndex });
    } else if (name === "election") this.startElection();`,
      ],
      [
        `    this.context.send(from, { type: "InstallSnapshotReply", term: this.term, matchIndex });`,
        `    this.installed = { leader: from, index: matchIndex, term: this.term };
    this.context.setTimer("installed", 10);`,
      ],
    ],
  },
  compacts_by_timer: {
    why: "Looks at its log every 200 ms, and takes a snapshot if the log is too long.",
    edits: [
      [
        "  onStart(): void {",
        `  onStart(): void {
    this.context.setTimer("compact", 200);`,
      ],
      [
        `    if (name === "election") this.startElection();`,
        `    if (name === "compact") {
      if (this.lastApplied - this.snapshot.index > APPLIED_MAX) this.compact();
      this.context.setTimer("compact", 200);
    } else if (name === "election") this.startElection();`,
      ],
      [
        `    if (this.lastApplied - this.snapshot.index > APPLIED_MAX) this.compact();
`,
        "",
      ],
    ],
  },
  entries_in_a_map: {
    why: "The log is a Map from index to entry, so nothing has to be converted.",
    edits: [
      ["readonly log: Entry[];", "readonly log: Map<number, Entry>;"],
      ["private log: Entry[] = [];", "private log = new Map<number, Entry>();"],
      [
        "this.log.push({ term: this.term, command });",
        "this.log.set(this.lastIndex() + 1, { term: this.term, command });",
      ],
      [
        "        this.log = this.termAt(index) === term ? this.entriesAfter(index) : [];",
        `        const isSame = this.termAt(index) === term;
        for (const key of [...this.log.keys()]) {
          if (key <= index || !isSame) this.log.delete(key);
        }`,
      ],
      [
        "return this.snapshot.index + this.log.length;",
        "return this.snapshot.index + this.log.size;",
      ],
      [
        "return this.log[index - this.snapshot.index - 1]?.term ?? 0;",
        "return this.log.get(index)?.term ?? 0;",
      ],
      [
        "    return this.log.slice(index - this.snapshot.index);",
        `    const entries: Entry[] = [];
    for (let next = index + 1; this.log.has(next); next++) entries.push(this.log.get(next)!);
    return entries;`,
      ],
      [
        `      this.log.length = index - this.snapshot.index - 1;
      this.log.push(entry);`,
        `      for (let last = this.lastIndex(); last >= index; last--) this.log.delete(last);
      this.log.set(index, entry);`,
      ],
      [
        "this.log = this.entriesAfter(index);",
        "for (let old = this.snapshot.index + 1; old <= index; old++) this.log.delete(old);",
      ],
    ],
  },
  first_entry_is_a_placeholder: {
    why: "log[0] stands for the last entry that the snapshot includes.",
    edits: [
      [
        `  /** The entries after the snapshot. */
  private log: Entry[] = [];`,
        "  private log: Entry[] = [{ term: 0, command: null }];",
      ],
      [
        "        this.log = this.termAt(index) === term ? this.entriesAfter(index) : [];",
        `        const rest = this.termAt(index) === term ? this.entriesAfter(index) : [];
        this.log = [{ term, command: null }, ...rest];`,
      ],
      [
        "return this.snapshot.index + this.log.length;",
        "return this.snapshot.index + this.log.length - 1;",
      ],
      [
        `    if (index === this.snapshot.index) return this.snapshot.term;
    return this.log[index - this.snapshot.index - 1]?.term ?? 0;`,
        "    return this.log[index - this.snapshot.index]?.term ?? 0;",
      ],
      [
        "return this.log.slice(index - this.snapshot.index);",
        "return this.log.slice(index - this.snapshot.index + 1);",
      ],
      [
        "this.log.length = index - this.snapshot.index - 1;",
        "this.log.length = index - this.snapshot.index;",
      ],
      [
        "this.log = this.entriesAfter(index);",
        "this.log = [{ term: snapshot.term, command: null }, ...this.entriesAfter(index)];",
      ],
    ],
  },
  first_entry_is_the_last_one_included: {
    why: "log[0] is the last entry that the snapshot includes, with its command.",
    edits: [
      [
        `  /** The entries after the snapshot. */
  private log: Entry[] = [];`,
        "  private log: Entry[] = [{ term: 0, command: null }];",
      ],
      [
        "        this.log = this.termAt(index) === term ? this.entriesAfter(index) : [];",
        `        const rest = this.termAt(index) === term ? this.entriesAfter(index) : [];
        this.log = [{ term, command: null }, ...rest];`,
      ],
      [
        "return this.snapshot.index + this.log.length;",
        "return this.snapshot.index + this.log.length - 1;",
      ],
      [
        `    if (index === this.snapshot.index) return this.snapshot.term;
    return this.log[index - this.snapshot.index - 1]?.term ?? 0;`,
        "    return this.log[index - this.snapshot.index]?.term ?? 0;",
      ],
      [
        "return this.log.slice(index - this.snapshot.index);",
        "return this.log.slice(index - this.snapshot.index + 1);",
      ],
      [
        "this.log.length = index - this.snapshot.index - 1;",
        "this.log.length = index - this.snapshot.index;",
      ],
      ["this.log = this.entriesAfter(index);", "this.log = this.entriesAfter(index - 1);"],
    ],
  },
  keeps_nothing: {
    why: "Takes a snapshot after every entry, so its log is nearly always empty.",
    edits: [["const APPLIED_MAX = 3;", "const APPLIED_MAX = 0;"]],
  },
  keeps_some_applied_entries: {
    why: `Keeps the last two applied entries for followers that are a little behind. The snapshot
has the state after a later entry than the log begins with.`,
    edits: [
      [
        "const APPLIED_MAX = 3;",
        `const APPLIED_MAX = 3;
const KEPT = 2;`,
      ],
      [
        "  readonly snapshot: Snapshot;",
        `  readonly snapshot: Snapshot;
  readonly before: { index: number; term: number };`,
      ],
      [
        "  /** The entries after the snapshot. */",
        `  /** Index and term of the entry before the first one in the log. */
  private before = { index: 0, term: 0 };`,
      ],
      [
        "    this.snapshot = saved.snapshot;",
        `    this.snapshot = saved.snapshot;
    this.before = saved.before;`,
      ],
      [
        "if (prevLogIndex < this.snapshot.index) return this.sendSnapshot(peer);",
        "if (prevLogIndex < this.before.index) return this.sendSnapshot(peer);",
      ],
      [
        "success = prevLogIndex < this.snapshot.index ||",
        "success = prevLogIndex < this.before.index ||",
      ],
      [
        "        this.snapshot = { index, term, state };",
        `        this.snapshot = { index, term, state };
        this.before = { index, term };`,
      ],
      [
        "return this.snapshot.index + this.log.length;",
        "return this.before.index + this.log.length;",
      ],
      [
        `    if (index === this.snapshot.index) return this.snapshot.term;
    return this.log[index - this.snapshot.index - 1]?.term ?? 0;`,
        `    if (index === this.before.index) return this.before.term;
    return this.log[index - this.before.index - 1]?.term ?? 0;`,
      ],
      [
        "return this.log.slice(index - this.snapshot.index);",
        "return this.log.slice(index - this.before.index);",
      ],
      [
        `      if (index <= this.snapshot.index || this.termAt(index) === entry.term) return;
      this.log.length = index - this.snapshot.index - 1;`,
        `      if (index <= this.before.index || this.termAt(index) === entry.term) return;
      this.log.length = index - this.before.index - 1;`,
      ],
      [
        `    const snapshot = { index, term: this.termAt(index), state: this.context.snapshot() };
    this.log = this.entriesAfter(index);
    this.snapshot = snapshot;`,
        `    this.snapshot = { index, term: this.termAt(index), state: this.context.snapshot() };
    const before = { index: index - KEPT, term: this.termAt(index - KEPT) };
    this.log = this.entriesAfter(before.index);
    this.before = before;`,
      ],
      [
        `    const { term, votedFor, log, snapshot } = this;
    this.context.save("state", { term, votedFor, log, snapshot });`,
        `    const { term, votedFor, log, snapshot, before } = this;
    this.context.save("state", { term, votedFor, log, snapshot, before });`,
      ],
      [
        "if (this.lastApplied - this.snapshot.index > APPLIED_MAX) this.compact();",
        "if (this.lastApplied - this.before.index > APPLIED_MAX) this.compact();",
      ],
    ],
  },
  log_overlaps_the_snapshot: {
    why:
      "Log and snapshot are saved apart and overlap by two entries, which spares some snapshots.",
    of: "variants/no_next_index",
    edits: [
      [
        "/** On success, the last entry that agrees. */",
        "/** On success, the last entry that agrees. Otherwise, the entry to go back to. */",
      ],
      [
        "interface Saved {",
        `interface Progress {
  next: number;
  match: number;
}

/** The entries after \`baseIndex\`, whose entry had the term \`baseTerm\`. */
interface Log {
  readonly baseIndex: number;
  readonly baseTerm: number;
  readonly entries: Entry[];
}

interface Ballot {`,
      ],
      [
        `  snapshot: Snapshot;
  log: Entry[];
`,
        "",
      ],
      [
        "const HEARTBEAT_MS = 50;",
        `const HEARTBEAT_MS = 60;
const OVERLAP = 2;
const MAX_APPLIED = 3;`,
      ],
      [
        `  /** The entries after the snapshot. */
  private log: Entry[] = [];`,
        "  private log: Log = { baseIndex: 0, baseTerm: 0, entries: [] };",
      ],
      [
        "private followers = new Map<NodeId, { match: number }>();",
        "private followers = new Map<NodeId, Progress>();",
      ],
      [
        `    const saved = this.context.load("node") as Saved | undefined;
    if (saved !== undefined) {
      this.term = saved.term;
      this.votedFor = saved.votedFor;
      this.snapshot = saved.snapshot;
      this.log = saved.log;
      this.applied = saved.snapshot.index;`,
        `    const ballot = this.context.load("ballot") as Ballot | undefined;
    this.term = ballot?.term ?? 0;
    this.votedFor = ballot?.votedFor ?? null;
    this.log = (this.context.load("log") as Log | undefined) ?? this.log;
    const snapshot = this.context.load("snapshot") as Snapshot | undefined;
    if (snapshot !== undefined) {
      this.snapshot = snapshot;
      this.trimLog();
      this.restore();`,
      ],
      [
        `    if (this.applied > 0) this.context.restore(this.applied, this.snapshot.state);
`,
        "",
      ],
      [
        `    this.log.push({ term: this.term, command });
    this.persist();`,
        `    this.log.entries.push({ term: this.term, command });
    this.context.save("log", this.log);`,
      ],
      [
        "    if (this.log.length === 1) this.heartbeat();",
        `    for (const [peer, follower] of this.followers) {
      if (follower.next === this.lastIndex()) this.replicate(peer, follower);
    }`,
      ],
      [
        `      this.votedFor = null;
      this.persist();
    }`,
        `      this.votedFor = null;
      this.saveBallot();
    }`,
      ],
      [
        `    this.persist();
    this.votes.clear();`,
        `    this.saveBallot();
    this.votes.clear();`,
      ],
      [
        `      this.persist();
      this.resetElectionTimer();`,
        `      this.saveBallot();
      this.resetElectionTimer();`,
      ],
      [
        "    for (const peer of this.context.peers) this.followers.set(peer, { match: 0 });",
        `    for (const peer of this.context.peers) {
      this.followers.set(peer, { next: this.lastIndex() + 1, match: 0 });
    }`,
      ],
      [
        "for (const peer of this.context.peers) this.sendLog(peer);",
        "for (const [peer, follower] of this.followers) this.replicate(peer, follower);",
      ],
      [
        "  private sendLog(peer: NodeId): void {",
        `  private replicate(peer: NodeId, follower: Progress): void {
    const prevLogIndex = follower.next - 1;
    if (prevLogIndex < this.log.baseIndex) return this.sendSnapshot(peer);`,
      ],
      [
        `      prevLogIndex: this.snapshot.index,
      prevLogTerm: this.termAt(this.snapshot.index),
      entries: this.log,`,
        `      prevLogIndex,
      prevLogTerm: this.termAt(prevLogIndex),
      entries: this.log.entries.slice(prevLogIndex - this.log.baseIndex),`,
      ],
      [
        `  private sendSnapshot(peer: NodeId): void {
    this.context.send(peer, {
      type: "InstallSnapshot",
      term: this.term,
      leaderId: this.context.id,
      lastIncludedIndex: this.snapshot.index,
      lastIncludedTerm: this.snapshot.term,
      data: this.snapshot.state,
    });`,
        `  private onAppendReply(peer: NodeId, reply: AppendEntriesReply): void {
    const follower = this.followers.get(peer);
    if (follower === undefined) return;
    if (reply.success) return this.onConfirmed(peer, reply.index);
    const next = Math.max(follower.match, reply.index) + 1;
    if (next >= follower.next) return;
    follower.next = next;
    this.replicate(peer, follower);`,
      ],
      [
        `  private onAppendReply(peer: NodeId, reply: AppendEntriesReply): void {
    if (reply.success) this.onConfirmed(peer, reply.index);
    else if (this.snapshot.index > 0) this.sendSnapshot(peer);`,
        `  private advanceCommit(): void {
    const matches = [...this.followers.values()].map((follower) => follower.match);
    const sorted = [this.lastIndex(), ...matches].sort((one, other) => other - one);
    const index = sorted[Math.floor(sorted.length / 2)];
    if (this.termAt(index) === this.term) this.applyUpTo(index);`,
      ],
      [
        "    follower.match = index;",
        `    follower.match = index;
    follower.next = Math.max(follower.next, index + 1);`,
      ],
      [
        `  private advanceCommit(): void {
    const matches = [...this.followers.values()].map((follower) => follower.match);
    const sorted = [this.lastIndex(), ...matches].sort((one, other) => other - one);
    const index = sorted[Math.floor(sorted.length / 2)];
    if (this.termAt(index) === this.term) this.applyUpTo(index);`,
        `  private sendSnapshot(peer: NodeId): void {
    this.context.send(peer, {
      type: "InstallSnapshot",
      term: this.term,
      leaderId: this.context.id,
      lastIncludedIndex: this.snapshot.index,
      lastIncludedTerm: this.snapshot.term,
      data: this.snapshot.state,
    });`,
      ],
      [
        `    const fits = prevLogIndex <= this.snapshot.index || this.termAt(prevLogIndex) === prevLogTerm;
    if (request.term < this.term || !fits) return this.answer(leader, false, 0);
    const confirmed = prevLogIndex + entries.length;
    if (confirmed < this.snapshot.index) return this.answer(leader, true, confirmed);`,
        `    if (request.term < this.term || prevLogIndex > this.lastIndex()) {
      return this.answer(leader, false, this.lastIndex());
    }
    if (prevLogIndex > this.applied && this.termAt(prevLogIndex) !== prevLogTerm) {
      return this.answer(leader, false, this.applied);
    }`,
      ],
      [
        "return index > this.snapshot.index && this.termAt(index) !== entry.term;",
        "return index > this.applied && this.termAt(index) !== entry.term;",
      ],
      [
        `      const kept = this.log.slice(0, prevLogIndex + firstNew - this.snapshot.index);
      this.log = [...kept, ...entries.slice(firstNew)];
      this.persist();
    }`,
        `      const keptCount = prevLogIndex + firstNew - this.log.baseIndex;
      this.log.entries.splice(keptCount, Infinity, ...entries.slice(firstNew));
      this.context.save("log", this.log);
    }
    const confirmed = prevLogIndex + entries.length;`,
      ],
      [
        `    this.context.restore(snapshot.index, snapshot.state);
    this.applied = snapshot.index;`,
        "    this.restore();",
      ],
      ["// ---- The log ----", "// ---- The log and the disk ----"],
      [
        "const command = this.log[this.applied - this.snapshot.index].command as Command | null;",
        "const command = this.log.entries[this.applied - this.log.baseIndex].command as Command | null;",
      ],
      [
        "if (this.applied === this.snapshot.index) return;",
        "if (this.applied - this.log.baseIndex <= MAX_APPLIED) return;",
      ],
      [
        `    const agrees = this.termAt(snapshot.index) === snapshot.term;
    this.log = agrees ? this.log.slice(snapshot.index - this.snapshot.index) : [];
    this.snapshot = snapshot;
    this.persist();`,
        `    this.snapshot = snapshot;
    this.context.save("snapshot", snapshot);
    this.trimLog();`,
      ],
      [
        `  private persist(): void {
    const { term, votedFor, snapshot, log } = this;
    this.context.save("node", { term, votedFor, snapshot, log });`,
        `  /** Fits the log to the snapshot. */
  private trimLog(): void {
    const { index, term } = this.snapshot;
    if (this.termAt(index) === term) {
      const baseIndex = Math.max(this.log.baseIndex, index - OVERLAP);
      const entries = this.log.entries.slice(baseIndex - this.log.baseIndex);
      this.log = { baseIndex, baseTerm: this.termAt(baseIndex), entries };
    } else {
      this.log = { baseIndex: index, baseTerm: term, entries: [] };
    }
    this.context.save("log", this.log);`,
      ],
      [
        `
  private lastIndex(): number {
    return this.snapshot.index + this.log.length;`,
        `
  private restore(): void {
    this.context.restore(this.snapshot.index, this.snapshot.state);
    this.applied = this.snapshot.index;
  }

  private saveBallot(): void {
    this.context.save("ballot", { term: this.term, votedFor: this.votedFor });
  }

  private lastIndex(): number {
    return this.log.baseIndex + this.log.entries.length;`,
      ],
      [
        `    if (index === this.snapshot.index) return this.snapshot.term;
    return this.log[index - this.snapshot.index - 1]?.term ?? 0;`,
        `    if (index === this.log.baseIndex) return this.log.baseTerm;
    return this.log.entries[index - this.log.baseIndex - 1]?.term ?? 0;`,
      ],
    ],
  },
  noop_on_election: {
    why: "A new leader appends an entry without a command.",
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
        `      const command = this.entriesAfter(this.lastApplied - 1)[0].command as Command;
      this.context.apply(this.lastApplied, command.body);
      if (this.role === "leader") this.context.reply(command.id, { ok: true });`,
        `      const command = this.entriesAfter(this.lastApplied - 1)[0].command as Command | null;
      this.context.apply(this.lastApplied, command?.body ?? null);
      if (this.role === "leader" && command !== null) this.context.reply(command.id, { ok: true });`,
      ],
    ],
  },
  offers_the_snapshot: {
    why:
      "The leader first asks whether the follower wants the snapshot, with a message type of its own.",
    edits: [
      [
        `
interface Saved {`,
        `
interface Offer {
  readonly term: number;
  readonly index: number;
}

interface Saved {`,
      ],
      [
        `    }
    switch (message.type) {`,
        `    }
    const { type } = message as { type: string };
    if (type === "Offer") return this.onOffer(from, message as unknown as Offer);
    if (type === "Wanted" && this.role === "leader") return this.sendSnapshot(from);
    switch (message.type) {`,
      ],
      [
        "    if (prevLogIndex < this.snapshot.index) return this.sendSnapshot(peer);",
        `    if (prevLogIndex < this.snapshot.index) {
      this.context.send(peer, { type: "Offer", term: this.term, index: this.snapshot.index });
      return;
    }`,
      ],
      [
        "  private onAppended(from: NodeId, message: AppendEntriesReply): void {",
        `  /** The follower also counts this as a heartbeat. */
  private onOffer(from: NodeId, { term, index }: Offer): void {
    if (term !== this.term) return;
    this.becomeFollower();
    const type = index > this.commitIndex ? "Wanted" : "InstallSnapshotReply";
    this.context.send(from, { type, term, matchIndex: index });
  }

  private onAppended(from: NodeId, message: AppendEntriesReply): void {`,
      ],
    ],
  },
  one_key_for_each_entry: {
    why:
      "Saves each entry under a key of its own, and empties the keys of entries that it deletes.",
    edits: [
      [
        "  readonly log: Entry[];",
        `  /** Keys of the entries after the snapshot. */
  readonly keys: readonly string[];`,
      ],
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private keys: readonly string[] = [];`,
      ],
      [
        "    this.log = saved.log;",
        `    this.keys = saved.keys;
    this.log = saved.keys.map((key) => context.load(key) as Entry);`,
      ],
      [
        `  /** Snapshot and log are saved together, so that a crash cannot separate them. */
`,
        "",
      ],
      [
        `    this.context.save("state", { term, votedFor, log, snapshot });`,
        `    // Index and term identify an entry, so no key gets another entry later.
    const keys = log.map((entry, place) =>
      \`entry \${snapshot.index + place + 1} of term \${entry.term}\`
    );
    log.forEach((entry, place) => this.context.write(keys[place], entry));
    this.context.save("state", { term, votedFor, keys, snapshot });
    for (const key of this.keys) if (!keys.includes(key)) this.context.save(key, undefined);
    this.keys = keys;`,
      ],
    ],
  },
  passes_commands_on: {
    why: "A follower passes commands on to the leader.",
    edits: [
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private leader: NodeId | null = null;`,
      ],
      [
        "      this.context.reply(command.id, { ok: false });",
        `      if (this.leader !== null) {
        this.context.send(this.leader, { type: "Forward", term: 0, command });
      } else this.context.reply(command.id, { ok: false });`,
      ],
      [
        `    }
    switch (message.type) {`,
        `    }
    const { type, command } = message as unknown as { type: string; command: Command };
    if (type === "Forward") return this.role === "leader" ? this.onCommand(command) : undefined;
    if (type === "AppendEntries" && message.term === this.term) this.leader = from;
    switch (message.type) {`,
      ],
    ],
  },
  prefers_snapshots: {
    why: `Sends its snapshot to every follower that lacks something of it, and also to one that only
lacks the last few entries.`,
    edits: [[
      "    if (prevLogIndex < this.snapshot.index) return this.sendSnapshot(peer);",
      `    if (prevLogIndex < this.lastApplied - 2) {
      this.compact();
      return this.sendSnapshot(peer);
    }
    if (prevLogIndex < this.snapshot.index) return this.sendSnapshot(peer);`,
    ]],
  },
  refuses_old_entries: {
    why: `Refuses entries that its snapshot includes, instead of skipping them. It says where the
snapshot ends, or a leader that has gone back too far would be refused forever.`,
    edits: [[
      `      // What the snapshot includes is committed, so it cannot differ.
      success = prevLogIndex < this.snapshot.index ||
        (prevLogIndex <= this.lastIndex() && this.termAt(prevLogIndex) === prevLogTerm);`,
      `      success = prevLogIndex >= this.snapshot.index && prevLogIndex <= this.lastIndex() &&
        this.termAt(prevLogIndex) === prevLogTerm;`,
    ], [
      `{ type: "AppendEntriesReply", term: this.term, success, matchIndex }`,
      `{
      type: "AppendEntriesReply",
      term: this.term,
      success,
      matchIndex,
      snapshotIndex: this.snapshot.index,
    }`,
    ], [
      "Math.max(1, Math.min(this.nextIndex[from] - 1, matchIndex + 1));",
      `Math.max(
        (message.snapshotIndex as number ?? 0) + 1,
        Math.min(this.nextIndex[from] - 1, matchIndex + 1),
      );`,
    ]],
  },
  remembers_what_it_sent: {
    why: `Its InstallSnapshotReply has only the fields of the paper, so the leader remembers which
snapshot it has sent.`,
    edits: [
      [
        "  private matchIndex: Record<NodeId, number> = {};",
        `  private matchIndex: Record<NodeId, number> = {};
  private installing: Record<NodeId, number> = {};`,
      ],
      [
        "  private sendSnapshot(peer: NodeId): void {",
        `  private sendSnapshot(peer: NodeId): void {
    this.installing[peer] = this.snapshot.index;`,
      ],
      [
        "this.match(from, message.matchIndex as number);",
        "this.nextIndex[from] = Math.max(this.nextIndex[from], (this.installing[from] ?? 0) + 1);",
      ],
      [
        `    let matchIndex = 0;
`,
        "",
      ],
      [
        `      matchIndex = index;
`,
        "",
      ],
      [
        `this.context.send(from, { type: "InstallSnapshotReply", term: this.term, matchIndex });`,
        `this.context.send(from, { type: "InstallSnapshotReply", term: this.term });`,
      ],
    ],
  },
  saves_as_text: {
    why: "Saves its state as text.",
    edits: [
      [
        `    const saved = context.load("state") as Saved | undefined;
    if (saved === undefined) return;`,
        `    const saved = JSON.parse((context.load("state") as string | undefined) ?? "null") as
      | Saved
      | null;
    if (saved === null) return;`,
      ],
      [
        `this.context.save("state", { term, votedFor, log, snapshot });`,
        `this.context.save("state", JSON.stringify({ term, votedFor, log, snapshot }));`,
      ],
    ],
  },
  saves_in_two_files: {
    why: "Saves the snapshot first, and then the log with the index of its first entry.",
    edits: [
      [
        "  readonly snapshot: Snapshot;",
        `  /** Index of the entry before the first one in the log. */
  readonly before: number;`,
      ],
      [
        `    this.log = saved.log;
    this.snapshot = saved.snapshot;`,
        `    this.snapshot = (context.load("snapshot") as Snapshot | undefined) ?? this.snapshot;
    // A crash may have come between the two, so the log may begin too early.
    this.log = saved.log.slice(this.snapshot.index - saved.before);`,
      ],
      [
        "        this.snapshot = { index, term, state };",
        `        this.snapshot = { index, term, state };
        this.context.save("snapshot", this.snapshot);`,
      ],
      [
        "    this.snapshot = snapshot;",
        `    this.snapshot = snapshot;
    this.context.save("snapshot", snapshot);`,
      ],
      [
        `  /** Snapshot and log are saved together, so that a crash cannot separate them. */
`,
        "",
      ],
      [
        `    const { term, votedFor, log, snapshot } = this;
    this.context.save("state", { term, votedFor, log, snapshot });`,
        `    const { term, votedFor, log, snapshot: { index: before } } = this;
    this.context.save("state", { term, votedFor, log, before });`,
      ],
    ],
  },
  sends_a_new_snapshot: {
    why:
      "A leader takes a new snapshot for each follower that needs one, so that fewer entries follow.",
    edits: [[
      "  private sendSnapshot(peer: NodeId): void {",
      `  private sendSnapshot(peer: NodeId): void {
    if (this.lastApplied > this.snapshot.index) this.compact();`,
    ]],
  },
  separate_keys_with_repair: {
    why:
      "The snapshot and the log are saved one after the other, and a restart repairs any overlap.",
    of: "variants/snapshot_every_commit",
    edits: [
      [
        "/** On success, the last confirmed index. Otherwise, the follower's last applied index. */",
        "/** On success, the last confirmed index. Otherwise, the `prevLogIndex` to try next. */",
      ],
      [
        `
interface Snapshot {`,
        `
interface Ballot {
  readonly term: number;
  readonly votedFor: NodeId | null;
}

interface Snapshot {`,
      ],
      [
        `interface Saved {
  readonly term: number;
  readonly votedFor: NodeId | null;
  readonly snapshot: Snapshot;
  readonly log: Entry[];`,
        `interface SavedLog {
  /** The index before the first of the entries. */
  readonly after: number;
  readonly entries: Entry[];`,
      ],
      [
        `const HEARTBEAT_MS = 60;
`,
        `const HEARTBEAT_MS = 60;
const BATCH_SIZE = 4;
const MAX_APPLIED_ENTRIES = 3;
`,
      ],
      [
        `    const saved = this.context.load("state") as Saved | undefined;
    if (saved !== undefined) {
      this.term = saved.term;
      this.votedFor = saved.votedFor;
      this.snapshot = saved.snapshot;
      this.log = saved.log;
    }`,
        `    const ballot = this.context.load("ballot") as Ballot | undefined;
    this.term = ballot?.term ?? 0;
    this.votedFor = ballot?.votedFor ?? null;
    this.loadSnapshotAndLog();`,
      ],
      [
        "    if (prevLogIndex < this.snapshot.index) {",
        `    if (prevLogIndex < this.snapshot.index) {
      progress.cursor = this.snapshot.index;`,
      ],
      [
        "    const entries = this.entriesAfter(prevLogIndex);",
        `    const entries = this.entriesAfter(prevLogIndex).slice(0, BATCH_SIZE);
    progress.cursor += entries.length;`,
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
        "      return { ...reply, success: false, index: this.lastApplied };",
        "      return { ...reply, success: false, index: this.retryPoint(prevLogIndex) };",
      ],
      [
        "  private answerSnapshot(request: InstallSnapshot): InstallSnapshotReply {",
        `  /** Returns the end of a log that is too short, or the index before the conflicting term. */
  private retryPoint(refused: number): number {
    if (refused > this.lastIndex()) return this.lastIndex();
    let index = refused;
    while (index > this.lastApplied && this.termAt(index) === this.termAt(refused)) index--;
    return index;
  }

  private answerSnapshot(request: InstallSnapshot): InstallSnapshotReply {`,
      ],
      [
        `    }
    this.adoptSnapshot({ index, term: this.termAt(index), data: this.context.snapshot() });`,
        `    }
    if (index - this.snapshot.index <= MAX_APPLIED_ENTRIES) return;
    this.adoptSnapshot({ index, term: this.termAt(index), data: this.context.snapshot() });`,
      ],
      [
        `    this.votedFor = votedFor;
    this.persist();
  }`,
        `    this.votedFor = votedFor;
    this.context.save("ballot", { term, votedFor });
  }`,
      ],
      [
        `    this.log = [...this.log.slice(0, index - this.snapshot.index), ...entries];
    this.persist();
  }`,
        `    this.log = [...this.log.slice(0, index - this.snapshot.index), ...entries];
    this.saveLog();
  }`,
      ],
      [
        `    this.snapshot = snapshot;
    this.persist();`,
        `    this.snapshot = snapshot;
    this.context.save("snapshot", snapshot);
    this.saveLog();`,
      ],
      [
        `  private persist(): void {
    const { term, votedFor, snapshot, log } = this;
    this.context.save("state", { term, votedFor, snapshot, log });
  }`,
        `  private saveLog(): void {
    this.context.save("log", { after: this.snapshot.index, entries: this.log });
  }

  private loadSnapshotAndLog(): void {
    this.snapshot = (this.context.load("snapshot") as Snapshot | undefined) ?? this.snapshot;
    const saved = this.context.load("log") as SavedLog | undefined;
    if (saved === undefined) return;
    this.log = saved.entries;
    const covered = this.snapshot.index - saved.after;
    if (covered === 0) return;
    // The node crashed after it saved the snapshot and before it saved the log.
    const fits = saved.entries[covered - 1]?.term === this.snapshot.term;
    this.log = fits ? saved.entries.slice(covered) : [];
    this.saveLog();
  }`,
      ],
    ],
  },
  timer_and_spare_entries: {
    why: "A timer takes the snapshots, and two entries that they cover stay for slow followers.",
    of: "variants/snapshot_first",
    edits: [
      [
        "const PAGE_SIZE = 64;",
        `const BATCH_SIZE = 50;
const SPARE_ENTRIES = 2;
const COMPACT_MS = 40;`,
      ],
      [
        `interface StoredLog {
  after: number;
  entries: Entry[];`,
        `interface Stored {
  snapshot: Snapshot;
  base: { index: number; term: number };
  log: Entry[];`,
      ],
      [
        `
export class RaftNode {`,
        `
interface Progress {
  /** The follower has confirmed the log up to here. */
  confirmed: number;
  /** The next message begins after this index. */
  sent: number;
}

export class RaftNode {`,
      ],
      [
        "  /** The entries after the snapshot. */",
        `  /** The entry before log[0]. It may be older than the snapshot's last entry. */
  private base = { index: 0, term: 0 };`,
      ],
      [
        "  private readonly confirmed = new Map<NodeId, number>();",
        `  private isCompactionDue = false;
  private readonly progress = new Map<NodeId, Progress>();`,
      ],
      [
        `    this.snapshot = (this.context.load("snapshot") as Snapshot | undefined) ?? this.snapshot;
    this.loadLog();
    this.applied = this.snapshot.index;
    if (this.applied > 0) this.context.restore(this.applied, this.snapshot.state);`,
        `    const stored = this.context.load("store") as Stored | undefined;
    if (stored !== undefined) {
      this.snapshot = stored.snapshot;
      this.base = stored.base;
      this.log = stored.log;
    }
    if (this.snapshot.index > 0) this.restore();`,
      ],
      [
        `    // The next heartbeat takes it along.
    this.replaceTail(this.lastIndex(), [{ term: this.term, command }]);`,
        `    this.replaceTail(this.lastIndex(), [{ term: this.term, command }]);
    for (const peer of this.context.peers) this.replicate(peer);`,
      ],
      [
        `    if (name === "election") this.campaign();`,
        `    if (name === "election") this.campaign();
    else if (name === "compact") this.compact();`,
      ],
      [
        "if (isCurrent && message.success) this.onConfirmed(from, message.upTo);",
        `if (isCurrent && this.role === "leader") this.onAnswer(from, message.success, message.upTo);`,
      ],
      [
        "if (isCurrent) this.onConfirmed(from, message.upTo);",
        `if (isCurrent && this.role === "leader") this.onAnswer(from, true, message.upTo);`,
      ],
      [
        "    this.confirmed.clear();",
        `    for (const peer of this.context.peers) {
      this.progress.set(peer, { confirmed: 0, sent: this.lastIndex() });
    }`,
      ],
      [
        `    const after = this.confirmed.get(peer) ?? 0;
    if (after < this.snapshot.index) return this.sendSnapshot(peer);`,
        `    const progress = this.progress.get(peer);
    if (progress === undefined) return;
    if (progress.sent < this.base.index) return this.sendSnapshot(peer);
    const entries = this.log.slice(progress.sent - this.base.index).slice(0, BATCH_SIZE);`,
      ],
      [
        `      prevLogIndex: after,
      prevLogTerm: this.termAt(after),
      entries: this.log.slice(after - this.snapshot.index).slice(0, PAGE_SIZE),
      leaderCommit: this.applied,
    });
  }`,
        `      prevLogIndex: progress.sent,
      prevLogTerm: this.termAt(progress.sent),
      entries,
      leaderCommit: this.applied,
    });
    progress.sent += entries.length;
  }`,
      ],
      [
        "  private sendSnapshot(peer: NodeId): void {",
        `  private onAnswer(peer: NodeId, success: boolean, upTo: number): void {
    const progress = this.progress.get(peer);
    if (progress === undefined) return;
    if (!success) {
      // The next heartbeat tries again from there.
      progress.sent = Math.min(progress.sent, Math.max(progress.confirmed, upTo));
      return;
    }
    if (upTo <= progress.confirmed) return;
    progress.confirmed = upTo;
    progress.sent = Math.max(progress.sent, upTo);
    const marks = [...this.progress.values()].map((other) => other.confirmed);
    const ranked = [this.lastIndex(), ...marks].sort((one, other) => other - one);
    const shared = ranked[Math.floor(ranked.length / 2)];
    if (this.termAt(shared) === this.term) this.applyUpTo(shared);
    if (progress.sent < this.lastIndex()) this.replicate(peer);
  }

  private sendSnapshot(peer: NodeId): void {`,
      ],
      [
        `  private onConfirmed(peer: NodeId, upTo: number): void {
    if (this.role !== "leader" || upTo <= (this.confirmed.get(peer) ?? 0)) return;
    this.confirmed.set(peer, upTo);
    for (let index = this.lastIndex(); index > this.applied; index--) {
      const holders = [...this.confirmed.values()].filter((mark) => mark >= index).length + 1;
      if (this.isMajority(holders) && this.termAt(index) === this.term) this.applyUpTo(index);
    }
    if (upTo < this.lastIndex()) this.replicate(peer);
  }

`,
        "",
      ],
      [
        "const fits = prevLogIndex <= this.snapshot.index || this.termAt(prevLogIndex) === prevLogTerm;",
        "const fits = prevLogIndex <= this.base.index || this.termAt(prevLogIndex) === prevLogTerm;",
      ],
      [
        "after + i >= this.snapshot.index && this.termAt(after + i + 1) !== entry.term",
        "after + i >= this.base.index && this.termAt(after + i + 1) !== entry.term",
      ],
      [
        `      if (this.termAt(index) === term) {
        // This node has all these entries, and now knows that they are committed.
        this.applyUpTo(index);
      } else {
        this.adopt({ index, term, state }, []);
        this.applied = index;
        this.context.restore(index, state);
      }`,
        `      this.log = this.termAt(index) === term ? this.log.slice(index - this.base.index) : [];
      this.base = { index, term };
      this.snapshot = { index, term, state };
      this.store();
      this.restore();`,
      ],
      [
        `  private adopt(snapshot: Snapshot, rest: Entry[]): void {
    this.snapshot = snapshot;
    this.log = rest;
    this.context.save("snapshot", snapshot);
    this.storeLog();`,
        `  private store(): void {
    this.context.save("store", { snapshot: this.snapshot, base: this.base, log: this.log });`,
      ],
      [
        `  private storeLog(): void {
    this.context.save("log", { after: this.snapshot.index, entries: this.log });`,
        `  private restore(): void {
    this.applied = this.snapshot.index;
    this.context.restore(this.applied, this.snapshot.state);`,
      ],
      [
        `  /** After a crash, the saved log may be older than the saved snapshot. */
  private loadLog(): void {
    const stored = this.context.load("log") as StoredLog | undefined;
    if (stored === undefined) return;
    const covered = this.snapshot.index - stored.after;
    const fits = covered === 0 || stored.entries[covered - 1]?.term === this.snapshot.term;
    this.log = fits ? stored.entries.slice(covered) : [];
    if (covered > 0) this.storeLog();`,
        `  private compact(): void {
    this.isCompactionDue = false;
    const index = this.applied;
    this.snapshot = { index, term: this.termAt(index), state: this.context.snapshot() };
    const cut = Math.max(this.base.index, index - SPARE_ENTRIES);
    const base = { index: cut, term: this.termAt(cut) };
    this.log = this.log.slice(cut - this.base.index);
    this.base = base;
    this.store();`,
      ],
      [
        `    this.log.splice(after - this.snapshot.index, Infinity, ...entries);
    this.storeLog();`,
        `    this.log.splice(after - this.base.index, Infinity, ...entries);
    this.store();`,
      ],
      [
        "const { term, command } = this.log[this.applied - this.snapshot.index];",
        "const { term, command } = this.log[this.applied - this.base.index];",
      ],
      [
        `    const snapshot = { index, term: this.termAt(index), state: this.context.snapshot() };
    this.adopt(snapshot, this.log.slice(index - this.snapshot.index));`,
        `    if (!this.isCompactionDue) this.context.setTimer("compact", COMPACT_MS);
    this.isCompactionDue = true;`,
      ],
      [
        "return this.snapshot.index + this.log.length;",
        "return this.base.index + this.log.length;",
      ],
      [
        `    if (index === this.snapshot.index) return this.snapshot.term;
    return this.log[index - this.snapshot.index - 1]?.term ?? 0;`,
        `    if (index === this.base.index) return this.base.term;
    return this.log[index - this.base.index - 1]?.term ?? 0;`,
      ],
    ],
  },
  takes_its_time: {
    why: `Takes a snapshot only 2.8 seconds after the last commit, and leaves entries that conflict
with a leader's snapshot to the next AppendEntries.`,
    edits: [
      ["this.termAt(index) === term ? this.entriesAfter(index) : []", "this.entriesAfter(index)"],
      [
        `    if (name === "election") this.startElection();`,
        `    if (name === "compact") this.compact();
    else if (name === "election") this.startElection();`,
      ],
      [
        "      this.lastApplied++;",
        `      this.lastApplied++;
      this.context.setTimer("compact", 2_800);`,
      ],
      ["    if (this.lastApplied - this.snapshot.index > APPLIED_MAX) this.compact();\n", ""],
    ],
  },
  writes_and_syncs: {
    why: "Writes the parts of its state one by one, and syncs them together.",
    edits: [
      [
        "    if (saved === undefined) return;",
        `    if (saved === undefined) return;
    // A crash may have left this value in the cache.
    context.sync();`,
      ],
      [
        `    this.term = saved.term;
    this.votedFor = saved.votedFor;
    this.log = saved.log;
    this.snapshot = saved.snapshot;`,
        "    ({ term: this.term, votedFor: this.votedFor, log: this.log, snapshot: this.snapshot } = saved);",
      ],
      [
        `    this.context.save("state", { term, votedFor, log, snapshot });`,
        `    this.context.write("state", { term, votedFor, log, snapshot });
    this.context.sync();`,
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

  constructor(private readonly context: Context) {
    const send = (to: NodeId, message: unknown) => this.send(to, message as Message);
    this.node = new Replica({ ...context, send });
  }

  onStart(): void {
    this.node.onStart();
  }

  onCommand(command: Command): void {
    this.node.onCommand(command);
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
    } else this.servedId = message.type === "RequestVote" ? header.id : header?.id;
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
} satisfies Variants;
