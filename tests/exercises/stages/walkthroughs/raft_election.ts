import type { Walkthrough } from "../write_up_to_stage.ts";

export default [{
  edits: [
    [
      "stage 1: adopt a higher term.",
      `\nif (message.term > this.term) {
      this.term = message.term;
      // new term
      this.state = "follower";
    }`,
    ],
    [
      "this.votedFor = from;",
      `const voteGranted = message.term === this.term;
      if (voteGranted) {
        this.votedFor = from;
      }`,
    ],
    ["voteGranted: true", "voteGranted"],
    [
      "stage 1: follow this leader, or refuse a lower term.",
      `\nconst success = message.term === this.term;
      if (success) this.state = "follower";`,
    ],
    ["success: true", "success"],
  ],
  slips: {
    "votes in an old term": ["voteGranted = message.term === this.term", "voteGranted = true"],
    "adopts no term of a reply": ["> this.term", '> this.term && !message.type.endsWith("Reply")'],
    "adopts no term of a follower": ["> this.term", '> this.term && !("success" in message)'],
    "adopts a lower term": ["> this.term", "!== this.term"],
    "adopts one term too many": ["this.term = message.term", "this.term = message.term + 1"],
    "echoes an old term": ["this.term,\n        success", "message.term,\n        success"],
    "accepts an old leader": ["success = message.term ===", "success = message.term <="],
    "refuses every leader": ["success = message.term ===", "success = message.term >"],
    "refuses every candidate": ["Granted = message.term ===", "Granted = message.term >"],
  },
}, {
  edits: [
    ["// new term", "this.votedFor = null; // new term"],
    [
      "const voteGranted = message.term === this.term;",
      `const lastTerm = this.log.at(-1)?.term ?? 0;
      const isUpToDate = message.lastLogTerm > lastTerm ||
        message.lastLogTerm === lastTerm && message.lastLogIndex >= this.log.length;
      const isFree = this.votedFor === null || this.votedFor === from;
      const voteGranted = message.term === this.term && isFree && isUpToDate;`,
    ],
  ],
  slips: {
    "votes twice": [" && isFree", ""],
    "does not record its vote": ["this.votedFor = from;", ""],
    "records a refused candidate": ["if (voteGranted) {", "if (isFree) {"],
    "keeps its old vote": ["this.votedFor = null;", ""],
    "keeps its vote after a reply": [
      "this.votedFor = null;",
      "if (message.candidateId) this.votedFor = null;",
    ],
    "forgets its vote within a term": ["> this.term", ">= this.term"],
    "ignores the logs": [" && isUpToDate", ""],
    "prefers a longer, older log": ["message.lastLogTerm === lastTerm && ", ""],
    "ignores the length": ["> lastTerm", ">= lastTerm"],
    "refuses a tie": [">= this.log.length", "> this.log.length"],
    "expects an entry": ["lastTerm = this.log.at(-1)?.term", "lastTerm = this.log.at(-1)!.term"],
  },
}, {
  edits: [
    [
      "stage 3: after a crash, a node restarts here. Load what it saved.",
      `\nObject.assign(this, context.load("state"));
  }

  private save(): void {
    this.context.save("state", { term: this.term, votedFor: this.votedFor });`,
    ],
    ["stage 3: save the new term and the vote.", "\nthis.save();"],
    ["// new term", "\n      this.save(); // new term"],
    ["this.votedFor = from;", "this.votedFor = from;\n        this.save();"],
  ],
  slips: {
    "does not save an adopted term": ["null; \n      this.save();", "null;"],
    "does not save a vote": ["from;\n        this.save();", "from;"],
    "does not save its candidacy": ["\nthis.save();", ""],
    "saves only the term": [", votedFor: this.votedFor }", " }"],
    "loads nothing": ['context.load("state")', "{}"],
    "votes before it saves": [
      ["from;\n        this.save();", "from;"],
      ["voteGranted,\n      });", "voteGranted }); this.save();"],
    ],
    "answers a leader before it saves": [
      ["null; \n      this.save();", "null;"],
      ["}\n\n  private onVote", "this.save(); }\n  private onVote"],
    ],
    "asks for votes before it saves": [
      ["\nthis.save();", ""],
      ["}\n\n  onMessage", "this.save(); }\n  onMessage"],
    ],
  },
}, {
  edits: [
    [
      `this.context.setTimer("election", 200);`,
      `this.wait();
  }

  private wait(): void {
    this.context.setTimer("election", 150 + 150 * this.context.random());`,
    ],
    ["stage 4: try again if too few votes come back.", "\nthis.wait();"],
    ["this.votedFor = from;", "this.votedFor = from;\n        this.wait();"],
    ["if (success) ", "if (success) this.wait();\n      if (success) "],
  ],
  slips: {
    "waits a fixed time": ["150 * this.context.random()", "50"],
    "waits a long, fixed time": ["150 * this.context.random()", "250"],
    "waits too briefly": ["150 + 150", "100 + 150"],
    "waits too long": ["150 + 150", "150 + 700"],
    "sets no timer after a restart": ["onStart(): void {", "onStart() { if (this.term) return;"],
    "never tries again": ["\nthis.wait();", ""],
    "ignores its leader": ["if (success) this.wait();", ""],
    "waits for an old leader": ["if (success) this.wait();", "this.wait();"],
    "waits for a refused candidate": ["if (voteGranted)", "this.wait(); if (voteGranted)"],
  },
}, {
  edits: [
    ["private votes = 0;", "private votes = new Set<NodeId>();"],
    ["this.votes = 1;", "this.votes = new Set([this.context.id]);"],
    ["this.onVote(message);", "this.onVote(from, message);"],
    ["onVote(reply:", "onVote(from: NodeId, reply:"],
    [
      "if (reply.voteGranted) this.votes += 1;",
      `if (this.state !== "candidate" || reply.term !== this.term) return;
    if (reply.voteGranted) this.votes.add(from);`,
    ],
    ["this.votes > this.context.peers.length", "this.votes.size > (this.context.peers.length + 1)"],
    ["this.electionTimeout();", "this.electionTimeout();\n    else this.lead();"],
    [
      "stage 5: repeat these heartbeats, and stop the election timer.",
      `\nthis.context.clearTimer("election");
    this.context.setTimer("heartbeat", 50);`,
    ],
    [
      "// new term",
      `
      if (this.state === "leader") this.wait();
      this.context.clearTimer("heartbeat");`,
    ],
  ],
  slips: {
    "counts a voter twice": ["add(from)", "add(from + this.votes.size)"],
    "counts refusals": ["if (reply.voteGranted) ", ""],
    "forgets its own vote": ["new Set([this.context.id])", "new Set()"],
    "keeps earlier voters": [" = new Set([this.context.id])", ".add(this.context.id)"],
    "counts an old vote": [" || reply.term !== this.term", ""],
    "counts as a follower": ['this.state !== "candidate" || ', ""],
    "is content with half": ["size >", "size >="],
    "needs every vote": ["+ 1) / 2", ")"],
    "cannot win alone": ["}\n    this.countVotes();", "}"],
    "sends one heartbeat": ["else this.lead();", ""],
    "sends heartbeats too rarely": ['"heartbeat", 50', '"heartbeat", 120'],
    "runs against itself": ['this.context.clearTimer("election");', ""],
    "keeps its heartbeats": ['this.context.clearTimer("heartbeat");', ""],
    "steps down without a timer": ['if (this.state === "leader") this.wait();', ""],
  },
}] satisfies Walkthrough;
