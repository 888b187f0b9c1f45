// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  skips_check_after_candidacy: {
    fails: "consistency-check",
    why:
      "A follower trusts entries that it has matched, and keeps that when it starts an election.",
    edits: [
      ["  private log: Entry[] = [];", "  private log: Entry[] = [];\n  private checked = 0;"],
      [
        "      this.term = message.term;",
        "      this.term = message.term;\n      this.checked = 0;",
      ],
      [
        "      if (success) {\n        this.append(",
        `      success ||= prevLogIndex <= this.checked;
      if (success) {
        this.checked = Math.max(this.checked, matchIndex);
        this.append(`,
      ],
    ],
  },
  late_reply_gets_new_term: {
    fails: "log-continuity",
    why: "Its replies wait 30 ms, and carry the term in which they leave.",
    edits: [
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private replies: [NodeId, boolean, number][] = [];`,
      ],
      [
        '    if (name === "election")',
        `    if (name === "reply") {
      for (const [to, success, matchIndex] of this.replies.splice(0)) {
        this.context.send(to, { type: "AppendEntriesReply", term: this.term, success, matchIndex });
      }
    } else if (name === "election")`,
      ],
      [
        `    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });`,
        `    if (this.replies.length === 0) this.context.setTimer("reply", 30);
    this.replies.push([from, success, matchIndex]);`,
      ],
    ],
  },
  checked_index_survives_candidacy: {
    fails: "commits-what-it-knows",
    why:
      "A follower commits as far as it has ever matched, and keeps that when it starts an election.",
    edits: [
      ["  private log: Entry[] = [];", "  private log: Entry[] = [];\n  private checked = 0;"],
      [
        "      this.term = message.term;",
        "      this.term = message.term;\n      this.checked = 0;",
      ],
      [
        "        this.commit(Math.min(leaderCommit, matchIndex));",
        `        this.checked = Math.max(this.checked, matchIndex);
        this.commit(Math.min(leaderCommit, this.checked));`,
      ],
    ],
  },
  match_survives_candidacy: {
    fails: "commit-by-majority",
    why:
      "A follower reports the most that it has confirmed, and keeps that when it starts an election.",
    edits: [
      ["  private log: Entry[] = [];", "  private log: Entry[] = [];\n  private confirmed = 0;"],
      [
        "      this.term = message.term;",
        "      this.term = message.term;\n      this.confirmed = 0;",
      ],
      [
        "        this.commit(Math.min(leaderCommit, matchIndex));",
        `        this.commit(Math.min(leaderCommit, matchIndex));
        matchIndex = this.confirmed = Math.max(this.confirmed, matchIndex);`,
      ],
    ],
  },
  rolls_back_for_a_new_leader: {
    fails: "keeps-what-agrees",
    why: "A follower cuts its log at a new leader's first message, before it looks for a conflict.",
    edits: [
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private followedTerm = 0;`,
      ],
      [
        "entries: this.log.slice(prevLogIndex),",
        "entries: this.log.slice(prevLogIndex, prevLogIndex + 8),",
      ],
      [
        `    this.matchIndex[from] = Math.max(this.matchIndex[from], matchIndex);
    this.nextIndex[from] = this.matchIndex[from] + 1;`,
        `    this.matchIndex[from] = Math.max(this.matchIndex[from], matchIndex);
    const hasMoved = this.nextIndex[from] <= this.matchIndex[from];
    this.nextIndex[from] = this.matchIndex[from] + 1;
    if (hasMoved && this.nextIndex[from] <= this.log.length) this.sendAppend(from);`,
      ],
      [
        "        this.append(prevLogIndex, entries);",
        `        if (this.followedTerm < this.term) {
          this.log.length = Math.min(this.log.length, Math.max(prevLogIndex, this.commitIndex));
        }
        this.followedTerm = this.term;
        this.append(prevLogIndex, entries);`,
      ],
    ],
  },
  waits_for_known_followers: {
    fails: "majority-is-enough",
    why: "A leader commits nothing while a follower that has once confirmed an entry lacks it.",
    edits: [[
      "    if (this.termAt(index) === this.term) this.commit(index);",
      `    if (matches.some((match) => match > 0 && match < index)) return;
    if (this.termAt(index) === this.term) this.commit(index);`,
    ]],
  },
  log_of_fixed_size: {
    fails: "catches-up",
    why: "A leader refuses commands once its log has 384 entries.",
    edits: [[
      `if (this.role !== "leader") {`,
      `if (this.role !== "leader" || this.log.length >= 384) {`,
    ]],
  },
  accepts_old_leaders: {
    fails: "rejects-old-leaders",
    why: "It accepts entries from the leader of an earlier term.",
    edits: [[
      `    if (message.term === this.term) {
      this.becomeFollower();`,
      `    if (message.term <= this.term) {
      if (message.term === this.term) this.becomeFollower();`,
    ]],
  },
  answer_checks_role_not_term: {
    fails: "answer-after-apply",
    why: "A node that leads again confirms a waiting command although its entry was replaced.",
    of: "variants/resend_from_the_start",
    edits: [
      [
        "private readonly waiting = new Map<number, { id: string; term: number }>();",
        "private readonly waiting = new Map<number, { id: string }>();",
      ],
      [
        "this.waiting.set(this.lastIndex(), { id: command.id, term: this.term });",
        "this.waiting.set(this.lastIndex(), { id: command.id });",
      ],
      [
        "const { term, command } = this.log[this.applied++];",
        "const { command } = this.log[this.applied++];",
      ],
      [
        "if (client !== undefined) this.context.reply(client.id, { ok: client.term === term });",
        `if (client !== undefined) this.context.reply(client.id, { ok: this.role === "leader" });`,
      ],
    ],
  },
  answer_terms_as_text: {
    fails: "commit-by-majority",
    why: "A leader compares terms as text, so in term 11 it counts an answer of term 9.",
    edits: [[
      `if (this.role !== "leader" || message.term !== this.term) return;`,
      `if (this.role !== "leader" || \`\${message.term}\` < \`\${this.term}\`) return;`,
    ]],
  },
  answers_all_who_wait: {
    fails: "answer-after-apply",
    why: "When the first entry is committed, it answers all waiting clients.",
    edits: [
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private waiting: string[] = [];`,
      ],
      [
        "    this.log.push({ term: this.term, command });",
        `    this.log.push({ term: this.term, command });
    this.waiting.push(command.id);`,
      ],
      [
        `      if (this.role === "leader" && command !== null) this.context.reply(command.id, { ok: true });`,
        `      if (this.role === "leader") {
        this.waiting.forEach((id) => this.context.reply(id, { ok: true }));
        this.waiting = [];
      }`,
      ],
    ],
  },
  answers_by_index: {
    fails: "answer-after-apply",
    why:
      "It remembers waiting clients only by index, so it also answers them if another leader's entry is there.",
    edits: [
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private waiting: Record<number, string> = {};`,
      ],
      [
        "    this.log.push({ term: this.term, command });",
        `    this.log.push({ term: this.term, command });
    this.waiting[this.log.length] = command.id;`,
      ],
      [
        `      if (this.role === "leader" && command !== null) this.context.reply(command.id, { ok: true });`,
        `      const id = this.waiting[this.lastApplied];
      if (id !== undefined) this.context.reply(id, { ok: true });`,
      ],
    ],
  },
  answers_by_index_after_reelection: {
    fails: "answer-after-apply",
    why:
      "The leader answers ok as soon as it applies the index that a client waits for, even if another entry has replaced the client's command.",
    of: "variants/pipelined_batches",
    edits: [
      [
        "for (const { term, command } of this.entriesAfter(this.lastApplied)) {",
        "for (const { command } of this.entriesAfter(this.lastApplied)) {",
      ],
      [
        "if (client !== undefined) this.context.reply(client.id, { ok: client.term === term });",
        `if (client !== undefined) this.context.reply(client.id, { ok: this.role === "leader" });`,
      ],
    ],
  },
  answers_last_of_batch: {
    fails: "answers-every-client",
    why: "If several entries are committed at once, only the client of the last one gets a reply.",
    edits: [
      [
        `if (this.role === "leader" && command !== null) this.context.reply(command.id, { ok: true });`,
        `if (this.role === "leader" && this.lastApplied === this.commitIndex && command !== null) this.context.reply(command.id, { ok: true });`,
      ],
    ],
  },
  answers_on_append: {
    fails: "answer-after-apply",
    why: "It answers the client as soon as the command is in its own log.",
    edits: [
      [
        "    this.log.push({ term: this.term, command });",
        `    this.log.push({ term: this.term, command });
    this.context.reply(command.id, { ok: true });`,
      ],
      [
        `      if (this.role === "leader" && command !== null) this.context.reply(command.id, { ok: true });
`,
        "",
      ],
    ],
  },
  answers_then_applies: {
    fails: "answer-after-apply",
    why: "It answers the client before it applies the command.",
    edits: [[
      `      this.context.apply(this.lastApplied, command?.body ?? null);
      if (this.role === "leader" && command !== null) this.context.reply(command.id, { ok: true });`,
      `      if (this.role === "leader" && command !== null) this.context.reply(command.id, { ok: true });
      this.context.apply(this.lastApplied, command?.body ?? null);`,
    ]],
  },
  appends_twice: {
    fails: "cuts-conflicts",
    why: "It appends every entry that it gets, even if it already has one at that index.",
    edits: [[
      `    entries.forEach((entry, offset) => {
      const index = prevLogIndex + offset + 1;
      if (this.termAt(index) === entry.term) return;
      this.log.length = index - 1;`,
      "    entries.forEach((entry) => {",
    ]],
  },
  applies_again: {
    fails: "apply-in-order",
    why: "When further entries are committed, it applies the last one again.",
    edits: [[
      "  private commit(index: number): void {",
      `  private commit(index: number): void {
    if (index > this.commitIndex) this.lastApplied = Math.max(0, this.commitIndex - 1);`,
    ]],
  },
  applies_entries: {
    fails: "apply-what-was-asked",
    why: "It applies the whole entry instead of the client's command.",
    edits: [[
      "this.context.apply(this.lastApplied, command?.body ?? null);",
      "this.context.apply(this.lastApplied, this.log[this.lastApplied - 1]);",
    ]],
  },
  applies_from_zero: {
    fails: "apply-in-order",
    why: "It starts as if the first entry were applied already, so it skips that entry.",
    edits: [["private lastApplied = 0;", "private lastApplied = 1;"]],
  },
  applies_newest_only: {
    fails: "apply-in-order",
    why: "If several entries are committed at once, it applies only the last one.",
    edits: [[
      `    while (this.lastApplied < this.commitIndex) {
      this.lastApplied++;`,
      `    if (this.lastApplied < this.commitIndex) {
      this.lastApplied = this.commitIndex;`,
    ]],
  },
  applies_one_behind: {
    fails: "commits-what-it-knows",
    why: "An off-by-one error: a node applies an entry only when the next one is committed.",
    edits: [["this.lastApplied < this.commitIndex", "this.lastApplied < this.commitIndex - 1"]],
  },
  applies_uncommitted: {
    fails: "commit-by-majority",
    why: "A follower applies entries as soon as it has them, before they are committed.",
    edits: [
      [
        "const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;",
        "const { prevLogIndex, prevLogTerm, entries } = message;",
      ],
      ["this.commit(Math.min(leaderCommit, matchIndex));", "this.commit(matchIndex);"],
    ],
  },
  believes_old_replies: {
    fails: "commit-by-majority",
    why: "A leader accepts an AppendEntriesReply from an earlier term.",
    edits: [[
      `if (this.role !== "leader" || message.term !== this.term) return;`,
      `if (this.role !== "leader") return;`,
    ]],
  },
  believes_whom_it_elected: {
    fails: "rejects-old-leaders",
    why:
      "A node also accepts a candidate's old messages, from an earlier term, if it has voted for that candidate.",
    edits: [[
      "if (message.term === this.term) {",
      "if (message.term === this.term || this.votedFor === from) {",
    ]],
  },
  checks_index_only: {
    fails: "consistency-check",
    why: "A follower checks only that it has an entry at prevLogIndex, and not its term.",
    edits: [
      [
        "const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;",
        "const { prevLogIndex, entries, leaderCommit } = message;",
      ],
      [
        "success = prevLogIndex <= this.log.length && this.termAt(prevLogIndex) === prevLogTerm;",
        "success = prevLogIndex <= this.log.length;",
      ],
    ],
  },
  claims_too_much: {
    fails: "commit-by-majority",
    why: "The leader sends the end of its log as leaderCommit, instead of its commit index.",
    edits: [["leaderCommit: this.commitIndex,", "leaderCommit: this.log.length,"]],
  },
  clients_expire: {
    fails: "answers-every-client",
    why: "A leader forgets a client that has waited for two seconds, without an answer.",
    edits: [[
      "  private votes: NodeId[] = [];",
      `  private votes: NodeId[] = [];
  private deadlines = new Map<string, number>();`,
    ], [
      "    this.log.push({ term: this.term, command });",
      `    this.log.push({ term: this.term, command });
    this.deadlines.set(command.id, this.context.now() + 2000);`,
    ], [
      `if (this.role === "leader" && command !== null) this.context.reply(command.id, { ok: true });`,
      `if (command !== null && this.context.now() < (this.deadlines.get(command.id) ?? 0)) {
        this.context.reply(command.id, { ok: true });
      }`,
    ]],
  },
  commit_beyond_the_page: {
    fails: "commits-what-it-knows",
    why:
      "A follower commits up to the end of its own log, so it applies a stale entry past the page.",
    of: "variants/resend_from_the_start",
    edits: [[
      "this.applyUpTo(Math.min(leaderCommit, upTo));",
      "this.applyUpTo(Math.min(leaderCommit, this.lastIndex()));",
    ]],
  },
  commit_capped_by_own_length: {
    fails: "commits-what-it-knows",
    why:
      "A follower caps the commit index by its own length, so it applies a stale tail behind a batch that agrees.",
    of: "variants/pipelined_batches_and_forwarding",
    edits: [[
      "this.applyUpTo(Math.min(leaderCommit, confirmed));",
      "this.applyUpTo(Math.min(leaderCommit, this.lastIndex()));",
    ]],
  },
  commit_goes_back: {
    fails: "apply-in-order",
    why: "An old heartbeat reduces the commit index, and then entries are applied again.",
    edits: [[
      "    this.commitIndex = Math.max(this.commitIndex, index);",
      `    this.commitIndex = index;
    this.lastApplied = Math.min(this.lastApplied, index);`,
    ]],
  },
  commit_only_with_entries: {
    fails: "catches-up",
    why:
      "A follower ignores leaderCommit in heartbeats, so it applies the last command only with the next one.",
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
        "entries: isHeartbeat ? [] : this.log.slice(prevLogIndex),",
      ],
      [
        "this.commit(Math.min(leaderCommit, matchIndex));",
        "if (entries.length > 0) this.commit(Math.min(leaderCommit, matchIndex));",
      ],
    ],
  },
  commits_beyond_log: {
    fails: "no-exception",
    why: "A follower uses leaderCommit as it is, and tries to apply entries that it does not have.",
    edits: [["this.commit(Math.min(leaderCommit, matchIndex));", "this.commit(leaderCommit);"]],
  },
  commits_beyond_the_batch: {
    fails: "commits-what-it-knows",
    why:
      "A follower commits up to the end of its own log instead of the end of the batch, and so applies stale entries.",
    of: "variants/optimistic_stream_of_batches",
    edits: [[
      "this.applyThrough(Math.min(request.leaderCommit, confirmed));",
      "this.applyThrough(Math.min(request.leaderCommit, this.lastIndex()));",
    ]],
  },
  commits_earlier_terms: {
    fails: "commit-by-majority",
    why:
      "A leader commits an entry of an earlier term by counting replicas (figure 8 of the Raft paper).",
    edits: [["if (this.termAt(index) === this.term) this.commit(index);", "this.commit(index);"]],
  },
  commits_in_old_reign: {
    fails: "commit-by-majority",
    why: "A node that is no longer the leader still counts acknowledgements.",
    edits: [[
      `if (this.role !== "leader" || message.term !== this.term) return;`,
      "if (message.term !== this.term) return;",
    ]],
  },
  commits_on_term_of_last: {
    fails: "commit-by-majority",
    why:
      "A leader checks the term of the last entry in its log, and not that of the entry that it is about to commit.",
    edits: [[
      "if (this.termAt(index) === this.term) this.commit(index);",
      "if (this.termAt(this.log.length) === this.term) this.commit(index);",
    ]],
  },
  commits_to_own_end: {
    fails: "commits-what-it-knows",
    why:
      "A follower commits up to the end of its own log, instead of the last entry that the message confirms.",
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
        "entries: isHeartbeat ? [] : this.log.slice(prevLogIndex),",
      ],
      [
        "this.commit(Math.min(leaderCommit, matchIndex));",
        "this.commit(Math.min(leaderCommit, this.log.length));",
      ],
    ],
  },
  commits_what_leader_says: {
    fails: "commits-what-it-knows",
    why:
      "A follower uses leaderCommit as it is, and applies entries that the message does not confirm.",
    edits: [
      ["this.commit(Math.min(leaderCommit, matchIndex));", "this.commit(leaderCommit);"],
      [
        "while (this.lastApplied < this.commitIndex) {",
        "while (this.lastApplied < this.commitIndex && this.lastApplied < this.log.length) {",
      ],
    ],
  },
  commits_when_it_refuses: {
    fails: "commits-what-it-knows",
    why: "A follower also uses leaderCommit from a message that it rejects.",
    edits: [[
      "      } else matchIndex = this.log.length;",
      `      } else {
        matchIndex = this.log.length;
        this.commit(Math.min(leaderCommit, matchIndex));
      }`,
    ]],
  },
  commits_with_all: {
    fails: "majority-is-enough",
    why: "The leader waits for all followers, so a single dead one stops the cluster.",
    edits: [[
      "const index = matches[matches.length >> 1];",
      "const index = matches[matches.length - 1];",
    ]],
  },
  compares_commands: {
    fails: "cuts-conflicts",
    why: "It detects conflicts by comparing commands instead of terms.",
    edits: [[
      "if (this.termAt(index) === entry.term) return;",
      "if (JSON.stringify(this.log[index - 1]?.command) === JSON.stringify(entry.command)) return;",
    ]],
  },
  compares_logs_too_early: {
    fails: "leader-completeness",
    why:
      "It compares the logs when a vote request arrives, but votes 5 ms later, when it may have more entries.",
    edits: [
      [
        "  private matchIndex: Record<NodeId, number> = {};",
        `  private matchIndex: Record<NodeId, number> = {};
  private request: { from: NodeId; message: RequestVote; isUpToDate: boolean } | undefined;`,
      ],
      [
        `    if (name === "election") this.startElection();`,
        `    if (name === "election") this.startElection();
    else if (name === "vote") this.vote();`,
      ],
      [
        `    if (message.term > this.term) {
      this.term = message.term;
      this.votedFor = null;
      this.becomeFollower();
    }`,
        `    if (message.type === "RequestVote") return this.onRequestVote(from, message);
    this.meet(message.term);`,
      ],
      [
        `      case "RequestVote":
        return this.onRequestVote(from, message);
`,
        "",
      ],
      [
        `
  // ---- Elections ----`,
        `
  private meet(term: number): void {
    if (term <= this.term) return;
    this.term = term;
    this.votedFor = null;
    this.becomeFollower();
  }

  // ---- Elections ----`,
      ],
      [
        "      (message.lastLogTerm === lastTerm && message.lastLogIndex >= this.log.length);",
        `      (message.lastLogTerm === lastTerm && message.lastLogIndex >= this.log.length);
    this.request = { from, message, isUpToDate };
    this.context.setTimer("vote", 5);
  }

  private vote(): void {
    if (this.request === undefined) return;
    const { from, message, isUpToDate } = this.request;
    this.request = undefined;
    this.meet(message.term);`,
      ],
    ],
  },
  confirmed_survives_reelection: {
    fails: "commit-by-majority",
    why:
      "A reelected leader keeps what followers confirmed in its earlier term, and counts copies that do not exist.",
    of: "variants/optimistic_stream_of_batches",
    edits: [[
      "      this.progress.set(peer, { sent: this.lastIndex(), confirmed: 0 });",
      `      const confirmed = this.progress.get(peer)?.confirmed ?? 0;
      this.progress.set(peer, { sent: this.lastIndex(), confirmed });`,
    ]],
  },
  counts_doubled_votes: {
    fails: "leader-authority",
    why: "A candidate counts a duplicated vote twice.",
    edits: [["if (!this.votes.includes(from)) this.votes.push(from);", "this.votes.push(from);"]],
  },
  counts_old_votes: {
    fails: "leader-authority",
    why:
      "A candidate does not check the term of a vote, so it also counts votes from earlier elections.",
    edits: [["message.term !== this.term || !message.voteGranted", "!message.voteGranted"]],
  },
  counts_on_sending: {
    fails: "commit-by-majority",
    why: "The leader assumes that followers have all entries that it has sent.",
    edits: [[
      `      leaderCommit: this.commitIndex,
    });
  }`,
      `      leaderCommit: this.commitIndex,
    });
    this.matchIndex[peer] = this.log.length;
  }`,
    ]],
  },
  counts_refusals: {
    fails: "commit-by-majority",
    why: "The leader counts a refusal as an acknowledgement.",
    edits: [[
      `      this.nextIndex[from] = Math.max(1, Math.min(this.nextIndex[from] - 1, matchIndex + 1));
      this.sendAppend(from);
      return;`,
      `      this.nextIndex[from] = Math.max(1, this.nextIndex[from] - 1);
      this.sendAppend(from);`,
    ]],
  },
  credits_last_sent: {
    fails: "commit-by-majority",
    why: "The leader treats every acknowledgement as one for the entries that it sent last.",
    edits: [
      [
        "  private log: Entry[] = [];",
        `  private log: Entry[] = [];
  private sent: Record<NodeId, number> = {};`,
      ],
      [
        `      leaderCommit: this.commitIndex,
    });
  }`,
        `      leaderCommit: this.commitIndex,
    });
    this.sent[peer] = this.log.length;
  }`,
      ],
      [
        "const matchIndex = message.matchIndex as number;",
        "const matchIndex = message.success ? this.sent[from] : message.matchIndex as number;",
      ],
    ],
  },
  credits_more_than_its_batch: {
    fails: "commit-by-majority",
    why: "A leader sends at most 64 entries at once, but takes the reply to confirm its whole log.",
    edits: [[
      "entries: this.log.slice(prevLogIndex),",
      `entries: this.log.slice(prevLogIndex, prevLogIndex + 64),
      logLength: this.log.length,`,
    ], [
      `    this.context.send(from, { type: "AppendEntriesReply"`,
      `    if (success) matchIndex = (message as { logLength?: number }).logLength ?? matchIndex;
    this.context.send(from, { type: "AppendEntriesReply"`,
    ]],
  },
  cuts_after_old_entries: {
    fails: "keeps-what-agrees",
    why:
      "A follower deletes everything after the entries in a message, even if the message is old.",
    edits: [[
      `      this.log.push(entry);
    });
  }`,
      `      this.log.push(entry);
    });
    if (entries.length > 0) this.log.length = prevLogIndex + entries.length;
  }`,
    ]],
  },
  cuts_at_every_append: {
    fails: "keeps-what-agrees",
    why:
      "A follower deletes everything after prevLogIndex at every AppendEntries, so an old message removes new entries.",
    edits: [[
      "  private append(prevLogIndex: number, entries: readonly Entry[]): void {",
      `  private append(prevLogIndex: number, entries: readonly Entry[]): void {
    this.log.length = prevLogIndex;`,
    ]],
  },
  cuts_one_too_many: {
    fails: "keeps-what-agrees",
    why: "If the entry at prevLogIndex conflicts, a follower also deletes the one before it.",
    edits: [[
      "      } else matchIndex = this.log.length;",
      `      } else {
        if (prevLogIndex <= this.log.length) this.log.length = Math.max(0, prevLogIndex - 2);
        matchIndex = this.log.length;
      }`,
    ]],
  },
  drops_old_entries: {
    fails: "catches-up",
    why:
      "The leader sends only entries that are not committed yet, so a follower that lacks others never catches up.",
    edits: [[
      "      this.nextIndex[from] = Math.max(1, Math.min(this.nextIndex[from] - 1, matchIndex + 1));",
      `      this.nextIndex[from] = Math.max(
        1,
        this.commitIndex,
        Math.min(this.nextIndex[from] - 1, matchIndex + 1),
      );`,
    ]],
  },
  false_is_nothing: {
    fails: "answer-after-apply",
    why: "A command whose body is empty, zero or false is applied as null.",
    edits: [[
      "this.context.apply(this.lastApplied, command?.body ?? null);",
      "this.context.apply(this.lastApplied, command?.body || null);",
    ]],
  },
  falsy_body_is_skipped: {
    fails: "answer-after-apply",
    why: "A body such as 0, false or an empty text is taken for an empty entry and never applied.",
    of: "variants/resend_from_the_start",
    edits: [[
      "if (command !== null) this.context.apply(this.applied, command);",
      "if (command) this.context.apply(this.applied, command);",
    ]],
  },
  follower_answers_done: {
    fails: "answer-after-apply",
    why: "A follower tells a client that its command is done, although it did nothing with it.",
    edits: [[
      "this.context.reply(command.id, { ok: false });",
      "this.context.reply(command.id, { ok: true });",
    ]],
  },
  followers_append: {
    fails: "log-continuity",
    why: "A follower appends commands to its own log.",
    edits: [
      [
        `      this.context.reply(command.id, { ok: false });
      return;`,
        "      this.context.reply(command.id, { ok: false });",
      ],
      [
        `    this.log.push({ term: this.term, command });
    this.sendAppends();
  }`,
        `    this.log.push({ term: this.term, command });
    if (this.role === "leader") this.sendAppends();
  }`,
      ],
    ],
  },
  followers_never_commit: {
    fails: "catches-up",
    why: "Followers ignore leaderCommit, so only the leader applies commands.",
    edits: [
      [
        "const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;",
        "const { prevLogIndex, prevLogTerm, entries } = message;",
      ],
      [
        `        this.commit(Math.min(leaderCommit, matchIndex));
`,
        "",
      ],
    ],
  },
  goes_back_ten_at_most: {
    fails: "catches-up",
    why:
      "The leader goes back by at most ten entries, so logs that differ earlier are never repaired.",
    edits: [
      [
        "this.nextIndex[from] = Math.max(1, Math.min(this.nextIndex[from] - 1, matchIndex + 1));",
        "this.nextIndex[from] = Math.max(this.log.length - 10, 1, this.nextIndex[from] - 1);",
      ],
    ],
  },
  half_has_it: {
    fails: "commit-by-majority",
    why: "A leader commits an entry that exactly half of the nodes have.",
    edits: [["matches.length >> 1", "(matches.length - 1) >> 1"]],
  },
  half_is_a_majority: {
    fails: "leader-authority",
    why: "Half of the votes count as a majority.",
    edits: [["this.votes.length * 2 <=", "this.votes.length * 2 <"]],
  },
  heartbeat_resets_nothing: {
    fails: "waits-for-leader",
    why: "A message from the leader does not reset the election timer.",
    edits: [[
      `      this.becomeFollower();
      success =`,
      `      this.role = "follower";
      success =`,
    ]],
  },
  heartbeats_always_succeed: {
    fails: "consistency-check",
    why: "A follower answers heartbeats with success before it checks prevLogIndex.",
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
        "entries: isHeartbeat ? [] : this.log.slice(prevLogIndex),",
      ],
      [
        `      success = prevLogIndex <= this.log.length && this.termAt(prevLogIndex) === prevLogTerm;
      if (success) {`,
        `      success = entries.length === 0 ||
        prevLogIndex <= this.log.length && this.termAt(prevLogIndex) === prevLogTerm;
      if (success && prevLogIndex <= this.log.length) {`,
      ],
    ],
  },
  heartbeats_at_the_last_moment: {
    fails: "keeps-leader",
    why: "The leader sends a heartbeat every 150 ms, which is too late for some followers.",
    edits: [["const HEARTBEAT_MS = 50;", "const HEARTBEAT_MS = 150;"]],
  },
  heartbeats_carry_no_entries: {
    fails: "sends-again",
    why:
      "The leader sends entries only when a command arrives, so a lost one has to wait for the next command.",
    edits: [
      [
        `    this.log.push({ term: this.term, command });
    this.sendAppends();`,
        `    this.log.push({ term: this.term, command });
    for (const peer of this.context.peers) this.sendAppend(peer);
    this.advanceCommit();`,
      ],
      [
        "for (const peer of this.context.peers) this.sendAppend(peer);",
        "for (const peer of this.context.peers) this.sendAppend(peer, false);",
      ],
      [
        "private sendAppend(peer: NodeId): void {",
        "private sendAppend(peer: NodeId, hasEntries = true): void {",
      ],
      [
        "entries: this.log.slice(prevLogIndex),",
        "entries: hasEntries ? this.log.slice(prevLogIndex) : [],",
      ],
    ],
  },
  hint_after_leaders_log: {
    fails: "catches-up",
    why:
      "A refusal contains the conflicting term and its first index. The leader also accepts a later term when it looks for the conflicting one, so it may repeat the same request forever.",
    of: "variants/fast_backup",
    edits: [[
      "if (this.termAt(index) === conflictTerm) return index + 1;",
      "if (this.termAt(index) >= (conflictTerm as number)) return index + 1;",
    ]],
  },
  hint_from_log_end: {
    fails: "catches-up",
    why:
      "A refusal describes the follower's last entry, and not the one that the leader asked for.",
    of: "variants/fast_backup",
    edits: [
      [
        "this.termAt(prevLogIndex) || -1",
        "this.termAt(prevLogIndex) && this.log.at(-1)!.term || -1",
      ],
      [
        "Math.min(prevLogIndex, this.log.length + 1)",
        "this.log.length + (conflictTerm < 0 ? 1 : 0)",
      ],
    ],
  },
  hint_own_term_wrong_side: {
    fails: "catches-up",
    why:
      "A refusal contains the conflicting term and its first index. The leader continues one entry too late, where the logs already differ.",
    of: "variants/fast_backup",
    edits: [[
      "if (this.termAt(index) === conflictTerm) return index + 1;",
      "if (this.termAt(index) === conflictTerm) return index + 2;",
    ]],
  },
  hint_plus_two: {
    fails: "catches-up",
    why: "After a refusal, the leader continues one entry too late.",
    edits: [[
      "this.nextIndex[from] = Math.max(1, Math.min(this.nextIndex[from] - 1, matchIndex + 1));",
      "this.nextIndex[from] = Math.max(2, matchIndex + 2);",
    ]],
  },
  hint_skips_too_far: {
    fails: "catches-up",
    why:
      "A refusal contains the conflicting term and its first index. The leader continues one entry after that index, where the logs already differ.",
    of: "variants/fast_backup",
    edits: [[
      "return Math.max(1, conflictIndex as number);",
      "return Math.max(1, (conflictIndex as number) + 1);",
    ]],
  },
  ignores_commands_as_follower: {
    fails: "ignores-no-command",
    why: "A follower neither rejects a client's command nor passes it on.",
    edits: [["      this.context.reply(command.id, { ok: false });\n", ""]],
  },
  forwarded_command_waits: {
    fails: "catches-up",
    why:
      "The leader commits a command that a follower has passed on only along with a later one of its own.",
    of: "variants/forwards",
    edits: [
      ["  private commitIndex = 0;", "  private commitIndex = 0;\n  private lastOwnIndex = 0;"],
      [
        `if (this.role === "leader") this.log.push({ term: this.term, command });`,
        `if (this.role === "leader") this.lastOwnIndex = this.log.push({ term: this.term, command });`,
      ],
      ["this.commit(index);", "this.commit(Math.min(index, this.lastOwnIndex));"],
    ],
  },
  ignores_higher_terms_in_replies: {
    fails: "term-monotone",
    why: "A leader does not step down when a reply has a higher term.",
    edits: [[
      "if (message.term > this.term) {",
      `if (message.term > this.term && !message.type.endsWith("Reply")) {`,
    ]],
  },
  ignores_repeated_messages: {
    fails: "sends-again",
    why: "A follower does not answer a repeated message, so a lost reply is never sent again.",
    edits: [
      [
        `  private role: "follower" | "candidate" | "leader" = "follower";`,
        `  private role: "follower" | "candidate" | "leader" = "follower";
  private lastText = "";`,
      ],
      [
        `      this.becomeFollower();
      success = prevLogIndex <= this.log.length && this.termAt(prevLogIndex) === prevLogTerm;`,
        `      this.becomeFollower();
      const text = JSON.stringify(message);
      if (entries.length > 0 && text === this.lastText) return;
      this.lastText = text;
      success = prevLogIndex <= this.log.length && this.termAt(prevLogIndex) === prevLogTerm;`,
      ],
    ],
  },
  keeps_entry_of_later_term: {
    fails: "cuts-conflicts",
    why:
      "A follower replaces an entry only by one of a later term, so it keeps and applies a dead one.",
    of: "variants/binary_search_for_the_match",
    edits: [[
      "if (this.termAt(index) !== entry.term) this.log.splice(index - 1, Infinity, entry);",
      "if (this.termAt(index) < entry.term) this.log.splice(index - 1, Infinity, entry);",
    ]],
  },
  keeps_if_long_enough: {
    fails: "cuts-conflicts",
    why: "A follower ignores new entries if its log is as long as the leader's.",
    edits: [[
      "  private append(prevLogIndex: number, entries: readonly Entry[]): void {",
      `  private append(prevLogIndex: number, entries: readonly Entry[]): void {
    if (this.log.length >= prevLogIndex + entries.length) return;`,
    ]],
  },
  keeps_match_index: {
    fails: "commit-by-majority",
    why: "A node that becomes leader again does not reset matchIndex.",
    edits: [["this.matchIndex[peer] = 0;", "this.matchIndex[peer] ??= 0;"]],
  },
  keeps_old_votes: {
    fails: "leader-authority",
    why: "A candidate keeps the votes of its last election.",
    edits: [[
      "this.votes = [this.context.id];",
      "if (this.votes.length === 0) this.votes.push(this.context.id);",
    ]],
  },
  keeps_the_conflicting_entry: {
    fails: "cuts-conflicts",
    why:
      "An off-by-one error: a follower deletes the entries after a conflicting one, but not that one.",
    edits: [[
      "this.log.length = index - 1;",
      "this.log.length = Math.min(this.log.length, index);",
    ]],
  },
  late_answer_goes_to_new_leader: {
    fails: "commit-by-majority",
    why: "A follower confirms entries 5 ms later, to whichever leader it has by then.",
    edits: [
      [
        "  private votedFor: NodeId | null = null;",
        `  private leader = { id: "", term: 0 };
  private stored: number[] = [];
  private votedFor: NodeId | null = null;`,
      ],
      [
        `    if (name === "election") this.startElection();`,
        `    if (name === "election") this.startElection();
    else if (name === "stored") this.confirmStored();`,
      ],
      [
        `    }
    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });`,
        `    }
    if (message.term === this.term) this.leader = { id: from, term: this.term };
    if (success && entries.length > 0) {
      if (this.stored.push(matchIndex) === 1) this.context.setTimer("stored", 5);
      return;
    }
    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });`,
      ],
      [
        `
  /** Deletes only entries that differ, since an old message may contain fewer than the log. */`,
        `
  private confirmStored(): void {
    const { id, term } = this.leader;
    for (const matchIndex of this.stored.splice(0)) {
      this.context.send(id, { type: "AppendEntriesReply", term, success: true, matchIndex });
    }
  }

  /** Deletes only entries that differ, since an old message may contain fewer than the log. */`,
      ],
    ],
  },
  leader_applies_at_once: {
    fails: "commit-by-majority",
    why: "A leader applies a command before any other node has it.",
    edits: [[
      "    this.log.push({ term: this.term, command });",
      `    this.log.push({ term: this.term, command });
    this.commit(this.log.length);`,
    ]],
  },
  leader_of_its_next_term: {
    fails: "leader-authority",
    why: "A leader that learns of a higher term adopts it and keeps leading.",
    edits: [[
      `      this.becomeFollower();
    }
    switch`,
      `    }
    switch`,
    ]],
  },
  leader_stands_again: {
    fails: "waits-for-leader",
    why: "A new leader does not stop its election timer, so it starts another election.",
    edits: [[
      `    this.context.clearTimer("election");
`,
      "",
    ]],
  },
  leads_on_after_stepping_down: {
    fails: "election-safety",
    why: "A leader that steps down keeps sending heartbeats.",
    edits: [
      [`else if (this.role === "leader") this.sendAppends();`, "else this.sendAppends();"],
      [
        `    this.context.clearTimer("heartbeat");
`,
        "",
      ],
    ],
  },
  log_of_eighteen: {
    fails: "leader-append-only",
    why:
      "The log keeps only the last eighteen entries, so after that an index belongs to another entry.",
    edits: [[
      "    this.log.push({ term: this.term, command });",
      `    this.log.push({ term: this.term, command });
    if (this.log.length > 18) this.log.shift();`,
    ]],
  },
  match_from_follower_log: {
    fails: "commit-by-majority",
    why:
      "A follower reports the length of its log, but the end of that log may come from another leader.",
    edits: [[
      "        this.commit(Math.min(leaderCommit, matchIndex));",
      `        this.commit(Math.min(leaderCommit, matchIndex));
        matchIndex = this.log.length;`,
    ]],
  },
  match_is_own_length: {
    fails: "commit-by-majority",
    why: "The leader treats every acknowledgement as one for its whole log.",
    edits: [[
      "this.matchIndex[from] = Math.max(this.matchIndex[from], matchIndex);",
      "this.matchIndex[from] = this.log.length;",
    ]],
  },
  match_survives_reelection: {
    fails: "leader-append-only",
    why:
      "A leader that is elected again keeps what followers confirmed in its earlier term, and counts copies that do not exist.",
    of: "variants/binary_search_for_the_match",
    edits: [[
      "      this.followers.set(peer, { match: 0, mismatch: this.lastIndex() + 1 });",
      `      const match = this.followers.get(peer)?.match ?? 0;
      this.followers.set(peer, { match, mismatch: this.lastIndex() + 1 });`,
    ]],
  },
  matches_sorted_as_text: {
    fails: "commit-by-majority",
    why:
      "The match indices are sorted as text, so from index 10 on the leader can commit an entry that only it has.",
    of: "variants/term_summaries",
    edits: [[
      "const index = matches.sort((one, other) => one - other)[matches.length - this.majority()];",
      "const index = matches.sort()[matches.length - this.majority()];",
    ]],
  },
  matches_survive_reelection: {
    fails: "commit-by-majority",
    why:
      "A reelected leader keeps what followers confirmed in its earlier term, so it counts copies that do not exist.",
    of: "variants/term_summaries",
    edits: [[
      "      this.progress.set(peer, { matched: 0, cursor: this.lastIndex() });",
      `      const matched = this.progress.get(peer)?.matched ?? 0;
      this.progress.set(peer, { matched, cursor: this.lastIndex() });`,
    ]],
  },
  median_too_high: {
    fails: "commit-by-majority",
    why: "The leader commits entries that half of the nodes have, instead of more than half.",
    edits: [[
      "const index = matches[matches.length >> 1];",
      "const index = matches[(matches.length >> 1) - 1];",
    ]],
  },
  needs_all_votes: {
    fails: "majority-is-enough",
    why: "A candidate needs the votes of all nodes.",
    edits: [[
      "if (this.votes.length * 2 <= this.context.peers.length + 1) return;",
      "if (this.votes.length <= this.context.peers.length) return;",
    ]],
  },
  never_answers: {
    fails: "answers-clients",
    why: "It applies commands, but never answers the clients.",
    edits: [[
      `      if (this.role === "leader" && command !== null) this.context.reply(command.id, { ok: true });
`,
      "",
    ]],
  },
  never_backs_up: {
    fails: "catches-up",
    why: "The leader ignores refusals, so a follower that is behind never catches up.",
    edits: [[
      `      this.nextIndex[from] = Math.max(1, Math.min(this.nextIndex[from] - 1, matchIndex + 1));
      this.sendAppend(from);`,
      "      void matchIndex;",
    ]],
  },
  never_sends_commit_index: {
    fails: "catches-up",
    why: "The leader always sends 0 as leaderCommit, so followers apply nothing.",
    edits: [["leaderCommit: this.commitIndex", "leaderCommit: 0"]],
  },
  never_truncates: {
    fails: "cuts-conflicts",
    why: "A follower keeps its own entry if the leader has a different one.",
    edits: [[
      `      if (this.termAt(index) === entry.term) return;
      this.log.length = index - 1;
      this.log.push(entry);`,
      "      if (index > this.log.length) this.log.push(entry);",
    ]],
  },
  new_leader_clears_tail: {
    fails: "leader-completeness",
    why: "A new leader deletes all entries that it does not know to be committed.",
    edits: [[
      `    this.role = "leader";`,
      `    this.role = "leader";
    this.log.length = this.commitIndex;`,
    ]],
  },
  next_index_below_one: {
    fails: "no-exception",
    why: "After several refusals, nextIndex is less than 1.",
    edits: [
      [
        "prevLogTerm: this.termAt(prevLogIndex),",
        "prevLogTerm: prevLogIndex === 0 ? 0 : this.log[prevLogIndex - 1].term,",
      ],
      [
        "this.nextIndex[from] = Math.max(1, Math.min(this.nextIndex[from] - 1, matchIndex + 1));",
        "this.nextIndex[from] = this.nextIndex[from] - 1;",
      ],
    ],
  },
  no_consistency_check: {
    fails: "consistency-check",
    why: "A follower appends all entries without checking prevLogIndex and prevLogTerm.",
    edits: [
      [
        "const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;",
        "const { prevLogIndex, entries, leaderCommit } = message;",
      ],
      [
        "success = prevLogIndex <= this.log.length && this.termAt(prevLogIndex) === prevLogTerm;",
        "success = true;",
      ],
      ["this.log.length = index - 1;", "this.log.length = Math.min(this.log.length, index - 1);"],
    ],
  },
  no_op_replaces_term_check: {
    fails: "commit-by-majority",
    why:
      "The leader trusts its no-op instead of checking the term, so a batch that ends before the no-op commits old entries.",
    of: "variants/pipelined_batches",
    edits: [[
      "if (this.termAt(index) === this.term) this.applyUpTo(index);",
      "if (this.termAt(this.lastIndex()) === this.term) this.applyUpTo(index);",
    ]],
  },
  no_op_replaces_the_term_check: {
    fails: "commit-by-majority",
    why:
      "The leader relies on its first empty entry instead of the term check, but a batch can end before that entry.",
    of: "variants/pipelined_batches_and_forwarding",
    edits: [[
      "if (this.termAt(index) === this.term) this.applyUpTo(index);",
      "this.applyUpTo(index);",
    ]],
  },
  noop_answers_nobody: {
    fails: "no-exception",
    why:
      "A new leader appends an empty entry, and then tries to answer its client, which does not exist.",
    of: "variants/noop_applied",
    edits: [[
      `      this.context.apply(this.lastApplied, command);
      if (this.role === "leader" && command !== null) this.context.reply(command.id, { ok: true });`,
      `      if (command !== null) this.context.apply(this.lastApplied, command.body);
      if (this.role === "leader") this.context.reply(command!.id, { ok: true });`,
    ]],
  },
  noop_shifts_indices: {
    fails: "state-machine-safety",
    why:
      "A new leader appends an empty entry. Only followers leave it out when they number the commands that they apply.",
    edits: [
      [
        "  private lastApplied = 0;",
        `  private lastApplied = 0;
  private skipped = 0;`,
      ],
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
        `      if (command === null) {
        this.skipped++;
        continue;
      }
      this.context.apply(
        this.role === "leader" ? this.lastApplied : this.lastApplied - this.skipped,
        command.body,
      );
      if (this.role === "leader") this.context.reply(command.id, { ok: true });`,
      ],
    ],
  },
  off_by_one_entries: {
    fails: "catches-up",
    why: "The leader sends entries from nextIndex + 1, so one is missing.",
    edits: [[
      "entries: this.log.slice(prevLogIndex),",
      "entries: this.log.slice(prevLogIndex + 1),",
    ]],
  },
  ok_if_leader_again: {
    fails: "answer-after-apply",
    why:
      "A node says ok for an index if it leads when applying it, although another command may be there by then.",
    of: "variants/binary_search_for_the_match",
    edits: [
      [
        "private waiting = new Map<number, { id: string; term: number }>();",
        "private waiting = new Map<number, { id: string }>();",
      ],
      [
        "this.waiting.set(this.lastIndex(), { id: command.id, term: this.term });",
        "this.waiting.set(this.lastIndex(), { id: command.id });",
      ],
      [
        "if (client !== undefined) this.context.reply(client.id, { ok: client.term === entry.term });",
        `if (client !== undefined) this.context.reply(client.id, { ok: this.role === "leader" });`,
      ],
    ],
  },
  old_candidate_gets_vote: {
    fails: "old-terms-refused",
    why: "A node also votes for a candidate with an older term.",
    edits: [["message.term === this.term && isFree", "isFree"]],
  },
  one_heartbeat: {
    fails: "heartbeats-go-on",
    why:
      "The leader does not set its heartbeat timer, so it sends messages only when a command arrives.",
    edits: [[
      `    this.context.setTimer("heartbeat", HEARTBEAT_MS);
`,
      "",
    ]],
  },
  only_followers_answer: {
    fails: "answers-every-client",
    why: "Followers answer the leader's clients, and the leader does not.",
    edits: [[
      `if (this.role === "leader" && command !== null)`,
      `if (this.role !== "leader" && command !== null)`,
    ]],
  },
  overwrites_but_keeps_the_tail: {
    fails: "cuts-conflicts",
    why: "A follower overwrites conflicting entries in place and keeps the stale ones behind them.",
    of: "variants/tickets_and_doubling_stride",
    edits: [[
      "this.log.splice(after, Infinity, ...entries);",
      "this.log.splice(after, entries.length, ...entries);",
    ]],
  },
  overwrites_in_place: {
    fails: "cuts-conflicts",
    why: "A follower replaces a conflicting entry, but keeps the entries after it.",
    edits: [[
      `      this.log.length = index - 1;
      this.log.push(entry);`,
      "      this.log[index - 1] = entry;",
    ]],
  },
  own_copy_does_not_count: {
    fails: "majority-is-enough",
    why: "The leader does not count its own copy of an entry, so it needs one follower too many.",
    edits: [["    matches.push(this.log.length);", "    matches.push(0);"]],
  },
  own_vote_not_taken: {
    fails: "one-vote-per-term",
    why:
      "A candidate counts its own vote without setting votedFor, so it can also vote for another node.",
    edits: [["    this.votedFor = this.context.id;", "    this.votedFor = null;"]],
  },
  pre_vote_trusts_length_hint: {
    fails: "catches-up",
    why:
      "After a refusal, the leader continues after the end of the follower's log, although that end may differ from its own.",
    of: "variants/pre_vote",
    edits: [[
      "this.nextIndex[from] = Math.max(1, Math.min(this.nextIndex[from] - 1, matchIndex + 1));",
      "this.nextIndex[from] = matchIndex + 1;",
    ]],
  },
  previous_from_follower: {
    fails: "log-matching",
    why:
      "The leader sends the term of the first new entry as prevLogTerm, instead of that of the entry before.",
    edits: [[
      "prevLogTerm: this.termAt(prevLogIndex),",
      "prevLogTerm: prevLogIndex === 0 ? 0 : this.termAt(prevLogIndex + 1),",
    ]],
  },
  progress_outlives_the_term: {
    fails: "commit-by-majority",
    why: "A leader keeps confirmations from its earlier term and counts them for other entries.",
    of: "variants/pipeline_and_forwarding",
    edits: [[
      "      this.progress.set(peer, { confirmed: 0, sent: this.lastIndex() });",
      `      const confirmed = this.progress.get(peer)?.confirmed ?? 0;
      this.progress.set(peer, { confirmed, sent: this.lastIndex() });`,
    ]],
  },
  rare_heartbeats_when_busy: {
    fails: "keeps-leader",
    why: "While an entry is not committed, the leader sends a heartbeat only every 500 ms.",
    edits: [
      [
        `this.context.setTimer("heartbeat", HEARTBEAT_MS);`,
        `this.context.setTimer("heartbeat", this.log.length > this.commitIndex ? 10 * HEARTBEAT_MS : HEARTBEAT_MS);`,
      ],
    ],
  },
  refusal_resets_no_timer: {
    fails: "waits-for-leader",
    why: "A follower restarts its election timer only if it accepts the entries.",
    edits: [[
      `      this.becomeFollower();
      success =`,
      "      success =",
    ], [
      `      if (success) {
        this.append`,
      `      if (success) {
        this.becomeFollower();
        this.append`,
    ]],
  },
  refusals_count: {
    fails: "leader-authority",
    why: "A candidate counts every reply as a vote, since it does not check voteGranted.",
    edits: [[" || !message.voteGranted", ""]],
  },
  refuses_at_end_of_log: {
    fails: "consistency-check",
    why: "An off-by-one error: a follower refuses entries that come right after its last one.",
    edits: [[
      "prevLogIndex <= this.log.length",
      "(prevLogIndex === 0 || prevLogIndex < this.log.length)",
    ]],
  },
  remembers_32_clients: {
    fails: "answers-every-client",
    why: "A leader remembers only the last 32 waiting clients, and never answers the others.",
    edits: [[
      "  private votes: NodeId[] = [];",
      `  private votes: NodeId[] = [];
  private waiting: string[] = [];`,
    ], [
      "    this.log.push({ term: this.term, command });",
      `    this.log.push({ term: this.term, command });
    this.waiting = [...this.waiting, command.id].slice(-32);`,
    ], [
      `if (this.role === "leader" && command !== null) this.context.reply(command.id, { ok: true });`,
      `if (command !== null && this.waiting.includes(command.id)) {
        this.context.reply(command.id, { ok: true });
      }`,
    ]],
  },
  reply_carries_old_term: {
    fails: "term-monotone",
    why: "The reply has the term of the message instead of the node's own.",
    edits: [[
      `    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });`,
      `    this.context.send(from, {
      type: "AppendEntriesReply",
      term: message.term,
      success,
      matchIndex,
    });`,
    ]],
  },
  retags_entries: {
    fails: "leader-completeness",
    why: "A new leader gives all entries its own term, so that it may commit them.",
    edits: [
      [
        `    this.role = "leader";`,
        `    this.role = "leader";
    this.log = this.log.map(({ command }) => ({ term: this.term, command }));`,
      ],
      [
        "entries: this.log.slice(prevLogIndex),",
        "entries: this.log.slice(prevLogIndex, prevLogIndex + 1),",
      ],
    ],
  },
  same_timeout_for_all: {
    fails: "fresh-timeouts",
    why: "All nodes have the same election timeout, so nodes that collide once collide forever.",
    edits: [[" + this.context.random() * ELECTION_MS", ""]],
  },
  sends_ahead_and_never_back: {
    fails: "catches-up",
    why:
      "The leader sends entries before the last ones are confirmed, but ignores refusals from followers that have accepted some before.",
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
        "    if (!message.success) {",
        `    if (!message.success) {
      if (this.matchIndex[from] > 0) return;`,
      ],
      [
        "this.nextIndex[from] = this.matchIndex[from] + 1;",
        "this.nextIndex[from] = Math.max(this.nextIndex[from], this.matchIndex[from] + 1);",
      ],
    ],
  },
  skips_equal_commands: {
    fails: "apply-in-order",
    why:
      "It treats a command that equals the previous one as a duplicate, although another client may have sent it.",
    edits: [
      [
        "  private lastApplied = 0;",
        `  private lastApplied = 0;
  private previous = "";`,
      ],
      [
        "      this.context.apply(this.lastApplied, command?.body ?? null);",
        `      const text = JSON.stringify(command?.body ?? null);
      if (text !== this.previous) this.context.apply(this.lastApplied, command?.body ?? null);
      this.previous = text;`,
      ],
    ],
  },
  skips_old_terms_one_by_one: {
    fails: "commit-by-majority",
    why:
      "An off-by-one error: the leader commits an entry of an earlier term by counting if the next entry is from its own term.",
    edits: [[
      `    const matches = this.context.peers.map((peer) => this.matchIndex[peer]);
    matches.push(this.log.length);
    matches.sort((one, other) => other - one);
    const index = matches[matches.length >> 1];
    if (this.termAt(index) === this.term) this.commit(index);`,
      `    for (let index = this.commitIndex + 1; index <= this.log.length; index++) {
      const holders = this.context.peers.filter((peer) => this.matchIndex[peer] >= index).length +
        1;
      if (holders * 2 <= this.context.peers.length + 1) break;
      if (this.termAt(index) !== this.term && this.termAt(index + 1) !== this.term) continue;
      this.commit(index);
    }`,
    ]],
  },
  sorts_as_text: {
    fails: "commit-by-majority",
    why: "It sorts indices as text, where 10 comes before 2.",
    edits: [["matches.sort((one, other) => other - one);", "matches.sort().reverse();"]],
  },
  starts_over_on_mismatch: {
    fails: "keeps-what-agrees",
    why: "If the entry at prevLogIndex conflicts, a follower deletes its whole log.",
    edits: [[
      "      } else matchIndex = this.log.length;",
      `      } else {
        this.log.length = 0;
        matchIndex = 0;
      }`,
    ]],
  },
  steps_down_for_equal_terms: {
    fails: "one-vote-per-term",
    why: "A node forgets its vote at every AppendEntries of its term.",
    edits: [[
      `    this.role = "follower";`,
      `    this.role = "follower";
    this.votedFor = null;`,
    ]],
  },
  stops_at_old_terms: {
    fails: "catches-up",
    why:
      "The leader stops at the first entry of an earlier term, so it never commits the entries after it.",
    edits: [[
      `    const matches = this.context.peers.map((peer) => this.matchIndex[peer]);
    matches.push(this.log.length);
    matches.sort((one, other) => other - one);
    const index = matches[matches.length >> 1];
    if (this.termAt(index) === this.term) this.commit(index);`,
      `    for (let index = this.commitIndex + 1; index <= this.log.length; index++) {
      const holders = this.context.peers.filter((peer) => this.matchIndex[peer] >= index).length +
        1;
      if (holders * 2 <= this.context.peers.length + 1) break;
      if (this.termAt(index) !== this.term) break;
      this.commit(index);
    }`,
    ]],
  },
  stores_own_term: {
    fails: "log-matching",
    why: "A follower stores entries with its own term instead of theirs.",
    edits: [[
      "this.log.push(entry);",
      "this.log.push({ term: this.term, command: entry.command });",
    ]],
  },
  success_to_old_leaders: {
    fails: "rejects-old-leaders",
    why: "A follower answers an old leader with success, although it ignores the entries.",
    edits: [["let success = false;", "let success = message.term < this.term;"]],
  },
  tells_lost_clients: {
    fails: "answer-after-apply",
    why:
      "A leader tells a client that its command is done, although another leader's entry has replaced it.",
    of: "variants/bodies_and_waiting_clients",
    edits: [[
      "if (waiting !== undefined) this.context.reply(waiting.id, { ok: waiting.term === term });",
      "if (waiting !== undefined) this.context.reply(waiting.id, { ok: true });",
    ]],
  },
  trusts_length_hint: {
    fails: "catches-up",
    why:
      "After a refusal, the leader continues after the end of the follower's log, although that end may differ from its own.",
    edits: [[
      "this.nextIndex[from] = Math.max(1, Math.min(this.nextIndex[from] - 1, matchIndex + 1));",
      "this.nextIndex[from] = matchIndex + 1;",
    ]],
  },
  trusts_no_op_to_cover_old_terms: {
    fails: "commit-by-majority",
    why:
      "The leader commits whatever a majority has, although a batch of old entries can arrive without its own first entry.",
    of: "variants/optimistic_stream_of_batches",
    edits: [[
      "if (this.termAt(index) === this.term) this.applyThrough(index);",
      "this.applyThrough(index);",
    ]],
  },
  trusts_the_first_entry: {
    fails: "commit-by-majority",
    why:
      "The leader commits without checking the term, so a batch of old entries is committed early.",
    of: "variants/pipeline_and_forwarding",
    edits: [[
      "if (this.termAt(shared) === this.term) this.applyUpTo(shared);",
      "this.applyUpTo(shared);",
    ]],
  },
  votes_by_length: {
    fails: "leader-completeness",
    why: "A node compares only the lengths of the logs when it votes.",
    edits: [[
      `    const lastTerm = this.termAt(this.log.length);
    const isUpToDate = message.lastLogTerm > lastTerm ||
      (message.lastLogTerm === lastTerm && message.lastLogIndex >= this.log.length);`,
      "    const isUpToDate = message.lastLogIndex >= this.log.length;",
    ]],
  },
  votes_by_term: {
    fails: "leader-completeness",
    why: "A node compares only the last terms of the logs when it votes.",
    edits: [[
      `    const isUpToDate = message.lastLogTerm > lastTerm ||
      (message.lastLogTerm === lastTerm && message.lastLogIndex >= this.log.length);`,
      "    const isUpToDate = message.lastLogTerm >= lastTerm;",
    ]],
  },
  votes_for_anyone: {
    fails: "leader-completeness",
    why: "A node votes without comparing the logs.",
    edits: [
      [
        `    const lastTerm = this.termAt(this.log.length);
    const isUpToDate = message.lastLogTerm > lastTerm ||
      (message.lastLogTerm === lastTerm && message.lastLogIndex >= this.log.length);
`,
        "",
      ],
      [
        "const voteGranted = message.term === this.term && isFree && isUpToDate;",
        "const voteGranted = message.term === this.term && isFree;",
      ],
    ],
  },
  votes_for_everybody: {
    fails: "one-vote-per-term",
    why: "A node votes for every candidate of a term, since it does not check votedFor.",
    edits: [["this.votedFor === null || this.votedFor === from", "true"]],
  },
  votes_for_longer_logs_only: {
    fails: "catches-up",
    why:
      "A node votes only if the candidate's log is more up to date than its own, so nodes with equal logs never elect a leader.",
    edits: [[
      "(message.lastLogTerm === lastTerm && message.lastLogIndex >= this.log.length);",
      "(message.lastLogTerm === lastTerm && message.lastLogIndex > this.log.length);",
    ]],
  },
  votes_once_for_all: {
    fails: "votes-when-asked",
    why: "A node does not clear its vote when the term changes.",
    edits: [[
      `      this.votedFor = null;
`,
      "",
    ]],
  },
  waits_for_ever_after_leading: {
    fails: "catches-up",
    why: "A leader that steps down sets no election timer, so it never starts another election.",
    edits: [
      [
        `      this.becomeFollower();
      success = prevLogIndex <= this.log.length && this.termAt(prevLogIndex) === prevLogTerm;`,
        `      this.becomeFollower();
      this.resetElectionTimer();
      success = prevLogIndex <= this.log.length && this.termAt(prevLogIndex) === prevLogTerm;`,
      ],
      [
        `    this.context.clearTimer("heartbeat");
    this.resetElectionTimer();`,
        `    this.context.clearTimer("heartbeat");`,
      ],
    ],
  },
  wrong_previous_term: {
    fails: "leader-append-only",
    why: "The leader always sends its current term as prevLogTerm.",
    edits: [[
      "prevLogTerm: this.termAt(prevLogIndex),",
      "prevLogTerm: prevLogIndex === 0 ? 0 : this.term,",
    ]],
  },
  commits_only_when_idle: {
    fails: "catches-up",
    why:
      "The leader commits only if a majority has its whole log, so new commands starve old ones.",
    edits: [[
      "if (this.termAt(index) === this.term) this.commit(index);",
      "if (index === this.log.length && this.termAt(index) === this.term) this.commit(index);",
    ]],
  },
  refuses_empty_commands: {
    fails: "catches-up",
    why: "The leader refuses a command whose body is 0, false or empty, as if it had none.",
    edits: [[`if (this.role !== "leader") {`, `if (this.role !== "leader" || !command.body) {`]],
  },
  forwarded_commands_get_no_answer: {
    fails: "answers-clients",
    why: "Followers pass commands on, but the leader answers only its own clients.",
    edits: [
      [
        "  private commitIndex = 0;",
        "  private readonly ownIds = new Set<string>();\n  private commitIndex = 0;",
      ],
      [
        "      this.context.reply(command.id, { ok: false });",
        `      for (const peer of this.context.peers) this.context.send(peer, { type: "Forward", command });`,
      ],
      [
        "    this.log.push({ term: this.term, command });",
        "    this.ownIds.add(command.id);\n    this.log.push({ term: this.term, command });",
      ],
      [
        "    switch (message.type) {",
        `    if ("command" in message && this.role === "leader") {
      this.log.push({ term: this.term, command: message.command });
    }
    switch (message.type) {`,
      ],
      [
        `this.role === "leader" && command !== null`,
        `this.role === "leader" && command !== null && this.ownIds.has(command.id)`,
      ],
    ],
  },
  answers_each_body_once: {
    fails: "answers-clients",
    why:
      "The leader keeps its waiting clients by body, so one of two equal commands gets no answer.",
    edits: [
      [
        "  private commitIndex = 0;",
        "  private readonly waiting = new Map<string, string>();\n  private commitIndex = 0;",
      ],
      [
        "    this.log.push({ term: this.term, command });",
        "    this.waiting.set(JSON.stringify(command.body), command.id);\n    this.log.push({ term: this.term, command });",
      ],
      [
        `this.role === "leader" && command !== null`,
        `command !== null && this.waiting.get(JSON.stringify(command.body)) === command.id`,
      ],
    ],
  },
  commit_index_in_a_byte: {
    fails: "majority-is-enough",
    why: "The leader cuts a follower's index to one byte, so it commits nothing after entry 255.",
    edits: [["(peer) => this.matchIndex[peer]", "(peer) => this.matchIndex[peer] & 0xff"]],
  },
  window_leaks_with_lost_answers: {
    fails: "catches-up",
    why:
      "The leader refuses commands while 400 messages are unanswered, and lost ones count forever.",
    edits: [
      ["  private commitIndex = 0;", "  private unanswered = 0;\n  private commitIndex = 0;"],
      [`if (this.role !== "leader") {`, `if (this.role !== "leader" || this.unanswered >= 400) {`],
      [`    this.role = "leader";`, `    this.role = "leader";\n    this.unanswered = 0;`],
      [
        "    const prevLogIndex = this.nextIndex[peer] - 1;",
        "    this.unanswered++;\n    const prevLogIndex = this.nextIndex[peer] - 1;",
      ],
      [
        "    const matchIndex = message.matchIndex as number;",
        "    this.unanswered--;\n    const matchIndex = message.matchIndex as number;",
      ],
    ],
  },
  trusts_a_returning_leader: {
    fails: "commits-what-it-knows",
    why:
      "A follower remembers how far its log has matched each leader's, even in that leader's later terms.",
    edits: [
      [
        "  private term = 0;",
        `  private term = 0;
  private matched: Record<NodeId, number> = {};`,
      ],
      [
        "        this.commit(Math.min(leaderCommit, matchIndex));",
        `        this.matched[from] = Math.max(this.matched[from] ?? 0, matchIndex);
        this.commit(Math.min(leaderCommit, this.matched[from], this.log.length));`,
      ],
    ],
  },
  careless_with_heartbeats: {
    fails: "leads-once",
    why:
      "It starts another heartbeat timer for each late vote, confirms no heartbeat for an empty log, and sends a wrong leaderId and lastLogTerm.",
    edits: [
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
      [
        '    this.context.send(from, { type: "AppendEntriesReply"',
        `    if (success && matchIndex === 0) return;
    this.context.send(from, { type: "AppendEntriesReply"`,
      ],
      ["leaderId: this.context.id", "leaderId: peer"],
      ["lastLogTerm: this.termAt(lastLogIndex)", "lastLogTerm: this.termAt(1)"],
    ],
  },
  known_entries_commit_nothing: {
    fails: "commits-what-it-knows",
    why: "A follower ignores the commit index of a message whose entries it already has.",
    edits: [[
      "        this.append(prevLogIndex, entries);\n",
      `        const isKnown = this.termAt(matchIndex) === entries.at(-1)?.term;
        this.append(prevLogIndex, entries);
        if (!isKnown)`,
    ]],
  },
  takes_silence_for_a_gap: {
    fails: "consistency-check",
    why: "After 120 ms of silence, a follower assumes that it has missed entries, and refuses.",
    edits: [
      ["  private lastApplied = 0;", "  private lastApplied = 0;\n  private heardMs = Infinity;"],
      [
        "      success = prevLogIndex",
        `      const hasGap = prevLogIndex > 0 && this.context.now() - this.heardMs > 120;
      this.heardMs = this.context.now();
      success = !hasGap && prevLogIndex`,
      ],
    ],
  },
  new_entry_has_next_term: {
    fails: "entry-term",
    why: "A new entry gets the term after the leader's.",
    edits: [[
      "this.log.push({ term: this.term, command });",
      "this.log.push({ term: this.term + 1, command });",
    ]],
  },
} satisfies Mutants;
