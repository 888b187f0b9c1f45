import assert from "node:assert/strict";
import { NOBODY } from "@/lib/page_owner.ts";
import { FakeStorage } from "@/tests/support/fake_storage.ts";
import { announceOwner, forgetLearner, getStorageKey, prepareStorage } from "./prepare_storage.ts";

const ADA = "account-ada";
const GRACE = "account-grace";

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

Deno.test("a sign-in replaces nothing, and what it leaves stays with the signed-out browser", () => {
  const left = { "truthlab:draft:raft": "the visitor's", "truthlab:progress": "{}" };
  const draftKey = getStorageKey(ADA, "truthlab:draft:raft");
  const storage = new FakeStorage({ "truthlab:owner": "visitor-1", [draftKey]: "unsent", ...left });

  openPage(storage, ADA);
  assert.equal(storage.getItem(draftKey), "unsent");
  storage.setItem(getStorageKey(ADA, "truthlab:draft-base:raft"), serverVersion("unsent"));
  for (const owner of [ADA, GRACE, NOBODY]) openPage(storage, owner);

  assert.deepEqual(storage.entries(), { ...left, "truthlab:declined": "[]" });
});

Deno.test("a reader keeps their progress if two tabs have each created an anonymous learner", () => {
  const storage = new FakeStorage({ "truthlab:owner": "visitor-1", "truthlab:progress": "{}" });

  openPage(storage, "visitor-2");

  assert.equal(storage.getItem("truthlab:progress"), "{}");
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
