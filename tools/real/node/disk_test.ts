import assert from "node:assert/strict";
import { Disk, UNCOMPACTED_BYTES_MAX } from "./disk.ts";

function withPath(body: (path: string) => void): void {
  const folder = Deno.makeTempDirSync();
  try {
    body(`${folder}/n1`);
  } finally {
    Deno.removeSync(folder, { recursive: true });
  }
}

/** Opens a disk, and flushes each group of values. Returns the size of the file after each. */
function flushEach(path: string, ...groups: readonly object[]): number[] {
  const disk = new Disk(path);
  const sizes = groups.map((values) => {
    for (const [key, value] of Object.entries(values)) disk.write(key, value);
    disk.flush();
    return Deno.statSync(path).size;
  });
  disk.close();
  return sizes;
}

function readAfterRestart(path: string, ...keys: readonly string[]): unknown[] {
  const disk = new Disk(path);
  disk.close();
  return keys.map((key) => disk.read(key));
}

Deno.test("a restart finds the last flushed values, with all kinds of plain data", () =>
  withPath((path) => {
    const log = new Map([[1n, new Set([undefined, null])]]);

    flushEach(path, { term: 1, log }, { term: 2 });

    assert.deepEqual(readAfterRestart(path, "term", "log", "vote"), [2, log, undefined]);
  }));

Deno.test("a torn last record is dropped as a whole, and later ones are kept", () =>
  withPath((path) => {
    const [start, end] = flushEach(path, { term: 1, vote: "n1" }, { term: 2, vote: "n2" });
    const bytes = Deno.readFileSync(path);
    const tornFiles = [start + 2, start + 9, end - 1].map((cut) => bytes.slice(0, cut))
      .concat(bytes.slice().fill(0, start), bytes.slice().fill(0, end - 6));

    for (const torn of tornFiles) {
      Deno.writeFileSync(path, torn);
      flushEach(path, { later: true });

      assert.deepEqual(readAfterRestart(path, "term", "vote", "later"), [1, "n1", true]);
    }
  }));

Deno.test("every flipped bit is an error, and leaves the file as it is", () =>
  withPath((path) => {
    flushEach(path, { term: 1 }, { vote: "n2" }, { log: [0] });
    const bytes = Deno.readFileSync(path);

    for (let bit = 0; bit < 8 * bytes.length; bit++) {
      const damaged = bytes.with(bit >> 3, bytes[bit >> 3] ^ (1 << bit % 8));
      Deno.writeFileSync(path, damaged);

      assert.throws(() => new Disk(path), /is damaged/, `bit ${bit}`);
      assert.deepEqual(Deno.readFileSync(path), damaged);
    }
  }));

Deno.test("a file that is cut at any length keeps its complete records, or is an error", () =>
  withPath((path) => {
    flushEach(path, { a: 0 });
    // Opening the file compacts it into its first record.
    const ends = flushEach(path, {}, { b: 1 }, { c: 2 });
    const bytes = Deno.readFileSync(path);

    for (let length = 0; length <= bytes.length; length++) {
      Deno.writeFileSync(path, bytes.subarray(0, length));
      const read = () => readAfterRestart(path, "a", "b", "c");

      if (length < ends[0]) assert.throws(read, /is damaged/);
      else assert.deepEqual(read(), ends.map((end, value) => end <= length ? value : undefined));
    }
  }));

Deno.test("a file of outdated values is compacted", () =>
  withPath((path) => {
    const logs = [..."abcdef"].map((letter) => ({ log: letter.repeat(UNCOMPACTED_BYTES_MAX / 4) }));

    const sizes = flushEach(path, { term: 1 }, ...logs);

    assert.ok(sizes.at(-1)! < UNCOMPACTED_BYTES_MAX);
    assert.deepEqual(readAfterRestart(path, "term", "log"), [1, logs.at(-1)!.log]);
  }));
