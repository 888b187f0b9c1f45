import {
  deliverChosen,
  type NodeId,
  type Plan,
  planWalks,
  type Scenario,
  SteeredNetwork,
} from "@/engine/mod.ts";
import type { Request } from "./api.ts";
import { createCommand, spawn } from "./register.ts";
import { WORLD } from "./world.ts";

const NODES = ["n1", "n2", "n3", "n4", "n5"];

/** Creates random runs in which each round reaches chosen nodes, at most `runsMax` of each kind. */
export function planChosenQuorums(runsMax = Infinity): Plan[] {
  const plan = (nodes: NodeId[], name: string, play: (rounds: Rounds) => void, runs: number) => {
    const walk: Scenario["walk"] = (world, random) => play(new Rounds(world, random));
    const scenario = { nodes, spawn, stepsMax: 0, walk };
    return planWalks(`${nodes.length} nodes, and ${name}`, scenario, Math.min(runs, runsMax));
  };
  return [
    plan(NODES.slice(0, 3), "writes that do not know of each other", tieWrites, 120),
    plan(["n1", "n10", "n11"], "other quorums for each round", drawRounds, 200),
    plan(NODES, "other quorums for each round", drawRounds, 250),
    plan(NODES.slice(0, 3), "a write that reaches only a reader", strandWrite, 65),
    plan(NODES, "a write that reaches only a reader", strandWrite, 50),
    plan(NODES.slice(0, 4), "a write that reaches no majority", splitWrite, 16),
    plan(NODES, "a write that reaches no majority", splitWrite, 16),
    plan(NODES.slice(0, 3), "a read behind slow answers", readBehindAnswers, 30),
  ];
}

interface Operation {
  readonly node: number;
  /** The steps whose messages belong to it. */
  readonly steps: Set<number>;
}

/** A run whose operations advance only when their messages are chosen. */
class Rounds extends SteeredNetwork {
  readonly operations: Operation[] = [];

  begin(request: Request, node = this.random.pick(this.nodes)): Operation {
    this.world.command(node, createCommand(this.operations.length + 1, request));
    const operation = { node, steps: new Set([this.world.step]) };
    this.operations.push(operation);
    return operation;
  }

  /** Delivers an operation's messages to a group, and then the answers of these nodes. */
  play(operation: Operation, group: readonly number[] = this.drawGroup(operation)): void {
    this.ask(operation, group);
    this.answer(operation, group);
  }

  ask(operation: Operation, group: readonly number[]): void {
    this.#deliver(operation, [operation.node], group);
  }

  answer(operation: Operation, group: readonly number[]): void {
    this.#deliver(operation, group, [operation.node]);
  }

  /** Draws a majority that includes the operation's node, or sometimes fewer nodes. */
  drawGroup({ node }: Operation): number[] {
    return this.drawQuorum(node).slice(0, this.random.chance(0.1) ? 2 : undefined);
  }

  #deliver({ steps }: Operation, from: readonly number[], to: readonly number[]): void {
    const arrivals = deliverChosen(this.world, {
      from,
      to,
      isChosen: ({ causeStep }) => steps.has(causeStep),
    });
    for (const step of arrivals) steps.add(step);
  }
}

/**
 * Each round of a command reaches just a majority, drawn for that round. Many writes get stuck on
 * their way, so reads find them on some nodes and not on others.
 */
function drawRounds(rounds: Rounds): void {
  const { world, random, operations } = rounds;
  const writeShare = random.pick([0.1, 0.25, 0.4]);
  const writesAtStart = random.between(1, 3);
  const valueCount = random.pick([2, Infinity, Infinity]);
  let writeCount = 0;
  while (operations.length < WORLD.commands.backlogMax && !world.isOver) {
    const isWrite = operations.length < writesAtStart || random.chance(writeShare);
    const request: Request = isWrite
      ? { op: "write", value: `v${1 + writeCount++ % valueCount}` }
      : { op: "read" };
    const operation = rounds.begin(request);
    const roundCount = random.pick(isWrite ? [0, 1, 1, 1, 2] : [1, 2, 2, 2, 2, 3]);
    for (let round = 0; round < roundCount; round++) rounds.play(operation);
    while (random.chance(0.35)) rounds.play(random.pick(operations.slice(-5)));
  }
}

/**
 * A few writes choose their versions without knowing of each other, and get stuck. The reads after
 * them show whether all nodes agree on the winner.
 */
function tieWrites(rounds: Rounds): void {
  const { world, random } = rounds;
  const nodes = random.shuffle(rounds.nodes);
  const writes = [0, 1].map((place) =>
    rounds.begin({ op: "write", value: `v${place + 1}` }, nodes[random.chance(0.9) ? place : 0])
  );
  for (const write of writes) rounds.ask(write, nodes);
  for (const write of writes) rounds.answer(write, rounds.drawGroup(write));
  // A request may reach nodes whose answers come too late to count.
  for (let count = random.between(1, 2); count > 0; count--) {
    const write = random.pick(writes);
    const group = rounds.drawGroup(write);
    rounds.ask(write, random.chance(0.7) ? nodes : group);
    rounds.answer(write, group);
  }
  for (let count = 0; count < 3 && !world.isOver; count++) {
    const read = rounds.begin({ op: "read" });
    const group = rounds.drawGroup(read);
    rounds.play(read, group);
    rounds.play(read, group);
  }
}

/** An unfinished write reaches one node, before or during a read there. The next read asks others. */
function strandWrite(rounds: Rounds): void {
  const { random } = rounds;
  const nodes = random.shuffle(rounds.nodes);
  const [reader] = nodes;
  const others = nodes.slice(-1 - (nodes.length >> 1));
  const isDuringRead = random.chance(0.5);
  // The read may hear just the nodes that missed the second write.
  const heard = !isDuringRead && random.chance(0.4) ? nodes.slice(0, others.length) : undefined;
  const play = (operation: Operation) =>
    rounds.play(
      operation,
      isDuringRead || heard ? [operation.node, ...others.slice(1)] : undefined,
    );
  const first = rounds.begin({ op: "write", value: "v1" });
  for (let round = 0; round < 2; round++) rounds.play(first, nodes);
  const second = rounds.begin({ op: "write", value: "v2" }, isDuringRead ? others[0] : heard?.[0]);
  play(second);
  let read: Operation | undefined;
  if (isDuringRead) {
    // The read begins while the copies differ, so it cannot skip its second round.
    rounds.ask(second, others.slice(0, 2));
    play(read = rounds.begin({ op: "read" }, reader));
  }
  play(second);
  const value = heard ? "v1" : random.pick(["v1", "v3"]);
  const stuck = rounds.begin({ op: "write", value }, nodes[random.between(0, 1)]);
  play(stuck);
  rounds.ask(stuck, [reader]);
  read ??= rounds.begin({ op: "read" }, reader);
  for (let round = 0; round < 2; round++) {
    if (heard) rounds.play(read, heard);
    else play(read);
  }
  const nextRead = rounds.begin({ op: "read" }, others.at(-1));
  for (let round = 0; round < 2; round++) rounds.play(nextRead, others);
}

/**
 * An unfinished write reaches at most half of the nodes. A read at one of them hears only these
 * nodes, or only the others. The next read asks the others.
 */
function splitWrite(rounds: Rounds): void {
  const { random } = rounds;
  const nodes = random.shuffle(rounds.nodes);
  const reached = nodes.slice(0, nodes.length >> 1);
  const others = nodes.slice(reached.length);
  const write = rounds.begin({ op: "write", value: "v1" }, random.pick(reached));
  rounds.play(write, nodes);
  rounds.ask(write, reached);
  for (
    const [node, group] of [
      [reached[0], random.pick([reached, others])],
      [others[0], others],
    ] as const
  ) {
    const read = rounds.begin({ op: "read" }, node);
    for (let round = 0; round < 2; round++) rounds.play(read, group);
  }
}

/**
 * The answers to a round are still on their way while the other nodes confirm a write. A read that
 * begins after that must not rely on them.
 */
function readBehindAnswers(rounds: Rounds): void {
  const { random, nodes } = rounds;
  const [reader, ...others] = random.shuffle(nodes);
  const finishWrite = (value: string) => {
    const write = rounds.begin({ op: "write", value }, random.pick(others));
    for (let round = 0; round < 3; round++) rounds.play(write, others);
  };
  if (random.chance(0.5)) finishWrite("v1");
  const slow = rounds.begin(
    random.chance(0.8) ? { op: "read" } : { op: "write", value: "v2" },
    reader,
  );
  for (let left = random.pick([0, 0, 1]); left > 0; left--) rounds.play(slow, nodes);
  rounds.ask(slow, nodes);
  finishWrite("v3");
  const read = rounds.begin({ op: "read" }, reader);
  for (let round = 0; round < 3; round++) {
    for (const operation of [slow, read]) rounds.play(operation, nodes);
  }
}
