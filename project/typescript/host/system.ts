/**
 * Everything that a node can't decide for itself: time, chance, the network and the files.
 * This is the real system, and test/fake_system.ts has a fake one. Code that uses nothing else runs
 * on both.
 */
import type { Buffer } from "node:buffer";
import * as fs from "node:fs";
import { dirname } from "node:path";
import process from "node:process";
import { setImmediate } from "node:timers";
import type { Network } from "./network.ts";

export interface System {
  readonly id: string;
  /** All nodes, including this one. */
  readonly nodes: readonly string[];
  readonly files: Files;
  now(): number;
  random(): number;
  after(ms: number, action: () => void): void;
  /** Runs a flush either at once, or after the messages at hand. */
  scheduleFlush(flush: () => void): void;
  send(to: string, packet: Buffer): void;
  /** Prints a line. */
  say(text: string): void;
  note(label: string, data?: unknown): void;
}

/** A crash can cut off the bytes that were written since a file's last `fsync`. */
export interface Files {
  /** Returns undefined if there is no such file. */
  read(path: string): Buffer | undefined;
  write(path: string, bytes: Buffer): void;
  append(path: string, bytes: Buffer): void;
  /** Waits until the operating system has moved a file from its cache to the disk. */
  fsync(path: string): void;
  rename(from: string, to: string): void;
}

export function createRealSystem(network: Network): System {
  const { id, cluster } = network;
  return {
    id,
    nodes: Object.keys(cluster),
    files: REAL_FILES,
    // Unlike `Date.now()`, this clock doesn't jump when somebody sets the time.
    now: () => performance.timeOrigin + performance.now(),
    random: Math.random,
    // `setImmediate` lets the heartbeats that have already arrived go first.
    after: (ms, action) => setTimeout(() => setImmediate(action), ms),
    scheduleFlush: (flush) => setImmediate(flush),
    send: (to, packet) => network.send(to, packet),
    say: (text) => console.log(`${id} ${text}`),
    note(label, data) {
      if (process.env.NOTES) console.log(id, label, data ?? "");
    },
  };
}

export const REAL_FILES: Files = {
  read: (path) => fs.existsSync(path) ? fs.readFileSync(path) : undefined,
  write: (path, bytes) => fs.writeFileSync(path, bytes),
  append(path, bytes) {
    const isNew = !fs.existsSync(path);
    fs.appendFileSync(path, bytes);
    if (isNew) fsyncName(path);
  },
  fsync: (path) => fsync(path, "r+"),
  rename(from, to) {
    fs.renameSync(from, to);
    fsyncName(to);
  },
};

function fsync(path: string, mode: string): void {
  const file = fs.openSync(path, mode);
  fs.fsyncSync(file);
  fs.closeSync(file);
}

/** A file's name is stored in its folder, which needs an fsync too. Windows can't do that. */
function fsyncName(path: string): void {
  if (process.platform !== "win32") fsync(dirname(path), "r");
}
