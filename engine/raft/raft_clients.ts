import type { ClientCommand, Clients, Data, Moment, NodeId, Observation } from "../types.ts";
import type { Random } from "../world/random.ts";
import { ActingLeaders } from "./acting_leaders.ts";
import { isDone } from "./answer_after_apply.ts";
import { recordCommand, type SubmittedCommands, submittedIds } from "./submitted_commands.ts";

interface RaftClientsOptions {
  /** The nodes that must apply the commands. */
  readonly nodes: readonly NodeId[];
  readonly random: Random;
  /** Returns the body of the command with this number. */
  readonly createBody: (number: number) => Data;
  /** Default: any of them. */
  readonly pickNode?: (among: readonly NodeId[]) => NodeId;
}

/**
 * Clients that send each command once, mostly to a leader. A command is open until it is refused, or
 * until every node has applied it or a later one.
 */
export class RaftClients implements Clients {
  readonly #options: RaftClientsOptions;
  readonly #leaders = new ActingLeaders();
  /** Share of the commands that go to any node, and not to a leader. */
  readonly #strayShare: number;
  readonly #submitted: SubmittedCommands = new Map();
  /** By id: the numbers of the commands in the backlog, in ascending order. */
  readonly #backlog = new Map<string, number>();
  /** By node: the highest number of a command that it has applied. */
  readonly #appliedNumbers: Map<NodeId, number>;
  #count = 0;

  constructor(options: RaftClientsOptions) {
    const { random, nodes } = options;
    this.#options = options;
    this.#strayShare = random.pick([0, 0.1, 0.4]);
    this.#appliedNumbers = new Map(nodes.map((node) => [node, 0]));
  }

  next(): ClientCommand | undefined {
    const { nodes, random, pickNode = (among) => random.pick(among) } = this.#options;
    const isStray = random.chance(this.#strayShare);
    const leaders = this.#leaders.nodes;
    if (!isStray && leaders.length === 0) return undefined;
    return { body: this.#createBody(), node: pickNode(isStray ? nodes : leaders) };
  }

  observe(moment: Moment, observation: Observation): void {
    if (!this.#appliedNumbers.has(moment.node)) return;
    this.#leaders.observe(moment, observation);
    if (observation.kind === "command") {
      recordCommand(this.#submitted, observation.command);
      this.#backlog.set(observation.command.id, this.#count);
    } else if (observation.kind === "reply") {
      if (!isDone(observation.result)) this.#backlog.delete(observation.id);
    } else if (observation.kind === "apply") this.#recordApply(moment.node, observation.command);
  }

  countOpen(): number {
    return this.#backlog.size;
  }

  afterRecovery(): ClientCommand[] {
    // The second command of a leader arrives while its first one is open.
    const nodes = this.#options.nodes.concat(this.#leaders.nodes);
    return nodes.map((node) => ({ node, body: this.#createBody() }));
  }

  findLeader(): NodeId | undefined {
    return this.#leaders.newest;
  }

  #createBody(): Data {
    return this.#options.createBody(++this.#count);
  }

  #recordApply(node: NodeId, command: Data): void {
    // If several commands have this body, it may be the first of them.
    const number = this.#backlog.get(submittedIds(this.#submitted, command)[0]) ?? 0;
    if (number <= this.#appliedNumbers.get(node)!) return;
    this.#appliedNumbers.set(node, number);
    const appliedEverywhere = Math.min(...this.#appliedNumbers.values());
    for (const [id, openNumber] of this.#backlog) {
      if (openNumber > appliedEverywhere) break;
      this.#backlog.delete(id);
    }
  }
}
