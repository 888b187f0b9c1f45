import type { Fault } from "../declared_world.ts";
import { createWorld, type RunOptions } from "../schedulers/run_scenario.ts";
import type { MonitorFactory } from "../suite.ts";
import type { Schedule } from "../types.ts";
import type { Guest } from "../world/guest.ts";
import { Recorder } from "../world/recorder.ts";
import type { PendingEvent, World } from "../world/world.ts";
import { replay } from "./replay.ts";

/**
 * The faults that a run can get by losing actions. A `drop` without its `duplicate` is a loss, a
 * message that nobody delivers is delayed, and a node whose timer does not fire has paused.
 */
export const IMPLIED_FAULTS: readonly Fault[] = ["loss", "delay", "pause"];

/** Collects the kinds of faults in a run. It is a recorder, since monitors do not see them all. */
export class FaultMeter extends Recorder {
  readonly faults = new Set<Fault>();
  /** By link and payload: the number of duplicates, less the dropped messages. */
  readonly #spareCopies = new Map<string, number>();

  constructor(guest: Guest) {
    super(guest, { eventsMax: 0 });
  }

  override deliver(world: World, message: PendingEvent): void {
    if (this.faults.has("delay")) return;
    const [minMs, maxMs] = world.faultsOn(message.from, message.node).delayMs;
    const latestMs = ({ dueMs }: PendingEvent): number => dueMs + maxMs - minMs;
    const [oldest] = world.messagesOn(message.from, message.node).values();
    const overtakes = oldest?.ordinal < message.ordinal && latestMs(oldest) <= message.dueMs;
    if (overtakes || world.nowMs > latestMs(message)) this.faults.add("delay");
  }

  override duplicate(world: World, message: PendingEvent): void {
    this.faults.add("duplication");
    this.#addCopies(world, message, 1);
  }

  override drop(world: World, message: PendingEvent): void {
    if (this.#addCopies(world, message, -1) < 0) this.faults.add("loss");
  }

  override crash(_world: World, _node: number, losesUnsynced: boolean): void {
    this.faults.add("crash");
    if (losesUnsynced) this.faults.add("power failure");
  }

  override tear(_world: World): void {
    this.faults.add("torn crash");
  }

  override changeNode(_world: World, kind: "restart" | "pause" | "resume", _node: number): void {
    if (kind === "pause") this.faults.add("pause");
  }

  override changeLinks(
    _world: World,
    kind: "cut" | "heal",
    _from: readonly number[],
    _to: readonly number[],
  ): void {
    if (kind === "cut") this.faults.add("partition");
  }

  override skew(): void {
    this.faults.add("clock jump");
  }

  override afterHandler(world: World, node: number): void {
    const { clockRate, overdueMs } = world.states[node];
    if (clockRate !== 1) this.faults.add("clock drift");
    if (overdueMs > -Infinity) this.faults.add("pause");
  }

  #addCopies(world: World, message: PendingEvent, count: number): number {
    const { from, to, digest } = world.nameOf(message);
    const key = `${from}>${to} ${digest}`;
    const spareCount = (this.#spareCopies.get(key) ?? 0) + count;
    this.#spareCopies.set(key, spareCount);
    return spareCount;
  }
}

/** Replays a schedule until it fails, and returns its faults. */
export function listFaults(
  options: Omit<RunOptions, "monitors"> & { readonly monitor?: MonitorFactory },
  schedule: Schedule,
): Fault[] {
  const { runContext, scenario, monitor } = options;
  const recorder = new FaultMeter(runContext.guest);
  const monitors = monitor === undefined ? [] : [monitor(runContext, scenario)];
  replay(createWorld({ ...options, monitors, recorder }), schedule);
  return [...recorder.faults];
}
