import type { Walkthrough } from "../write_up_to_stage.ts";

const GRANT = `this.context.send(worker, { type: "granted", token: this.token });`;
const SET_TIMER = `this.context.setTimer("lease", 1000); // grant`;
const SAVE_LEASE = `this.context.save("lease", { holder: worker, token: this.token });`;
const SAVE_FILE = `this.context.save("file", { lines: this.lines, fence: token });`;

export default [{
  edits: [
    ["private token = 0;", "private token = 0;\nprivate holder?: NodeId;"],
    [
      `"release") return;`,
      `"release") {
      if (request.token === this.token) this.holder = undefined; // release
      return;
    }`,
    ],
    [
      "this.token += 1;",
      `const isNew = this.holder === undefined;
      if (isNew) this.token += 1;
      this.holder ??= worker;
      if (this.holder !== worker) return;`,
    ],
  ],
  slips: {
    "forgets the holder": ["??=", "="],
    "keeps the token": ["+= 1", "= 1"],
    "ignores the holder": ["this.holder !== worker", "!isNew"],
    "answers everybody": ["this.holder !== worker", "false"],
    "ignores releases": ["request.token === this.token", "false"],
    "accepts old releases": ["request.token ===", "request.token <="],
    "compares workers": ["request.token === this.token", "worker === this.holder"],
  },
}, {
  edits: [
    [GRANT, `if (isNew) ${SET_TIMER}\n${GRANT}`],
    ["void {}", "void {\nthis.holder = undefined; // expiry\n}"],
  ],
  slips: {
    "sets no timer": [SET_TIMER, ";"],
    "ends the lease early": ["1000); // grant", "999);"],
    "keeps old timers": [`"lease", 1000); // grant`, `"lease" + this.token, 1000);`],
    "sets the timer for everybody": ["const isNew", `${SET_TIMER}\nconst isNew`],
    "resets the token": ["// expiry", "this.token = 0;"],
    "reads the clock": [
      ["// grant", "this.end = this.context.now() + 1000;"],
      ["const isNew", "if (this.context.now() > this.end) this.holder = undefined;\nconst isNew"],
    ],
  },
}, {
  edits: [
    ["private lines", "private fence = 0;\nprivate lines"],
    [
      "long ago.",
      `\nif (token < this.fence) return this.refuse(worker, token);
      this.fence = token;`,
    ],
  ],
  slips: {
    "goes on after refusing": ["return this.refuse", "this.refuse"],
    "refuses silently": ["this.refuse(worker, token)", ""],
    "lowers the fence": ["refuse(worker, token)", "refuse(worker, this.fence = token)"],
    "lets a read lower the fence": ["< this.fence", "< this.fence && request.lines"],
    "does not count reads": ["this.fence = token", "if (request.lines) this.fence = token"],
  },
}, {
  edits: [
    [`if (isNew) ${SET_TIMER}`, `${SAVE_LEASE}\n${SET_TIMER}`],
    [
      "the lock service may have crashed.",
      `\nObject.assign(this, this.context.load("lease"));
      if (this.holder !== undefined) this.context.setTimer("lease", 1000); // restart`,
    ],
  ],
  slips: {
    "sends first": [[SAVE_LEASE, ""], [GRANT, GRANT + SAVE_LEASE]],
    "saves no holder": ["holder: worker, ", ""],
    "saves no token": ["worker, token: this.token", "worker"],
    "takes its tokens from the clock": [
      ["worker, token: this.token", "worker"],
      ["this.token += 1", "this.token = Math.max(this.token, this.context.now()) + 1"],
    ],
    "saves the holder first": ["const isNew", `if (!this.holder) ${SAVE_LEASE}\nconst isNew`],
    "loses the timer": ["this.holder !== undefined", "false"],
    "shortens the lease": ["1000); // restart", "900);"],
    "waits too briefly at every start": [
      ["if (this.holder !== undefined)", `this.holder = "nobody";`],
      ["1000); // restart", "500);"],
    ],
    "times only new grants": [SET_TIMER, `if (isNew) ${SET_TIMER}`],
  },
}, {
  edits: [
    ["= request.lines;", `= request.lines;\n${SAVE_FILE} // write`],
    ["{ lines } = this;", `{ lines } = this;\n${SAVE_FILE} // read`],
    ["the storage may have crashed.", `\nObject.assign(this, this.context.load("file"));`],
  ],
  slips: {
    "loads no lines": [`load("file")`, `load("file"), { lines: [] }`],
    "loads no token": [`load("file")`, `load("file"), { fence: 0 }`],
    "confirms first": [[`${SAVE_FILE} // write`, ""], ["} else {", `${SAVE_FILE} } else {`]],
    "answers a read first": [[`${SAVE_FILE} // read`, ""], ["lines });", `lines }); ${SAVE_FILE}`]],
  },
}] satisfies Walkthrough;
