/**
 * Compares `check` with the results that the model checker Stateright asserts in its source:
 * src/actor.rs, src/actor/model.rs and examples/2pc.rs of github.com/stateright/stateright.
 */
import assert from "node:assert/strict";
import { check, type Context } from "../mod.ts";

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
    { message: /^At step 2,.*-> n1>n0#1 1.*-> n0>n1#1 2.*n0: {"time":2}\nn1: {"time":3}\n$/s },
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
