/**
 * Compares `check` with the results that the model checker Stateright asserts in its source:
 * src/actor.rs, src/actor/model.rs, and 2pc.rs, paxos.rs and single-copy-register.rs in examples/ of
 * github.com/stateright/stateright.
 */
import assert from "node:assert/strict";
import { check, type Context, registerModel } from "../mod.ts";

Deno.test("two logical clocks reach 3 after two deliveries, as in Stateright", () => {
  class Clock {
    time = 0;
    constructor(readonly context: Context<number>) {}
    onStart() {
      if (this.context.id === "n1") this.context.send("n0", this.time = 1);
    }
    onMessage(from: string, time: number) {
      if (time > this.time) this.context.send(from, this.time = time + 1);
    }
  }

  assert.throws(
    () =>
      check({
        nodes: { n0: Clock, n1: Clock },
        always: { "below 3": ({ n0, n1 }) => n0.time < 3 && n1.time < 3 },
      }),
    { message: /^At step 2,.*-> n1>n0#1 1.*-> n0>n1#1 2.*n0: {"time":2}\nn1: {"time":3}\n/s },
  );
});

Deno.test("ping-pong up to 5 has Stateright's 11 states, and only ends without losses", () => {
  class Player {
    count = 0;
    constructor(readonly context: Context<number>) {}
    onStart() {
      if (this.context.id === "ping") this.context.send("pong", 0);
    }
    onMessage(from: string, count: number) {
      if (count !== this.count) return;
      this.count++;
      if (this.context.id === "pong") this.context.send(from, count);
      else if (this.count < 5) this.context.send(from, this.count);
    }
  }
  const play = (losses: number) =>
    check({
      nodes: { ping: Player, pong: Player },
      always: { close: ({ ping, pong }) => Math.abs(ping.count - pong.count) <= 1 },
      eventually: { five: ({ ping, pong }) => ping.count === 5 || pong.count === 5 },
      faults: { losses },
    });

  assert.equal(play(0).states, 11);
  assert.throws(() => play(1), /"five" stays false/);
});

/** Gray and Lamport's two-phase commit as one node, with a timer for each action. */
class TwoPhaseCommit {
  managers = ["working", "working", "working"];
  /** The coordinator's decision, which is also its message. */
  decision = "none";
  hasSent = [false, false, false];
  hasReceived = [false, false, false];

  constructor(readonly context: Context) {}

  onStart() {
    const actions = ["prepare", "refuse", "receive", "learn"];
    const names = actions.flatMap((action) => this.managers.map((_, at) => `${action} ${at}`));
    for (const name of [...names, "commit", "abort"]) this.context.setTimer(name, 1);
  }

  onTimer(name: string) {
    this.context.setTimer(name, 1);
    const [action, at] = [name.split(" ")[0], Number(name.split(" ")[1])];
    if (this.managers[at] === "working") {
      if (action === "prepare") [this.managers[at], this.hasSent[at]] = ["prepared", true];
      if (action === "refuse") this.managers[at] = "abort";
    }
    if (this.decision !== "none") {
      if (action === "learn") this.managers[at] = this.decision;
    } else if (action === "receive") this.hasReceived[at] = this.hasSent[at];
    else if (action === "abort" || (action === "commit" && !this.hasReceived.includes(false))) {
      this.decision = action;
    }
  }
}

Deno.test("two-phase commit with three resource managers has Stateright's 288 states", () => {
  const { states } = check({
    nodes: { all: TwoPhaseCommit },
    always: {
      agreed: ({ all }) => !(all.managers.includes("commit") && all.managers.includes("abort")),
    },
  });

  assert.equal(states, 288);
});

type Ballot = [round: number, server: string];
type Proposal = { client: string; value: string };
type Vote = { ballot: Ballot; proposal: Proposal };
type Message =
  | { type: "put"; value: string }
  | { type: "get" | "stored" }
  | { type: "got"; value: string | null }
  | { type: "prepare" | "accepted"; ballot: Ballot }
  | { type: "prepared"; ballot: Ballot; vote?: Vote }
  | { type: "accept" | "decided"; ballot: Ballot; proposal: Proposal };

/** Writes its name to one server, and then reads from another. */
const createClient = (first: string, second: string) =>
  class Client {
    waitsFor: string | undefined = "stored";
    constructor(readonly context: Context<Message>) {}
    onStart() {
      this.context.note("call", { kind: "write", value: this.context.id });
      this.context.send(first, { type: "put", value: this.context.id });
    }
    onMessage(_from: string, message: Message) {
      if (message.type !== this.waitsFor) return;
      this.context.note("return", message.type === "got" ? message.value : undefined);
      this.waitsFor = message.type === "stored" ? "got" : undefined;
      if (message.type === "got") return;
      this.context.note("call", { kind: "read" });
      this.context.send(second, { type: "get" });
    }
  };

class Copy {
  value: string | null = null;
  constructor(readonly context: Context<Message>) {}
  onMessage(from: string, message: Message) {
    if (message.type === "put") this.value = message.value;
    const isPut = message.type === "put";
    this.context.send(from, isPut ? { type: "stored" } : { type: "got", value: this.value });
  }
}

Deno.test("a register is linearizable with one copy, and not with two, as in Stateright", () => {
  const linearizable = registerModel();
  const Client = createClient("s0", "s0");
  const [a, b] = [createClient("s0", "s1"), createClient("s1", "s0")];

  assert.equal(check({ nodes: { s0: Copy, a: Client, b: Client }, linearizable }).states, 93);
  assert.throws(() => check({ nodes: { s0: Copy, s1: Copy, a, b }, linearizable }), {
    message:
      /^At step 4, the operations are not linearizable: (.) called {kind: "write", value: "\1"}; then \1 called {kind: "read"} and got null\./,
  });
});

const SERVERS = ["s0", "s1", "s2"];
const compareBallots = (one: Ballot, other: Ballot) =>
  one[0] - other[0] || one[1].localeCompare(other[1]);

const createPaxos = (adoptsVotes: boolean) =>
  class Server {
    ballot: Ballot = [0, "s0"];
    proposal?: Proposal = undefined;
    vote?: Vote = undefined;
    promises = new Map<string, Vote | undefined>();
    acceptors = new Set<string>();
    isDecided = false;
    constructor(readonly context: Context<Message>) {}

    onMessage(from: string, message: Message) {
      const { id, send } = this.context;
      if (this.isDecided) {
        if (message.type === "get") send(from, { type: "got", value: this.vote!.proposal.value });
        return;
      }
      if (message.type === "put" && this.proposal === undefined) {
        this.proposal = { client: from, value: message.value };
        this.ballot = [this.ballot[0] + 1, id];
        this.promises.set(id, this.vote);
        this.broadcast({ type: "prepare", ballot: this.ballot });
      }
      if (!("ballot" in message)) return;
      const { ballot } = message;
      const order = compareBallots(ballot, this.ballot);
      if (message.type === "prepare" && order > 0) {
        send(from, { type: "prepared", ballot: this.ballot = ballot, vote: this.vote });
      } else if (message.type === "prepared" && order === 0) {
        if (this.promises.set(from, message.vote).size === 2) this.propose();
      } else if (message.type === "decided" || (message.type === "accept" && order >= 0)) {
        this.vote = { ballot: this.ballot = ballot, proposal: message.proposal };
        if (message.type === "accept") send(from, { type: "accepted", ballot });
        else this.isDecided = true;
      } else if (message.type === "accepted" && order === 0) {
        this.isDecided = this.acceptors.add(from).size === 2;
        this.broadcast({ type: "decided", ballot, proposal: this.proposal! });
        send(this.proposal!.client, { type: "stored" });
      }
    }

    propose() {
      const votes = [...this.promises.values()].filter((vote) => adoptsVotes && vote) as Vote[];
      const latest = votes.sort((one, other) => compareBallots(one.ballot, other.ballot)).at(-1);
      this.proposal = latest?.proposal ?? this.proposal!;
      this.vote = { ballot: this.ballot, proposal: this.proposal };
      this.acceptors.add(this.context.id);
      this.broadcast({ type: "accept", ...this.vote });
    }

    broadcast(message: Message) {
      for (const to of SERVERS) if (to !== this.context.id) this.context.send(to, message);
    }
  };

Deno.test("Stateright's Paxos with three servers and two clients ends within the default limit", () => {
  const checkPaxos = (Server: ReturnType<typeof createPaxos>) =>
    check({
      nodes: {
        s0: Server,
        s1: Server,
        s2: Server,
        a: createClient("s0", "s1"),
        b: createClient("s1", "s2"),
      },
      linearizable: registerModel(),
      sometimes: { "a client has read": ({ a, b }) => !a.waitsFor || !b.waitsFor },
    });

  // Stateright has 16,668 states, since it ignores the order in which a Map or Set was filled.
  assert.equal(checkPaxos(createPaxos(true)).states, 22_232);
  assert.throws(() => checkPaxos(createPaxos(false)), /not linearizable/);
});
