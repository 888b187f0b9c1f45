import {
  closeSync,
  existsSync,
  fsyncSync,
  openSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from "node:fs";
import { dirname } from "node:path";
import process from "node:process";
import { deserialize, serialize } from "node:v8";
import type { Data } from "@/engine/types.ts";
import { decodeRecords, encodeRecord } from "./disk_records.ts";

/** Size that the file may have in any case. A larger one is compacted when most of it is outdated. */
export const UNCOMPACTED_BYTES_MAX = 4 * 2 ** 20;
const COMPACTION_FACTOR = 4;

/** Keys with their serialized values. A record reaches the disk completely or not at all. */
type DiskRecord = [key: string, value: Uint8Array][];

/** A node's keys and values, in a file to which each flush appends one record. */
export class Disk {
  readonly #path: string;
  readonly #flushed: Map<string, Uint8Array>;
  readonly #unflushed = new Map<string, Data>();
  #file: number;
  #fileBytes = 0;
  #compactedBytes = 0;

  /**
   * Opens or creates the file. Drops a last record that a crash has torn: no message depends on it.
   *
   * @throws Error if the file is damaged in any other way.
   */
  constructor(path: string) {
    this.#path = path;
    this.#flushed = new Map(existsSync(path) ? readRecords(path).flat() : []);
    this.#file = this.#compact();
  }

  /** Returns a key's value. The caller must not change it. */
  read(key: string): Data {
    if (this.#unflushed.has(key)) return this.#unflushed.get(key);
    const bytes = this.#flushed.get(key);
    return bytes && deserialize(bytes);
  }

  /** Sets a key's value, in memory until the next flush. The caller must not change it. */
  write(key: string, value: Data): void {
    this.#unflushed.set(key, value);
  }

  /** Makes all writes durable, with one fsync. */
  flush(): void {
    if (this.#unflushed.size === 0) return;
    const record: DiskRecord = [...this.#unflushed].map(([key, value]) => [key, serialize(value)]);
    this.#fileBytes += appendRecord(this.#file, record);
    for (const [key, bytes] of record) this.#flushed.set(key, bytes);
    this.#unflushed.clear();
    const bytesMax = Math.max(UNCOMPACTED_BYTES_MAX, COMPACTION_FACTOR * this.#compactedBytes);
    if (this.#fileBytes <= bytesMax) return;
    this.close();
    this.#file = this.#compact();
  }

  close(): void {
    closeSync(this.#file);
  }

  /** Replaces the file by one with only the current values, and opens that for appending. */
  #compact(): number {
    const newPath = `${this.#path}.new`;
    const file = openSync(newPath, "w");
    this.#fileBytes = this.#compactedBytes = appendRecord(file, [...this.#flushed]);
    closeSync(file);
    renameSync(newPath, this.#path);
    syncFolder(dirname(this.#path));
    return openSync(this.#path, "a");
  }
}

/** Appends a record, and waits until it is durable. Returns its size. */
function appendRecord(file: number, record: DiskRecord): number {
  const bytes = encodeRecord(serialize(record));
  writeFileSync(file, bytes);
  fsyncSync(file);
  return bytes.length;
}

function readRecords(path: string): DiskRecord[] {
  const contents = decodeRecords(readFileSync(path));
  // No crash can tear the first record: the file gets its name only when that is durable.
  if (contents === undefined || contents.length === 0) {
    throw new Error(`The file ${path} is damaged`);
  }
  return contents.map((content) => deserialize(content));
}

/** Makes a new file name durable. Windows cannot sync a folder. */
function syncFolder(path: string): void {
  if (process.platform === "win32") return;
  const folder = openSync(path, "r");
  fsyncSync(folder);
  closeSync(folder);
}
