import assert from "node:assert/strict";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { startBackgroundWork } from "./background_jobs.ts";

Deno.test("startBackgroundWork() runs a job only while programs may run", async () => {
  const events: string[] = [];
  const runNext = () => Promise.resolve(events.push("ran") < 0);
  const mayRun = () => Promise.resolve(events.push("asked") > 1);

  const work = startBackgroundWork([{ errorEvent: "failed", runNext }], () => {}, mayRun);
  await waitUntil("the job has run", () => events.includes("ran"));
  await work.stop();

  assert.deepEqual(events.slice(0, 3), ["asked", "asked", "ran"]);
});
