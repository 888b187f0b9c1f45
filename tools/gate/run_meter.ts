import { FaultMeter } from "@/engine/counterexamples/fault_meter.ts";
import type { Fault } from "@/engine/declared_world.ts";
import type { Command, Effect } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";

/** Measures how far one run goes in each of the ways that a world limits. */
export class RunMeter extends FaultMeter {
  nodeCount = 0;
  /** By kind: the longest outage that has ended. */
  readonly outagesMs = new Map<Fault, number>();
  readonly commandIds = new Set<string>();
  /** The largest number of commands that waited for a reply at the same time. */
  backlog = 0;
  /** The outages that have not ended, by kind and node or link. */
  readonly #outages = new Map<string, { readonly kind: Fault; readonly sinceMs: number }>();
  /** By id of an open command: the index of its node. */
  readonly #openCommands = new Map<string, number>();

  override afterHandler(world: World, node: number): void {
    super.afterHandler(world, node);
    this.nodeCount = world.nodes.length;
  }

  override command(_world: World, node: number, command: Command): void {
    // If a body has an id, that is the one which retries share, and which the program answers.
    const { id = command.id, to, message } = Object(command.body);
    // Such a command only makes a scripted peer send a message.
    if (to !== undefined && message !== undefined) return;
    this.commandIds.add(id);
    this.#openCommands.set(id, node);
    this.backlog = Math.max(this.backlog, this.#openCommands.size);
  }

  override effect(_world: World, effect: Effect): void {
    if (effect.kind === "reply") this.#openCommands.delete(effect.id);
  }

  override tear(world: World): void {
    super.tear(world);
    this.crash(world, world.states.findIndex(({ lastStep }) => lastStep === world.step), false);
  }

  override crash(world: World, node: number, losesUnsynced: boolean): void {
    super.crash(world, node, losesUnsynced);
    for (const [id, at] of this.#openCommands) if (at === node) this.#openCommands.delete(id);
    this.#endOutage(world, `pause ${node}`);
    this.#beginOutage(world, "crash", node);
  }

  override changeNode(world: World, kind: "restart" | "pause" | "resume", node: number): void {
    super.changeNode(world, kind, node);
    if (kind === "pause") this.#beginOutage(world, kind, node);
    else this.#endOutage(world, `${kind === "restart" ? "crash" : "pause"} ${node}`);
  }

  override changeLinks(
    world: World,
    kind: "cut" | "heal",
    from: readonly number[],
    to: readonly number[],
  ): void {
    super.changeLinks(world, kind, from, to);
    for (const link of from.flatMap((source) => to.map((target) => `${source}>${target}`))) {
      if (kind === "cut") this.#beginOutage(world, "partition", link);
      else this.#endOutage(world, `partition ${link}`);
    }
  }

  override settle(world: World): void {
    for (const key of this.#outages.keys()) this.#endOutage(world, key);
  }

  #beginOutage({ nowMs }: World, kind: Fault, place: number | string): void {
    const key = `${kind} ${place}`;
    if (!this.#outages.has(key)) this.#outages.set(key, { kind, sinceMs: nowMs });
  }

  #endOutage({ nowMs }: World, key: string): void {
    const outage = this.#outages.get(key);
    if (outage === undefined) return;
    this.#outages.delete(key);
    const { kind, sinceMs } = outage;
    this.outagesMs.set(kind, Math.max(this.outagesMs.get(kind) ?? 0, nowMs - sinceMs));
  }
}
