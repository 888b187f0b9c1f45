import { OpenCommands } from "../monitors/answered.ts";
import type { ValueDraws } from "../schedulers/swarm/value_draws.ts";
import type { ClientCommand, Clients, Moment, NodeId, Observation } from "../types.ts";
import type { Random } from "../world/random.ts";
import { CommandDraws } from "./command_draws.ts";
import { type Body, formatBody } from "./description.ts";
import { BACKLOG_MAX, COMMAND_COUNT_MAX, type Service } from "./service.ts";
import { createUpdateGate, type UpdateGate } from "./update_gates.ts";

/** Each run gives each command one of these weights, so that a queue grows in some runs. */
const WEIGHTS = [1, 2, 2, 5];
/** Number of times that a run ends with an update that shows the state, such as "dequeue". */
const REVEALING_COUNT = 4;

export interface ServiceClientsOptions {
  readonly random: Random;
  /** The nodes that run the program. */
  readonly nodes: readonly NodeId[];
  readonly values?: ValueDraws;
  /** Default: any of them. */
  readonly pickNode?: (among: readonly NodeId[]) => NodeId;
}

/** The clients of one run: random commands at first, and finally those that show the state. */
export class ServiceClients implements Clients {
  readonly #service: Service;
  readonly #options: ServiceClientsOptions;
  readonly #draws: CommandDraws;
  readonly #gate: UpdateGate;
  readonly #commands = new OpenCommands();
  /** Each name as often as its weight says. */
  readonly #ops: readonly string[];
  #sentCount = 0;

  constructor(service: Service, options: ServiceClientsOptions) {
    const { description } = service;
    const { random, values } = options;
    this.#service = service;
    this.#options = options;
    this.#draws = new CommandDraws(description, random, values);
    this.#gate = createUpdateGate(description, random);
    this.#ops = Object.keys(description.commands)
      .flatMap((op) => Array<string>(random.pick(WEIGHTS)).fill(op));
  }

  /** Tells the clients of commands that a script has sent. */
  remember(bodies: readonly Body[]): this {
    for (const body of bodies) this.#draws.remember(body);
    return this;
  }

  next(): ClientCommand | undefined {
    const { random, nodes } = this.#options;
    const op = random.pick(this.#ops);
    if (this.#draws.reads.includes(op)) return this.#address(op, nodes);
    // Reads in place of all updates would only make the run long.
    return this.nextUpdate() ?? (random.chance(0.5) ? this.nextRead() : undefined);
  }

  /** Returns undefined while too many updates could come in any order. */
  nextUpdate(): ClientCommand | undefined {
    const { random, nodes } = this.#options;
    const admitted = this.#gate.admit(nodes);
    if (admitted.length === 0) return undefined;
    const ops = this.#ops.filter((op) => this.#draws.updates.includes(op));
    return this.#address(random.pick(ops), admitted);
  }

  /** Returns a command that shows the state. Without reads, it is an update such as "dequeue". */
  nextRead(): ClientCommand | undefined {
    const { random, nodes } = this.#options;
    const { reads } = this.#draws;
    if (reads.length > 0) return this.#address(random.pick(reads), nodes);
    const revealing = this.#service.listRevealingUpdates();
    const isAdmitted = revealing.length > 0 && this.#gate.admit(nodes).length > 0;
    return isAdmitted ? this.#address(random.pick(revealing), nodes) : undefined;
  }

  observe(moment: Moment, observation: Observation): void {
    if (observation.kind === "command") this.#sentCount++;
    this.#commands.observe(moment, observation);
    this.#gate.observe(moment, observation);
  }

  countOpen(): number {
    return this.#commands.open.size;
  }

  isOpen(id: string): boolean {
    return this.#commands.open.has(id);
  }

  afterRecovery(): ClientCommand[] {
    const { random, nodes } = this.#options;
    const draws = this.#draws;
    const updates = this.#listFinalUpdates()
      .map((op) => ({ node: random.pick(nodes), body: draws.draw(op) }));
    const drawn = draws.reads.flatMap((op) => nodes.map(() => draws.draw(op)));
    const bodies = new Map(drawn.map((body) => [formatBody(body), body]));
    const reads = random.shuffle([...bodies.values()])
      .flatMap((body) => random.shuffle(nodes).map((node) => ({ node, body })));
    return [...updates, ...reads].slice(0, BACKLOG_MAX);
  }

  #address(op: string, nodes: readonly NodeId[]): ClientCommand | undefined {
    // The final commands count toward the limit, too.
    if (this.#sentCount >= COMMAND_COUNT_MAX - BACKLOG_MAX) return undefined;
    const { random, pickNode = (among) => random.pick(among) } = this.#options;
    return { node: pickNode(nodes), body: this.#draws.draw(op) };
  }

  /** Copies could not be compared after another update. */
  #listFinalUpdates(): string[] {
    if (this.#service.description.promise === "copies agree") return [];
    const { random } = this.#options;
    const revealing = this.#service.listRevealingUpdates();
    if (revealing.length === 0) return [random.pick(this.#draws.updates)];
    return Array.from({ length: REVEALING_COUNT }, () => random.pick(revealing));
  }
}
