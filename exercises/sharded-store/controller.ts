import {
  type Command,
  type Context,
  markProvided,
  type Node,
  type NodeId,
  type Observation,
} from "@/engine/mod.ts";
import type { Config, GroupId } from "./api.ts";

export const CONTROLLER: NodeId = "n1";

/** An operator's command to the controller, which publishes the next configuration. */
export interface Move {
  readonly op: "move";
  /** The new owners, by shard. All other shards stay where they are. */
  readonly to: Readonly<Record<number, GroupId>>;
}

/** The configurations that a group has not confirmed, oldest first. */
export interface Announcement {
  readonly type: "announce";
  readonly configs: readonly Config[];
}

export interface Confirmation {
  readonly type: "heard";
  readonly number: number;
}

/** The key under which nodes save the configurations after the first. */
export const CONFIGS_KEY = "configs";

const RETRY_MS = 200;

/** Publishes configurations, and announces them until every group has confirmed the newest. */
export class Controller implements Node {
  readonly configs: Config[];
  /** By group: the newest number that it has confirmed. */
  readonly #heard = new Map<GroupId, number>();
  readonly #context: Context;

  constructor(context: Context, first: Config) {
    markProvided(this);
    this.#context = context;
    this.configs = loadConfigs(context, first);
  }

  onStart(): void {
    this.#announce();
  }

  onCommand({ body }: Command): void {
    const config = applyMove(this.configs.at(-1)!, body);
    this.configs.push(config);
    this.#context.save(CONFIGS_KEY, this.configs.slice(1));
    this.#context.note(`configuration ${config.number}`, config.owners);
    this.#announce();
  }

  onMessage(from: GroupId, { number }: Confirmation): void {
    this.#heard.set(from, Math.max(number, this.#heard.get(from) ?? 0));
    if (this.#listUnheard().length === 0) this.#context.clearTimer("announce");
  }

  onTimer(): void {
    this.#announce();
  }

  #announce(): void {
    const unheard = this.#listUnheard();
    for (const [group, configs] of unheard) {
      this.#context.send(group, { type: "announce", configs } satisfies Announcement);
    }
    if (unheard.length > 0) this.#context.setTimer("announce", RETRY_MS);
  }

  #listUnheard(): (readonly [GroupId, Config[]])[] {
    return this.#context.peers
      .map((group) => [group, this.configs.slice((this.#heard.get(group) ?? 0) + 1)] as const)
      .filter(([, configs]) => configs.length > 0);
  }
}

export function applyMove({ number, owners }: Config, { to }: Move): Config {
  return { number: number + 1, owners: owners.map((owner, shard) => to[shard] ?? owner) };
}

/** Returns all configurations that a node knows, by number. */
export function loadConfigs(context: Context, first: Config): Config[] {
  return [first, ...context.load(CONFIGS_KEY) as Config[] | undefined ?? []];
}

/** Returns the new configuration if the observation shows the controller publishing one. */
export function readPublishedConfig(node: NodeId, observation: Observation): Config | undefined {
  if (node !== CONTROLLER || observation.kind !== "save") return;
  return (observation.value as Config[]).at(-1);
}
