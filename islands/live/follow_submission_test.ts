import assert from "node:assert/strict";
import { ApiError } from "../request/api_error.ts";
import { followSubmission, type GradingStatus } from "./follow_submission.ts";

/** An event source that the test controls. */
class FakeSource extends EventTarget {
  static readonly CONNECTING = 0;
  static readonly OPEN = 1;
  static readonly CLOSED = 2;
  static last: FakeSource;
  readyState = FakeSource.OPEN;

  constructor(readonly url: string) {
    super();
    FakeSource.last = this;
  }

  say(type: string, data: unknown): void {
    this.dispatchEvent(new MessageEvent(type, { data: JSON.stringify(data) }));
  }

  fail(readyState: number): void {
    this.readyState = readyState;
    this.dispatchEvent(new Event("error"));
  }

  close(): void {
    this.readyState = FakeSource.CLOSED;
  }
}

const Source = FakeSource as unknown as typeof EventSource;
const sleep = () => Promise.resolve();

Deno.test("followSubmission() reports the progress until the verdict, even over a lost connection", async () => {
  const events: string[] = [];
  const note = ({ progress, isDisconnected }: GradingStatus) =>
    events.push(`${progress.state} ${progress.place ?? ""}${isDisconnected ? "lost" : ""}`.trim());

  const following = followSubmission("s1", note, { Source });
  const source = FakeSource.last;
  source.say("standing", { state: "queued", place: 2 });
  source.say("heartbeat", {});
  source.fail(FakeSource.CONNECTING);
  source.say("standing", { state: "running" });
  source.say("verdict", { id: "s1", state: "done", verdict: null });

  assert.equal((await following).id, "s1");
  assert.equal(source.url, "/api/submissions/s1/events");
  assert.equal(source.readyState, FakeSource.CLOSED);
  assert.deepEqual(events, ["queued 2", "queued 2lost", "running"]);
});

Deno.test("followSubmission() polls if it cannot receive events", async () => {
  const answers = ["queued", "done"];
  const read = () => Promise.resolve({ id: "s1", state: answers.shift() });

  const following = followSubmission("s1", () => {}, { Source, read, sleep });
  FakeSource.last.fail(FakeSource.CLOSED);

  assert.equal((await following).state, "done");
  assert.deepEqual(answers, []);
});

Deno.test("followSubmission() reports a lost connection until the server answers again", async () => {
  const answers = [
    () => Promise.resolve({ id: "s1", state: "running" }),
    () => Promise.reject(new ApiError("", 502)),
    () => Promise.resolve({ id: "s1", state: "done" }),
  ];
  const read = () => answers.shift()!();
  const waitingStates: GradingStatus[] = [];

  const following = followSubmission("s1", (waiting) => waitingStates.push(waiting), {
    Source,
    read,
    sleep,
  });
  FakeSource.last.fail(FakeSource.CLOSED);
  await following;

  assert.deepEqual(waitingStates, [
    { progress: { state: "running" }, isDisconnected: false },
    { progress: { state: "running" }, isDisconnected: true },
    { progress: { state: "done" }, isDisconnected: false },
  ]);
});

Deno.test("followSubmission() gives up if the submission belongs to somebody else", async () => {
  const read = () => Promise.reject(new ApiError("", 404));

  const following = followSubmission("s1", () => {}, { Source, read, sleep });
  FakeSource.last.fail(FakeSource.CLOSED);

  await assert.rejects(following, ApiError);
});

Deno.test("followSubmission() stops when it is aborted", async () => {
  const leaving = new AbortController();

  const following = followSubmission("s1", () => {}, { Source, signal: leaving.signal });
  leaving.abort();

  await assert.rejects(following);
  assert.equal(FakeSource.last.readyState, FakeSource.CLOSED);
});
