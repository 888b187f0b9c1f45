// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  all_must_vote: {
    fails: "leads-when-elected",
    why: "A candidate needs the votes of all nodes, so a single crash prevents every election.",
    edits: [[
      "if (this.voters.length * 2 <= nodeCount) return;",
      "if (this.voters.length < nodeCount) return;",
    ]],
  },
  answers_in_asked_term: {
    fails: "term-monotone",
    why: "The reply to a vote request has the candidate's term instead of the node's own.",
    edits: [[
      `this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
      `this.context.send(from, { type: "RequestVoteReply", term: request.term, voteGranted });`,
    ]],
  },
  answers_then_saves: {
    fails: "one-vote-per-term",
    why: "A node sends its vote before it saves it, so it forgets the vote in a crash in between.",
    edits: [
      [
        `      this.save();
`,
        "",
      ],
      [
        `    this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
        `    this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });
    if (voteGranted) this.save();`,
      ],
    ],
  },
  any_log_will_do: {
    fails: "leader-completeness",
    why: "A node votes without comparing the logs.",
    edits: [[
      `    const lastLogTerm = this.lastLogTerm();
    const isUpToDate = request.lastLogTerm > lastLogTerm ||
      (request.lastLogTerm === lastLogTerm && request.lastLogIndex >= this.log.length);`,
      "    const isUpToDate = true;",
    ]],
  },
  backoff_without_dice: {
    fails: "fresh-timeouts",
    why:
      "The election timeout depends only on the term, so nodes that collide once keep colliding.",
    edits: [[
      `this.context.setTimer("election", ELECTION_MS + ELECTION_MS * this.context.random());`,
      `this.context.setTimer("election", ELECTION_MS + (this.term * 50) % ELECTION_MS);`,
    ]],
  },
  candidacy_not_saved: {
    fails: "term-monotone",
    why: "A candidate saves neither its new term nor its vote for itself.",
    edits: [[
      `    this.voters = [this.context.id];
    this.save();`,
      "    this.voters = [this.context.id];",
    ]],
  },
  candidate_backs_off_too_far: {
    fails: "stands-in-silence",
    why: "A candidate waits longer after every few lost elections, soon far more than 900 ms.",
    of: "variants/one_tick_and_a_vote_per_key",
    edits: [
      [
        "  private ticksLeft = 0;",
        `  private ticksLeft = 0;
  private attempts = 0;`,
      ],
      [
        "    const term = this.term() + 1;",
        `    const term = this.term() + 1;
    this.attempts = this.role === "candidate" ? this.attempts + 1 : 0;`,
      ],
      [
        `    this.rewind();
    this.askSilentPeers();`,
        `    this.rewind();
    this.ticksLeft *= 1 + Math.floor(this.attempts / 4);
    this.askSilentPeers();`,
      ],
    ],
  },
  candidate_ignores_leader: {
    fails: "waits-for-leader",
    why: "A candidate does not step down for the leader of its own term.",
    edits: [[
      `    if (success) {
      this.becomeFollower();
      this.waitForLeader();
    }`,
      `    if (success && this.role === "follower") this.waitForLeader();`,
    ]],
  },
  candidate_ignores_requests: {
    fails: "votes-when-asked",
    why: "A candidate does not answer other candidates, not even those with a higher term.",
    edits: [[
      "  onMessage(from: NodeId, message: Message): void {",
      `  onMessage(from: NodeId, message: Message): void {
    if (this.role === "candidate" && message.type === "RequestVote") return;`,
    ]],
  },
  candidate_yields_vote: {
    fails: "one-vote-per-term",
    why:
      "A candidate that steps down for the leader of its own term forgets its vote, and may vote again.",
    edits: [[
      "    if (success) {",
      `    if (success) {
      if (this.role === "candidate") this.votedFor = null;`,
    ]],
  },
  counts_old_votes: {
    fails: "leader-authority",
    why:
      "A candidate does not check the term of a vote, so it also counts votes from earlier elections.",
    edits: [[
      `if (this.role !== "candidate" || term !== this.term) return;`,
      `if (this.role !== "candidate" || term > this.term) return;`,
    ]],
  },
  counts_votes_as_follower: {
    fails: "leader-authority",
    why:
      "A node that has stepped down still counts votes, and may lead in a term that has a leader.",
    edits: [[
      `if (this.role !== "candidate" || term !== this.term) return;`,
      `if (this.role === "leader" || term > this.term) return;`,
    ]],
  },
  counts_votes_not_voters: {
    fails: "leader-authority",
    why: "A candidate counts a duplicated vote twice.",
    edits: [[
      "if (!this.voters.includes(from)) this.voters.push(from);",
      "this.voters.push(from);",
    ]],
  },
  deaf_to_replies: {
    fails: "term-monotone",
    why: "A node ignores a higher term in a reply, so a deposed leader keeps leading.",
    edits: [[
      "    if (message.term > this.term) this.followTerm(message.term);",
      `    const isReply = message.type.endsWith("Reply");
    if (message.term > this.term && !isReply) this.followTerm(message.term);`,
    ]],
  },
  deposed_by_reply_has_no_timer: {
    fails: "stands-in-silence",
    why: "A leader that learns of a later term from a reply sets no election timer and never runs.",
    of: "variants/vote_book_and_reminders",
    edits: [[
      `if (this.role === "leader") this.restartElectionTimer();`,
      `if (this.role === "leader" && message.type === "RequestVote") this.restartElectionTimer();`,
    ]],
  },
  deposed_by_request_never_times_out: {
    fails: "stands-in-silence",
    why:
      "A leader restarts its election timer only when a reply deposes it, so after refusing a vote in a higher term it never campaigns again.",
    of: "variants/pre_vote_lazy_sync",
    edits: [[
      `if (this.role === "leader") this.resetElectionTimer();`,
      `if (this.role === "leader" && message.type.endsWith("Reply")) this.resetElectionTimer();`,
    ]],
  },
  deposed_leader_keeps_spent_countdown: {
    fails: "stands-in-silence",
    why:
      "The countdown also runs while a node leads and is not restarted when it steps down, so it never reaches zero again.",
    of: "variants/countdown_with_synced_outbox",
    edits: [
      [
        `if (this.role !== "leader" && --this.ticksLeft === 0) this.campaign();`,
        `if (--this.ticksLeft === 0 && this.role !== "leader") this.campaign();`,
      ],
      [
        `      if (this.role === "leader") this.restartCountdown();
`,
        "",
      ],
    ],
  },
  equal_log_is_not_enough: {
    fails: "votes-when-asked",
    why:
      "A node votes only if the candidate's log is more up to date than its own, so nodes with equal logs never elect a leader.",
    edits: [[
      "(request.lastLogTerm === lastLogTerm && request.lastLogIndex >= this.log.length);",
      "(request.lastLogTerm === lastLogTerm && request.lastLogIndex > this.log.length);",
    ]],
  },
  every_request_resets_timer: {
    fails: "stands-in-silence",
    why:
      "Every vote request resets the election timer, even a refused one, so a candidate that cannot win blocks the others.",
    edits: [[
      "  private onRequestVote(from: NodeId, request: RequestVote): void {",
      `  private onRequestVote(from: NodeId, request: RequestVote): void {
    this.waitForLeader();`,
    ]],
  },
  first_term_for_last: {
    fails: "tells-own-log",
    why: "The vote request has the term of the first log entry instead of the last one.",
    edits: [["lastLogTerm: this.lastLogTerm(),", "lastLogTerm: this.log.at(0)?.term ?? 0,"]],
  },
  follows_unasked_vote: {
    fails: "leader-authority",
    why:
      "The list of voters is never cleared, so a candidate wins with votes from several elections.",
    edits: [[
      "this.voters = [this.context.id];",
      "if (!this.voters.includes(this.context.id)) this.voters.push(this.context.id);",
    ]],
  },
  forgets_follower_after_600: {
    fails: "heartbeats-go-on",
    why: "A leader sends nothing more to a follower that has not answered 600 times in a row.",
    edits: [[
      "  private voters: NodeId[] = [];",
      `  private voters: NodeId[] = [];
  private unanswered: Record<NodeId, number> = {};`,
    ], [
      `    this.role = "leader";`,
      `    this.role = "leader";
    this.unanswered = {};`,
    ], [
      "  onMessage(from: NodeId, message: Message): void {",
      `  onMessage(from: NodeId, message: Message): void {
    this.unanswered[from] = 0;`,
    ], [
      `    for (const peer of this.context.peers) {
      this.context.send(peer, {
        type: "AppendEntries",`,
      `    for (const peer of this.context.peers) {
      this.unanswered[peer] = (this.unanswered[peer] ?? 0) + 1;
      if (this.unanswered[peer] > 600) continue;
      this.context.send(peer, {
        type: "AppendEntries",`,
    ]],
  },
  forgets_term_in_crash: {
    fails: "term-monotone",
    why: "A node saves its vote, but not its term.",
    edits: [[
      `this.context.save("state", { term: this.term, votedFor: this.votedFor });`,
      `this.context.save("state", { term: 0, votedFor: this.votedFor });`,
    ]],
  },
  forgets_vote_in_crash: {
    fails: "one-vote-per-term",
    why: "A node saves its term, but not its vote.",
    edits: [[
      `this.context.save("state", { term: this.term, votedFor: this.votedFor });`,
      `this.context.save("state", { term: this.term, votedFor: null });`,
    ]],
  },
  forgets_voters_on_grant: {
    fails: "leads-when-elected",
    why:
      "A candidate remembers only its own vote and the latest other one, so it never has more than two.",
    edits: [[
      "if (!this.voters.includes(from)) this.voters.push(from);",
      "this.voters = [this.context.id, from];",
    ]],
  },
  gives_up_after_200_elections: {
    fails: "stands-in-silence",
    why: "A node that has lost 200 elections in a row starts no more.",
    edits: [[
      "  private voters: NodeId[] = [];",
      `  private voters: NodeId[] = [];
  private attempts = 0;`,
    ], [
      "  private stand(): void {",
      `  private stand(): void {
    this.attempts = this.role === "candidate" ? this.attempts + 1 : 0;
    if (this.attempts >= 200) return;`,
    ]],
  },
  gives_up_silent_followers: {
    fails: "heartbeats-go-on",
    why: "A leader stops sending heartbeats to a follower that has not answered two of them.",
    edits: [
      [
        "const ELECTION_MS = 150;",
        `const ELECTION_MS = 150;
const UNANSWERED_MAX = 2;`,
      ],
      [
        "  private voters: NodeId[] = [];",
        `  private voters: NodeId[] = [];
  private unanswered = new Map<NodeId, number>();`,
      ],
      [
        `      this.onVote(from, message.term);
    }
  }`,
        `      this.onVote(from, message.term);
    } else if (message.type === "AppendEntriesReply") this.unanswered.set(from, 0);
  }`,
      ],
      [
        `    this.role = "leader";`,
        `    this.role = "leader";
    this.unanswered.clear();`,
      ],
      [
        `    this.context.setTimer("heartbeat", HEARTBEAT_MS);
    for (const peer of this.context.peers) {
      this.context.send(peer, {`,
        `    this.context.setTimer("heartbeat", HEARTBEAT_MS);
    for (const peer of this.context.peers) {
      const unanswered = this.unanswered.get(peer) ?? 0;
      if (unanswered >= UNANSWERED_MAX) continue;
      this.unanswered.set(peer, unanswered + 1);
      this.context.send(peer, {`,
      ],
    ],
  },
  granted_vote_not_recorded: {
    fails: "one-vote-per-term",
    why: "A node does not set votedFor when it grants a vote.",
    edits: [[
      `      this.votedFor = from;
`,
      "",
    ]],
  },
  grants_to_higher_without_log: {
    fails: "up-to-date",
    why: "A candidate with a higher term gets the vote immediately, whatever its log.",
    edits: [[
      "    if (message.term > this.term) this.followTerm(message.term);",
      `    if (message.term > this.term) {
      this.followTerm(message.term);
      if (message.type === "RequestVote") {
        this.votedFor = from;
        this.save();
        this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted: true });
        return;
      }
    }`,
    ]],
  },
  half_is_a_majority: {
    fails: "leader-authority",
    why: "Half of the nodes count as a majority, so the two halves can elect two leaders.",
    edits: [[
      "if (this.voters.length * 2 <= nodeCount) return;",
      "if (this.voters.length < nodeCount / 2) return;",
    ]],
  },
  half_rounded_down: {
    fails: "leader-authority",
    why: "A candidate needs half of the votes, rounded down, so one vote of three is enough.",
    edits: [[
      "this.voters.length * 2 <= nodeCount",
      "this.voters.length < Math.floor(nodeCount / 2)",
    ]],
  },
  heartbeat_frees_vote: {
    fails: "one-vote-per-term",
    why: "A heartbeat clears votedFor, so the node can vote again in the same term.",
    edits: [[
      "    if (success) {",
      `    if (success) {
      this.votedFor = null;`,
    ]],
  },
  heartbeat_resets_nothing: {
    fails: "waits-for-leader",
    why: "A heartbeat does not reset the election timer.",
    edits: [[
      `      this.becomeFollower();
      this.waitForLeader();`,
      "      this.becomeFollower();",
    ]],
  },
  heartbeat_too_slow: {
    fails: "keeps-leader",
    why: "The leader sends a heartbeat every 500 ms, which is longer than the election timeout.",
    edits: [["const HEARTBEAT_MS = 50;", "const HEARTBEAT_MS = 500;"]],
  },
  heartbeats_after_stepping_down: {
    fails: "leader-authority",
    why:
      "A node that steps down keeps its heartbeat timer, and sends heartbeats in a term that it did not win.",
    edits: [[
      `    this.context.clearTimer("heartbeat");
`,
      "",
    ]],
  },
  heartbeats_at_120: {
    fails: "heartbeats-go-on",
    why: "The leader sends a heartbeat every 120 ms, although one is due every 100 ms.",
    edits: [["HEARTBEAT_MS = 50", "HEARTBEAT_MS = 120"]],
  },
  heartbeats_at_the_last_moment: {
    fails: "keeps-leader",
    why: "The leader sends a heartbeat every 150 ms, which is too late for some followers.",
    edits: [["const HEARTBEAT_MS = 50;", "const HEARTBEAT_MS = 150;"]],
  },
  heartbeats_for_voters: {
    fails: "leads-when-elected",
    why: "The leader sends heartbeats only to the nodes that voted for it.",
    edits: [[
      `    this.context.setTimer("heartbeat", HEARTBEAT_MS);
    for (const peer of this.context.peers) {
      this.context.send(peer, {`,
      `    this.context.setTimer("heartbeat", HEARTBEAT_MS);
    for (const peer of this.voters.filter((voter) => voter !== this.context.id)) {
      this.context.send(peer, {`,
    ]],
  },
  heartbeats_on_replies_only: {
    fails: "heartbeats-go-on",
    why:
      "The leader sends the next heartbeats only after an answer to the last ones, so it may stop forever.",
    edits: [
      [
        `      this.onVote(from, message.term);
    }`,
        `      this.onVote(from, message.term);
    } else if (message.type === "AppendEntriesReply" && this.role === "leader" && message.success) {
      this.context.setTimer("heartbeat", 0);
    }`,
      ],
      [
        `    this.context.setTimer("heartbeat", HEARTBEAT_MS);
`,
        "",
      ],
    ],
  },
  higher_term_not_saved: {
    fails: "term-monotone",
    why: "A node does not save a higher term that it learns from a message.",
    edits: [[
      `    this.votedFor = null;
    this.save();`,
      "    this.votedFor = null;",
    ]],
  },
  higher_term_saved_with_vote_only: {
    fails: "term-monotone",
    why:
      "A node saves the higher term of a vote request only with a vote, so a crash after a refusal loses it.",
    edits: [
      [
        "this.followTerm(message.term);",
        `this.followTerm(message.term, message.type !== "RequestVote");`,
      ],
      [
        `  private followTerm(term: number): void {
    this.term = term;
    this.votedFor = null;
    this.save();`,
        `  private followTerm(term: number, isFinal: boolean): void {
    this.term = term;
    this.votedFor = null;
    if (isFinal) this.save();`,
      ],
    ],
  },
  ignores_term_of_shorter_log: {
    fails: "term-monotone",
    why: "A node does not adopt the higher term of a candidate whose log is out of date.",
    edits: [[
      "    if (message.term > this.term) this.followTerm(message.term);",
      `    const isHopeless = message.type === "RequestVote" && message.lastLogTerm < this.lastLogTerm();
    if (message.term > this.term && !isHopeless) this.followTerm(message.term);`,
    ]],
  },
  indices_from_zero: {
    fails: "tells-own-log",
    why: "The field lastLogIndex counts from 0 instead of 1.",
    edits: [["lastLogIndex: this.log.length,", "lastLogIndex: this.log.length - 1,"]],
  },
  last_index_one_too_high: {
    fails: "tells-own-log",
    why: "The field lastLogIndex is one more than the index of the last entry.",
    edits: [["lastLogIndex: this.log.length,", "lastLogIndex: this.log.length + 1,"]],
  },
  late_vote_joins_the_poll: {
    fails: "leader-authority",
    why: "A late vote is counted together with poll answers, so a node leads without a majority.",
    of: "variants/pre_vote_on_ticks",
    edits: [[
      `        if (isCurrent && message.voteGranted && this.role === "candidate") this.addVote(from);`,
      `        if (this.role === "follower" || this.role === "leader") return;
        if (isCurrent && message.voteGranted) this.addVote(from);`,
    ]],
  },
  late_vote_stops_timer: {
    fails: "stands-in-silence",
    why:
      "A vote of an earlier election stops the timer of a candidate, which then never stands again.",
    edits: [[
      "  private onVote(from: NodeId, term: number): void {",
      `  private onVote(from: NodeId, term: number): void {
    if (this.role === "candidate" && term < this.term) this.context.clearTimer("election");`,
    ]],
  },
  leader_times_out: {
    fails: "waits-for-leader",
    why:
      "A new leader does not stop its election timer. When it fires, the leader becomes a candidate again.",
    edits: [
      [
        `    this.context.clearTimer("election");
`,
        "",
      ],
      ["else this.sendHeartbeats();", `else if (this.role === "leader") this.sendHeartbeats();`],
    ],
  },
  older_log_wins: {
    fails: "up-to-date",
    why: "The comparison of the last terms is the wrong way around.",
    edits: [["request.lastLogTerm > lastLogTerm", "request.lastLogTerm < lastLogTerm"]],
  },
  recovery_saves_the_term_first: {
    fails: "one-vote-per-term",
    why:
      "At a restart, it follows the saved term, which saves an empty vote, and then restores the vote. A crash in between loses the vote.",
    edits: [[
      `    this.term = saved.term;
    this.votedFor = saved.votedFor;
`,
      `    this.followTerm(saved.term);
    this.votedFor = saved.votedFor;
    this.save();
`,
    ]],
  },
  request_ids_repeat: {
    fails: "leader-authority",
    why: "Request ids begin again after a restart, so a vote of an earlier term counts.",
    edits: [
      [
        "  private term = 0;",
        `  private term = 0;
  private requestId = 0;`,
      ],
      [
        "this.onVote(from, message.term);",
        "if (message.id === this.requestId) this.onVote(from, this.term);",
      ],
      [
        "    this.term++;",
        `    this.term++;
    this.requestId++;`,
      ],
      [
        `        type: "RequestVote",`,
        `        type: "RequestVote",
        id: this.requestId,`,
      ],
      [
        `    this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
        `    const { id } = request;
    this.context.send(from, { type: "RequestVoteReply", id, term: this.term, voteGranted });`,
      ],
    ],
  },
  shorter_log_wins: {
    fails: "up-to-date",
    why: "The comparison of the logs' lengths is the wrong way around.",
    edits: [["request.lastLogIndex >= this.log.length", "request.lastLogIndex <= this.log.length"]],
  },
  term_never_increases: {
    fails: "stands-in-silence",
    why: "A candidate does not increase its term.",
    edits: [[
      `    this.term++;
`,
      "",
    ]],
  },
  throws_on_an_empty_log: {
    fails: "no-exception",
    why: "A node reads the last entry of its log, even if the log is empty.",
    edits: [["at(-1)?.term ?? 0", "at(-1)!.term"]],
  },
  vote_counted_in_straw_poll: {
    fails: "leader-authority",
    why:
      "A node that polls again still counts late votes, and adds them to poll answers that are no votes.",
    of: "variants/straw_poll_first",
    edits: [[
      `        if (!isCurrent || !message.voteGranted || this.role !== "candidate") return;`,
      `        if (!isCurrent || !message.voteGranted) return;
        if (this.role === "follower" || this.role === "leader") return;`,
    ]],
  },
  later_term_wins: {
    fails: "up-to-date",
    why:
      "Only the last terms of the logs are compared, so a log that lacks committed entries of that term can win.",
    edits: [[
      `    const isUpToDate = request.lastLogTerm > lastLogTerm ||
      (request.lastLogTerm === lastLogTerm && request.lastLogIndex >= this.log.length);`,
      "    const isUpToDate = request.lastLogTerm >= lastLogTerm;",
    ]],
  },
  leader_contact_by_wall_clock: {
    fails: "progress",
    why:
      "A node judges by its clock whether a leader is alive, so after a jump back it refuses every poll.",
    of: "variants/pre_vote_and_leader_resigns",
    edits: [
      ["private hearsLeader = false;", "private heardLeaderAt = -Infinity;"],
      [
        `    if (name === "silence") this.hearsLeader = false;
    else if (this.role !== "leader") {`,
        `    if (this.role !== "leader") {`,
      ],
      [
        `const isFree = !this.hearsLeader && this.role !== "leader";`,
        `const isFree = this.context.now() - this.heardLeaderAt >= 150 && this.role !== "leader";`,
      ],
      [
        `          this.hearsLeader = true;
          this.context.setTimer("silence", 150);`,
        "          this.heardLeaderAt = this.context.now();",
      ],
    ],
  },
  leader_ignores_late_refusals: {
    fails: "term-monotone",
    why: "A leader ignores replies to its vote requests, even those with a higher term.",
    edits: [[
      "  onMessage(from: NodeId, message: Message): void {",
      `  onMessage(from: NodeId, message: Message): void {
    if (this.role === "leader" && message.type === "RequestVoteReply") return;`,
    ]],
  },
  leader_ignores_leaders: {
    fails: "term-monotone",
    why: "A leader ignores the heartbeats of other leaders, even with a higher term.",
    edits: [[
      "  onMessage(from: NodeId, message: Message): void {",
      `  onMessage(from: NodeId, message: Message): void {
    if (this.role === "leader" && message.type === "AppendEntries") return;`,
    ]],
  },
  leader_of_its_next_term: {
    fails: "leader-authority",
    why: "A leader that learns of a higher term adopts it and keeps leading.",
    edits: [[
      `    if (this.role === "leader") this.waitForLeader();
    this.becomeFollower();`,
      `    if (this.role !== "leader") this.becomeFollower();`,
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
  leader_without_timer: {
    fails: "progress",
    why:
      "A leader that steps down sets no election timer. Once every node has led, there are no more elections.",
    edits: [[
      `    if (this.role === "leader") this.waitForLeader();
`,
      "",
    ]],
  },
  leads_again_with_each_vote: {
    fails: "leads-once",
    why: "Each vote beyond the majority starts another heartbeat timer.",
    edits: [
      [
        "  private voters: NodeId[] = [];",
        `  private voters: NodeId[] = [];
  private timers = 0;`,
      ],
      [
        "else this.sendHeartbeats();",
        `else if (this.role === "leader") this.sendHeartbeats(name);`,
      ],
      [
        `    this.context.clearTimer("heartbeat");
`,
        "",
      ],
      [
        `if (this.role !== "candidate" || term !== this.term) return;`,
        `if (this.role === "follower" || term !== this.term) return;`,
      ],
      ["    this.sendHeartbeats();", "    this.sendHeartbeats(`heartbeat ${this.timers++}`);"],
      [
        `  private sendHeartbeats(): void {
    this.context.setTimer("heartbeat", HEARTBEAT_MS);`,
        `  private sendHeartbeats(timer: string): void {
    this.context.setTimer(timer, HEARTBEAT_MS);`,
      ],
    ],
  },
  loads_term_only: {
    fails: "one-vote-per-term",
    why: "After a restart, a node loads its term, but not its vote.",
    edits: [[
      `    this.votedFor = saved.votedFor;
`,
      "",
    ]],
  },
  log_ends_compared_as_arrays: {
    fails: "votes-when-asked",
    why:
      "Log ends are compared as arrays, that is as texts, so index 9 counts as later than index 10.",
    of: "variants/one_tick_and_a_vote_per_key",
    edits: [[
      `    if (request.lastLogTerm !== this.lastLogTerm()) return request.lastLogTerm > this.lastLogTerm();
    return request.lastLogIndex >= this.log.length;`,
      "    return [request.lastLogTerm, request.lastLogIndex] >= [this.lastLogTerm(), this.log.length];",
    ]],
  },
  lone_node_never_leads: {
    fails: "keeps-leader",
    why: "A candidate counts only when a vote arrives, so a node without peers never wins.",
    edits: [[
      `      });
    }
    this.countVotes();`,
      `      });
    }`,
    ]],
  },
  longer_log_wins: {
    fails: "up-to-date",
    why:
      "Only the lengths of the logs are compared, so three entries of an old term beat a committed one.",
    edits: [[
      `    const lastLogTerm = this.lastLogTerm();
    const isUpToDate = request.lastLogTerm > lastLogTerm ||
      (request.lastLogTerm === lastLogTerm && request.lastLogIndex >= this.log.length);`,
      "    const isUpToDate = request.lastLogIndex >= this.log.length;",
    ]],
  },
  longer_or_newer: {
    fails: "up-to-date",
    why: "A longer log always wins, but the length should count only if the last terms are equal.",
    edits: [[
      "(request.lastLogTerm === lastLogTerm && request.lastLogIndex >= this.log.length);",
      "request.lastLogIndex >= this.log.length;",
    ]],
  },
  longer_and_newer: {
    fails: "votes-when-asked",
    why: "A node refuses a log that is newer but shorter than its own.",
    edits: [[
      `request.lastLogTerm > lastLogTerm ||
      (request.lastLogTerm === lastLogTerm && request.lastLogIndex >= this.log.length);`,
      "request.lastLogTerm >= lastLogTerm && request.lastLogIndex >= this.log.length;",
    ]],
  },
  loses_vote_in_second_crash: {
    fails: "one-vote-per-term",
    why: "A node that starts saves its term without its vote, so a second crash loses the vote.",
    edits: [[
      "    this.votedFor = saved.votedFor;",
      `    context.save("state", { term: this.term, votedFor: null });
    this.votedFor = saved.votedFor;`,
    ]],
  },
  loyalty_by_the_clock: {
    fails: "term-monotone",
    why: "Loyalty is measured with the clock, so after a jump back a node ignores all candidates.",
    of: "variants/vote_book_and_reminders",
    edits: [
      [
        "  readonly peers: readonly NodeId[];",
        `  readonly peers: readonly NodeId[];
  now(): number;`,
      ],
      ["private isLoyal = false;", "private loyalUntil = -Infinity;"],
      [
        `    else if (name === "loyalty") this.isLoyal = false;
`,
        "",
      ],
      [
        `if (message.type === "RequestVote" && this.isLoyal) return;`,
        `if (message.type === "RequestVote" && this.context.now() < this.loyalUntil) return;`,
      ],
      [
        `    this.isLoyal = true;
    this.context.setTimer("loyalty", LOYALTY_MS);`,
        "    this.loyalUntil = this.context.now() + LOYALTY_MS;",
      ],
    ],
  },
  majority_of_peers: {
    fails: "leader-authority",
    why:
      "A node does not count itself as part of the cluster, so two nodes of four elect a leader.",
    edits: [[
      "const nodeCount = this.context.peers.length + 1;",
      "const nodeCount = this.context.peers.length;",
    ]],
  },
  majority_of_those_who_answer: {
    fails: "leader-authority",
    why: "A candidate needs only a majority of the nodes that have answered, instead of all nodes.",
    edits: [
      [
        "  private voters: NodeId[] = [];",
        `  private voters: NodeId[] = [];
  private answers: NodeId[] = [];`,
      ],
      [
        `    else if (message.type === "RequestVoteReply" && message.voteGranted) {
      this.onVote(from, message.term);`,
        `    else if (message.type === "RequestVoteReply") {
      this.answers.push(from);
      if (message.voteGranted) this.onVote(from, message.term);`,
      ],
      [
        "    this.voters = [this.context.id];",
        `    this.voters = [this.context.id];
    this.answers = [this.context.id];`,
      ],
      [
        `    }
    this.countVotes();`,
        "    }",
      ],
      [
        "const nodeCount = this.context.peers.length + 1;",
        "const nodeCount = this.answers.length;",
      ],
    ],
  },
  never_answers_heartbeats: {
    fails: "answers-heartbeats",
    why: "A follower answers only the heartbeats of old leaders.",
    edits: [[
      `    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success });`,
      `    if (!success) this.context.send(from, { type: "AppendEntriesReply", term: this.term, success });`,
    ]],
  },
  newer_and_longer: {
    fails: "votes-when-asked",
    why: "A node refuses a candidate with a shorter log, even if its last term is later.",
    edits: [[
      `    const isUpToDate = request.lastLogTerm > lastLogTerm ||
      (request.lastLogTerm === lastLogTerm && request.lastLogIndex >= this.log.length);`,
      `    const isUpToDate = request.lastLogTerm >= lastLogTerm &&
      request.lastLogIndex >= this.log.length;`,
    ]],
  },
  no_entries_field: {
    fails: "message-shape",
    why: "Heartbeats do not have the field entries.",
    edits: [[
      `        entries: [],
`,
      "",
    ]],
  },
  old_append_resets_role: {
    fails: "stands-in-silence",
    why:
      "A leader steps down when it gets a message from the leader of an older term, and sets no election timer.",
    edits: [[
      "    const success = append.term === this.term;",
      `    const success = append.term === this.term;
    this.becomeFollower();`,
    ]],
  },
  old_candidate_gets_vote: {
    fails: "old-terms-refused",
    why: "A node also votes for a candidate with an older term.",
    edits: [[
      "const voteGranted = request.term === this.term && isFree && isUpToDate;",
      "const voteGranted = isFree && isUpToDate;",
    ]],
  },
  old_leader_is_believed: {
    fails: "old-terms-refused",
    why: "A node answers every heartbeat with success, even if its term is older.",
    edits: [["const success = append.term === this.term;", "const success = true;"]],
  },
  old_leader_is_followed: {
    fails: "stands-in-silence",
    why:
      "A heartbeat with an older term resets the election timer, so a deposed leader can prevent an election.",
    edits: [[
      `    if (success) {
      this.becomeFollower();
      this.waitForLeader();
    }`,
      `    this.becomeFollower();
    this.waitForLeader();`,
    ]],
  },
  one_heartbeat: {
    fails: "keeps-leader",
    why: "The leader sends only one heartbeat.",
    edits: [[
      `    this.context.setTimer("heartbeat", HEARTBEAT_MS);
`,
      "",
    ]],
  },
  one_term_further: {
    fails: "term-monotone",
    why:
      "A node that learns of a higher term increases its own by one, instead of adopting the new one.",
    edits: [["this.term = term;", "this.term++;"]],
  },
  own_dice: {
    fails: "progress",
    why:
      "Each node has its own random numbers with the same seed, so all nodes draw the same timeouts.",
    edits: [
      [
        "  private voters: NodeId[] = [];",
        `  private voters: NodeId[] = [];
  private dice = 1;`,
      ],
      [
        `    this.context.setTimer("election", ELECTION_MS + ELECTION_MS * this.context.random());`,
        `    this.dice = (this.dice * 16807) % 2147483647;
    this.context.setTimer("election", ELECTION_MS + this.dice % ELECTION_MS);`,
      ],
    ],
  },
  own_vote_does_not_count: {
    fails: "leads-when-elected",
    why: "A candidate does not count its own vote, so it needs one vote too many.",
    edits: [[
      "if (this.voters.length * 2 <= nodeCount) return;",
      "if ((this.voters.length - 1) * 2 <= nodeCount) return;",
    ]],
  },
  own_vote_not_saved: {
    fails: "election-safety",
    why:
      "A candidate does not save its vote for itself, so after a crash it can vote for another node.",
    edits: [[
      `    this.save();
    this.waitForLeader();`,
      `    this.context.save("state", { term: this.term, votedFor: null });
    this.waitForLeader();`,
    ]],
  },
  own_vote_not_taken: {
    fails: "election-safety",
    why:
      "A candidate counts its own vote without setting votedFor, so it can also vote for another node.",
    edits: [["this.votedFor = this.context.id;", "this.votedFor = null;"]],
  },
  candidate_keeps_earlier_vote: {
    fails: "one-vote-per-term",
    why:
      "A candidate keeps its vote of the term before, so it can vote for that node again as well as for itself.",
    edits: [["this.votedFor = this.context.id;", "this.votedFor ??= this.context.id;"]],
  },
  poll_forgets_the_vote: {
    fails: "one-vote-per-term",
    why:
      "Starting a poll clears the vote although the term stays, so the node can vote again in it.",
    of: "variants/straw_poll_first",
    edits: [[
      "  private poll(): void {",
      `  private poll(): void {
    this.record({ term: this.ballot.term, votedFor: null });`,
    ]],
  },
  poll_supporters_carried_over: {
    fails: "leader-authority",
    why:
      "The supporters from the poll stay in the tally, so one real vote plus old pre-votes can elect a leader.",
    of: "variants/pre_vote_lazy_sync",
    edits: [
      [
        `    this.role = "polling";`,
        `    this.role = "polling";
    this.supporters = new Set();`,
      ],
      [
        `    this.supporters = new Set();
`,
        "",
      ],
      [
        "    this.addSupporter(this.context.id);",
        `    if (!this.supporters.has(this.context.id) || this.context.peers.length === 0) {
      this.addSupporter(this.context.id);
    }`,
      ],
    ],
  },
  pre_vote_ignored: {
    fails: "progress",
    why:
      "Nodes ignore pre-votes and their replies from lower terms, so two nodes with different terms never elect a leader.",
    of: "variants/pre_vote",
    edits: [
      [
        `type PreVoteReply = { type: "PreVoteReply"; nextTerm: number; isGood: boolean };`,
        `type PreVoteReply = { type: "PreVoteReply"; nextTerm: number; isGood: boolean; ownTerm: number };`,
      ],
      [
        `    this.context.send(from, { type: "PreVoteReply", nextTerm: term, isGood, term: 1e6 });
    // Who lags behind may never be heard otherwise.
    if (term <= this.term) {
      this.context.send(from, { type: "AppendEntriesReply", term: this.term, success: false });
    }`,
        `    if (term <= this.term) return;
    this.context.send(from, { type: "PreVoteReply", nextTerm: term, isGood, ownTerm: this.term });`,
      ],
      [
        "  private onPreVoteReply(from: NodeId, { nextTerm, isGood }: PreVoteReply): void {",
        `  private onPreVoteReply(from: NodeId, { nextTerm, isGood, ownTerm }: PreVoteReply): void {
    if (ownTerm < this.term) return;`,
      ],
    ],
  },
  refusal_uses_up_vote: {
    fails: "votes-when-asked",
    why:
      "A node sets votedFor even if it refuses an outdated log, so a better candidate of that term gets no vote.",
    edits: [[
      "    if (voteGranted) {",
      `    if (request.term === this.term && isFree) this.votedFor = from;
    if (voteGranted) {`,
    ]],
  },
  refusals_count: {
    fails: "leader-authority",
    why: "A candidate counts every reply as a vote, since it does not check voteGranted.",
    edits: [[
      `else if (message.type === "RequestVoteReply" && message.voteGranted) {`,
      `else if (message.type === "RequestVoteReply") {`,
    ]],
  },
  repeated_vote_is_not_synced: {
    fails: "one-vote-per-term",
    why: "Only a new vote is synced, so a vote found in the cache after a crash is sent unsynced.",
    of: "variants/vote_book_and_reminders",
    edits: [
      [
        "/** The term and the votes live only on disk. Every send syncs first. */",
        "/** The term and the votes live only on disk. */",
      ],
      [
        "    if (this.context.load(key) === undefined) this.context.write(key, candidate);",
        `    if (this.context.load(key) === undefined) {
      this.context.write(key, candidate);
      this.context.sync();
    }`,
      ],
      [
        `  private send(to: NodeId, message: Message): void {
    this.context.sync();`,
        "  private send(to: NodeId, message: Message): void {",
      ],
    ],
  },
  resigning_leader_clears_vote: {
    fails: "one-vote-per-term",
    why:
      "A leader that resigns for lack of answers clears its vote in the same term, and can vote again.",
    of: "variants/straw_poll_first",
    edits: [[
      `    else this.enter("follower");`,
      `    else {
      this.record({ term: this.ballot.term, votedFor: null });
      this.enter("follower");
    }`,
    ]],
  },
  resigning_leader_forgets_vote: {
    fails: "one-vote-per-term",
    why:
      "A leader that resigns clears its vote although the term stays, so it votes twice in that term.",
    of: "variants/pre_vote_and_leader_resigns",
    edits: [[
      "    if (!this.hasMajority()) return this.follow();",
      `    if (!this.hasMajority()) {
      this.record(this.ballot.term, null);
      return this.follow();
    }`,
    ]],
  },
  restart_drops_own_vote: {
    fails: "one-vote-per-term",
    why: "A restart drops a node's vote for itself, so it can vote again in that term.",
    of: "variants/pre_vote_on_ticks",
    edits: [[
      `    this.ballot = (context.load("ballot") as Ballot | undefined) ?? { term: 0, votedFor: null };
  }`,
      `    this.ballot = (context.load("ballot") as Ballot | undefined) ?? { term: 0, votedFor: null };
    // A campaign does not outlive a restart.
    if (this.ballot.votedFor === context.id) this.ballot.votedFor = null;
  }`,
    ]],
  },
  restart_withdraws_own_vote: {
    fails: "one-vote-per-term",
    why:
      "A restarted candidate gives up its vote for itself, so it can vote again in the same term.",
    of: "variants/ticks_and_ledger",
    edits: [[
      "    this.term = Math.max(0, ...this.ledger.keys());",
      `    this.term = Math.max(0, ...this.ledger.keys());
    if (this.ledger.get(this.term) === context.id) this.ledger.set(this.term, null);`,
    ]],
  },
  same_term_again: {
    fails: "progress",
    why:
      "A candidate that did not win tries again in the same term, in which the others have already voted.",
    edits: [
      [
        "  private stand(): void {",
        `  private stand(): void {
    if (this.role !== "candidate") this.term++;`,
      ],
      [
        `    this.term++;
`,
        "",
      ],
    ],
  },
  same_term_is_news: {
    fails: "one-vote-per-term",
    why:
      "A node treats a message of its own term like one of a higher term, so it forgets its vote.",
    edits: [[
      "if (message.term > this.term) this.followTerm(message.term);",
      "if (message.term >= this.term) this.followTerm(message.term);",
    ]],
  },
  same_timeout_for_all: {
    fails: "fresh-timeouts",
    why: "All nodes have the same election timeout, so nodes that collide once collide forever.",
    edits: [[
      `this.context.setTimer("election", ELECTION_MS + ELECTION_MS * this.context.random());`,
      `this.context.setTimer("election", ELECTION_MS + ELECTION_MS / 2);`,
    ]],
  },
  saves_later: {
    fails: "one-vote-per-term",
    why:
      "A node answers immediately, but saves its state 20 ms later, so a crash in between loses the vote.",
    edits: [
      [
        `    if (name === "election") this.stand();`,
        `    if (name === "save") {
      this.context.save("state", { term: this.term, votedFor: this.votedFor });
    } else if (name === "election") this.stand();`,
      ],
      [
        `this.context.save("state", { term: this.term, votedFor: this.votedFor });`,
        `this.context.setTimer("save", 20);`,
      ],
    ],
  },
  saves_nothing: {
    fails: "one-vote-per-term",
    why: "A node saves nothing, so after a crash it starts in term 0 and votes again.",
    edits: [[
      `this.context.save("state", { term: this.term, votedFor: this.votedFor });`,
      "return;",
    ]],
  },
  saves_under_first_term: {
    fails: "one-vote-per-term",
    why:
      "A node saves its state under a key that contains the term, but always loads that of term 1.",
    edits: [
      [
        `const saved = context.load("state") as { term: number; votedFor: NodeId | null } | undefined;`,
        `const saved = context.load("state 1") as { term: number; votedFor: NodeId | null } | undefined;`,
      ],
      [
        `this.context.save("state", { term: this.term, votedFor: this.votedFor });`,
        "this.context.save(`state ${this.term}`, { term: this.term, votedFor: this.votedFor });",
      ],
    ],
  },
  silent_leader: {
    fails: "leads-when-elected",
    why: "A node that wins an election sends no heartbeats.",
    edits: [[
      `    this.sendHeartbeats();
`,
      "",
    ]],
  },
  stands_once: {
    fails: "stands-in-silence",
    why: "A candidate sets no timer, so if a vote gets lost, it waits forever.",
    edits: [[
      `    this.save();
    this.waitForLeader();`,
      "    this.save();",
    ]],
  },
  steps_down_in_old_term: {
    fails: "term-monotone",
    why: "A node that learns of a higher term steps down, but keeps its own term.",
    edits: [[
      `    this.term = term;
    this.votedFor = null;
    this.save();
`,
      "",
    ]],
  },
  still_leads_after_crash: {
    fails: "leader-authority",
    why: "A candidate that crashes continues as if all nodes had voted for it.",
    edits: [
      [
        `  onStart(): void {
    this.waitForLeader();`,
        `  onStart(): void {
    const saved = this.context.load("state") as { role: "candidate" } | undefined;
    if (saved?.role === "candidate") this.role = "candidate";
    if (this.role === "candidate") this.voters = [this.context.id, ...this.context.peers];
    if (this.role === "candidate") this.countVotes();
    this.waitForLeader();`,
      ],
      [
        `this.context.save("state", { term: this.term, votedFor: this.votedFor });`,
        `this.context.save("state", { term: this.term, votedFor: this.votedFor, role: this.role });`,
      ],
    ],
  },
  syncs_only_new_terms: {
    fails: "one-vote-per-term",
    why:
      "Only a change of term asks for a sync, so a power failure loses a vote that was cast in a term that the node already knew.",
    of: "variants/pre_vote_lazy_sync",
    edits: [[
      "this.needsSync = true;",
      "if (ballot.term !== this.ballot.term) this.needsSync = true;",
    ]],
  },
  term_and_index_in_one_number: {
    fails: "up-to-date",
    why:
      "Logs are compared by a million times the last term plus the index, so a very long old log wins.",
    edits: [[
      `request.lastLogTerm > lastLogTerm ||
      (request.lastLogTerm === lastLogTerm && request.lastLogIndex >= this.log.length);`,
      `request.lastLogTerm * 1e6 + request.lastLogIndex >=
      lastLogTerm * 1e6 + this.log.length;`,
    ]],
  },
  term_compare_as_text: {
    fails: "progress",
    why: `Terms are compared as text, where "9" is larger than "10".`,
    edits: [[
      "if (message.term > this.term) this.followTerm(message.term);",
      "if (String(message.term) > String(this.term)) this.followTerm(message.term);",
    ]],
  },
  term_plus_index: {
    fails: "up-to-date",
    why: "It compares the sums of term and index, so a long old log beats a short new one.",
    edits: [[
      `    const isUpToDate = request.lastLogTerm > lastLogTerm ||
      (request.lastLogTerm === lastLogTerm && request.lastLogIndex >= this.log.length);`,
      `    const isUpToDate = request.lastLogTerm + request.lastLogIndex >=
      lastLogTerm + this.log.length;`,
    ]],
  },
  terms_in_a_byte: {
    fails: "term-monotone",
    why: "Terms start again from 0 after 255.",
    edits: [["this.term++;", "this.term = (this.term + 1) % 256;"]],
  },
  terms_sorted_as_text: {
    fails: "term-monotone",
    why:
      "A restart finds the latest term with the default sort, which puts 9 after 10, so the term goes down.",
    of: "variants/ticks_and_ledger",
    edits: [[
      "this.term = Math.max(0, ...this.ledger.keys());",
      "this.term = [...this.ledger.keys()].sort().at(-1) ?? 0;",
    ]],
  },
  three_votes_needed: {
    fails: "leads-when-elected",
    why: "A candidate always needs three votes, even if there are only three nodes.",
    edits: [[
      "if (this.voters.length * 2 <= nodeCount) return;",
      "if (this.voters.length < Math.min(3, nodeCount)) return;",
    ]],
  },
  timeout_drawn_once: {
    fails: "fresh-timeouts",
    why: "Each node draws its election timeout only once, when it starts.",
    edits: [
      [
        "  private voters: NodeId[] = [];",
        `  private voters: NodeId[] = [];
  private electionMs = 0;`,
      ],
      [
        "  onStart(): void {",
        `  onStart(): void {
    this.electionMs = ELECTION_MS + ELECTION_MS * this.context.random();`,
      ],
      [
        `this.context.setTimer("election", ELECTION_MS + ELECTION_MS * this.context.random());`,
        `this.context.setTimer("election", this.electionMs);`,
      ],
    ],
  },
  timeout_from_zero: {
    fails: "waits-for-leader",
    why:
      "Election timeouts are between 0 and 300 ms, so some are shorter than the heartbeat interval.",
    edits: [[
      `this.context.setTimer("election", ELECTION_MS + ELECTION_MS * this.context.random());`,
      `this.context.setTimer("election", 2 * ELECTION_MS * this.context.random());`,
    ]],
  },
  timer_reset_by_stale_votes: {
    fails: "stands-in-silence",
    why: "Every vote that arrives resets the election timer, however old the vote is.",
    edits: [[
      "    if (message.term > this.term) this.followTerm(message.term);",
      `    if (message.term > this.term) this.followTerm(message.term);
    if (this.role !== "leader") this.waitForLeader();`,
    ]],
  },
  timers_left_behind: {
    fails: "waits-for-leader",
    why: "Each election timer has a new name, so the old ones still fire.",
    edits: [
      [
        "  private voters: NodeId[] = [];",
        `  private voters: NodeId[] = [];
  private timers = 0;`,
      ],
      [
        `    if (name === "election") this.stand();
    else this.sendHeartbeats();`,
        `    if (name.startsWith("election")) {
      if (this.role !== "leader") this.stand();
    } else this.sendHeartbeats();`,
      ],
      [
        `    this.context.setTimer("election", ELECTION_MS + ELECTION_MS * this.context.random());`,
        `    this.timers++;
    this.context.setTimer(
      \`election \${this.timers}\`,
      ELECTION_MS + ELECTION_MS * this.context.random(),
    );`,
      ],
    ],
  },
  trusts_the_cache_after_restart: {
    fails: "term-monotone",
    why:
      "A restarted node assumes that what it loads is durable, so it sends a vote that a power failure erases.",
    of: "variants/one_tick_and_a_vote_per_key",
    edits: [["private needsSync = true;", "private needsSync = false;"]],
  },
  two_votes_are_enough: {
    fails: "leader-authority",
    why: "Two votes are always enough, which is a majority of three nodes, but not of five.",
    edits: [[
      "if (this.voters.length * 2 <= nodeCount) return;",
      "if (this.voters.length < Math.min(2, nodeCount)) return;",
    ]],
  },
  vote_alone_is_not_synced: {
    fails: "one-vote-per-term",
    why:
      "Only a new term triggers a sync, so a power failure loses a vote in a term that the node already knew.",
    of: "variants/countdown_with_synced_outbox",
    edits: [[
      `    this.context.write(\`vote in \${this.term}\`, candidate);
    this.needsSync = true;`,
      "    this.context.write(`vote in ${this.term}`, candidate);",
    ]],
  },
  vote_by_name: {
    fails: "one-vote-per-term",
    why: "A node votes again if another candidate has a smaller name.",
    edits: [[
      "const isFree = this.votedFor === null || this.votedFor === from;",
      "const isFree = this.votedFor === null || from <= this.votedFor;",
    ]],
  },
  vote_saved_before_term: {
    fails: "one-vote-per-term",
    why:
      "The vote is saved before the term, so after a crash in between the new vote belongs to the old term.",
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
        `    this.votedFor = null;
    this.save();`,
        "    this.votedFor = null;",
      ],
      [
        `    this.context.save("state", { term: this.term, votedFor: this.votedFor });`,
        `    this.context.save("votedFor", this.votedFor);
    this.context.save("term", this.term);`,
      ],
    ],
  },
  votes_for_everybody: {
    fails: "one-vote-per-term",
    why: "A node votes for every candidate of a term, since it does not check votedFor.",
    edits: [[
      "const isFree = this.votedFor === null || this.votedFor === from;",
      "const isFree = true;",
    ]],
  },
  votes_once_for_all: {
    fails: "votes-when-asked",
    why: "A node does not clear its vote when the term changes, so it votes only once.",
    edits: [[
      `    this.votedFor = null;
`,
      "",
    ]],
  },
  votes_sent_to_all: {
    fails: "one-vote-per-term",
    why: "A node sends its vote to all nodes, so every candidate counts it.",
    edits: [[
      `    this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });`,
      `    for (const peer of this.context.peers) {
      this.context.send(peer, { type: "RequestVoteReply", term: this.term, voteGranted });
    }`,
    ]],
  },
  waits_by_the_clock: {
    fails: "progress",
    why:
      "The election timeout is a time on the node's clock. If the clock is set back, the node waits for hours.",
    edits: [
      [
        "  private voters: NodeId[] = [];",
        `  private voters: NodeId[] = [];
  private deadlineMs = 0;`,
      ],
      [
        `    if (name === "election") this.stand();
    else this.sendHeartbeats();`,
        `    if (name === "election") {
      if (this.context.now() < this.deadlineMs) this.context.setTimer("election", 10);
      else this.stand();
    } else this.sendHeartbeats();`,
      ],
      [
        `    this.context.setTimer("election", ELECTION_MS + ELECTION_MS * this.context.random());`,
        `    this.deadlineMs = this.context.now() + ELECTION_MS + ELECTION_MS * this.context.random();
    this.context.setTimer("election", 10);`,
      ],
    ],
  },
  wins_with_tie_by_name: {
    fails: "leader-authority",
    why: "With exactly half of the votes, a candidate leads if its name comes first.",
    edits: [[
      "    if (this.voters.length * 2 <= nodeCount) return;",
      `    const isTie = this.voters.length * 2 === nodeCount && this.context.id < this.context.peers[0];
    if (this.voters.length * 2 <= nodeCount && !isTie) return;`,
    ]],
  },
  written_not_synced: {
    fails: "one-vote-per-term",
    why: "Term and vote are written but not synced, so a power failure loses them.",
    edits: [[
      `this.context.save("state", { term: this.term, votedFor: this.votedFor });`,
      `this.context.write("state", { term: this.term, votedFor: this.votedFor });`,
    ]],
  },
  heartbeats_at_105: {
    fails: "heartbeats-go-on",
    why: "The leader sends a heartbeat every 105 ms, although one is due every 100 ms.",
    edits: [["HEARTBEAT_MS = 50", "HEARTBEAT_MS = 105"]],
  },
  timeouts_up_to_650: {
    fails: "stands-in-silence",
    why: "Election timeouts are between 450 and 650 ms, so some are too long.",
    edits: [[
      "ELECTION_MS + ELECTION_MS * this.context.random()",
      "450 + 200 * this.context.random()",
    ]],
  },
  lone_node_with_a_pair_on_disk: {
    fails: "keeps-leader",
    why: "A node without peers never wins. It saves its term and its vote as a pair.",
    edits: [
      [
        "if (this.voters.length * 2 <= nodeCount) return;",
        "if (nodeCount === 1 || this.voters.length * 2 <= nodeCount) return;",
      ],
      [
        "as { term: number; votedFor: NodeId | null } | undefined",
        "as [number, NodeId | null] | undefined",
      ],
      [
        `this.term = saved.term;
    this.votedFor = saved.votedFor;`,
        "[this.term, this.votedFor] = saved;",
      ],
      ["{ term: this.term, votedFor: this.votedFor }", "[this.term, this.votedFor]"],
    ],
  },
  counts_votes_in_small_terms: {
    fails: "leads-when-elected",
    why: "The term of a vote is cut to one byte, so no vote counts after term 255.",
    edits: [["this.onVote(from, message.term)", "this.onVote(from, message.term & 0xff)"]],
  },
  slower_after_each_deposal: {
    fails: "stands-in-silence",
    why: "The election timeout grows whenever a leader is deposed, and never shrinks again.",
    edits: [
      ["  private term = 0;", "  private term = 0;\n  private extraMs = 0;"],
      [
        `if (this.role === "leader") this.waitForLeader();`,
        `if (this.role === "leader") {
      this.extraMs += 40;
      this.waitForLeader();
    }`,
      ],
      [
        "ELECTION_MS + ELECTION_MS * this.context.random()",
        "this.extraMs + ELECTION_MS * (1 + this.context.random())",
      ],
    ],
  },
  candidate_refuses_first_heartbeat: {
    fails: "answers-heartbeats",
    why: "A candidate follows the leader of its term, but answers it with success false.",
    edits: [
      [
        "    const success = append.term === this.term;",
        `    const success = append.term === this.term;
    const wasFollower = this.role === "follower";`,
      ],
      ["term: this.term, success }", "term: this.term, success: success && wasFollower }"],
    ],
  },
  clears_its_disk_now_and_then: {
    fails: "one-vote-per-term",
    why:
      "Before each twelfth save, a node deletes what it has saved. A crash right then loses term and vote.",
    edits: [
      [
        "  private term = 0;",
        `  private term = 0;
  private saveCount = 0;`,
      ],
      [
        `  private save(): void {
`,
        `  private save(): void {
    if (++this.saveCount % 12 === 0) this.context.save("state", undefined);
`,
      ],
    ],
  },
  adopts_the_next_term: {
    fails: "reply-term",
    why: "A node that hears of a higher term moves on to the term after it.",
    edits: [["this.followTerm(message.term);", "this.followTerm(message.term + 1);"]],
  },
} satisfies Mutants;
