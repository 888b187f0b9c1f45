import type { Walkthrough } from "../write_up_to_stage.ts";

const TRIM = "this.log = this.entriesAfter(this.lastApplied);";
const TAKE = "this.snapshot = taken;";
const LOAD = "if (this.snapshot.index > 0) this.restore();";
const INSTALL = "this.snapshot = { index, term, state };";
const KEEP = "this.log = this.termAt(index) === term ? this.entriesAfter(index) : [];";
const SKIP = "if (index <= this.snapshot.index) return;";
const GO_ON = "this.nextIndex[from] = message.matchIndex + 1;";

export default [{
  edits: [
    [
      "stage 1: if the log has too many applied entries, take a snapshot.",
      `\nif (this.lastApplied - this.snapshot.index > 3) {
      const taken = { index: this.lastApplied, term: this.termAt(this.lastApplied), state: {} };
      ${TRIM}
      ${TAKE} this.persist();
    }`,
    ],
    ["return this.log.length;", "return this.snapshot.index + this.log.length;"],
    [
      "return this.log[index - 1]",
      `if (index === this.snapshot.index) return this.snapshot.term;
    return this.log[index - this.snapshot.index - 1]`,
    ],
    ["slice(index)", "slice(index - this.snapshot.index)"],
    ["length = index - 1", "length = index - this.snapshot.index - 1"],
  ],
  slips: {
    "keeps four entries": ["> 3", "> 4"],
    "takes snapshots only as leader": ["> 3", `> 3 && this.role === "leader"`],
    "takes the last entry's term": ["termAt(this.lastApplied)", "termAt(this.lastIndex())"],
    "empties the log": [TRIM, "this.log = [];"],
    "replaces the snapshot first": [TRIM, TAKE + TRIM],
    "does not persist": [`${TAKE} this.persist();`, TAKE],
    "leaves lastIndex": ["this.snapshot.index + this.log", "this.log"],
    "leaves append": ["length = index - this.snapshot.index", "length = index"],
    "has no term for the snapshot": ["return this.snapshot.term", "return 0"],
  },
}, {
  edits: [
    ["state: {}", "state: this.context.snapshot()"],
    ["stage 2: save the snapshot too.", "\nsnapshot: this.snapshot,"],
    [
      "stage 2: load the snapshot, and restore it.",
      `\nthis.snapshot = saved.snapshot;
    ${LOAD}
  }

  private restore(): void {
    this.context.restore(this.snapshot.index, this.snapshot.state);
    this.lastApplied = this.snapshot.index;`,
    ],
  ],
  slips: {
    "keeps the old state": ["this.context.snapshot()", "this.snapshot.state"],
    "saves the snapshot apart": [
      ["persist(): void {", `persist(): void { this.context.save("snapshot", this.snapshot);`],
      ["saved.snapshot", `context.load("snapshot")`],
    ],
    "loads the wrong term": [LOAD, `${LOAD} this.snapshot.term &&= this.term;`],
    "restores index 0": [LOAD, "this.restore();"],
    "does not restore": ["this.context.restore", "void "],
    "leaves lastApplied": ["this.lastApplied = this.snapshot.index;", ""],
    "applies its whole log": [LOAD, `${LOAD} this.commit(this.lastIndex());`],
  },
}, {
  edits: [[
    "stage 3: install the snapshot.",
    `\nconst { lastIncludedIndex: index, lastIncludedTerm: term, data: state } = message;
      this.log = [];
      ${INSTALL}
      this.persist(); this.restore();`,
  ]],
  slips: {
    "takes the message's term": ["lastIncludedTerm: term, data", "term, data"],
    "keeps its log": ["this.log = [];", ""],
    "persists after the reply": [
      ["this.persist(); this.restore();", "this.restore();"],
      ["}\n\n  // ---- The log:", "this.persist(); } //"],
    ],
    "does not restore": ["; this.restore();", ";"],
    "installs for an old leader": ["0;\n    if (message.term === this.term)", "0;"],
  },
}, {
  edits: [
    ["this.log = [];", `if (index > this.lastApplied) {\n${KEEP}`],
    ["; this.restore();", "; this.restore();\n}"],
  ],
  slips: {
    "compares with its snapshot": ["> this.lastApplied", "> this.snapshot.index"],
    "does not reply": ["if (index > this.lastApplied)", "if (index <= this.lastApplied) return;"],
    "drops the later entries": [KEEP, "this.log = [];"],
    "replaces the snapshot first": [KEEP, `if (this.termAt(index) === term) ${INSTALL} ${KEEP}`],
    "ignores a snapshot that conflicts": ["> this.lastApplied", "> this.lastIndex()"],
  },
}, {
  edits: [
    ["success =\n", "success = prevLogIndex < this.snapshot.index ||\n"],
    ["stage 5: the snapshot may include this entry.", `\n${SKIP}`],
  ],
  slips: {
    "refuses late entries": ["prevLogIndex < this.snapshot.index ||", ""],
    "wants the snapshot's term": ["index ||", "index && prevLogTerm === this.snapshot.term ||"],
    "follows an old leader": [
      "false;\n    if (",
      "false;\nif (prevLogIndex < this.snapshot.index || ",
    ],
    "skips nothing": [SKIP, ""],
    "skips the whole message": ["(index <= this.snapshot", "(prevLogIndex < this.snapshot"],
  },
}, {
  edits: [
    [
      "stage 6: the peer may need entries that are no longer in the log.",
      `\nif (prevLogIndex < this.snapshot.index) {
      return this.context.send(peer, {
        type: "InstallSnapshot",
        term: this.term,
        leaderId: this.context.id,
        lastIncludedIndex: this.snapshot.index,
        lastIncludedTerm: this.snapshot.term,
        data: this.snapshot.state,
      });
    }`,
    ],
    ["stage 6: continue with the entries after the snapshot.", `\n${GO_ON}`],
  ],
  slips: {
    "waits for all followers": ["> 3", "> 3 && !Object.values(this.matchIndex).includes(0)"],
    "sends a snapshot only once": [
      "return this.context.send",
      "if (this[peer]) return;\nthis[peer] = true;\nreturn this.context.send",
    ],
    "sends entries too": ["return this.context.send", "this.context.send"],
    "sends a fresh state": ["data: this.snapshot.state", "data: this.context.snapshot()"],
    "sends its own term": ["Term: this.snapshot.term", "Term: this.term"],
    "stays inside the snapshot": ["message.matchIndex + 1", "message.matchIndex"],
    "takes its whole log for confirmed": [
      GO_ON,
      `${GO_ON} this.matchIndex[from] = this.lastIndex();`,
    ],
    "confirms only once": [
      ["matchIndex = message.lastIncludedIndex;", ""],
      [KEEP, `${KEEP} matchIndex = index;`],
    ],
  },
}] satisfies Walkthrough;
