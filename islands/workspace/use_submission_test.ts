import assert from "node:assert/strict";
import { callHook } from "@/tests/support/call_hook.ts";
import { FakeStorage } from "@/tests/support/fake_storage.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { useSubmission } from "./use_submission.ts";

/** Creates the page's owner. Other test files share the globals, so it removes its fakes again. */
function openPage() {
  const storage = Object.getOwnPropertyDescriptor(globalThis, "localStorage");
  globalThis.document = { cookie: "", documentElement: { dataset: {} }, addEventListener() {} };
  Object.defineProperty(globalThis, "localStorage", { value: new FakeStorage() });
  try {
    return getPageOwner();
  } finally {
    delete globalThis.document;
    Object.defineProperty(globalThis, "localStorage", storage);
  }
}

/** Clicks Submit while the program "old" waits for its verdict. Returns the programs that were sent. */
async function submit(source, newestId = "s1") {
  const sent = [];
  openPage().fetch = (_url, { body }) => {
    if (body) sent.push(JSON.parse(body).source);
    return Promise.resolve(Response.json(body ? { id: "s3" } : [{ id: newestId }]));
  };
  const options = {
    slug: "gcounter",
    language: "typescript",
    attempts: [{ id: "s1", standing: "queued" }],
    sourceByLanguage: { typescript: "old" },
    read: () => source,
  };
  await callHook(() => useSubmission(options, () => ({ show() {}, isLatest: () => false }))).send();
  return sent;
}

Deno.test("Submit sends a program unless it is the newest submission and still waits", async () => {
  assert.deepEqual(await submit("new"), ["new"]);
  assert.deepEqual(await submit("old"), []);
  assert.deepEqual(await submit("old", "s2"), ["old"]);
});
