import type { ClientCommand } from "../types.ts";
import type { Random } from "../world/random.ts";
import type { PendingEvent, World } from "../world/world.ts";
import { QuorumNetwork } from "./quorum_network.ts";
import { BACKLOG_MAX, type Cluster, type Service } from "./service.ts";
import { ServiceClients } from "./service_clients.ts";

/** Number of hops after which a run goes on without a command's answer. Batches need a timer. */
const HOPS_MAX = 30;

export interface Steering {
  readonly service: Service;
  readonly cluster: Cluster;
  /** Number of updates without faults at the start, after which counters and tables are large. */
  readonly historyLength?: number;
}

/**
 * Sends a service one command after another. Each round trip of a command reaches only a bare majority,
 * and some commands stall halfway. Random faults rarely hide an update from just the right nodes.
 */
export function steerService(steering: Steering, world: World, random: Random): void {
  const clients = new ServiceClients(steering.service, { random, nodes: world.nodes });
  const run = new SteeredRun(steering, clients, world, random);
  world.watch({ observe: (moment, seen) => void clients.observe(moment, seen) }, () => run.play());
}

interface Sent {
  readonly id: string;
  readonly node: number;
}

/** A command whose messages are held back. */
interface Stalled extends Sent {
  readonly messages: readonly PendingEvent[];
  /** The nodes that its last messages have reached. */
  readonly receivers: readonly number[];
}

interface FollowOptions {
  readonly hopsMax?: number;
  /** A node that belongs to each of the command's quorums. */
  readonly witness?: number;
  /** Called before each hop, with its number. */
  readonly onHop?: (hop: number) => void;
}

class SteeredRun {
  readonly #network: QuorumNetwork;
  /** How often this run does each thing. */
  readonly #rates: Readonly<
    Record<"read" | "race" | "stall" | "regroup" | "late" | "resume" | "crash", number>
  >;
  readonly #stalled: Stalled[] = [];
  /** Number of hops that the last update took. At first, those of two round trips. */
  #updateHopCount = 4;

  constructor(
    readonly steering: Steering,
    readonly clients: ServiceClients,
    readonly world: World,
    readonly random: Random,
  ) {
    const { faults } = steering.service.world;
    this.#network = new QuorumNetwork(faults, world, random);
    this.#rates = {
      read: random.pick([0, 0.1, 0.4]),
      race: random.pick([0, 0.1, 0.5]),
      stall: random.pick([0.3, 0.4, 0.8]),
      regroup: random.pick([0.1, 0.7]),
      late: random.pick([0, 0, 0, 0.2]),
      resume: random.pick([0.1, 0.4]),
      crash: faults.includes("crash") ? random.pick([0, 0, 0.25]) : 0,
    };
  }

  play(): void {
    const { steering: { historyLength = 0, cluster }, random, world } = this;
    for (let count = 0; count < historyLength && this.clients.countOpen() === 0; count++) {
      const sent = this.#send(this.clients.nextUpdate());
      if (sent === undefined) break;
      // A node may have forgotten the first update when its messages arrive again.
      this.#network.runCalmly(() => !this.clients.isOpen(sent.id), count === 0);
    }
    const roundCount = historyLength > 0 ? 30 : random.between(3, 10);
    for (let round = 0; round < roundCount && !world.isOver; round++) this.#playRound();
    // They stop for good in the middle of whatever has stalled.
    for (const node of cluster.stoppedNodes ?? []) this.#network.restart(node);
    this.#network.returnAll();
  }

  #playRound(): void {
    const { random } = this;
    const network = this.#network;
    if (this.#stalled.length > 0 && random.chance(this.#rates.resume)) this.#resume();
    else if (random.chance(this.#rates.read)) this.#overtakeRead();
    else if (random.chance(this.#rates.race)) this.#race();
    else this.#update();
    if (random.chance(this.#rates.crash)) {
      const nodes = random.chance(0.3) ? network.nodes : [random.pick(network.nodes)];
      for (const node of nodes) network.restart(node);
    }
    const { promise } = this.steering.service.description;
    if (promise === "copies agree" && random.chance(0.2)) this.#agree();
  }

  /** Reads follow many updates, since a later update would cover up what they have done. */
  #update(): void {
    const { random } = this;
    const sent = this.#send(this.clients.nextUpdate());
    if (sent === undefined) return this.#read();
    if (random.chance(this.#rates.stall)) {
      // Most often, the last request that the update needs reaches too few nodes.
      const hopsMax = random.chance(0.75) ? this.#updateHopCount - 2 : random.between(0, 4);
      const stalled = this.#stall(sent, hopsMax);
      if (random.chance(0.7)) this.#readAround(stalled);
      return;
    }
    const hopCount = this.#follow(sent);
    if (!this.clients.isOpen(sent.id)) this.#updateHopCount = hopCount;
    if (random.chance(0.25)) this.#read();
  }

  /** Two updates stall before either has heard of the other, and go on in any order. */
  #race(): void {
    for (let count = 0; count < 2; count++) {
      const sent = this.#send(this.clients.nextUpdate());
      if (sent !== undefined) this.#stall(sent, this.#updateHopCount - 2);
    }
    if (this.#rates.crash > 0) this.#network.restart(this.random.pick(this.#network.nodes));
    for (let count = 0; count < 2 && this.#stalled.length > 0; count++) this.#resume();
    this.#read();
  }

  #stall(sent: Sent, hopsMax: number): Stalled {
    const { node } = sent;
    const { random } = this;
    this.#follow(sent, { hopsMax });
    const receivers = random.pick([[], [node], [node], [node, random.pick(this.#network.nodes)]]);
    this.#stalled.push({ ...sent, receivers, messages: this.#network.interrupt(receivers) });
    return this.#stalled.at(-1)!;
  }

  /** One read may hear of a stalled update. The next one tries to miss it. */
  #readAround({ node, messages, receivers }: Stalled): void {
    const { random } = this;
    const network = this.#network;
    const reader = random.chance(0.25) ? receivers.at(-1) ?? node : network.rankNodes()[0];
    const leakHop = random.pick([0, 1, 1, 2, 3, 3]);
    const onHop = (hop: number): void => network.release(hop === leakHop ? messages : [], [reader]);
    this.#read(reader, random.chance(0.5) ? { witness: node } : { onHop });
    network.recordContact([node, reader]);
    this.#read();
  }

  /** An update passes a read whose answers are held back. They arrive after its node's next read. */
  #overtakeRead(): void {
    const sent = this.#send(this.clients.nextRead());
    if (sent === undefined) return this.#update();
    const { node, messages } = this.#stall(sent, this.random.pick([1, 1, 3]));
    this.#network.recordContact([node]);
    this.#update();
    this.#read(node, { onHop: () => this.#network.release(messages, [node]) });
  }

  /** Lets a stalled command go on, with a majority or only with the node of another one. */
  #resume(): void {
    const { random } = this;
    const network = this.#network;
    const [stalled] = this.#stalled.splice(random.between(0, this.#stalled.length - 1), 1);
    const witness = this.#stalled.at(-1)?.node ?? stalled.node;
    const isPartial = random.chance(0.4);
    network.regroup(stalled.node, witness);
    if (isPartial) network.group = network.group.slice(0, 2);
    network.release(stalled.messages, network.group);
    network.hop();
    network.recordContact(network.group);
    if (isPartial) this.#stalled.push(stalled);
    else this.#follow(stalled);
    this.#read();
  }

  #read(node = this.#network.rankNodes()[0], options?: FollowOptions): void {
    const read = this.clients.nextRead();
    const sent = this.#send(read && { ...read, node: this.world.nodes[node] });
    if (sent !== undefined) this.#follow(sent, options);
  }

  /** Runs until a command is answered, and returns the number of hops. */
  #follow({ id, node }: Sent, options: FollowOptions = {}): number {
    const { random } = this;
    const network = this.#network;
    const { hopsMax = HOPS_MAX, witness = node, onHop } = options;
    let hop = 0;
    for (; hop < hopsMax && this.clients.isOpen(id) && !this.world.isOver; hop++) {
      const isNewRoundTrip = hop % 2 === 0 && random.chance(this.#rates.regroup);
      if (hop === 0 || isNewRoundTrip) network.regroup(node, witness);
      onHop?.(hop);
      if (random.chance(this.#rates.late)) network.deliverLate(random.pick(network.group), 0.5);
      network.hop();
    }
    network.recordContact([...network.group, node]);
    return hop;
  }

  /** Gives the copies time to agree, and compares them. Later updates must come after all these. */
  #agree(): void {
    const { answersWithinMs } = this.steering.service.description;
    const network = this.#network;
    network.group = network.nodes;
    network.settle(answersWithinMs);
    for (const read of this.clients.afterRecovery()) this.#send(read);
    network.run(answersWithinMs, () => this.clients.countOpen() === 0);
  }

  #send(command: ClientCommand | undefined): Sent | undefined {
    if (command === undefined || this.clients.countOpen() >= BACKLOG_MAX) return undefined;
    const id = `c${this.world.commands.length + 1}`;
    this.#network.command(command.node!, command.body, id);
    return { id, node: this.world.indexOf(command.node!) };
  }
}
