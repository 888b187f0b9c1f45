import type { Walkthrough } from "../write_up_to_stage.ts";

const ADOPT = "this.persist(); // adopt";
const STAND = "this.persist(); // stand";
const VOTE = "if (voteGranted) this.persist();";
const APPEND = "this.persist(); // append";
const LEAD = "this.persist(); // lead";
const LOAD_LOG = "this.log = saved.log;";
const SAVE_AFTER_REPLY = ["matchIndex,\n    });", "matchIndex }); this.persist();"] as const;

export default [{
  edits: [
    ["stage 1: restore the fields from `saved`.", "\nthis.term = saved.term;"],
    [
      'stage 1: save them under the key "state".',
      '\nthis.context.save("state", { term: this.term });',
    ],
    ["this.votedFor = null;", `this.votedFor = null; ${ADOPT}`],
    ["[this.context.id];", `[this.context.id]; ${STAND}`],
  ],
  slips: {
    "does not save an adopted term": [ADOPT, ""],
    "does not save a voter's term": [ADOPT, `if (!("voteGranted" in message)) ${ADOPT}`],
    "does not save a follower's term": [ADOPT, `if (!("success" in message)) ${ADOPT}`],
    "does not save its candidacy": [STAND, ""],
    "does not load the term": ["this.term = saved.term;", ""],
    "replies before it saves": [
      [ADOPT, "if ('candidateId' in message) this.persist();"],
      SAVE_AFTER_REPLY,
    ],
    "asks before it saves": [[STAND, ""], ["}\n    this.countVotes();", "} this.persist();"]],
  },
}, {
  edits: [
    ["{ term: this.term }", "{ term: this.term, votedFor: this.votedFor }"],
    ["saved.term;", "saved.term;\nthis.votedFor = saved.votedFor;"],
    ["stage 2: a vote must survive a crash.", `\n${VOTE}`],
  ],
  slips: {
    "does not load the vote": ["this.votedFor = saved.votedFor;", ""],
    "does not save a vote": [VOTE, ""],
    "votes before it saves": [[VOTE, ""], ["voteGranted,\n    });", `voteGranted }); ${VOTE}`]],
    "saves before its own vote": [[STAND, ""], ["this.term++;", `this.term++; ${STAND}`]],
  },
}, {
  edits: [
    ["this.votedFor }", "this.votedFor, log: this.log }"],
    ["saved.votedFor;", `saved.votedFor;\n${LOAD_LOG}`],
    ["stage 3: the reply", `\n${APPEND}`],
  ],
  slips: {
    "does not load the log": [LOAD_LOG, ""],
    "confirms before it saves": [[APPEND, "//"], SAVE_AFTER_REPLY],
    "saves only a longer log": [
      ["entries.forEach", "const { length } = this.log; entries.forEach"],
      [APPEND, `if (this.log.length > length) ${APPEND}`],
    ],
    "looks only at the first entry": [APPEND, `if (this.log.includes(entries[0])) ${APPEND}`],
    "does not apply again": [
      ["this.log }", "this.log, lastApplied: this.lastApplied }"],
      [LOAD_LOG, "Object.assign(this, saved);"],
    ],
    "applies its whole log": [LOAD_LOG, `${LOAD_LOG} this.commitIndex = this.log.length;`],
  },
}, {
  edits: [["stage 4:", `\n${LEAD}`]],
  slips: {
    "saves after its answer": [[LEAD, "//"], ["{ ok: true });", "{ ok: true }); this.persist();"]],
    "saves before it appends": [
      [LEAD, "//"],
      ["this.log.push({", "this.persist(); this.log.push({"],
    ],
  },
}] satisfies Walkthrough;
