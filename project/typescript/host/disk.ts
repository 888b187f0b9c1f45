/** What `context.save` stood for: a file, and fsync. */
import { Buffer } from "node:buffer";
import { hash } from "node:crypto";
import { deserialize, serialize } from "node:v8";
import { decode, encode } from "./bytes.ts";
import type { System } from "./system.ts";

/** A file has this mark, then the checksum of its content, and then the content. */
const MARK = Buffer.from("sum1");
const HEADER_BYTES = MARK.length + 32;

export class UnusableFile extends Error {}

/** All values of one node. They live in memory, and in one file that each flush replaces. */
export class Disk {
  readonly #system: System;
  readonly #path: string;
  readonly #values: Map<string, Buffer>;
  /** Actions that wait for the next flush. Undefined if no flush is due. */
  #waiting: (() => void)[] | undefined;

  constructor(system: System) {
    this.#system = system;
    this.#path = `data/${system.id}`;
    const bytes = system.files.read(this.#path);
    this.#values = bytes === undefined ? new Map() : parseFile(this.#path, bytes);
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
    this.#system.scheduleFlush(() => {
      this.flush();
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
  flush(): void {
    const { files } = this.#system;
    const newPath = `${this.#path}.new`;
    const content = serialize(this.#values);
    files.write(newPath, Buffer.concat([createHeader(content), content]));
    files.fsync(newPath);
    files.rename(newPath, this.#path);
  }
}

function createHeader(content: Buffer): Buffer {
  return Buffer.concat([MARK, hash("sha256", content, "buffer")]);
}

/** Disks do flip bits. Without the checksum, a node would serve the wrong value and never know. */
function parseFile(path: string, bytes: Buffer): Map<string, Buffer> {
  const content = bytes.subarray(HEADER_BYTES);
  if (createHeader(content).equals(bytes.subarray(0, HEADER_BYTES))) return deserialize(content);
  try {
    return deserialize(bytes); // Truthlab 1.6 wrote no header. With one, this throws.
  } catch {
    throw new UnusableFile(`${path} is damaged`);
  }
}
