// hidden: truthlab-hidden-7f3a
import {
  deliverChosen,
  type NodeId,
  type Plan,
  planWalks,
  type Random,
  type World,
} from "@/engine/mod.ts";
import type { Request } from "@/exercises/quorum-register/api.ts";
import { createCommand, spawn } from "@/exercises/quorum-register/register.ts";
import { WORLD } from "@/exercises/quorum-register/world.ts";

/**
 * Creates runs in which each round of a command reaches just a majority, drawn for that round. Many
 * writes get stuck on their way, so reads find them on some nodes and not on others.
 */
export function planChosenQuorums(nodes: readonly NodeId[], runs: number): Plan {
  const name = `${nodes.length} nodes, and other quorums for each round`;
  return planWalks(name, { nodes, spawn, stepsMax: 0, walk }, runs);
}

/**
 * Creates short runs in which a few writes choose their versions without knowing of each other, and
 * get stuck. The reads after them show whether all nodes agree on the winner.
 */
export function planTiedWrites(nodes: readonly NodeId[], runs: number): Plan {
  const name = `${nodes.length} nodes, and writes that do not know of each other`;
  return planWalks(name, { nodes, spawn, stepsMax: 0, walk: walkTiedWrites }, runs);
}

/**
 * Creates short runs in which an unfinished write reaches one node, before or during a read there.
 * The next read asks the other nodes.
 */
export function planStuckWrite(nodes: readonly NodeId[], runs: number): Plan {
  const name = `${nodes.length} nodes, and a write that reaches only a reader`;
  return planWalks(name, { nodes, spawn, stepsMax: 0, walk: walkStuckWrite }, runs);
}

/**
 * Creates short runs in which an unfinished write reaches at most half of the nodes. A read at one
 * of them hears only these nodes, or only the others. The next read asks the others.
 */
export function planSplitWrite(nodes: readonly NodeId[], runs: number): Plan {
  const name = `${nodes.length} nodes, and a write that reaches no majority`;
  return planWalks(name, { nodes, spawn, stepsMax: 0, walk: walkSplitWrite }, runs);
}

interface Operation {
  readonly node: number;
  /** The steps whose messages belong to it. */
  readonly steps: Set<number>;
}

/** A run whose operations advance only when their messages are chosen. */
class Rounds {
  readonly operations: Operation[] = [];

  constructor(readonly world: World, readonly random: Random) {}

  begin(request: Request, node = this.random.between(0, this.world.nodes.length - 1)): Operation {
    this.world.command(node, createCommand(this.operations.length + 1, request));
    const operation = { node, steps: new Set([this.world.step]) };
    this.operations.push(operation);
    return operation;
  }

  /** Delivers an operation's messages to a group, and then the answers of these nodes. */
  play(operation: Operation, group = this.drawGroup(operation)): void {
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
    const { world: { nodes }, random } = this;
    const peers = random.shuffle([...nodes.keys()].filter((other) => other !== node));
    return [node, ...peers.slice(0, random.chance(0.1) ? 1 : nodes.length >> 1)];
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

function walk(world: World, random: Random): void {
  const rounds = new Rounds(world, random);
  const { operations } = rounds;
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

function walkTiedWrites(world: World, random: Random): void {
  const rounds = new Rounds(world, random);
  const nodes = random.shuffle([...world.nodes.keys()]);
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

function walkStuckWrite(world: World, random: Random): void {
  const rounds = new Rounds(world, random);
  const nodes = random.shuffle([...world.nodes.keys()]);
  const [reader] = nodes;
  const others = nodes.slice(-1 - (nodes.length >> 1));
  const isDuringRead = random.chance(0.5);
  const play = (operation: Operation) =>
    rounds.play(operation, isDuringRead ? [operation.node, ...others.slice(1)] : undefined);
  const first = rounds.begin({ op: "write", value: "v1" });
  for (let round = 0; round < 2; round++) rounds.play(first, nodes);
  const second = rounds.begin({ op: "write", value: "v2" }, isDuringRead ? others[0] : undefined);
  play(second);
  let read: Operation | undefined;
  if (isDuringRead) {
    // The read begins while the copies differ, so it cannot skip its second round.
    rounds.ask(second, others.slice(0, 2));
    play(read = rounds.begin({ op: "read" }, reader));
  }
  play(second);
  const value = random.pick(["v1", "v3"]);
  const stuck = rounds.begin({ op: "write", value }, nodes[random.between(0, 1)]);
  play(stuck);
  rounds.ask(stuck, [reader]);
  read ??= rounds.begin({ op: "read" }, reader);
  for (let round = 0; round < 2; round++) play(read);
  const nextRead = rounds.begin({ op: "read" }, others.at(-1));
  for (let round = 0; round < 2; round++) rounds.play(nextRead, others);
}

function walkSplitWrite(world: World, random: Random): void {
  const rounds = new Rounds(world, random);
  const nodes = random.shuffle([...world.nodes.keys()]);
  const reached = nodes.slice(0, nodes.length >> 1);
  const others = nodes.slice(reached.length);
  const write = rounds.begin({ op: "write", value: "v1" }, random.pick(reached));
  rounds.play(write, nodes);
  rounds.ask(write, reached);
  for (
    const [node, group] of [[reached[0], random.pick([reached, others])], [
      others[0],
      others,
    ]] as const
  ) {
    const read = rounds.begin({ op: "read" }, node);
    for (let round = 0; round < 2; round++) rounds.play(read, group);
  }
}
