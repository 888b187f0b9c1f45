import assert from "node:assert/strict";
import { NOBODY } from "@/lib/page_owner.ts";
import {
  announceOwner,
  forgetLearner,
  getStorageKey,
  mergeValues,
  prepareStorage,
} from "./prepare_storage.ts";

const ADA = "account-ada";
const GRACE = "account-grace";

/** Browser storage with a maximum number of characters. */
class FakeStorage implements Storage {
  readonly #values = new Map<string, string>();
  constructor(entries: Readonly<Record<string, string>> = {}, readonly capacity = Infinity) {
    for (const [key, value] of Object.entries(entries)) this.#values.set(key, value);
  }
  get length(): number {
    return this.#values.size;
  }
  key(index: number): string | null {
    return [...this.#values.keys()][index] ?? null;
  }
  getItem(key: string): string | null {
    return this.#values.get(key) ?? null;
  }
  setItem(key: string, value: string): void {
    const otherEntries = [...this.#values].filter(([name]) => name !== key);
    const usedLength = otherEntries.reduce(
      (sum, [name, text]) => sum + name.length + text.length,
      0,
    );
    if (usedLength + key.length + value.length > this.capacity) {
      throw new DOMException("Full", "Quota");
    }
    this.#values.set(key, value);
  }
  removeItem(key: string): void {
    this.#values.delete(key);
  }
  clear(): void {
    this.#values.clear();
  }
  entries(): Record<string, string> {
    return Object.fromEntries(this.#values);
  }
}

/** Runs the steps of a page that opens. */
function openPage(storage: Storage, owner: string): void {
  prepareStorage(storage, owner);
  announceOwner(storage, owner);
}

const serverVersion = (source: string) => JSON.stringify({ source, version: 1 });

Deno.test("a draft that an older version stored opens for its owner", () => {
  const storage = new FakeStorage({
    "truthlab:owner": ADA,
    "truthlab:draft:raft": "Ada's",
    "truthlab:draft-base:raft": serverVersion("older"),
  });

  openPage(storage, ADA);
  assert.equal(storage.getItem(getStorageKey(ADA, "truthlab:draft:raft")), "Ada's");

  openPage(storage, GRACE);
  assert.equal(storage.getItem(getStorageKey(GRACE, "truthlab:draft:raft")), null);
  openPage(storage, NOBODY);
  assert.equal(storage.getItem("truthlab:draft:raft"), null);

  openPage(storage, ADA);
  assert.equal(storage.getItem(getStorageKey(ADA, "truthlab:draft:raft")), "Ada's");
});

Deno.test("an older version's draft of one account does not open for the next", () => {
  const storage = new FakeStorage({ "truthlab:owner": ADA, "truthlab:draft:raft": "Ada's" });

  openPage(storage, GRACE);

  assert.equal(storage.getItem(getStorageKey(GRACE, "truthlab:draft:raft")), null);
  assert.equal(storage.getItem(getStorageKey(ADA, "truthlab:draft:raft")), "Ada's");
});

Deno.test("the browser keeps only unsynced drafts of other accounts", () => {
  const storage = new FakeStorage({
    "truthlab:owner": ADA,
    [getStorageKey(ADA, "truthlab:draft:sent")]: "same",
    [getStorageKey(ADA, "truthlab:draft-base:sent")]: serverVersion("same"),
    [getStorageKey(ADA, "truthlab:history:sent")]: "{}",
    [getStorageKey(ADA, "truthlab:draft:unsent")]: "newer",
    [getStorageKey(ADA, "truthlab:draft-base:unsent")]: serverVersion("older"),
    [getStorageKey(ADA, "truthlab:progress")]: "{}",
    elsewhere: "not of this site's pages",
  });

  openPage(storage, GRACE);

  assert.deepEqual(Object.keys(storage.entries()).sort(), [
    "elsewhere",
    "truthlab:account-ada:draft-base:unsent",
    "truthlab:account-ada:draft:unsent",
    "truthlab:account-ada:progress",
    "truthlab:owner",
  ]);
});

Deno.test("work without an account moves to the account that signs in, and to no other learner", () => {
  const work = { "truthlab:owner": "visitor-1", "truthlab:draft:raft": "before the sign-in" };

  const signedIn = new FakeStorage(work);
  openPage(signedIn, ADA);
  assert.deepEqual(signedIn.entries(), {
    [getStorageKey(ADA, "truthlab:draft:raft")]: "before the sign-in",
    "truthlab:owner": ADA,
  });

  for (const next of ["visitor-2", NOBODY]) {
    const storage = new FakeStorage(work);
    openPage(storage, next);
    assert.equal(storage.getItem("truthlab:draft:raft"), null, next);
  }
});

Deno.test("work without an account replaces no unsent draft, and adds to the account's marks", () => {
  const storage = new FakeStorage({
    "truthlab:owner": "visitor-1",
    [getStorageKey(ADA, "truthlab:draft:raft")]: "unsent",
    [getStorageKey(ADA, "truthlab:progress")]: '{"read":{"one":true}}',
    "truthlab:draft:raft": "the visitor's",
    "truthlab:progress": '{"read":{"two":true}}',
  });

  openPage(storage, ADA);

  assert.equal(storage.getItem(getStorageKey(ADA, "truthlab:draft:raft")), "unsent");
  assert.deepEqual(JSON.parse(storage.getItem(getStorageKey(ADA, "truthlab:progress"))!), {
    read: { one: true, two: true },
  });
});

Deno.test("a full storage loses no draft on a sign-in", () => {
  const entries = { "truthlab:owner": "visitor-1", "truthlab:draft:raft": "x".repeat(100) };
  const storage = new FakeStorage(entries, Object.entries(entries).flat().join("").length);

  prepareStorage(storage, ADA);

  assert.equal(storage.getItem("truthlab:draft:raft"), "x".repeat(100));
});

Deno.test("forgetLearner() deletes the data of one learner, and nothing of another account", () => {
  const storage = new FakeStorage({
    "truthlab:progress": "{}",
    [getStorageKey(ADA, "truthlab:draft:raft")]: "Ada's",
    [getStorageKey(GRACE, "truthlab:draft:raft")]: "Grace's",
  });

  forgetLearner(storage, ADA);

  assert.deepEqual(Object.keys(storage.entries()), [getStorageKey(GRACE, "truthlab:draft:raft")]);
});

function merge(stored: unknown, newer: unknown): unknown {
  return JSON.parse(mergeValues(JSON.stringify(stored), JSON.stringify(newer)));
}

Deno.test("mergeValues() combines the marks of both, and prefers the newer ones", () => {
  assert.deepEqual(
    merge(
      { read: { one: true, two: true }, answers: { a: { given: [1, 2] } } },
      { read: { two: false, three: true }, answers: { a: { given: [3] }, b: { given: [0] } } },
    ),
    {
      read: { one: true, two: false, three: true },
      answers: { a: { given: [3] }, b: { given: [0] } },
    },
  );
});

Deno.test("mergeValues() adds items that the list lacks", () => {
  assert.deepEqual(merge([{ seed: 1 }, { seed: 2 }], [{ seed: 2 }, { seed: 3 }]), [
    { seed: 1 },
    { seed: 2 },
    { seed: 3 },
  ]);
});

Deno.test("mergeValues() keeps the account's own value if two values cannot be merged", () => {
  assert.equal(mergeValues("a.b", "c"), "a.b");
  assert.equal(mergeValues("7", "8"), "7");
  assert.deepEqual(merge({ asked: 50 }, { asked: 3 }), { asked: 50 });
});

Deno.test("an account that this browser knows also gets the warm-ups done while signed out", () => {
  assert.deepEqual(merge({ doneStops: ["a"] }, { doneStops: ["a", "b"] }).doneStops, ["a", "b"]);
});
