import type { ClientCommand, Clients, Command, Moment, NodeId, Observation } from "../../types.ts";
import type { Random } from "../../world/random.ts";
import type { World } from "../../world/world.ts";
import type { ValueDraws } from "./value_draws.ts";

/** The means by which clients draw their commands. */
export interface ClientContext<Setup> {
  readonly scenario: Setup;
  readonly random: Random;
  readonly values: ValueDraws;
  /** Number of commands before those of `afterRecovery`, unless the run ends early. */
  readonly commandCount: number;
  /**
   * Picks one of these nodes (default: all). Prefers those that can handle a command now, and among
   * them the one that has just acted.
   */
  pickNode(among?: readonly NodeId[]): NodeId;
}

/** Takes commands from the clients, and keeps their backlog within its limit. */
export class CommandSource {
  /** Index of the node that ran the last handler. */
  actingNode = 0;
  readonly #world: World;
  readonly #random: Random;
  readonly #backlogMax: number;
  readonly #clients: Clients;
  /** By id of an open command: the index of its node. */
  readonly #openIds = new Map<string, number>();
  /** Probability that a command goes to the node that has just acted. */
  #loyalty: number;
  /** A command whose node could not handle it yet. */
  #waiting: AddressedCommand | undefined;
  /** Number of the last id. */
  #count: number;

  constructor(
    world: World,
    random: Random,
    backlogMax: number,
    createClients: (pickNode: ClientContext<unknown>["pickNode"]) => Clients,
  ) {
    this.#world = world;
    this.#random = random;
    this.#backlogMax = backlogMax;
    this.#count = Math.max(
      0,
      ...world.commands.map(({ command }) => Number(command.id.slice(1)) || 0),
    );
    this.#loyalty = random.pick([0, 0.3, 0.8]);
    this.#clients = createClients((among) => this.#pickNode(among));
  }

  /** True if a command has no answer yet, or the clients count it as open. */
  get hasOpen(): boolean {
    return this.#openIds.size > 0 || (this.#clients.countOpen?.() ?? 0) > 0;
  }

  get backlog(): number {
    return this.#clients.countOpen?.() ?? this.#openIds.size;
  }

  /** True if the protocol has leaders, which the clients recognize. */
  get hasLeaders(): boolean {
    return this.#clients.findLeader !== undefined;
  }

  isAnswered(id: string): boolean {
    return !this.#openIds.has(id);
  }

  findLeader(): number | undefined {
    const leader = this.#clients.findLeader?.();
    return leader === undefined ? undefined : this.#world.indexOf(leader);
  }

  observe(moment: Moment, observation: Observation): undefined {
    this.#clients.observe?.(moment, observation);
    if (observation.kind === "reply") this.#openIds.delete(observation.id);
  }

  /**
   * Returns a command that its node can handle now, if there is one and the backlog has room.
   *
   * @param node index of the node that gets it. Default: the clients' choice.
   */
  take(node?: number): AddressedCommand | undefined {
    if (this.backlog >= this.#backlogMax) return undefined;
    const drawn = this.#waiting ?? this.#address(this.#clients.next());
    if (drawn === undefined) return undefined;
    const next = { ...drawn, node: node ?? drawn.node };
    this.#waiting = this.#canAct(next.node) ? undefined : next;
    if (this.#waiting !== undefined) return undefined;
    this.#openIds.set(next.command.id, next.node);
    return next;
  }

  /** Takes a command out of the backlog, since its node has crashed while handling it. */
  forget({ id }: Command): void {
    this.#openIds.delete(id);
  }

  /** Makes `pickNode` prefer the node of the oldest open command, so that new ones compete with it. */
  focusOnOldest(): void {
    [this.actingNode = this.actingNode] = this.#openIds.values();
    this.#loyalty = 1;
  }

  /** Yields up to `countMax` commands for the recovered cluster. Send each before asking for the next. */
  *takeAfterRecovery(countMax: number): Generator<AddressedCommand> {
    const ownCommands = this.#clients.afterRecovery?.();
    if (ownCommands !== undefined) {
      for (const command of ownCommands) {
        const isRetry = this.#world.commands.some((sent) => sent.command.id === command.id);
        if (isRetry || countMax-- > 0) yield this.#address(command)!;
      }
      return;
    }
    const count = Math.min(countMax, this.#random.between(1, 3));
    for (let number = 0; number < count; number++) {
      const next = this.take();
      if (next !== undefined) yield next;
    }
  }

  #address(next: ClientCommand | undefined): AddressedCommand | undefined {
    if (next === undefined) return undefined;
    this.#count++;
    const { body, node = this.#pickNode(), id = `c${this.#count}`, client = "client" } = next;
    return { node: this.#world.indexOf(node), command: { id, client, body: body as never } };
  }

  #pickNode(among: readonly NodeId[] = this.#world.nodes): NodeId {
    const ready = among.filter((node) => this.#canAct(this.#world.indexOf(node)));
    const acting = this.#world.nodes[this.actingNode];
    if (ready.includes(acting) && this.#random.chance(this.#loyalty)) return acting;
    return this.#random.pick(ready.length > 0 ? ready : among);
  }

  #canAct(node: number): boolean {
    return this.#world.isRunning(node) && !this.#world.states[node].isPaused;
  }
}

export interface AddressedCommand {
  /** Index of the node. */
  readonly node: number;
  readonly command: Command;
}
