import type { Walkthrough } from "../write_up_to_stage.ts";

const REPLY = "this.context.reply(command.id, store";

export default [{
  edits: [
    ["private lastRound", "rounds = new Map(); private lastRound"],
    [`${REPLY});`, "this.rounds.set(round, { command, store, answers: new Map() });"],
    [
      "An answer has arrived.",
      `\nconst open = this.rounds.get(message.round);
      if (!open) return;
      const { command, store, answers } = open;
      if (2 * answers.set(from, message).size <= this.context.peers.length + 1) return;
      this.rounds.delete(message.round);
      ${REPLY});`,
    ],
  ],
  slips: {
    "keeps only one round": ["this.rounds.set", "this.rounds.clear(); this.rounds.set"],
    "counts an answer twice": ["set(from,", "set({},"],
    "settles for half": ["size <=", "size <"],
    "waits for one too many": ["length + 1", "length + 2"],
    "replies to late answers": ["this.rounds.delete(message.round);", ""],
  },
}, {
  edits: [
    ["type Message", "const isNewer = (a, b) => a.number > b.number;\ntype Message"],
    ["private value: Value = null;", "copy = { number: 0, value: null };"],
    ["this.context.reply(id, this.value)", "this.startRound(command)"],
    ["body.value)", "{ number: this.copy.number + 1, value: body.value })"],
    ["this.value =", "if (message.store && isNewer(message.store, this.copy)) this.copy ="],
    ["round: message.round", "round: message.round, copy: this.copy"],
    [
      REPLY,
      `const copies = [...answers.values()].map(({ copy }) => copy);
      const newest = copies.reduce((best, each) => isNewer(each, best) ? each : best);
      if (!store) return this.context.reply(command.id, newest.value);
      ${REPLY}.value`,
    ],
  ],
  slips: {
    "starts with an empty string": ["value: null", `value: ""`],
    "stores older copies": ["isNewer(message.store, this.copy)", "true"],
    "ignores older copies": [
      "= message.store;",
      "= message.store; else if (message.store) return;",
    ],
    "prefers its own value": ["newest.value", "this.copy.value ?? newest.value"],
    "takes the first answer": ["isNewer(each, best)", "false"],
    "takes the last answer": ["isNewer(each, best)", "true"],
    "uses timestamps": ["this.copy.number + 1", "this.context.now()"],
    "replies with the version": ["newest.value", "newest"],
  },
}, {
  edits: [
    [", { number: this.copy.number + 1, value: body.value }", ""],
    [
      "if (!store)",
      `if (!store && command.body.op === "write") {
        const number = newest.number + 1;
        return this.startRound(command, { number, value: command.body.value });
      }
      if (!store)`,
    ],
  ],
  slips: {
    "prefers its own version": ["newest.number", "(this.copy.number || newest.number)"],
    "uses its own version": ["newest.number", "this.copy.number"],
    "uses the last answer's version": ["newest.number", "message.copy.number"],
    "uses a hybrid clock": ["newest.number", "Math.max(this.copy.number, this.context.now())"],
    "keeps the round's number": ["++this.lastRound", "Number(command.id.slice(1))"],
  },
}, {
  edits: [["this.context.reply(command.id, newest.value)", "this.startRound(command, newest)"]],
  slips: {
    "raises the version": [
      "command, newest)",
      "command, { ...newest, number: newest.number + 1 })",
    ],
    "does not wait": ["+ 1) return", `+ 1 && !(store && command.body.op === "read")) return`],
    "waits for only two nodes": [
      "+ 1) return",
      `+ 1 && !(store && command.body.op === "read" && answers.size > 1)) return`,
    ],
    "keeps a read's round number": [
      "++this.lastRound",
      `command.body.op === "read" ? command.id : ++this.lastRound`,
    ],
    "returns a newer copy": ["store.value", "newest.value"],
  },
}, {
  edits: [
    ["a.number > b.number", "a.number === b.number ? a.id > b.id : a.number > b.number"],
    ["{ number, value", "{ number, id: this.context.id, value"],
    ["newest.number + 1", "this.last = Math.max(this.last ?? 0, newest.number) + 1"],
  ],
  slips: {
    "stores by number alone": [
      "isNewer(message.store, this.copy)",
      "message.store.number > this.copy.number",
    ],
    "chooses by number alone": ["isNewer(each, best)", "each.number > best.number"],
    "writes back under its own id": [
      "command, newest)",
      "command, { ...newest, id: this.context.id })",
    ],
    "compares one digit of the ids": ["a.id > b.id", "a.id?.[1] > b.id?.[1]"],
    "counts its writes": [
      ["this.last = ", ""],
      ["this.last ?? 0", "(this.last ??= 0, this.last++)"],
    ],
    "picks a number twice": ["this.last = ", ""],
  },
}, {
  edits: [
    ["new Map() });", "new Map() }); this.context.setTimer(String(round), 100);"],
    [
      "A timer has fired.",
      `\nconst late = this.rounds.get(Number(name));
      if (!late) return;
      for (const to of this.context.peers.concat(this.context.id)) {
        const ask = { type: "ask", round: Number(name), store: late.store };
        if (!late.answers.has(to)) this.context.send(to, ask);
      }
      this.context.setTimer(name, 100);`,
    ],
  ],
  slips: {
    "retries only the last round": ["(!late)", "(!late || name < this.lastRound)"],
    "leaves out the copy": [", store: late.store", ""],
    "does not ask itself again": [".concat(this.context.id)", ""],
    "retries once": ["this.context.setTimer(name, 100);", ""],
    "retries 1,000 times": ["(!late)", "(!late || (late.count = (late.count ?? 0) + 1) > 1000)"],
    "gives up after a minute": ["(!late)", "(!late || this.context.now() > 60_000)"],
  },
}] satisfies Walkthrough;
