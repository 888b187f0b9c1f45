/** What host/system.ts does with the operating system, this file does in memory. */
import { Buffer } from "node:buffer";
import { format } from "node:util";
import { decode } from "../host/bytes.ts";
import type { Packet } from "../host/machine.ts";
import type { Files, System } from "../host/system.ts";
import type { FakeCluster } from "./fake_cluster.ts";

/** A handler can't be stopped halfway. So it runs on after a crash, but its calls do nothing. */
export function createFakeSystem(id: string, cluster: FakeCluster, isUp: () => boolean): System {
  const { sim, plan, nodes, folders: { [id]: folder } } = cluster;

  /** The power can fail before each call that sends or changes a file. */
  function call(what: string, action: () => void): void {
    const fault = what.startsWith("send") ? "crashAtSend" : "crashAtFile";
    if (isUp() && cluster.happens(fault)) cluster.crash(id, ` before it can ${what}`);
    if (isUp()) action();
  }
  /** What a node does within moments has the same cause. A timeout has none. */
  function after(ms: number, action: () => void): void {
    sim.after(ms, () => isUp() && action(), ms <= 50 ? sim.cause : undefined);
  }
  const open = (path: string) => folder.get(path) ?? { bytes: Buffer.of(), synced: 0 };
  const files: Files = {
    read: (path) => folder.get(path)?.bytes,
    write: (path, bytes) => call(`write ${path}`, () => folder.set(path, { bytes, synced: 0 })),
    append(path, more) {
      const bytes = Buffer.concat([open(path).bytes, more]);
      call(`append to ${path}`, () => folder.set(path, { ...open(path), bytes }));
    },
    fsync: (path) => call(`fsync ${path}`, () => open(path).synced = open(path).bytes.length),
    rename: (from, to) =>
      call(`rename ${from}`, () => {
        folder.set(to, open(from));
        folder.delete(from);
      }),
  };
  return {
    id,
    nodes,
    files,
    now: () => sim.now,
    random: () => sim.random(),
    // On a busy node, "right now" takes a while.
    after: (ms, action) => after(ms > 0 ? ms : plan.lagMs, action),
    // If each save is flushed at once, the power can also fail between two saves of one handler.
    scheduleFlush: (flush) => plan.flushesLate ? after(1, flush) : flush(),
    send: (to, bytes) => call(`send to ${to}`, () => cluster.send(id, to, decode(bytes) as Packet)),
    say() {},
    note: (label, data) => isUp() && sim.log(id, `notes ${format(label, data ?? "")}`),
  };
}
