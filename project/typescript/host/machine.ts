/** The simulator's `context`, made of a real clock, network and disk. */
import process from "node:process";
import { setImmediate } from "node:timers";
import type { Context } from "../raft/api.ts";
import { encode } from "./bytes.ts";
import type { Disk } from "./disk.ts";
import type { Network } from "./network.ts";

/** Says which part of a node a message is for: see `receive` in main.ts. */
export type Channel = "raft" | "store" | "command" | "answer";
export type Packet = [channel: Channel, from: string, message: unknown];

/** The part of a context that has nothing to do with Raft. */
type MachineContext = Omit<Context, "apply" | "snapshot" | "restore" | "reply">;

export class Machine {
  constructor(readonly network: Network, readonly disk: Disk) {}

  /**
   * Sends a message once all earlier saves are on disk. Raft's safety rests on this: a node that
   * has promised its vote must still know that after a crash.
   */
  send(to: string, channel: Channel, message: unknown): void {
    const packet = encode([channel, this.network.id, message] satisfies Packet);
    this.disk.whenDurable(() => this.network.send(to, packet));
  }

  /** Creates the context of one program, which has a channel and timers of its own. */
  createContext(channel: Channel, onTimer: (name: string) => void): MachineContext {
    const { disk, network: { id, cluster } } = this;
    const timers = new Map<string, () => void>();
    return {
      id,
      peers: Object.keys(cluster).filter((node) => node !== id),
      // Unlike `Date.now()`, this clock doesn't jump when somebody sets the time.
      now: () => performance.timeOrigin + performance.now(),
      random: Math.random,
      note(label, data) {
        if (process.env.NOTES) console.log(id, label, data ?? "");
      },
      send: (to, message) => this.send(to, channel, message),
      setTimer(name, delayMs) {
        const fire = (): void => {
          if (timers.get(name) !== fire) return; // It has been cleared or set again.
          timers.delete(name);
          onTimer(name);
        };
        timers.set(name, fire);
        // A slow disk must not look like a dead leader. So the time starts after the flush, and
        // `setImmediate` lets the heartbeats that have already arrived go first.
        disk.whenDurable(() => setTimeout(() => setImmediate(fire), delayMs));
      },
      clearTimer: (name) => timers.delete(name),
      load: (key) => disk.load(key),
      write: (key, value) => disk.write(key, value),
      sync: () => disk.sync(),
      save(key, value) {
        disk.write(key, value);
        disk.sync();
      },
    };
  }
}
