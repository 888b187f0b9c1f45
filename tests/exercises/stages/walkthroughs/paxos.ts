import type { Walkthrough } from "../write_up_to_stage.ts";

const COUNT = "stage 1: wait for a majority for your current ballot.\n        ";
const SEND_PROMISE = `this.context.send(from, { type: "Promise"`;
const SEND_ACCEPTED = `this.context.send(from, { type: "Accepted", ballot });`;
const STORE = "this.accepted = { ballot, value: message.value };";

export default [{
  edits: [
    ["private ballot = 0;", "private ballot = 0; promisers = new Set(); acceptors = new Set();"],
    ["  onStart(", "isMajority = (set) => set.size > this.nodes.length / 2;\nonStart("],
    [`${COUNT}//`, "\nif (ballot !== this.ballot) break; //"],
    [
      `this.sendToAll({ type: "Accept"`,
      `if (this.isMajority(this.promisers.add(from)))
      this.sendToAll({ type: "Accept"`,
    ],
    [COUNT, "\nif (ballot !== this.ballot || !this.isMajority(this.acceptors.add(from))) break;"],
    ["the last ballot.", "\nthis.promisers.clear(); this.acceptors.clear();"],
  ],
  slips: {
    "settles for half": ["size >", "size >="],
    "needs all nodes": ["> this.nodes.length / 2", "=== this.nodes.length"],
    "never has a majority": ["> this.nodes.length / 2", "=== this.nodes.length / 2 + 1"],
    "counts a Promise twice": ["promisers.add(from)", "promisers.add({})"],
    "counts an Accepted twice": ["acceptors.add(from)", "acceptors.add({})"],
    "has one set": ["acceptors.add", "promisers.add"],
    "keeps the promisers": ["this.promisers.clear();", ""],
    "keeps the acceptors": ["this.acceptors.clear();", ""],
    "counts an old Promise": ["if (ballot !== this.ballot) break;", ""],
    "counts an old Accepted": ["ballot !== this.ballot ||", ""],
    "answers one client": ["of this.waiting)", "of this.waiting.slice(0, 1))"],
  },
}, {
  edits: [
    ["private value", "round = 0; private value"],
    [
      "this.ballot += 1;",
      `const position = this.nodes.indexOf(this.context.id) + 1;
      this.ballot = this.round * this.nodes.length + position;
      this.round += 1;`,
    ],
  ],
  slips: {
    "counts from 0": ["id) + 1", "id)"],
    "does not sort": [".sort()", ""],
    "reads its id": ["this.nodes.indexOf(this.context.id) + 1", "Number(this.context.id.slice(1))"],
    "counts only its peers": ["* this.nodes", "* this.context.peers"],
    "stays in round 1": ["this.round += 1;", "this.round = 1;"],
    "stays in its round": ["this.round += 1;", ""],
  },
}, {
  edits: [
    ["private accepted", "promised = 0; private accepted"],
    ["remember this promise.", "\nif (ballot < this.promised) break;\nthis.promised = ballot;"],
    ["promising, too.", "\nif (this.promised > ballot) break;\nthis.promised = message.ballot;"],
  ],
  slips: {
    "promises a lower ballot": ["ballot < this.promised", "false"],
    "accepts a lower ballot": ["this.promised > ballot", "false"],
    "lowers its promise": ["> ballot) break;", "> ballot) { this.promised = ballot; break; }"],
    "promises its own lower ballot": ["+ position;", "+ position; this.promised = this.ballot;"],
    "forgets a promise": ["this.promised = ballot;", ""],
    "accepts without promising": ["this.promised = message.ballot;", ""],
  },
}, {
  edits: [
    ["accepted: null", "accepted: this.accepted"],
    ["this.value = this.waiting", "this.highest = 0; this.value = this.waiting"],
    [
      "with the highest ballot.",
      `\nif (this.isMajority(this.promisers)) break;
      if (message.accepted && message.accepted.ballot > this.highest) {
        this.highest = message.accepted.ballot;
        this.value = message.accepted.value;
      }`,
    ],
  ],
  slips: {
    "reports the new ballot": [
      ": this.accepted",
      ": this.accepted && { ...this.accepted, ballot }",
    ],
    "reports its first value": ["this.accepted =", "this.accepted ??="],
    "reports a refused value": [`case "Accept":`, `case "Accept": ${STORE}`],
    "adopts the first report": ["message.accepted.ballot > this.highest", "this.highest === 0"],
    "adopts the last report": ["this.highest = message.accepted.ballot;", ""],
    "changes the ballot's value": ["if (this.isMajority(this.promisers)) break;", ""],
    "answers the client's value": [["{ id } of", "{ id, body } of"], ["id, this.", "id, body."]],
    "answers its acceptor's value": ["id, this.", "id, this.accepted?.value ?? this."],
    "skips the empty string": ["message.accepted &&", "message.accepted?.value &&"],
    "skips a report that it has seen": ["this.highest = 0;", "this.highest ??= 0;"],
  },
}, {
  edits: [
    [
      "Load what it saved.",
      `\n[this.promised, this.accepted] = this.context.load("acceptor") ?? [0, null];
      this.round = this.context.load("round") ?? 0;
    }
    save() {
      this.context.save("acceptor", [this.promised, this.accepted]);`,
    ],
    [SEND_PROMISE, `this.save();\n${SEND_PROMISE}`],
    [SEND_ACCEPTED, `this.save();\n${SEND_ACCEPTED}`],
    ["save the round.", `\nthis.context.save("round", this.round);`],
  ],
  slips: {
    "saves after Promise": [
      [`this.save();\n${SEND_PROMISE}`, SEND_PROMISE],
      ["this.accepted });", "this.accepted }); this.save();"],
    ],
    "saves after Accepted": [`this.save();\n${SEND_ACCEPTED}`, `${SEND_ACCEPTED} this.save();`],
    "does not load its promise": ["[this.promised, this.accepted] =", "[, this.accepted] ="],
    "does not load its value": [", this.accepted] =", "] ="],
    "saves the old round": [`"round", this.round`, `"round", this.round - 1`],
    "does not load its round": [`this.context.load("round") ?? `, ""],
  },
}, {
  edits: [
    ["is still waiting.", "\nif (this.waiting.length > 0) this.prepare();"],
    ["the retry timer.", `\nthis.context.setTimer("retry", 150 + 300 * this.context.random());`],
  ],
  slips: {
    "repeats its ballot": ["0) this.prepare();", "0) { this.round -= 1; this.prepare(); }"],
    "retries only a Prepare": ["length > 0", "length > 0 && !this.isMajority(this.promisers)"],
    "gives up": ["length > 0", "length > 0 && this.round < 100"],
    "retries in lockstep": ["150 + 300 * this.context.random()", "200"],
    "waits too long": ["150 +", "5000 +"],
  },
}, {
  edits: [
    [
      "< this.promised) break;",
      `< this.promised)
      return this.context.send(from, { type: "Reject", ballot, promised: this.promised });`,
    ],
    [
      "past this promise.",
      "\nthis.round = Math.max(this.round, Math.ceil(message.promised / this.nodes.length));",
    ],
  ],
  slips: {
    "reports the refused ballot": ["promised: this.promised", "promised: ballot"],
    "reads its own promise": ["message.promised", "this.promised"],
    "lowers its round": ["Math.max(this.round, ", "("],
  },
}] satisfies Walkthrough;
