/** What `context.save` stood for: a file, and fsync. */
import type { Buffer } from "node:buffer";
import * as fs from "node:fs";
import { dirname } from "node:path";
import process from "node:process";
import { setImmediate } from "node:timers";
import { deserialize, serialize } from "node:v8";
import { decode, encode } from "./bytes.ts";

/** All values of one node. They live in memory, and in one file that each flush replaces. */
export class Disk {
  readonly #path: string;
  readonly #values: Map<string, Buffer>;
  /** Actions that wait for the next flush. Undefined if no flush is due. */
  #waiting: (() => void)[] | undefined;

  constructor(path: string) {
    fs.mkdirSync(dirname(path), { recursive: true });
    this.#path = path;
    this.#values = fs.existsSync(path) ? deserialize(fs.readFileSync(path)) : new Map();
  }

  load(key: string): unknown {
    const bytes = this.#values.get(key);
    return bytes === undefined ? undefined : decode(bytes);
  }

  write(key: string, value: unknown): void {
    this.#values.set(key, encode(value));
  }

  /**
   * Makes all writes durable, once the node has handled the messages at hand. A flush is slow, so
   * one serves them all. Databases call this group commit.
   */
  sync(): void {
    if (this.#waiting !== undefined) return;
    const waiting = this.#waiting = [] as (() => void)[];
    setImmediate(() => {
      this.#flush();
      this.#waiting = undefined;
      for (const action of waiting) action();
    });
  }

  /** Runs an action as soon as every earlier `sync` has reached the disk. */
  whenDurable(action: () => void): void {
    if (this.#waiting === undefined) action();
    else this.#waiting.push(action);
  }

  /** Renaming is atomic, so a crash leaves the old file or the new one, never half of each. */
  #flush(): void {
    const newPath = `${this.#path}.new`;
    fs.writeFileSync(newPath, serialize(this.#values));
    fsync(newPath, "r+");
    fs.renameSync(newPath, this.#path);
    // The new name is stored in the folder, which needs an fsync too. Windows has none for folders.
    if (process.platform !== "win32") fsync(dirname(this.#path), "r");
  }
}

/** Waits until the operating system has moved a file from its cache to the disk. */
function fsync(path: string, mode: string): void {
  const file = fs.openSync(path, mode);
  fs.fsyncSync(file);
  fs.closeSync(file);
}
