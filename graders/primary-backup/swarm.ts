// hidden: truthlab-hidden-7f3a
import {
  type ClientCommand,
  type ClientContext,
  type Clients,
  type Moment,
  type NodeId,
  type Observation,
  type Plan,
  planSwarm,
  type Scenario,
} from "@/engine/mod.ts";
import type { Command } from "@/exercises/primary-backup/api.ts";
import { clusterOf } from "@/exercises/primary-backup/cluster.ts";
import { ViewLog } from "@/exercises/primary-backup/view_log.ts";
import { WORLD } from "@/exercises/primary-backup/world.ts";
import { Workload } from "@/exercises/primary-backup/workload.ts";

export const SWARM_PLAN: Plan = planSwarm(WORLD, {
  work: 135_000,
  setUp: (nodes) => clusterOf(nodes),
  createClients: (context) => new StoreClients(context),
  warmUpMs: 80,
});

/** Clients that mostly find the primary, and sometimes ask the one before it. */
class StoreClients implements Clients {
  readonly #context: ClientContext<Scenario>;
  readonly #views: ViewLog;
  readonly #workload: Workload;
  readonly #retryShare: number;
  #formerPrimary: NodeId | undefined;

  constructor(context: ClientContext<Scenario>) {
    const { scenario, random, values, commandCount } = context;
    this.#context = context;
    this.#views = new ViewLog(scenario.nodes);
    // Answers contain whole values, so a long run spreads its appends over several keys.
    const keyCount = Math.ceil(commandCount / random.pick([4, 30, 30]));
    this.#workload = new Workload(random, values, keyCount);
    this.#retryShare = random.pick([0.05, 0.2, 0.4]);
  }

  observe(moment: Moment, observation: Observation): void {
    const before = this.#views.record;
    this.#views.observe(moment, observation);
    const { view, isAcknowledged } = this.#views.record;
    if (view.primary !== before.view.primary) this.#formerPrimary = before.view.primary;
    if (isAcknowledged && !before.isAcknowledged) this.#workload.renewAttempts();
    if (observation.kind === "reply") this.#workload.recordAnswer(observation.id);
  }

  /** Retries must get through when the backlog is full, so the workload keeps to its limit. */
  countOpen(): number {
    return 0;
  }

  next(): ClientCommand | undefined {
    const { sent } = this.#workload;
    if (sent.length >= WORLD.commands.countMax - WORLD.commands.backlogMax) return undefined;
    const server = this.#chooseServer();
    const command = this.#workload.draw(server, this.#retryShare);
    return command && this.#address(server, command);
  }

  /** Leaves out some retries: the commands after them must not depend on them. */
  afterRecovery(): ClientCommand[] {
    const primary = this.#views.findPrimary();
    if (primary === undefined) return [];
    const retries = this.#context.random.chance(0.7) ? this.#workload.listRetries() : [];
    return [
      ...retries.map((command) => this.#address(primary, command)),
      ...this.#workload.createLastCommands().map((command) => this.#address(primary, command)),
    ];
  }

  #chooseServer(): NodeId {
    const { scenario, random, pickNode } = this.#context;
    const { primary } = this.#views.record.view;
    if (random.chance(0.1)) return pickNode(scenario.nodes.slice(1));
    return random.chance(0.25) ? pickNode([primary, this.#formerPrimary ?? primary]) : primary;
  }

  #address(node: NodeId, command: Command): ClientCommand {
    this.#workload.recordAttempt(node, command);
    return { node, id: command.id, body: command };
  }
}
