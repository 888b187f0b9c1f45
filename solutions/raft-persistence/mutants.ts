// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  repeats_vote_before_sync: {
    fails: "one-vote-per-term",
    why: "A vote waits for the next sync, but a repeated request gets it at once.",
    edits: [
      [
        '    if (name === "election")',
        `    if (name.startsWith("vote ")) {
      const [, to, term] = name.split(" ");
      this.context.sync();
      if (Number(term) !== this.term) return;
      this.context.send(to, { type: "RequestVoteReply", term: this.term, voteGranted: true });
    } else if (name === "election")`,
      ],
      [
        `      this.votedFor = from;
      this.persist();
      this.resetElectionTimer();`,
        `      this.resetElectionTimer();
      if (this.votedFor !== from) {
        this.votedFor = from;
        this.context.write("state", { term: this.term, votedFor: from, log: this.log });
        return this.context.setTimer(["vote", from, this.term].join(" "), 20);
      }`,
      ],
    ],
  },
  acknowledges_before_saving: {
    fails: "keeps-its-log",
    why: "A follower acknowledges entries before it saves them.",
    edits: [
      [
        `    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });`,
        `    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });
    this.persist();`,
      ],
      [
        `    let hasChanged = false;
`,
        "",
      ],
      [
        `      hasChanged = true;
`,
        "",
      ],
      [
        `    if (hasChanged) this.persist();
`,
        "",
      ],
    ],
  },
  answers_again_for_others: {
    fails: "answer-after-apply",
    why:
      "It saves the waiting clients by index. After a restart, it answers them even if another leader's entry is there.",
    edits: [
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private waiting: Record<number, string> = {};`,
      ],
      [
        "    this.log = saved.log;",
        `    this.log = saved.log;
    this.waiting = (saved as unknown as { waiting: Record<number, string> }).waiting;`,
      ],
      [
        "    this.log.push({ term: this.term, command });",
        `    this.log.push({ term: this.term, command });
    this.waiting[this.log.length] = command.id;`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    this.context.save("state", {
      term: this.term,
      votedFor: this.votedFor,
      log: this.log,
      waiting: this.waiting,
    });`,
      ],
      [
        `      if (this.role === "leader") this.context.reply(command.id, { ok: true });`,
        `      const id = this.waiting[this.lastApplied];
      if (id !== undefined) this.context.reply(id, { ok: true });`,
      ],
    ],
  },
  applies_twice_on_load: {
    fails: "apply-in-order",
    why: "It applies its saved entries when it starts, and again when the leader tells it to.",
    edits: [
      [
        `    this.log = saved.log;
  }`,
        `    this.log = saved.log;
    const { commitIndex } = saved as unknown as { commitIndex: number };
    for (let index = 1; index <= commitIndex; index++) {
      context.apply(index, (this.log[index - 1].command as Command).body);
    }
  }`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    this.context.save("state", {
      term: this.term,
      votedFor: this.votedFor,
      log: this.log,
      commitIndex: this.commitIndex,
    });`,
      ],
      [
        "    this.commitIndex = Math.max(this.commitIndex, index);",
        `    this.commitIndex = Math.max(this.commitIndex, index);
    this.persist();`,
      ],
    ],
  },
  checkpoint_replaces_newer_log: {
    fails: "keeps-its-log",
    why:
      "A checkpoint of every eighth entry takes 20 ms, and then replaces the newer log on the disk.",
    edits: [
      [
        "  private term = 0;",
        `  private term = 0;
  private checkpoint: Entry[] = [];`,
      ],
      [
        `    if (name === "election") this.startElection();`,
        `    if (name === "checkpoint") {
      const { term, votedFor } = this;
      return this.context.save("state", { term, votedFor, log: this.checkpoint.splice(0) });
    }
    if (name === "election") this.startElection();`,
      ],
      [
        `    if (hasChanged) this.persist();
  }`,
        `    if (hasChanged) this.persist();
    if (hasChanged && this.log.length % 8 === 0 && this.checkpoint.length === 0) {
      this.checkpoint = [...this.log];
      this.context.setTimer("checkpoint", 20);
    }
  }`,
      ],
    ],
  },
  commit_hint_before_the_entries: {
    fails: "rebuilds-what-is-committed",
    why: "A follower stores the commit hint before the entries, so a restart applies stale ones.",
    of: "variants/chain_with_a_head",
    edits: [
      [
        `    this.applyUpTo((this.context.load("committed") as number | undefined) ?? 0);`,
        `    const committed = (this.context.load("committed") as number | undefined) ?? 0;
    this.applyUpTo(Math.min(committed, this.lastIndex()));`,
      ],
      [
        `      this.merge(prevLogIndex, entries);
      this.applyUpTo(Math.min(leaderCommit, upTo));`,
        `      const committed = Math.min(leaderCommit, upTo);
      if (committed > this.applied) this.context.write("committed", committed);
      this.merge(prevLogIndex, entries);
      this.applyUpTo(committed);`,
      ],
    ],
  },
  commits_log_on_load: {
    fails: "rebuilds-what-is-committed",
    why: "After a restart, it treats its whole log as committed.",
    edits: [[
      "    this.log = saved.log;",
      `    this.log = saved.log;
    this.commit(this.log.length);`,
    ]],
  },
  cuts_length_last: {
    fails: "keeps-its-log",
    why:
      "It overwrites conflicting entries on the disk before it saves the shorter length, so a crash in between mixes two logs.",
    edits: [
      [
        "    this.log = saved.log;",
        `    const length = (context.load("length") ?? 0) as number;
    for (let index = 0; index < length; index++) {
      this.log.push(context.load(\`entry \${index}\`) as Entry);
    }`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor });
    this.log.forEach((entry, index) => this.context.save(\`entry \${index}\`, entry));
    this.context.save("length", this.log.length);`,
      ],
    ],
  },
  drops_empty_bodies_on_load: {
    fails: "state-machine-safety",
    why: "A node that restarts drops entries whose body is 0, false or an empty text.",
    edits: [[
      "this.log = saved.log;",
      "this.log = saved.log.filter(({ command }) => !command || (command as Command).body);",
    ]],
  },
  drops_what_is_not_committed: {
    fails: "keeps-its-log",
    why: "After a restart, it deletes all entries that it did not know to be committed.",
    edits: [
      [
        "    this.log = saved.log;",
        `    const { commitIndex } = saved as unknown as { commitIndex: number };
    this.log = saved.log.slice(0, commitIndex);`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    const { term, votedFor, log, commitIndex } = this;
    this.context.save("state", { term, votedFor, log, commitIndex });`,
      ],
      [
        "    this.commitIndex = Math.max(this.commitIndex, index);",
        `    this.commitIndex = Math.max(this.commitIndex, index);
    this.persist();`,
      ],
    ],
  },
  empty_appends_save_nothing: {
    fails: "term-monotone",
    why: "It saves the higher term of a leader only when that leader's first entries arrive.",
    edits: [[
      `      this.persist();
      this.becomeFollower();`,
      `      if (message.type !== "AppendEntries" || message.entries.length > 0) this.persist();
      this.becomeFollower();`,
    ]],
  },
  flushed_index_survives_a_cut: {
    fails: "leader-completeness",
    why: "A leader counts itself up to its flushed index, which cutting the log does not lower.",
    edits: [
      [
        "  private commitIndex = 0;",
        `  private flushed = 0;
  private isFlushing = false;
  private commitIndex = 0;`,
      ],
      [
        `    this.log = saved.log;
  }`,
        `    this.log = saved.log;
    context.sync();
    this.flushed = this.log.length;
  }`,
      ],
      [
        `    else if (this.role === "leader") this.sendAppends();`,
        `    else if (name === "flush") {
      this.isFlushing = false;
      this.context.sync();
      this.flushed = Math.max(this.flushed, this.log.length);
      if (this.role === "leader") this.advanceCommit();
    }
    else if (this.role === "leader") this.sendAppends();`,
      ],
      [
        `    this.persist();
    this.sendAppends();`,
        `    this.context.write("state", { term: this.term, votedFor: this.votedFor, log: this.log });
    if (!this.isFlushing) this.context.setTimer("flush", 40);
    this.isFlushing = true;
    this.sendAppends();`,
      ],
      ["matches.push(this.log.length);", "matches.push(Math.min(this.flushed, this.log.length));"],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });
    this.flushed = Math.max(this.flushed, this.log.length);`,
      ],
    ],
  },
  forgets_cuts: {
    fails: "keeps-its-log",
    why: "It saves entries one by one, but never deletes those that were removed from the log.",
    edits: [
      [
        "    this.log = saved.log;",
        `    for (let entry = context.load("entry 0"); entry !== undefined;) {
      this.log.push(entry as Entry);
      entry = context.load(\`entry \${this.log.length}\`);
    }`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor });
    this.log.forEach((entry, index) => this.context.save(\`entry \${index}\`, entry));`,
      ],
    ],
  },
  forgets_everything: {
    fails: "one-vote-per-term",
    why: "It saves nothing.",
    edits: [[
      `this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
      "void this.context;",
    ]],
  },
  forgets_log: {
    fails: "keeps-its-log",
    why: "It saves its term and vote, but not its log.",
    edits: [[
      `this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
      `this.context.save("state", { term: this.term, votedFor: this.votedFor, log: [] });`,
    ]],
  },
  forgets_term: {
    fails: "term-monotone",
    why: "It does not save its term.",
    edits: [[
      `this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
      `this.context.save("state", { term: 0, votedFor: this.votedFor, log: this.log });`,
    ]],
  },
  forgets_terms_of_entries: {
    fails: "keeps-its-log",
    why:
      "It saves the commands without their terms, and gives all of them the current term after a restart.",
    edits: [
      [
        "this.log = saved.log;",
        "this.log = saved.log.map((command) => ({ term: saved.term, command }));",
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    this.context.save("state", {
      term: this.term,
      votedFor: this.votedFor,
      log: this.log.map(({ command }) => command),
    });`,
      ],
    ],
  },
  forgets_vote: {
    fails: "one-vote-per-term",
    why: "It does not save its vote.",
    edits: [[
      `this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
      `this.context.save("state", { term: this.term, votedFor: null, log: this.log });`,
    ]],
  },
  forgets_vote_on_load: {
    fails: "one-vote-per-term",
    why: "After a restart, it does not load its vote.",
    edits: [[
      `    this.votedFor = saved.votedFor;
`,
      "",
    ]],
  },
  forgets_vote_when_following: {
    fails: "one-vote-per-term",
    why: "It deletes its vote when it hears from a leader, also on the disk.",
    edits: [[
      `    this.context.clearTimer("heartbeat");`,
      `    this.votedFor = null;
    this.persist();
    this.context.clearTimer("heartbeat");`,
    ]],
  },
  head_moves_only_forward: {
    fails: "keeps-its-log",
    why:
      "The head is saved only if the log is no shorter, so a shorter new tail is lost in a crash.",
    of: "variants/chain_with_a_head",
    edits: [
      [
        "  private replaceTail(after: number, entries: Entry[]): void {",
        `  private replaceTail(after: number, entries: Entry[]): void {
    const lengthBefore = this.lastIndex();`,
      ],
      [
        `this.context.save("head", head);`,
        `if (this.lastIndex() >= lengthBefore) this.context.save("head", head);`,
      ],
    ],
  },
  heartbeat_cuts_the_disk: {
    fails: "keeps-its-log",
    why:
      "It saves the log only up to the last entry that a message covers, so an old heartbeat shortens the saved log.",
    edits: [[
      "    if (hasChanged) this.persist();",
      `    const log = this.log.slice(0, prevLogIndex + entries.length);
    if (hasChanged || entries.length === 0) {
      this.context.save("state", { term: this.term, votedFor: this.votedFor, log });
    }`,
    ]],
  },
  journal_resumes_one_early: {
    fails: "keeps-its-log",
    why:
      "After a restart the first new record overwrites the last old one, which a second restart reveals.",
    of: "variants/journal_of_changes",
    edits: [["this.journalLength = position + 1;", "this.journalLength = position;"]],
  },
  journal_skips_own_vote: {
    fails: "one-vote-per-term",
    why:
      "A candidate journals its new term without its own vote, so after a restart it can vote for a rival in that term.",
    of: "variants/replayed_journal_of_changes",
    edits: [[
      "    this.setBallot(this.term + 1, this.context.id);",
      `    this.setBallot(this.term + 1, null);
    this.votedFor = this.context.id;`,
    ]],
  },
  journals_leaders_commit_index: {
    fails: "rebuilds-what-is-committed",
    why:
      "The journal records the commit index of the leader without limiting it to the confirmed entries, so a restart applies a stale tail.",
    of: "variants/journal_of_changes",
    edits: [[
      "    this.commit(Math.min(leaderCommit, confirmed));",
      `    if (leaderCommit > this.lastApplied) {
      this.context.save(\`change:\${this.journalLength++}\`, { kind: "commit", index: leaderCommit });
      this.applyUpTo(Math.min(leaderCommit, confirmed));
    }`,
    ]],
  },
  keeps_counting_votes: {
    fails: "leader-authority",
    why: "It saves the votes that it has received, and still counts them in a later term.",
    edits: [
      [
        "    this.log = saved.log;",
        `    this.log = saved.log;
    this.votes = (saved as unknown as { votes: NodeId[] }).votes;`,
      ],
      [
        "this.votes = [this.context.id];",
        "if (!this.votes.includes(this.context.id)) this.votes.push(this.context.id);",
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    this.context.save("state", {
      term: this.term,
      votedFor: this.votedFor,
      log: this.log,
      votes: this.votes,
    });`,
      ],
    ],
  },
  length_before_entries: {
    fails: "no-exception",
    why:
      "It saves the length of its log before the entries, so entries are missing after a crash in between.",
    edits: [
      [
        "    this.log = saved.log;",
        `    const { length } = saved as unknown as { length: number };
    for (let index = 0; index < length; index++) {
      this.log.push(context.load(\`entry \${index}\`) as Entry);
    }`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    this.context.save("state", {
      term: this.term,
      votedFor: this.votedFor,
      length: this.log.length,
    });
    this.log.forEach((entry, index) => this.context.save(\`entry \${index}\`, entry));`,
      ],
      [
        "return this.log[index - 1]?.term ?? 0;",
        "return index >= 1 && index <= this.log.length ? this.log[index - 1].term : 0;",
      ],
    ],
  },
  loads_a_hundred_entries: {
    fails: "keeps-its-log",
    why: "After a restart, it loads only the first hundred entries.",
    edits: [["this.log = saved.log;", "this.log = saved.log.slice(0, 100);"]],
  },
  loses_last_entry: {
    fails: "keeps-its-log",
    why: "After a restart, it loads all entries except the last one.",
    edits: [[
      "this.log = saved.log;",
      "this.log = saved.log.slice(0, Math.max(0, saved.log.length - 1));",
    ]],
  },
  memory_on_the_context: {
    fails: "no-exception",
    why:
      "It tries to keep its state on a function of the context instead of saving it, but that function is frozen.",
    edits: [
      [
        `    const saved = context.load("state") as Saved | undefined;`,
        `    const memory = context.save as unknown as Record<NodeId, Saved | undefined>;
    const saved = memory[context.id];`,
      ],
      [
        `this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        "Object.assign(this.context.save, { [this.context.id]: this.saved() });",
      ],
      [
        "  private commit(index: number): void {",
        `  private saved(): Saved {
    return { term: this.term, votedFor: this.votedFor, log: [...this.log] };
  }

  private commit(index: number): void {`,
      ],
    ],
  },
  never_loads: {
    fails: "keeps-its-log",
    why: "It saves its state, but never loads it.",
    edits: [[
      `    this.term = saved.term;
    this.votedFor = saved.votedFor;
    this.log = saved.log;`,
      "    void saved;",
    ]],
  },
  never_saves_as_follower: {
    fails: "keeps-its-log",
    why: "Followers do not save new entries.",
    edits: [["if (hasChanged) this.persist();", "void hasChanged;"]],
  },
  never_saves_as_leader: {
    fails: "leader-completeness",
    why: "The leader does not save new entries.",
    edits: [[
      `    this.log.push({ term: this.term, command });
    this.persist();`,
      "    this.log.push({ term: this.term, command });",
    ]],
  },
  never_saves_candidacy: {
    fails: "election-safety",
    why:
      "A candidate does not save its new term and its vote, so after a crash it can start another election in the same term.",
    edits: [[
      `    this.votes = [this.context.id];
    this.persist();`,
      "    this.votes = [this.context.id];",
    ]],
  },
  new_term_on_every_start: {
    fails: "one-vote-per-term",
    why:
      "After a restart, it begins a new term without saving it, so it can vote twice in that term.",
    edits: [
      [
        `    this.term = saved.term;
    this.votedFor = saved.votedFor;`,
        `    this.term = saved.term + 1;
    this.votedFor = null;`,
      ],
      [
        `      this.persist();
      this.resetElectionTimer();`,
        `      if (message.term > this.term) this.persist();
      this.resetElectionTimer();`,
      ],
    ],
  },
  no_timer_after_restart: {
    fails: "goes-on",
    why: "After a restart, it does not start its election timer.",
    edits: [[
      "  onStart(): void {",
      `  onStart(): void {
    if (this.term > 0) return;`,
    ]],
  },
  overwrites_slots_before_shortening: {
    fails: "keeps-its-log",
    why:
      "Slots are overwritten while the old length still counts, so a crash leaves new entries in front of stale ones.",
    of: "variants/cached_slots_and_length",
    edits: [[
      `    if (after < this.log.length) this.context.write("length", after);
`,
      "",
    ]],
  },
  reapplies_from_commit: {
    fails: "apply-in-order",
    why:
      "After a restart, it continues after its saved commit index, but the state machine is empty.",
    of: "variants/restores_commit_index",
    edits: [[
      "    this.commitIndex = (saved as unknown as { commitIndex: number }).commitIndex;",
      `    this.commitIndex = (saved as unknown as { commitIndex: number }).commitIndex;
    this.lastApplied = this.commitIndex;`,
    ]],
  },
  recovery_saves_entry_by_entry: {
    fails: "keeps-its-log",
    why:
      "At a restart, it appends the saved entries one by one and saves after each, so another crash loses the end of the log.",
    edits: [[
      `    this.log = saved.log;
`,
      `    for (const entry of saved.log) {
      this.log.push(entry);
      this.persist();
    }
`,
    ]],
  },
  replay_brings_back_deleted_tail: {
    fails: "keeps-its-log",
    why:
      "Replay puts each entry at its index without cutting the log, so deleted entries return after a restart.",
    of: "variants/replayed_journal_of_changes",
    edits: [[
      "      this.perform(change);",
      `      if (change.kind === "ballot") this.perform(change);
      else this.log.splice(change.after, change.entries.length, ...change.entries);`,
    ]],
  },
  replay_keeps_deleted_tail: {
    fails: "keeps-its-log",
    why:
      "Replaying overwrites entries but does not cut the log, so a deleted tail comes back after a restart.",
    of: "variants/journal_of_changes_too",
    edits: [[
      "this.log.splice(change.after, Infinity, ...change.entries);",
      "this.log.splice(change.after, change.entries.length, ...change.entries);",
    ]],
  },
  replay_keeps_the_old_tail: {
    fails: "keeps-its-log",
    why: "The replay overwrites entries without cutting the log, so a deleted tail comes back.",
    of: "variants/journal_synced_before_sends",
    edits: [[
      "this.log.splice(change.after, Infinity, ...change.entries);",
      "this.log.splice(change.after, change.entries.length, ...change.entries);",
    ]],
  },
  replay_skips_ballot_of_same_term: {
    fails: "one-vote-per-term",
    why:
      "Replaying takes a ballot only if its term is higher, so a vote given after adopting the term is forgotten.",
    of: "variants/journal_of_changes_too",
    edits: [[
      `    if (change.kind === "ballot") {`,
      `    if (change.kind === "ballot") {
      if (change.term <= this.term) return;`,
    ]],
  },
  replays_unsynced_change: {
    fails: "keeps-its-log",
    why:
      "A restart replays a change that is only in the cache and confirms it, so a later power failure loses a confirmed entry.",
    of: "variants/journal_of_changes_too",
    edits: [[
      `    // The last change may have reached only the disk's cache.
    this.context.sync();
`,
      "",
    ]],
  },
  restores_commit_beyond_log: {
    fails: "no-exception",
    why:
      "It saves its commit index before its log, so after a crash in between it applies entries that it does not have.",
    edits: [
      [
        "    this.log = saved.log;",
        `    this.log = saved.log;
    this.commit((context.load("commit") ?? 0) as number);`,
      ],
      [
        "      if (success) {",
        `      if (success) {
        this.context.save("commit", Math.max(this.commitIndex, Math.min(leaderCommit, matchIndex)));`,
      ],
    ],
  },
  restores_last_applied: {
    fails: "apply-in-order",
    why: "It restores lastApplied, so the new state machine never gets the earlier commands.",
    edits: [
      [
        "    this.log = saved.log;",
        `    this.log = saved.log;
    this.lastApplied = this.commitIndex = (saved as unknown as { lastApplied: number }).lastApplied;`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    this.context.save("state", {
      term: this.term,
      votedFor: this.votedFor,
      log: this.log,
      lastApplied: this.lastApplied,
    });`,
      ],
      [
        "      this.context.apply(this.lastApplied, command.body);",
        `      this.context.apply(this.lastApplied, command.body);
      this.persist();`,
      ],
    ],
  },
  restores_match_index: {
    fails: "commit-by-majority",
    why: "It restores matchIndex, and trusts the old values when it leads again.",
    edits: [
      [
        "    this.log = saved.log;",
        `    this.log = saved.log;
    this.matchIndex = (saved as unknown as { matchIndex: Record<NodeId, number> }).matchIndex;`,
      ],
      ["this.matchIndex[peer] = 0;", "this.matchIndex[peer] ??= 0;"],
      [
        "    this.nextIndex[from] = this.matchIndex[from] + 1;",
        `    this.nextIndex[from] = this.matchIndex[from] + 1;
    this.persist();`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    this.context.save("state", {
      term: this.term,
      votedFor: this.votedFor,
      log: this.log,
      matchIndex: this.matchIndex,
    });`,
      ],
    ],
  },
  same_length_not_written: {
    fails: "keeps-its-log",
    why:
      "The log is written only if its length has changed, so a restart brings back an entry that was replaced one for one.",
    of: "variants/key_per_entry",
    edits: [
      [
        `if (index < this.log.length) this.write("length", index);`,
        "const oldLength = this.log.length;",
      ],
      [
        "    entries.forEach((entry, offset) => this.write(`entry:${index + offset + 1}`, entry));",
        `    if (this.log.length === oldLength) return;
    if (index < oldLength) this.write("length", index);
    entries.forEach((entry, offset) => this.write(\`entry:\${index + offset + 1}\`, entry));`,
      ],
    ],
  },
  saves_a_blank_first: {
    fails: "keeps-its-log",
    why: "At each start, it saves an empty state before it loads the old one.",
    edits: [[
      "  constructor(private readonly context: Context) {",
      `  constructor(private readonly context: Context) {
    this.persist();`,
    ]],
  },
  saves_after_its_answer: {
    fails: "answered-stays",
    why: "The leader saves a command only after it has applied it and answered its client.",
    edits: [
      ["this.persist();\n    this.sendAppends();", "this.sendAppends();"],
      ["{ ok: true });", '{ ok: true });\n      if (this.role === "leader") this.persist();'],
    ],
  },
  saves_at_end_of_handler: {
    fails: "one-vote-per-term",
    why: "It saves only at the end of each handler, after it has sent its messages.",
    edits: [
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private isDirty = false;`,
      ],
      [
        `    else if (this.role === "leader") this.sendAppends();`,
        `    else if (this.role === "leader") this.sendAppends();
    this.flush();`,
      ],
      [
        `
  onMessage(from: NodeId, message: Message): void {`,
        `
  private flush(): void {
    if (this.isDirty) {
      this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });
    }
    this.isDirty = false;
  }

  onMessage(from: NodeId, message: Message): void {
    this.handle(from, message);
    this.flush();
  }

  private handle(from: NodeId, message: Message): void {`,
      ],
      [
        `this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        "this.isDirty = true;",
      ],
    ],
  },
  saves_before_it_appends: {
    fails: "leader-completeness",
    why: "The leader saves its log before it appends the client's command.",
    edits: [[
      `    this.log.push({ term: this.term, command });
    this.persist();`,
      `    this.persist();
    this.log.push({ term: this.term, command });`,
    ]],
  },
  saves_by_timer: {
    fails: "keeps-its-log",
    why: "It saves its state a millisecond later, with a timer.",
    edits: [
      [
        `    if (name === "election") this.startElection();`,
        `    if (name === "save") this.saveNow();
    else if (name === "election") this.startElection();`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    this.context.setTimer("save", 1);
  }

  private saveNow(): void {
    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
      ],
    ],
  },
  saves_commit_index_of_refused_message: {
    fails: "rebuilds-what-is-committed",
    why:
      "A follower notes the leader's commit index before it checks its log, so a restart applies entries that were never committed.",
    of: "variants/slots_and_saved_commit_index",
    edits: [[
      "    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;",
      `    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
    if (request.term === this.term) this.noteCommitted(leaderCommit);`,
    ]],
  },
  saves_committed_part: {
    fails: "keeps-its-log",
    why: "It saves only the committed entries.",
    edits: [[
      `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
      `    this.context.save("state", {
      term: this.term,
      votedFor: this.votedFor,
      log: this.log.slice(0, this.commitIndex),
    });`,
    ]],
  },
  saves_every_other_entry: {
    fails: "keeps-its-log",
    why: "It saves its log only if the length is even.",
    edits: [[
      "if (hasChanged) this.persist();",
      "if (hasChanged && this.log.length % 2 === 0) this.persist();",
    ]],
  },
  saves_first_entry_of_message: {
    fails: "keeps-its-log",
    why:
      "If a message has several entries, it saves its log after the first one and not after the last.",
    edits: [
      [
        "      this.log.length = index - 1;",
        `      this.log.length = index - 1;
      if (!hasChanged) this.persist();`,
      ],
      [
        `    if (hasChanged) this.persist();
`,
        "",
      ],
    ],
  },
  saves_growth_only: {
    fails: "keeps-its-log",
    why: "It saves its log only if it has become longer, and not if entries were replaced.",
    edits: [
      ["let hasChanged = false;", "const lengthBefore = this.log.length;"],
      [
        `      hasChanged = true;
`,
        "",
      ],
      ["if (hasChanged) this.persist();", "if (this.log.length > lengthBefore) this.persist();"],
    ],
  },
  saves_higher_term_late: {
    fails: "term-monotone",
    why: "It saves a higher term only when it votes or appends entries in that term.",
    edits: [[
      `      this.votedFor = null;
      this.persist();`,
      "      this.votedFor = null;",
    ]],
  },
  saves_log_on_commit: {
    fails: "keeps-its-log",
    why: "It saves entries when they are committed, and not when it acknowledges them.",
    edits: [
      [
        `    this.log.push({ term: this.term, command });
    this.persist();`,
        "    this.log.push({ term: this.term, command });",
      ],
      ["if (hasChanged) this.persist();", "void hasChanged;"],
      [
        "  private commit(index: number): void {",
        `  private commit(index: number): void {
    if (index > this.commitIndex) this.persist();`,
      ],
    ],
  },
  saves_one_entry_back: {
    fails: "keeps-its-log",
    why: "It saves all entries except the newest.",
    edits: [
      [
        "    this.log = saved.log;",
        `    const length = (context.load("length") ?? 0) as number;
    for (let index = 0; index < length; index++) {
      this.log.push(context.load(\`entry \${index}\`) as Entry);
    }`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor });
    for (let index = 0; index < this.log.length - 1; index++) {
      this.context.save(\`entry \${index}\`, this.log[index]);
    }
    this.context.save("length", Math.max(0, this.log.length - 1));`,
      ],
    ],
  },
  saves_term_before_own_vote: {
    fails: "election-safety",
    why: "A candidate saves its new term, but not its vote for itself.",
    edits: [
      ["this.votedFor = this.context.id;", "this.votedFor = null;"],
      [
        `    this.persist();
    this.resetElectionTimer();`,
        `    this.persist();
    this.votedFor = this.context.id;
    this.resetElectionTimer();`,
      ],
    ],
  },
  saves_term_in_a_byte: {
    fails: "term-monotone",
    why: "It saves only the last eight bits of its term.",
    edits: [[
      `this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
      `this.context.save("state", { term: this.term & 255, votedFor: this.votedFor, log: this.log });`,
    ]],
  },
  saves_terms_of_requests_only: {
    fails: "term-monotone",
    why: "It saves a higher term if a request contains it, but not if a reply does.",
    edits: [[
      `      this.persist();
      this.becomeFollower();`,
      `      if (!message.type.endsWith("Reply")) this.persist();
      this.becomeFollower();`,
    ]],
  },
  saves_vote_in_known_term_only: {
    fails: "one-vote-per-term",
    why: "It saves only when its term changes, so it loses a vote that it gives later in the term.",
    edits: [[
      `      this.votedFor = from;
      this.persist();`,
      "      this.votedFor = from;",
    ]],
  },
  stands_before_saving: {
    fails: "term-monotone",
    why: "A candidate asks for votes in a new term before it saves that term.",
    edits: [
      [
        `    this.votes = [this.context.id];
    this.persist();`,
        "    this.votes = [this.context.id];",
      ],
      [
        `    }
    this.countVotes();`,
        `    }
    this.persist();
    this.countVotes();`,
      ],
    ],
  },
  syncs_after_sending: {
    fails: "one-vote-per-term",
    why: "It syncs its disk at the end of each handler, after it has sent its messages.",
    edits: [
      [
        "  onMessage(from: NodeId, message: Message): void {",
        `  onMessage(from: NodeId, message: Message): void {
    this.handle(from, message);
    this.context.sync();
  }

  private handle(from: NodeId, message: Message): void {`,
      ],
      [
        `this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `this.context.write("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
      ],
    ],
  },
  syncs_before_writing: {
    fails: "keeps-its-log",
    why: "It syncs its disk before it writes, so the last write may get lost.",
    edits: [[
      `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
      `    this.context.sync();
    this.context.write("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
    ]],
  },
  syncs_on_timer: {
    fails: "keeps-its-log",
    why: "It syncs its disk only when a timer fires.",
    edits: [
      [
        "  onTimer(name: string): void {",
        `  onTimer(name: string): void {
    this.context.sync();`,
      ],
      [
        `this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `this.context.write("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
      ],
    ],
  },
  syncs_only_when_the_log_grows: {
    fails: "keeps-its-log",
    why:
      "The log is synced only if it got longer, so a power failure undoes confirmed entries that replaced others.",
    of: "variants/cached_slots_and_length",
    edits: [
      [
        `    if (after < this.log.length) this.context.write("length", after);`,
        `    const oldLength = this.log.length;
    if (after < oldLength) this.context.write("length", after);`,
      ],
      [
        `    this.context.sync();
  }`,
        `    if (this.log.length > oldLength) this.context.sync();
  }`,
      ],
    ],
  },
  trusts_cache_after_restart: {
    fails: "term-monotone",
    why:
      "A restarted node assumes that all it loaded is durable, so it confirms entries that are only in the cache.",
    of: "variants/key_per_entry",
    edits: [["private needsSync = true;", "private needsSync = false;"]],
  },
  cached_slots_count_as_durable: {
    fails: "keeps-its-log",
    why:
      "A restarted node takes what it loads for durable, and confirms entries that are only in the cache.",
    of: "variants/cached_slots_and_length",
    edits: [[
      `    // A crash may have left writes in the cache, and this node is about to rely on them.
    this.context.sync();
`,
      "",
    ]],
  },
  vote_saved_before_term: {
    fails: "one-vote-per-term",
    why:
      "It saves the vote before the term, so after a crash in between the new vote belongs to the old term.",
    edits: [
      [
        `    const saved = context.load("state") as Saved | undefined;
    if (saved === undefined) return;
    this.term = saved.term;
    this.votedFor = saved.votedFor;
    this.log = saved.log;`,
        `    this.term = (context.load("term") ?? 0) as number;
    this.votedFor = (context.load("vote") ?? null) as NodeId | null;
    this.log = (context.load("log") ?? []) as Entry[];`,
      ],
      [
        `      this.votedFor = null;
      this.persist();`,
        "      this.votedFor = null;",
      ],
      [
        `      this.votedFor = from;
      this.persist();`,
        "      this.votedFor = from;",
      ],
      [
        `    }
    this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
        `    }
    this.persist();
    this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
      ],
      [
        `      this.becomeFollower();
      success = prevLogIndex <= this.log.length && this.termAt(prevLogIndex) === prevLogTerm;`,
        `      this.becomeFollower();
      this.persist();
      success = prevLogIndex <= this.log.length && this.termAt(prevLogIndex) === prevLogTerm;`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    this.context.save("vote", this.votedFor);
    this.context.save("term", this.term);
    this.context.save("log", this.log);`,
      ],
    ],
  },
  torn_vote_frees_old_term: {
    fails: "one-vote-per-term",
    why:
      "The vote is saved before the term, so a crash between them frees the vote of the old term.",
    of: "variants/chain_with_a_head",
    edits: [
      [
        `interface Ballot {
  term: number;
  votedFor: NodeId | null;
}

`,
        "",
      ],
      [
        `    const ballot = this.context.load("ballot") as Ballot | undefined;
    this.term = ballot?.term ?? 0;
    this.votedFor = ballot?.votedFor ?? null;`,
        `    this.term = (this.context.load("term") as number | undefined) ?? 0;
    this.votedFor = (this.context.load("votedFor") as NodeId | null | undefined) ?? null;`,
      ],
      [
        `    this.context.save("ballot", { term: this.term, votedFor: this.votedFor });`,
        `    this.context.save("votedFor", this.votedFor);
    this.context.save("term", this.term);`,
      ],
    ],
  },
  votes_before_saving: {
    fails: "one-vote-per-term",
    why: "It sends its vote before it saves it.",
    edits: [
      [
        `      this.votedFor = from;
      this.persist();`,
        "      this.votedFor = from;",
      ],
      [
        `    this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
        `    this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });
    if (voteGranted) this.persist();`,
      ],
    ],
  },
  votes_in_saved_term: {
    fails: "one-vote-per-term",
    why: "After a restart, it loads its vote, but not its term.",
    edits: [[
      `    this.term = saved.term;
`,
      "",
    ]],
  },
  write_without_sync: {
    fails: "keeps-its-log",
    why: "It writes to its disk without syncing, so a power failure loses everything.",
    edits: [[
      `this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
      `this.context.write("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
    ]],
  },
  writes_log_saves_vote: {
    fails: "keeps-its-log",
    why: "It writes its log without syncing, and relies on the next saved vote to sync it.",
    of: "variants/vote_keyed_by_term",
    edits: [
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private vote = "";`,
      ],
      [
        `    this.term = (context.load("term") ?? 0) as number;
    this.votedFor = (context.load(\`vote in \${this.term}\`) ?? null) as NodeId | null;`,
        `    [this.term, this.votedFor] = (context.load("vote") ?? [0, null]) as [number, NodeId | null];`,
      ],
      [
        "if (this.votedFor !== null) this.context.write(`vote in ${this.term}`, this.votedFor);",
        "const vote = `${this.term} ${this.votedFor}`;",
      ],
      [
        `    this.context.save("term", this.term);`,
        `    if (vote !== this.vote) this.context.save("vote", [this.term, this.votedFor]);
    this.vote = vote;`,
      ],
    ],
  },
  writes_leaders_commit_index: {
    fails: "rebuilds-what-is-committed",
    why:
      "It writes down the leader's commit index, so after a restart it applies old entries that the leader never had.",
    edits: [
      [
        "  onStart(): void {",
        `  onStart(): void {
    this.commit(Math.min((this.context.load("commit") ?? 0) as number, this.log.length));`,
      ],
      [
        "        this.commit(Math.min(leaderCommit, matchIndex));",
        `        this.commit(Math.min(leaderCommit, matchIndex));
        this.context.write("commit", leaderCommit);`,
      ],
    ],
  },
  sync_stays_planned_in_a_new_term: {
    fails: "goes-on",
    why:
      "A new term clears the timer for the next sync, but not the flag that says the timer is set.",
    of: "variants/group_commit",
    edits: [
      ["  private commitIndex = 0;", "  private isPlanned = false;\n  private commitIndex = 0;"],
      [
        "      this.term = message.term;",
        `      this.context.clearTimer("disk");
      this.term = message.term;`,
      ],
      [
        `    this.context.setTimer("disk", 3);`,
        `    if (!this.isPlanned) this.context.setTimer("disk", 3);
    this.isPlanned = true;`,
      ],
      ["  private flush(): void {", "  private flush(): void {\n    this.isPlanned = false;"],
    ],
  },
  confirms_unsynced_in_heartbeat: {
    fails: "leader-completeness",
    why: "New entries wait for the next sync, but the answer to a heartbeat confirms them at once.",
    of: "variants/group_commit",
    edits: [
      ["    if (!success) return", "    if (!success || entries.length === 0) return"],
      [
        "    const prevLogIndex = this.nextIndex[peer] - 1;",
        `    const prevLogIndex = this.nextIndex[peer] - 1;
    this.nextIndex[peer] = this.log.length + 1;`,
      ],
    ],
  },
  deletes_from_the_front: {
    fails: "keeps-its-log",
    why:
      "Each entry has a key, and a cut clears them from the front. After a crash in between, the new entry\nfills the hole, and the next restart loads the old entries behind it.",
    edits: [
      [
        "    this.log = saved.log;",
        `    for (let entry; (entry = context.load(\`entry \${this.log.length + 1}\`));) {
      this.log.push(entry as Entry);
    }`,
      ],
      [
        `    this.log.push({ term: this.term, command });
    this.persist();`,
        "    this.store({ term: this.term, command });",
      ],
      [
        `      this.log.length = index - 1;
      this.log.push(entry);
`,
        `      for (let stale = index; stale <= this.log.length; stale++) {
        this.context.save(\`entry \${stale}\`, undefined);
      }
      this.log.length = index - 1;
      this.store(entry);
`,
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor, log: this.log });`,
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor });
  }

  private store(entry: Entry): void {
    this.log.push(entry);
    this.context.save(\`entry \${this.log.length}\`, entry);`,
      ],
    ],
  },
  leader_skips_eighth_save: {
    fails: "keeps-its-log",
    why: "A leader saves every command at once, except each eighth, which waits for the next save.",
    edits: [
      [
        "  private term = 0;",
        `  private term = 0;
  private commandCount = 0;`,
      ],
      [
        `    this.persist();
    this.sendAppends();`,
        `    if (++this.commandCount % 8 !== 0) this.persist();
    this.sendAppends();`,
      ],
    ],
  },
  saves_only_its_length: {
    fails: "answered-stays",
    why:
      "Saves only the length of its log. A node that finds entries missing after a restart does nothing.",
    edits: [
      [
        "  private term = 0;",
        `  private term = 0;
  private isDamaged = false;`,
      ],
      ["    this.log = saved.log;", "    this.isDamaged = saved.log.length > 0;"],
      [
        `  onStart(): void {
`,
        `  onStart(): void {
    if (this.isDamaged) return;
`,
      ],
      [
        `  onMessage(from: NodeId, message: Message): void {
`,
        `  onMessage(from: NodeId, message: Message): void {
    if (this.isDamaged) return;
`,
      ],
      ["log: this.log });", "log: this.log.map(() => 0) });"],
    ],
  },
  careless_with_appends: {
    fails: "cuts-conflicts",
    why:
      "A follower stores entries with its own term, and answers old leaders with success. A leader sends a wrong leaderId and prevLogTerm. All nodes apply entries instead of commands.",
    edits: [
      ["this.log.push(entry);", "this.log.push({ ...entry, term: this.term });"],
      ["let success = false;", "let success = message.term < this.term;"],
      ["command.body", "this.log[this.lastApplied - 1]"],
      ["leaderId: this.context.id", "leaderId: peer"],
      ["prevLogTerm: this.termAt(prevLogIndex)", "prevLogTerm: prevLogIndex === 0 ? 0 : this.term"],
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
    fails: "leads-when-elected",
    why:
      "A candidate needs all votes, and a voter refuses a log that ends in a later term than its own. A leader sends heartbeats too rarely, and keeps its election timer.",
    edits: [
      [
        "this.votes.length * 2 <= this.context.peers.length + 1",
        "this.votes.length <= this.context.peers.length",
      ],
      [
        `message.lastLogTerm > lastTerm ||
      `,
        "",
      ],
      [
        `    this.context.clearTimer("election");
`,
        "",
      ],
      ["HEARTBEAT_MS = 50", "HEARTBEAT_MS = 150"],
    ],
  },
  new_term_revives_old_vote: {
    fails: "up-to-date",
    why:
      "It saves a new term before it clears the vote, and repeats a vote without comparing logs.",
    edits: [
      ["      this.votedFor = null;\n", "      this.persist();\n      this.votedFor = null;\n"],
      ["isFree && isUpToDate", "isFree && (isUpToDate || this.votedFor === from)"],
    ],
  },
} satisfies Mutants;
