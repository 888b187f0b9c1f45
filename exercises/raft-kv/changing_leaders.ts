import {
  awaitReaction,
  deliverChosen,
  type PendingEvent,
  type Plan,
  planWalks,
  SteeredNetwork,
} from "@/engine/mod.ts";
import type { Command } from "./api.ts";
import { cluster, createAdd, createGet } from "./cluster.ts";
import { belongsToRaft, ELECTION_TIMER, HEARTBEAT_TIMER } from "./raft.ts";
import { WORLD } from "./world.ts";

/**
 * Creates runs in which leaders change every few commands. Each exchange reaches just a majority, so
 * old leaders go on, new ones lack commits, and the store's messages arrive many terms later.
 */
export function planChangingLeaders(name: string, nodeCount: number, runs: number): Plan {
  return planWalks(name, {
    ...cluster(nodeCount),
    walk: (world, random) => new ChangingLeaders(world, random).play(),
  }, runs);
}

const MOVES_MAX = 30;

class ChangingLeaders extends SteeredNetwork {
  readonly #commands: Command[] = [];
  readonly #answeredIds = new Set<string>();
  /** The node that stood for election last. */
  #newest = 0;
  /** In half of the runs, this node leads every other term and gets most reads. */
  readonly #favorite = this.random.chance(0.5) ? this.random.pick(this.nodes) : undefined;
  /** Share of the writes that are puts. */
  readonly #putShare = this.random.pick([0, 0, 0.6]);

  play(): void {
    const { world } = this;
    const moves = [
      ...Array(3).fill(() => this.#elect()),
      ...Array(3).fill(() => this.#send(this.#createWrite())),
      ...Array(3).fill(() => this.#send(createGet(`c${this.#commands.length + 1}`))),
      () => this.#commands.length > 0 && this.#send(this.random.pick(this.#commands)),
      () => this.#replicate(this.random.pick(this.#listLeaders())),
      ...this.random.chance(0.5) ? [() => this.restart(this.random.pick(this.#listLeaders()))] : [],
    ];
    world.watchReplies((id) => this.#answeredIds.add(id));
    this.#elect();
    for (let count = 0; count < MOVES_MAX && !world.isOver; count++) {
      if (this.#commands.length === WORLD.commands.backlogMax) break;
      this.random.pick(moves)();
    }
    this.#retryElsewhere();
  }

  /** Retries open writes at all nodes but the newest leader. A read shows whether an answer is true. */
  #retryElsewhere(): void {
    const { world, random } = this;
    const leader = this.#newest;
    const others = this.nodes.filter((node) => node !== leader);
    const listOpenWrites = () =>
      this.#commands.filter(({ id, op }) => op !== "get" && !this.#answeredIds.has(id));
    if (listOpenWrites().length === 0) return;
    // One round deposes the old leaders, and the next one tells them what is committed.
    for (let left = random.pick([0, 1, 2, 2]); left > 0; left--) this.#replicate(leader, others);
    const writes = listOpenWrites();
    for (const node of others) {
      for (const write of writes) this.command(node, write, `step ${world.step}`);
      awaitReaction(world, node);
    }
    if (listOpenWrites().length === writes.length) return;
    const { step } = world;
    this.command(leader, createGet(`c${this.#commands.length + 1}`), `step ${step}`);
    awaitReaction(world, leader);
    this.exchange(leader, others, ({ causeStep }) => causeStep > step);
    this.#replicate(leader, others);
  }

  #createWrite(): Command {
    const number = this.#commands.length + 1;
    const add = createAdd(`c${number}`);
    if (!this.random.chance(this.#putShare)) return add;
    return { id: add.id, op: "put", key: add.key, value: 100 * number };
  }

  #elect(): void {
    const { world } = this;
    const favorite = this.#favorite;
    const node = favorite !== undefined && this.#newest !== favorite
      ? favorite
      : this.random.pick(this.nodes.filter((other) => other !== favorite));
    // A deposed leader must learn of the later term before it can stand again.
    if (node !== this.#newest && this.#isLeader(node)) this.#replicate(this.#newest, [node]);
    const group = this.#drawGroup(node);
    // A node that has missed a term learns of it in its first attempt.
    for (let attempt = 0; attempt < 2 && !this.#isLeader(node); attempt++) {
      const { step } = world;
      this.fire(node, ELECTION_TIMER);
      this.exchange(node, group, ({ causeStep }) => causeStep > step);
    }
    if (!this.#isLeader(node)) return;
    this.#newest = node;
    if (this.random.chance(0.4)) this.#replicate(node, group);
  }

  #send(command: Command): void {
    const { world, random } = this;
    const isRead = command.op === "get";
    const anyLeader = random.pick(random.chance(0.1) ? this.nodes : this.#listLeaders());
    const reader = random.chance(0.8) ? this.#favorite ?? anyLeader : anyLeader;
    const node = isRead ? reader : random.chance(0.2) ? anyLeader : this.#newest;
    if (!this.#commands.includes(command)) this.#commands.push(command);
    const { step } = world;
    this.command(node, command, `step ${step}`);
    awaitReaction(world, node);
    if (!isRead) return void (random.chance(0.8) && this.#replicate(node));
    const isOfStore = ({ payload }: PendingEvent) => !belongsToRaft(payload);
    const group = this.#drawGroup(node);
    const isNew = (message: PendingEvent) => message.causeStep > step && isOfStore(message);
    // Old answers arrive, the questions of this read do, or a whole exchange happens.
    const kind = random.pick(["old answers", "questions", "exchange", "exchange"]);
    if (kind === "exchange") this.exchange(node, group, isNew);
    else if (kind === "questions") {
      deliverChosen(world, { from: [node], to: group, isChosen: isNew });
    } else deliverChosen(world, { from: this.nodes, to: [node], isChosen: isOfStore });
  }

  /** Lets a leader commit its log. The followers do not learn that it has. */
  #replicate(node: number, group = this.#drawGroup(node)): void {
    const { step } = this.world;
    this.fire(node, HEARTBEAT_TIMER);
    const isNew = ({ causeStep }: PendingEvent) => causeStep > step;
    for (let round = 0; round < 4 && this.exchange(node, group, isNew); round++);
  }

  /** Draws just enough other nodes for a majority. Mostly avoids leaders, so that they go on. */
  #drawGroup(node: number): number[] {
    const followers = this.nodes.filter((other) => !this.#isLeader(other));
    return this.drawQuorum(node, this.random.chance(0.7) ? followers : []).slice(1);
  }

  #listLeaders(): number[] {
    const leaders = this.nodes.filter((node) => this.#isLeader(node));
    return leaders.length > 0 ? leaders : [this.#newest];
  }

  #isLeader(node: number): boolean {
    return this.world.states[node].timers.has(HEARTBEAT_TIMER);
  }
}
