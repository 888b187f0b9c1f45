import type { Data, Moment, Monitor, Observation } from "../../types.ts";
import type { World } from "../../world/world.ts";

/** An input that makes a node run one of its handlers. */
export type Input =
  | { readonly kind: "boot"; readonly restarted: boolean }
  | { readonly kind: "message"; readonly from: string; readonly payload: Data }
  | { readonly kind: "timer"; readonly name: string }
  | { readonly kind: "command"; readonly id: string; readonly client: string; readonly body: Data };

/** An input of a node, with everything the node could read while handling it. */
export interface PastInput {
  readonly input: Input;
  /** Time on the node's own clock when the input arrived. */
  clockMs: number;
  /**
   * Contents of the disk when the node started: synced writes, and writes that were not synced.
   * Empty for other inputs.
   */
  readonly durable: ReadonlyMap<string, Data>;
  readonly unsynced: ReadonlyMap<string, Data>;
}

const NO_DATA: ReadonlyMap<string, Data> = new Map();

/**
 * Records all inputs of each node, so that a search can rebuild nodes whose state cannot be copied.
 */
export class InputLog implements Monitor {
  readonly #inputsByNode = new Map<string, PastInput[]>();
  #world: World | undefined;

  /** Returns all inputs of a node since its first start. */
  inputsOf(node: string): readonly PastInput[] {
    return this.#inputsByNode.get(node) ?? [];
  }

  /**
   * Sets the world whose clocks and disks are recorded. Must be called right after the world was
   * created, when its nodes have just started.
   */
  attach(world: World): void {
    this.#world = world;
    world.nodes.forEach((id, node) => {
      for (const pastInput of this.#inputsByNode.get(id) ?? []) {
        pastInput.clockMs = world.localNowMs(node);
      }
    });
  }

  observe({ node }: Moment, observation: Observation): undefined {
    switch (observation.kind) {
      case "start":
        return this.#add(node, { kind: "boot", restarted: observation.restarted });
      case "deliver":
        return this.#add(node, {
          kind: "message",
          from: observation.from,
          payload: observation.message,
        });
      case "fire":
        return this.#add(node, { kind: "timer", name: observation.timer });
      case "command":
        return this.#add(node, { kind: "command", ...observation.command });
    }
  }

  #add(id: string, input: Input): undefined {
    const pastInputs = this.#inputsByNode.get(id);
    const world = this.#world;
    const node = world?.indexOf(id) ?? -1;
    const { durable = NO_DATA, unsynced = NO_DATA } = input.kind === "boot"
      ? world?.states[node].process ?? {}
      : {};
    const entry = {
      input,
      clockMs: world?.localNowMs(node) ?? 0,
      durable: new Map(durable),
      unsynced: new Map(unsynced),
    };
    if (pastInputs === undefined) this.#inputsByNode.set(id, [entry]);
    else pastInputs.push(entry);
  }
}
