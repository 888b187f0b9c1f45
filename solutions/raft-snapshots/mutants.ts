// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

/** A correct change: the node applies committed entries 5 ms later. */
const APPLY_LATER = [
  [
    '    if (name === "election")',
    '    if (name === "apply") this.applyAll();\n    else if (name === "election")',
  ],
  [
    "    while (this.lastApplied < this.commitIndex) {",
    `    if (!this.isApplying) this.context.setTimer("apply", 5);
    this.isApplying = true;
  }

  private isApplying = false;

  private applyAll(): void {
    this.isApplying = false;
    while (this.lastApplied < this.commitIndex) {`,
  ],
] as const;

/**
 * An install takes 40 ms, and the node ignores other snapshots meanwhile. It is correct if the node
 * decides at the end whether it keeps its log.
 */
const installLater = (keepsLog: "fittedAtStart" | "fitsNow") =>
  [
    [
      '    if (name === "election")',
      '    if (name === "install") this.finishInstall();\n    else if (name === "election")',
    ],
    [
      `        this.log = this.termAt(index) === term ? this.entriesAfter(index) : [];
        this.snapshot = { index, term, state };
        this.persist();
        this.restore();`,
      `        if (this.incoming !== undefined) return;
        this.incoming = [from, { index, term, state }, this.termAt(index) === term];
        return this.context.setTimer("install", 40);`,
    ],
    [
      "  // ---- The log ----",
      `  private incoming: [NodeId, Snapshot, boolean] | undefined;

  private finishInstall(): void {
    const [leader, snapshot, fittedAtStart] = this.incoming!;
    const { index, term } = snapshot;
    this.incoming = undefined;
    const fitsNow = this.termAt(index) === term;
    if (index > this.commitIndex) {
      this.log = ${keepsLog} ? this.entriesAfter(index) : [];
      this.snapshot = snapshot;
      this.persist();
      this.restore();
    }
    this.context.send(leader, { type: "InstallSnapshotReply", term: this.term, matchIndex: index });
  }

  // ---- The log ----`,
    ],
  ] as const;

export default {
  older_snapshot_confirms_nothing: {
    fails: "catches-up",
    why: "It answers a snapshot that is older than its own, but the leader cannot go on from that.",
    edits: [[
      "      matchIndex = index;",
      "      matchIndex = index < this.snapshot.index ? -1 : index;",
    ], [
      "    this.match(from, message.matchIndex as number);",
      "    if (message.matchIndex !== -1) this.match(from, message.matchIndex as number);",
    ]],
  },
  confirmations_survive_install: {
    fails: "commit-by-majority",
    why:
      "It records who has confirmed each index, and keeps that when a snapshot replaces its log.",
    edits: [
      [
        "  private term = 0;",
        `  private term = 0;
  private acks = new Map<number, Set<NodeId>>();`,
      ],
      [
        "  private match(peer: NodeId, index: number): void {",
        `  private match(peer: NodeId, index: number): void {
    for (let at = this.commitIndex + 1; at <= index; at++) {
      this.acks.set(at, (this.acks.get(at) ?? new Set<NodeId>()).add(peer));
    }`,
      ],
      [
        `    const matches = this.context.peers.map((peer) => this.matchIndex[peer]);
    matches.push(this.lastIndex());
    matches.sort((one, other) => other - one);
    const index = matches[matches.length >> 1];`,
        `    const needed = (this.context.peers.length + 1) >> 1;
    let index = this.lastIndex();
    while (index > this.commitIndex && (this.acks.get(index)?.size ?? 0) < needed) index--;`,
      ],
      [
        "      if (index <= this.snapshot.index || this.termAt(index) === entry.term) return;",
        `      if (index <= this.snapshot.index || this.termAt(index) === entry.term) return;
      for (const key of this.acks.keys()) if (key >= index) this.acks.delete(key);`,
      ],
      [
        "      this.lastApplied++;",
        `      this.lastApplied++;
      this.acks.delete(this.lastApplied);`,
      ],
    ],
  },
  synced_index_survives_install: {
    fails: "keeps-its-log",
    why: "A snapshot shortens its log, but it still takes the old indices as synced.",
    edits: [
      [
        "  private term = 0;",
        `  private term = 0;
  private synced = 0;`,
      ],
      [
        `    this.log.push({ term: this.term, command });
    this.persist();`,
        `    this.log.push({ term: this.term, command });
    this.persist();
    this.synced = this.lastIndex();`,
      ],
      [
        "      if (index <= this.snapshot.index || this.termAt(index) === entry.term) return;",
        `      if (index <= this.snapshot.index || this.termAt(index) === entry.term) return;
      if (index <= this.lastIndex()) this.synced = Math.min(this.synced, index - 1);`,
      ],
      [
        "    if (hasChanged) this.persist();",
        `    if (hasChanged) {
      const { term, votedFor, log, snapshot } = this;
      this.context.write("state", { term, votedFor, log, snapshot });
    }
    if (this.lastIndex() > this.synced) this.context.sync();
    this.synced = Math.max(this.synced, this.lastIndex());`,
      ],
    ],
  },
  credits_reply_to_newer_snapshot: {
    fails: "catches-up",
    why: "It takes the reply to a snapshot as a confirmation of its latest one.",
    edits: [
      [
        `      this.nextIndex[from] = Math.max(1, Math.min(this.nextIndex[from] - 1, matchIndex + 1));
      this.sendAppend(from);`,
        `      const before = this.nextIndex[from];
      this.nextIndex[from] = Math.max(this.matchIndex[from] + 1, Math.min(before - 1, matchIndex + 1));
      if (this.nextIndex[from] < before) this.sendAppend(from);`,
      ],
      [
        "    this.match(from, message.matchIndex as number);",
        "    if (message.matchIndex > 0) this.match(from, this.snapshot.index);",
      ],
    ],
  },
  waits_for_follower_after_stepping_down: {
    fails: "short-log",
    why:
      "A leader keeps its log while a snapshot is unconfirmed, and goes on doing so as a follower.",
    edits: [
      [
        "  private term = 0;",
        `  private term = 0;
  private pinned: Record<NodeId, number> = {};`,
      ],
      [
        `    else if (this.role === "leader") this.sendAppends();`,
        `    else if (this.role === "leader") {
      for (const peer in this.pinned) this.pinned[peer]--;
      this.commit(this.commitIndex);
      this.sendAppends();
    }`,
      ],
      [
        `    this.role = "leader";`,
        `    this.role = "leader";
    this.pinned = {};`,
      ],
      [
        "  private sendSnapshot(peer: NodeId): void {",
        `  private sendSnapshot(peer: NodeId): void {
    this.pinned[peer] ??= 10;`,
      ],
      [
        `  private onInstalled(from: NodeId, message: InstallSnapshotReply): void {
    if (this.role !== "leader" || message.term !== this.term) return;`,
        `  private onInstalled(from: NodeId, message: InstallSnapshotReply): void {
    if (this.role !== "leader" || message.term !== this.term) return;
    delete this.pinned[from];`,
      ],
      [
        `      if (this.role === "leader") this.context.reply(command.id, { ok: true });
    }`,
        `      if (this.role === "leader") this.context.reply(command.id, { ok: true });
    }
    if (Object.values(this.pinned).some((beats) => beats > 0)) return;`,
      ],
    ],
  },
  new_term_leaves_install_open: {
    fails: "catches-up",
    why: "A new term cancels the timer of an install, but the node stays too busy for another one.",
    edits: [...installLater("fitsNow"), [
      "      this.term = message.term;",
      `      this.term = message.term;
      this.context.clearTimer("install");`,
    ]],
  },
  install_drops_newer_entries: {
    fails: "consistency-check",
    why: "It decides to empty its log when an install begins, and confirms entries before it ends.",
    edits: installLater("fittedAtStart"),
  },
  install_mark_survives_crash: {
    fails: "catches-up",
    why: "It saves that an install has begun, and ignores that snapshot after a crash.",
    edits: [[
      "      if (index > this.commitIndex) {\n        // Entries",
      `      if (index > this.commitIndex) {
        if (this.context.load("installing") === index) return;
        this.context.save("installing", index);
        // Entries`,
    ]],
  },
  candidate_refuses_snapshot: {
    fails: "catches-up",
    why: "A follower that times out while it waits for a snapshot refuses it from then on.",
    edits: [
      [
        `    this.role = "candidate";`,
        `    this.role = "candidate";
    if (this.isWaiting) return this.resetElectionTimer();`,
      ],
      [
        `type: "AppendEntries",`,
        `type: "AppendEntries", ...{ firstIndex: this.snapshot.index + 1 },`,
      ],
      [
        `
  private onAppendEntries(from: NodeId, message: AppendEntries): void {`,
        `
  private isWaiting = false;
  private onAppendEntries(from: NodeId, message: AppendEntries): void {`,
      ],
      [
        "      } else matchIndex = this.lastIndex();",
        `      } else matchIndex = this.lastIndex();
      this.isWaiting = !success && this.lastIndex() + 1 < Object(message).firstIndex;`,
      ],
      [
        `    let matchIndex = 0;
    if (message.term === this.term) {`,
        `    let matchIndex = 0;
    if (message.term === this.term && this.role === "follower") {
      this.isWaiting = false;`,
      ],
    ],
  },
  empties_log_before_install: {
    fails: "up-to-date",
    why: "It empties its log when a snapshot arrives, and installs the snapshot 20 ms later.",
    edits: [
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private incoming: [NodeId, Snapshot, number] | undefined;`,
      ],
      [
        `    if (name === "election") this.startElection();`,
        `    if (name === "election") this.startElection();
    else if (name === "install") this.finishInstall();`,
      ],
      [
        `        this.log = this.termAt(index) === term ? this.entriesAfter(index) : [];
        this.snapshot = { index, term, state };
        this.persist();
        this.restore();`,
        `        if (this.termAt(index) === term) this.commit(index);
        else {
          if (this.incoming !== undefined) return;
          this.log.length = this.lastApplied - this.snapshot.index;
          this.persist();
          this.incoming = [from, { index, term, state }, this.term];
          return this.context.setTimer("install", 20);
        }`,
      ],
      [
        `
  // ---- The log ----`,
        `
  private finishInstall(): void {
    const [leader, snapshot, term] = this.incoming!;
    this.incoming = undefined;
    if (term !== this.term) return;
    if (snapshot.index > this.commitIndex) {
      this.log = this.termAt(snapshot.index) === snapshot.term ? this.entriesAfter(snapshot.index) : [];
      this.snapshot = snapshot;
      this.persist();
      this.restore();
    }
    this.context.send(leader, { type: "InstallSnapshotReply", term, matchIndex: snapshot.index });
  }

  // ---- The log ----`,
      ],
    ],
  },
  ignores_snapshot_below_applied: {
    fails: "answers-snapshots",
    why: "A snapshot below the applied index gets no answer.",
    edits: [[
      "      matchIndex = index;",
      `      matchIndex = index;
      if (index < this.lastApplied) return;`,
    ]],
  },
  never_stands_with_an_empty_log: {
    fails: "catches-up",
    why:
      "A node that restarts with a snapshot and an empty log waits for a leader before it stands.",
    edits: [[
      `  onStart(): void {
    this.resetElectionTimer();
  }`,
      `  onStart(): void {
    if (this.snapshot.index === 0 || this.log.length > 0) this.resetElectionTimer();
  }`,
    ]],
  },
  passes_on_snapshot_with_old_term: {
    fails: "snapshot-fits",
    why: "It sends an installed snapshot with the term in which it received that snapshot.",
    edits: [
      ["{ index, term, state };", "{ index, term, state, sentTerm: this.term } as Snapshot;"],
      [
        "lastIncludedTerm: this.snapshot.term",
        "lastIncludedTerm: Object(this.snapshot).sentTerm ?? this.snapshot.term",
      ],
    ],
  },
  keeps_entries_for_known_followers: {
    fails: "short-log",
    why: "A leader takes no snapshot while a follower that has once confirmed an entry is behind.",
    edits: [[
      "    if (this.lastApplied - this.snapshot.index > APPLIED_MAX) this.compact();",
      `    const isBehind = (match: number) => match > 0 && match < this.lastApplied;
    if (this.role === "leader" && Object.values(this.matchIndex).some(isBehind)) return;
    if (this.lastApplied - this.snapshot.index > APPLIED_MAX) this.compact();`,
    ]],
  },
  covered_message_confirms_whole_log: {
    fails: "commit-by-majority",
    why:
      "A follower whose snapshot is ahead of a message that it covers confirms its whole log, also a tail that the leader lacks.",
    of: "variants/no_next_index",
    edits: [[
      "    if (confirmed < this.snapshot.index) return this.answer(leader, true, confirmed);",
      `    if (prevLogIndex < this.snapshot.index && confirmed <= this.snapshot.index) {
      return this.answer(leader, true, this.lastIndex());
    }`,
    ]],
  },
  fresh_state_under_old_index: {
    fails: "snapshot-fits",
    why:
      "The leader sends its current state under the index of its saved snapshot, so the follower applies an entry twice.",
    of: "variants/log_overlaps_the_snapshot",
    edits: [["data: this.snapshot.state,", "data: this.context.snapshot(),"]],
  },
  half_installed_over_long_log: {
    fails: "snapshot-fits",
    why:
      "Over a long conflicting log, it saves the new state first, so a crash leaves it at the old index.",
    edits: [[
      "        // Entries after the snapshot may be confirmed already, so keep them.",
      `        if (index < this.lastIndex() && this.termAt(index) !== term) {
          this.snapshot = { ...this.snapshot, state };
          this.persist();
        }
        // Entries after the snapshot may be confirmed already, so keep them.`,
    ]],
  },
  late_snapshot_answer_stops_timer: {
    fails: "stands-in-silence",
    why:
      "A late answer to a snapshot stops the timer of a candidate, which then never stands again.",
    edits: [[
      "  private onInstalled(from: NodeId, message: InstallSnapshotReply): void {",
      `  private onInstalled(from: NodeId, message: InstallSnapshotReply): void {
    if (this.role === "candidate") this.context.clearTimer("election");`,
    ]],
  },
  log_is_cut_before_the_snapshot: {
    fails: "keeps-its-log",
    why: "The shorter log is saved before the snapshot, so a crash between them loses entries.",
    of: "variants/snapshot_first",
    edits: [[
      `    this.context.save("snapshot", snapshot);
    this.storeLog();`,
      `    this.storeLog();
    this.context.save("snapshot", snapshot);`,
    ]],
  },
  compacts_before_it_applies: {
    fails: "short-log",
    why: "It takes a snapshot only at the next commit, which an idle new leader never makes.",
    edits: [
      ["    if (this.lastApplied - this.snapshot.index > APPLIED_MAX) this.compact();\n", ""],
      [
        "    while (this.lastApplied < this.commitIndex) {",
        `    if (this.lastApplied - this.snapshot.index > APPLIED_MAX) this.compact();
    while (this.lastApplied < this.commitIndex) {`,
      ],
    ],
  },
  never_compacts: {
    fails: "short-log",
    why: "It can install snapshots, but never takes one.",
    edits: [[
      "    if (this.lastApplied - this.snapshot.index > APPLIED_MAX) this.compact();\n",
      "",
    ]],
  },
  old_is_judged_by_own_snapshot: {
    fails: "apply-in-order",
    why: "A snapshot is compared with the node's own, not with its last apply, so state goes back.",
    of: "variants/timer_and_spare_entries",
    edits: [[
      "if (isCurrent && index > this.applied) {",
      "if (isCurrent && index > this.snapshot.index) {",
    ]],
  },
  old_snapshot_compared_with_own_snapshot: {
    fails: "apply-in-order",
    why:
      "A snapshot counts as new if it is beyond the last own snapshot, so it can take the state machine back.",
    of: "variants/compacts_on_a_timer",
    edits: [[
      "if (success && index > this.applied) {",
      "if (success && index > this.snapshot.index) {",
    ]],
  },
  one_applied_entry_too_many: {
    fails: "short-log",
    why: "It takes a snapshot only after five entries, so an idle node may keep four.",
    edits: [["const APPLIED_MAX = 3;", "const APPLIED_MAX = 4;"]],
  },
  only_the_leader_compacts: {
    fails: "short-log",
    why: "Followers never take snapshots, so their logs grow.",
    edits: [[
      "    if (this.lastApplied - this.snapshot.index > APPLIED_MAX) this.compact();",
      `    if (this.role === "leader" && this.lastApplied - this.snapshot.index > APPLIED_MAX) {
      this.compact();
    }`,
    ]],
  },
  compacts_once: {
    fails: "short-log",
    why: "It takes only the first snapshot.",
    edits: [[
      "if (this.lastApplied - this.snapshot.index > APPLIED_MAX) this.compact();",
      "if (this.snapshot.index === 0 && this.lastApplied > APPLIED_MAX) this.compact();",
    ]],
  },
  compacts_in_memory_only: {
    fails: "short-log",
    why: "It takes a snapshot in memory and does not save it, so the disk still has the long log.",
    edits: [[
      "    this.snapshot = snapshot;\n    this.persist();",
      "    this.snapshot = snapshot;",
    ]],
  },
  recovery_empties_the_log_first: {
    of: "variants/two_files_repaired_at_start",
    fails: "keeps-its-log",
    why:
      "When a restart repairs the log, it saves an empty one and then the entries after the snapshot. A crash in between loses them.",
    edits: [[
      `      this.log = isSameHistory ? file.entries.slice(covered) : [];
`,
      `      this.log = [];
      this.saveLog();
      if (isSameHistory) this.log = file.entries.slice(covered);
`,
    ]],
  },
  refused_snapshot_counts: {
    fails: "catches-up",
    why:
      "A follower that refuses a snapshot of an old term still reports its index, and the same leader in a new term believes it.",
    of: "variants/log_overlaps_the_snapshot",
    edits: [[
      "const index = isCurrent ? lastIncludedIndex : 0;",
      "const index = lastIncludedIndex;",
    ]],
  },
  repair_drops_the_whole_log: {
    fails: "keeps-its-log",
    why:
      "The repair at start discards a log that begins before the snapshot, including confirmed entries after it.",
    of: "variants/two_files_repaired_at_start",
    edits: [[
      `      const covered = this.snapshot.index - file.after;
      const isSameHistory = file.entries[covered - 1]?.term === this.snapshot.term;
      this.log = isSameHistory ? file.entries.slice(covered) : [];`,
      "      this.log = [];",
    ]],
  },
  restart_trims_only_short_log: {
    fails: "up-to-date",
    why:
      "A restart fits the log to the snapshot only if the log is shorter, so a crash between the two saves keeps a dead log.",
    of: "variants/log_overlaps_the_snapshot",
    edits: [[
      "      this.trimLog();",
      "      if (this.lastIndex() < snapshot.index) this.trimLog();",
    ]],
  },
  sends_the_term_of_the_base: {
    fails: "snapshot-fits",
    why: "The snapshot is sent with the term before the spare entries, which may be an older one.",
    of: "variants/timer_and_spare_entries",
    edits: [["lastIncludedTerm: this.snapshot.term,", "lastIncludedTerm: this.base.term,"]],
  },
  slow_snapshot_replaces_installed_one: {
    fails: "keeps-its-log",
    why:
      "It stores its own snapshot 20 ms late, even over a newer one that it has installed since.",
    edits: [
      [
        "  private term = 0;",
        `  private term = 0;
  private pending: Snapshot | undefined;`,
      ],
      [
        `    if (name === "election") this.startElection();`,
        `    if (name === "election") this.startElection();
    else if (name === "snapshot") this.storeSnapshot(this.pending!);`,
      ],
      [
        "  private compact(): void {",
        `  private compact(): void {
    if (this.pending !== undefined) return;`,
      ],
      [
        `    const snapshot = { index, term: this.termAt(index), state: this.context.snapshot() };
    this.log = this.entriesAfter(index);`,
        `    this.pending = { index, term: this.termAt(index), state: this.context.snapshot() };
    this.context.setTimer("snapshot", 20);
  }

  private storeSnapshot(snapshot: Snapshot): void {
    this.pending = undefined;
    this.log = this.entriesAfter(Math.max(snapshot.index, this.snapshot.index));`,
      ],
      [
        `    this.persist();
  }`,
        `    this.persist();
    this.commit(0);
  }`,
      ],
    ],
  },
  snapshot_answer_confirms_whole_log: {
    fails: "commit-by-majority",
    why:
      "The answer to a snapshot confirms the whole log of the follower, although its tail may differ from the log of the leader.",
    of: "variants/two_files_repaired_at_start",
    edits: [[
      `    this.context.send(from, { type: "InstallSnapshotReply", term: this.term, success, index });`,
      `    const type = "InstallSnapshotReply";
    this.context.send(from, { type, term: this.term, success, index: this.lastIndex() });`,
    ]],
  },
  snapshot_reply_confirms_whole_log: {
    fails: "commit-by-majority",
    why:
      "The reply to a snapshot confirms the whole log, including a kept tail that the leader never checked.",
    of: "variants/snapshot_every_commit",
    edits: [["return { ...reply, index };", "return { ...reply, index: this.lastIndex() };"]],
  },
  snapshot_saved_after_short_log: {
    fails: "keeps-its-log",
    why:
      "The shortened log is saved before the snapshot, so a crash between the two loses confirmed entries.",
    of: "variants/separate_keys_with_repair",
    edits: [[
      `    this.context.save("snapshot", snapshot);
    this.saveLog();`,
      `    this.saveLog();
    this.context.save("snapshot", snapshot);`,
    ]],
  },
  snapshots_only_written: {
    fails: "keeps-its-log",
    why:
      "Snapshots are written without a sync, as if the log could always rebuild them, so an installed one can vanish.",
    of: "variants/no_next_index",
    edits: [[
      `    this.snapshot = snapshot;
    this.persist();`,
      `    this.snapshot = snapshot;
    const { term, votedFor, log } = this;
    this.context.write("node", { term, votedFor, snapshot, log });`,
    ]],
  },
  stepping_down_cancels_compaction: {
    fails: "short-log",
    why:
      "A leader that steps down clears its compaction timer with its heartbeat timer, and nothing sets it again.",
    of: "variants/compacts_on_a_timer",
    edits: [[
      "  private follow(): void {",
      `  private follow(): void {
    if (this.role === "leader") {
      for (const timer of ["heartbeat", "compaction"]) this.context.clearTimer(timer);
    }`,
    ]],
  },
  voter_ignores_snapshot_term: {
    fails: "leader-completeness",
    why:
      "A voter takes its last term from the log alone, so with an empty log it votes for candidates that lack committed entries.",
    of: "variants/snapshot_every_commit",
    edits: [[
      "const termLead = request.lastLogTerm - this.termAt(this.lastIndex());",
      "const termLead = request.lastLogTerm - (this.log.at(-1)?.term ?? 0);",
    ]],
  },
  waits_for_the_slowest: {
    fails: "short-log",
    why: "The leader deletes only entries that all followers have, so one dead follower stops it.",
    edits: [
      [
        "    const index = this.lastApplied;\n",
        `    const index = Math.min(
      this.lastApplied,
      ...(this.role === "leader" ? this.context.peers.map((peer) => this.matchIndex[peer]) : []),
    );
    if (index <= this.snapshot.index || index < this.lastApplied) return;
`,
      ],
    ],
  },
  snapshot_up_to_the_end_of_the_log: {
    fails: "no-exception",
    why: "The snapshot replaces the whole log, including entries that are not applied yet.",
    edits: [["    const index = this.lastApplied;\n", "    const index = this.lastIndex();\n"]],
  },
  snapshot_one_too_early: {
    fails: "snapshot-fits",
    why: "The snapshot's index is one less than that of the last command in its state.",
    edits: [["    const index = this.lastApplied;\n", "    const index = this.lastApplied - 1;\n"]],
  },
  takes_the_snapshot_too_early: {
    fails: "snapshot-fits",
    why: "It takes the snapshot before it applies the last entry that the snapshot should include.",
    edits: [
      [
        "      this.context.apply(this.lastApplied, command.body);\n",
        `      if (this.lastApplied - this.snapshot.index > APPLIED_MAX) this.compact();
      this.context.apply(this.lastApplied, command.body);
`,
      ],
      [
        "    if (this.lastApplied - this.snapshot.index > APPLIED_MAX) this.compact();\n",
        "",
      ],
      [
        "const command = this.entriesAfter(this.lastApplied - 1)[0].command as Command;",
        "const command = this.log[this.lastApplied - this.snapshot.index - 1].command as Command;",
      ],
    ],
  },
  sends_the_current_state: {
    fails: "snapshot-fits",
    why: "The leader sends its current state with the index of an older snapshot.",
    edits: [["      data: this.snapshot.state,", "      data: this.context.snapshot(),"]],
  },
  forgets_the_term: {
    fails: "catches-up",
    why:
      "It does not know the term of the snapshot's last entry, so no follower accepts the entries after it.",
    edits: [["    if (index === this.snapshot.index) return this.snapshot.term;\n", ""]],
  },
  starts_from_zero_after_a_restart: {
    fails: "no-exception",
    why: "After a restart, it restores the snapshot and applies from its first entry again.",
    edits: [["    this.lastApplied = index;\n", ""]],
  },
  does_not_restore_after_a_restart: {
    fails: "apply-in-order",
    why: "After a restart, it continues after the snapshot, but the state machine is empty.",
    edits: [[
      "    if (this.snapshot.index > 0) this.restore();\n",
      "    this.commitIndex = this.lastApplied = this.snapshot.index;\n",
    ]],
  },
  installs_without_restoring: {
    fails: "apply-in-order",
    why: "A follower stores the leader's snapshot, but does not give it to its state machine.",
    edits: [[
      "        this.persist();\n        this.restore();",
      "        this.persist();\n        this.commitIndex = this.lastApplied = index;",
    ]],
  },
  restores_any_snapshot: {
    fails: "apply-in-order",
    why: "An old snapshot that arrives late resets the state machine to an older state.",
    edits: [["      if (index > this.commitIndex) {", "      if (index > 0) {"]],
  },
  deletes_the_whole_log: {
    fails: "keeps-its-log",
    why: "A late snapshot deletes later entries, which the follower has confirmed.",
    edits: [[
      "this.log = this.termAt(index) === term ? this.entriesAfter(index) : [];",
      "this.log = [];",
    ]],
  },
  keeps_the_old_log: {
    fails: "state-machine-safety",
    why:
      "It installs a snapshot but keeps its old entries, which then count as the entries after the snapshot.",
    edits: [[
      "        this.log = this.termAt(index) === term ? this.entriesAfter(index) : [];\n",
      "",
    ]],
  },
  changes_the_snapshot_first: {
    fails: "keeps-its-log",
    why: "It replaces the snapshot before it shortens the log, so it deletes the wrong entries.",
    edits: [
      [
        "        this.log = this.termAt(index) === term ? this.entriesAfter(index) : [];\n",
        "",
      ],
      [
        "        this.snapshot = { index, term, state };\n",
        `        const isSame = this.termAt(index) === term;
        this.snapshot = { index, term, state };
        this.log = isSame ? this.entriesAfter(index) : [];
`,
      ],
    ],
  },
  compacts_in_the_wrong_order: {
    fails: "keeps-its-log",
    why: "When it takes a snapshot, it replaces the old one before it cuts the log.",
    edits: [[
      "    this.log = this.entriesAfter(index);\n    this.snapshot = snapshot;",
      "    this.snapshot = snapshot;\n    this.log = this.entriesAfter(index);",
    ]],
  },
  does_not_save_the_installed_snapshot: {
    fails: "keeps-its-log",
    why: "A follower confirms a snapshot that it has only in memory.",
    edits: [[
      "        this.persist();\n        this.restore();",
      "        this.restore();",
    ]],
  },
  confirms_before_it_saves: {
    fails: "keeps-its-log",
    why: "A follower confirms the snapshot first, and may crash before it saves it.",
    edits: [
      [
        "        this.persist();\n        this.restore();",
        `        this.context.send(from, {
          type: "InstallSnapshotReply",
          term: this.term,
          matchIndex: index,
        });
        this.persist();
        this.restore();
        return;`,
      ],
    ],
  },
  saves_the_log_before_the_snapshot: {
    fails: "keeps-its-log",
    why:
      "It saves the short log first. If it crashes before it saves the snapshot, entries are lost.",
    of: "variants/saves_in_two_files",
    edits: [
      [
        `    this.context.save("snapshot", snapshot);
    this.persist();`,
        `    this.persist();
    this.context.save("snapshot", snapshot);`,
      ],
    ],
  },
  does_not_line_up_after_a_crash: {
    fails: "keeps-its-log",
    why:
      "After a crash between saving its two files, it treats the old log as the entries after the " +
      "new snapshot.",
    of: "variants/saves_in_two_files",
    edits: [["saved.log.slice(this.snapshot.index - saved.before)", "saved.log"]],
  },
  leader_never_sends_a_snapshot: {
    fails: "catches-up",
    why:
      "The leader sends only the entries that it still has, but the follower lacks those before them.",
    edits: [[
      "    if (prevLogIndex < this.snapshot.index) return this.sendSnapshot(peer);\n",
      "",
    ]],
  },
  waits_in_vain: {
    fails: "catches-up",
    why: "The leader sends nothing to a follower that needs deleted entries.",
    edits: [[
      "    if (prevLogIndex < this.snapshot.index) return this.sendSnapshot(peer);\n",
      "    if (prevLogIndex < this.snapshot.index) return;\n",
    ]],
  },
  sends_the_snapshot_forever: {
    fails: "catches-up",
    why: "The leader ignores the answer to its snapshot, and sends it again and again.",
    edits: [["    this.match(from, message.matchIndex as number);\n", ""]],
  },
  counts_a_snapshot_as_the_whole_log: {
    fails: "commit-by-majority",
    why:
      "The leader assumes that a follower with the snapshot has its whole log, and commits too " +
      "early.",
    edits: [[
      "    this.match(from, message.matchIndex as number);\n",
      "    this.match(from, this.lastIndex());\n    this.advanceCommit();\n",
    ]],
  },
  votes_by_the_length_of_its_log: {
    fails: "leader-completeness",
    why: "It compares the candidate's last index with the number of entries that it has left.",
    edits: [[
      "message.lastLogIndex >= this.lastIndex())",
      "message.lastLogIndex >= this.log.length)",
    ]],
  },
  stands_with_the_length_of_its_log: {
    fails: "catches-up",
    why: "As a candidate, it sends the number of entries that it has left, so nobody votes for it.",
    edits: [[
      "    const lastLogIndex = this.lastIndex();\n",
      "    const lastLogIndex = this.log.length;\n",
    ]],
  },
  leads_from_the_length_of_its_log: {
    fails: "catches-up",
    why: "As a new leader, it counts only the entries that it has left, and sends everybody its " +
      "snapshot. It never gets beyond that.",
    edits: [
      [
        "      this.nextIndex[peer] = this.lastIndex() + 1;\n",
        "      this.nextIndex[peer] = this.log.length + 1;\n",
      ],
      ["    this.match(from, message.matchIndex as number);\n", ""],
    ],
  },
  counts_its_own_copy_wrongly: {
    fails: "catches-up",
    why:
      "The leader compares the number of entries that it has left with the followers' indices, so it commits nothing.",
    edits: [["    matches.push(this.lastIndex());", "    matches.push(this.log.length);"]],
  },
  appends_at_the_old_place: {
    fails: "keeps-its-log",
    why: "After a snapshot, a follower still uses an entry's index as its position in the log.",
    edits: [[
      "      this.log.length = index - this.snapshot.index - 1;\n",
      "      this.log.length = Math.min(this.log.length, index - 1);\n",
    ]],
  },
  appends_what_it_has: {
    fails: "keeps-its-log",
    why: "A follower appends entries that its snapshot already includes.",
    edits: [
      ["if (index <= this.snapshot.index || this.termAt(index)", "if (this.termAt(index)"],
      [
        "      this.log.length = index - this.snapshot.index - 1;\n",
        "      this.log.length = Math.max(0, index - this.snapshot.index - 1);\n",
      ],
    ],
  },
  starts_with_the_wrong_entry: {
    fails: "log-matching",
    why:
      "The leader also sends the entry at prevLogIndex, which the follower stores as the next one.",
    edits: [[
      "      entries: this.entriesAfter(prevLogIndex),",
      "      entries: this.entriesAfter(Math.max(this.snapshot.index, prevLogIndex - 1)),",
    ]],
  },
  sends_the_wrong_term: {
    fails: "message-shape",
    why:
      "The leader looks for the term of the snapshot's last entry in its log, which no longer contains that entry.",
    edits: [[
      "      lastIncludedTerm: this.snapshot.term,",
      "      lastIncludedTerm: this.log[this.snapshot.index]?.term ?? 0,",
    ]],
  },
  stands_without_a_term: {
    fails: "catches-up",
    why: "If its log is empty after a snapshot, the candidate sends zero as its last term.",
    edits: [[
      "        lastLogTerm: this.termAt(lastLogIndex),",
      "        lastLogTerm: this.log.at(-1)?.term ?? 0,",
    ]],
  },
  forgets_its_vote: {
    fails: "one-vote-per-term",
    why: "When it takes a snapshot, it saves everything except its vote.",
    edits: [[
      "    this.snapshot = snapshot;\n    this.persist();",
      `    this.snapshot = snapshot;
    this.context.save("state", { term: this.term, votedFor: null, log: this.log, snapshot });`,
    ]],
  },
  ignores_the_snapshot: {
    fails: "catches-up",
    why: "A follower confirms snapshots, but does not install them.",
    edits: [["      if (index > this.commitIndex) {", "      if (index < 0) {"]],
  },
  deletes_uncommitted_entries: {
    fails: "keeps-its-log",
    why:
      "When it takes a snapshot, it deletes the whole log, including entries that are not applied yet.",
    edits: [
      [
        "    this.log = this.entriesAfter(index);\n",
        "    this.log = [];\n",
      ],
    ],
  },
  never_starts: {
    fails: "catches-up",
    why: "It sets no election timer at the start, so there is never a leader.",
    edits: [[
      "  onStart(): void {\n    this.resetElectionTimer();\n  }",
      "  onStart(): void {}",
    ]],
  },
  does_not_answer_an_old_snapshot: {
    fails: "catches-up",
    why:
      "It ignores a snapshot that it has already. If its first answer was lost, the leader never goes on.",
    edits: [[
      "      // An old snapshot may arrive late.\n",
      "      if (index <= this.commitIndex) return;\n",
    ]],
  },
  long_log_needs_no_snapshot: {
    fails: "catches-up",
    why: "It skips a snapshot if its log is as long, even if the entries differ.",
    edits: [["if (index > this.commitIndex) {", "if (index > this.lastIndex()) {"]],
  },
  snapshot_is_no_heartbeat: {
    fails: "waits-for-leader",
    why: "A snapshot from the leader does not reset the election timer.",
    edits: [[
      "      this.becomeFollower();\n      matchIndex = index;",
      "      matchIndex = index;",
    ]],
  },
  ignores_the_term_of_the_answer: {
    fails: "term-monotone",
    why: "A leader goes on when the answer to its snapshot has a later term.",
    edits: [[
      "if (message.term > this.term) {",
      'if (message.term > this.term && message.type !== "InstallSnapshotReply") {',
    ]],
  },
  installs_for_an_old_leader: {
    fails: "rejects-old-leaders",
    why: "It follows the leader of an older term if that sends a snapshot.",
    edits: [[
      "    if (message.term === this.term) {\n      this.becomeFollower();\n      matchIndex",
      "    if (message.term <= this.term) {\n      this.becomeFollower();\n      matchIndex",
    ]],
  },
  keeps_deleted_entries: {
    fails: "short-log",
    why: "It shortens the log on the disk, but keeps the deleted entries in memory.",
    edits: [[
      "  private commitIndex = 0;",
      "  private readonly deleted: Entry[] = [];\n  private commitIndex = 0;",
    ], [
      "    this.log = this.entriesAfter(index);\n    this.snapshot = snapshot;",
      "    this.deleted.push(...this.log.splice(0, index - this.snapshot.index));\n    this.snapshot = snapshot;",
    ]],
  },
  keeps_deleted_entries_in_private: {
    fails: "short-log",
    why: "It shortens the log on the disk, but keeps the deleted entries in a private field.",
    edits: [[
      "  private commitIndex = 0;",
      "  readonly #deleted: Entry[] = [];\n  private commitIndex = 0;",
    ], [
      "    this.log = this.entriesAfter(index);\n    this.snapshot = snapshot;",
      "    this.#deleted.push(...this.log.splice(0, index - this.snapshot.index));\n    this.snapshot = snapshot;",
    ]],
  },
  snapshot_has_the_current_term: {
    fails: "keeps-its-log",
    why: "A snapshot gets the node's current term instead of the term of its last entry.",
    edits: [["{ index, term: this.termAt(index), state", "{ index, term: this.term, state"]],
  },
  compares_with_its_own_snapshot: {
    fails: "apply-in-order",
    why:
      "It installs every snapshot that is newer than its own, although it may have applied more since.",
    edits: [["if (index > this.commitIndex) {", "if (index > this.snapshot.index) {"]],
  },
  confirms_its_whole_log: {
    fails: "commit-by-majority",
    why: "Its answer to a snapshot also confirms the entries after it, which may be stale.",
    edits: [[
      '{ type: "InstallSnapshotReply", term: this.term, matchIndex }',
      '{ type: "InstallSnapshotReply", term: this.term, matchIndex: this.lastIndex() }',
    ], [
      "    this.match(from, message.matchIndex as number);\n",
      "    this.match(from, message.matchIndex as number);\n    this.advanceCommit();\n",
    ]],
  },
  cuts_length_last: {
    fails: "keeps-its-log",
    why:
      "It overwrites conflicting entries on the disk before it saves the shorter length, so a crash in between mixes two logs.",
    edits: [[
      "      this.log.push(entry);\n",
      `      this.log.push(entry);
      const saved = this.context.load("state") as Saved | undefined;
      if (saved !== undefined && saved.log.length > this.log.length) {
        saved.log[this.log.length - 1] = entry;
        this.context.save("state", saved);
      }
`,
    ]],
  },
  keeps_deleted_entries_as_pairs: {
    fails: "short-log",
    why: "It shortens the log on the disk, but keeps each deleted entry in memory, as a pair.",
    edits: [[
      "  private commitIndex = 0;",
      "  private readonly deleted: unknown[] = [];\n  private commitIndex = 0;",
    ], [
      "    this.log = this.entriesAfter(index);\n    this.snapshot = snapshot;",
      `    const entries = this.log.splice(0, index - this.snapshot.index);
    this.deleted.push(...entries.map(({ term, command }) => [term, command]));
    this.snapshot = snapshot;`,
    ]],
  },
  compaction_stays_planned_after_stepping_down: {
    fails: "short-log",
    why:
      "A leader that steps down clears its compaction timer, but not the flag that says the timer is set.",
    of: "variants/compacts_on_a_timer",
    edits: [
      ["  private lastTicket = 0;", "  private isPlanned = false;\n  private lastTicket = 0;"],
      [
        "  private follow(): void {",
        `  private follow(): void {
    if (this.role === "leader") this.context.clearTimer("compaction");`,
      ],
      ["  private compact(): void {", "  private compact(): void {\n    this.isPlanned = false;"],
      [
        "    if (this.applied === this.snapshot.index && index > this.applied) {",
        "    if (!this.isPlanned && index > this.applied) {\n      this.isPlanned = true;",
      ],
      ["COMPACTION_DELAY_MS = 40", "COMPACTION_DELAY_MS = 5"],
    ],
  },
  waits_for_an_old_transfer: {
    fails: "catches-up",
    why:
      "A leader that returns still waits for the answer to a snapshot of its earlier term, and sends only\nheartbeats to that follower.",
    edits: [
      [
        "  private term = 0;",
        `  private term = 0;
  private transferTerms = new Map<NodeId, number>();`,
      ],
      [
        `  private sendSnapshot(peer: NodeId): void {
`,
        `  private sendSnapshot(peer: NodeId): void {
    if ((this.transferTerms.get(peer) ?? this.term) < this.term) {
      const start = { prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
      const { term, context } = this;
      return context.send(peer, { type: "AppendEntries", term, leaderId: context.id, ...start });
    }
    this.transferTerms.set(peer, this.term);
`,
      ],
      [
        "    this.match(from, message.matchIndex as number);",
        `    this.transferTerms.delete(from);
    this.match(from, message.matchIndex as number);`,
      ],
    ],
  },
  tears_every_third_snapshot: {
    fails: "keeps-its-log",
    why: "For each third snapshot, a node first saves its shortened log with the old snapshot.",
    edits: [
      [
        "  private term = 0;",
        `  private term = 0;
  private snapshotCount = 0;`,
      ],
      [
        "    this.snapshot = snapshot;",
        `    if (++this.snapshotCount % 3 === 0) this.persist();
    this.snapshot = snapshot;`,
      ],
    ],
  },
  trusts_the_cache_after_restart: {
    fails: "keeps-its-log",
    why:
      "Writes and then syncs, but not after a restart. It confirms a snapshot that is only in the cache.",
    edits: [
      [
        `    this.context.save("state", { term, votedFor, log, snapshot });`,
        `    this.context.write("state", { term, votedFor, log, snapshot });
    this.context.sync();`,
      ],
    ],
  },
  careless_with_appends: {
    fails: "cuts-conflicts",
    why:
      "A follower stores entries with its own term, and answers old leaders with success. All nodes apply entries instead of commands.",
    edits: [
      ["this.log.push(entry);", "this.log.push({ ...entry, term: this.term });"],
      ["let success = false;", "let success = message.term < this.term;"],
      ["command.body", "this.entriesAfter(this.lastApplied - 1)[0]"],
    ],
  },
  careless_with_replies_and_timers: {
    fails: "leads-once",
    why:
      "It answers no clients, confirms no heartbeat for an empty log, draws its election timeout only once, and starts another heartbeat timer for each late vote.",
    edits: [
      [
        `      this.context.reply(command.id, { ok: false });
`,
        "",
      ],
      [
        `      if (this.role === "leader") this.context.reply(command.id, { ok: true });
`,
        "",
      ],
      [
        '    this.context.send(from, { type: "AppendEntriesReply"',
        `    if (success && matchIndex === 0) return;
    this.context.send(from, { type: "AppendEntriesReply"`,
      ],
      [
        "  private term = 0;",
        `  private term = 0;
  private jitter?: number;`,
      ],
      ["this.context.random()", "(this.jitter ??= this.context.random())"],
      ['this.role !== "candidate"', 'this.role === "follower"'],
      [
        'else if (this.role === "leader") this.sendAppends();',
        'else if (this.role === "leader") this.sendAppends(name);',
      ],
      [
        "private sendAppends(): void",
        'private sendAppends(timer = "heartbeat" + this.votes.length): void',
      ],
      ['"heartbeat", HEARTBEAT_MS', "timer, HEARTBEAT_MS"],
    ],
  },
  careless_with_votes: {
    fails: "leader-authority",
    why:
      "A candidate counts refusals as votes, and a voter refuses a log that ends in a later term than its own. A leader sends heartbeats too rarely, and only to the nodes that it has counted.",
    edits: [
      [" || !message.voteGranted", ""],
      [
        `message.lastLogTerm > lastTerm ||
      `,
        "",
      ],
      [
        "of this.context.peers) this.sendAppend(peer);",
        "of this.votes.slice(1)) this.sendAppend(peer);",
      ],
      ["HEARTBEAT_MS = 50", "HEARTBEAT_MS = 150"],
    ],
  },
  late_snapshot_lowers_commit_index: {
    fails: "keeps-its-log",
    why: "A snapshot that arrives before the node has applied its entries lowers the commit index.",
    edits: [...APPLY_LATER, ["if (index > this.commitIndex) {", "if (index > this.lastApplied) {"]],
  },
  fresh_snapshot_under_commit_index: {
    fails: "snapshot-fits",
    why:
      "The leader sends its current state under its commit index, which it may not have applied yet.",
    edits: [
      ...APPLY_LATER,
      ["lastIncludedIndex: this.snapshot.index", "lastIncludedIndex: this.commitIndex"],
      ["lastIncludedTerm: this.snapshot.term", "lastIncludedTerm: this.termAt(this.commitIndex)"],
      ["data: this.snapshot.state", "data: this.context.snapshot()"],
    ],
  },
} satisfies Mutants;
