import assert from "node:assert/strict";
import { ApiError } from "../request/api_error.ts";
import { findSourceError, waitForVerdict } from "./api_client.ts";

const sleep = () => Promise.resolve();

/** Each answer is the state of a submission, or the status of an error. */
function answering(...answers: (string | number)[]) {
  return () => {
    const answer = answers.shift();
    return typeof answer === "string"
      ? Promise.resolve({ state: answer })
      : Promise.reject(new ApiError("", answer));
  };
}

Deno.test("findSourceError() rejects text that is empty or too long", () => {
  assert.match(findSourceError(" \n")!, /empty/);
  assert.equal(findSourceError("x".repeat(64 * 1024)), undefined);
  assert.match(findSourceError("é".repeat(32 * 1024 + 1))!, /64\.0 KiB/);
});

Deno.test("waitForVerdict() polls until the submission is done, also after short failures", async () => {
  const states: string[] = [];
  const read = answering("queued", 503, "running", "done");

  const done = await waitForVerdict("s1", ({ state }) => states.push(state), { read, sleep });

  assert.equal(done.state, "done");
  assert.deepEqual(states, ["queued", "running", "done"]);
});

Deno.test("waitForVerdict() continues polling after a long outage", async () => {
  const outage = Array.from({ length: 100 }, () => 502);
  let failures = 0;

  const done = await waitForVerdict("s1", () => {}, {
    read: answering(...outage, "done"),
    sleep,
    onFailure: () => failures++,
  });

  assert.equal(done.state, "done");
  assert.equal(failures, 100);
});

Deno.test("waitForVerdict() does not ask again for an unknown submission", async () => {
  const read = answering(404, "done");

  await assert.rejects(waitForVerdict("s1", () => {}, { read, sleep }), ApiError);
});
