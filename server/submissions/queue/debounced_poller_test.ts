import assert from "node:assert/strict";
import { DebouncedPoller } from "./debounced_poller.ts";

const POLL_ONLY = {
  onError: (error: unknown) => assert.fail(String(error)),
  pollMs: 3_600_000,
  debounceMs: 0,
};

/** Resolves after all timers that were set earlier without a delay. */
function afterTimers(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve));
}

/** Returns a poll function whose calls the test completes. */
function createSlowPoll() {
  const endPolls: (() => void)[] = [];
  let onPoll = () => {};
  const poll = () =>
    new Promise<void>((resolve) => {
      endPolls.push(resolve);
      onPoll();
    });
  /** Resolves when the poll with this number has started. */
  const waitForPoll = async (count: number) => {
    while (endPolls.length < count) await new Promise<void>((resolve) => onPoll = resolve);
  };
  return { endPolls, poll, waitForPoll };
}

Deno.test("DebouncedPoller polls once more for all changes during a poll, and never twice at once", async () => {
  const { endPolls, poll, waitForPoll } = createSlowPoll();
  const poller = new DebouncedPoller({ poll, hasSubscribers: () => true, ...POLL_ONLY });
  poller.start();
  await waitForPoll(1);

  for (let change = 0; change < 3; change++) poller.reportChange();
  // The poll interval elapses several times during the first poll.
  for (let turn = 0; turn < 3; turn++) await afterTimers();
  assert.equal(endPolls.length, 1);
  endPolls[0]();
  await waitForPoll(2);
  endPolls[1]();
  poller.close();

  assert.equal(endPolls.length, 2);
});

Deno.test("DebouncedPoller continues after a failed poll", async () => {
  const { promise, resolve } = Promise.withResolvers<void>();
  const errors: unknown[] = [];
  let polls = 0;
  const poller = new DebouncedPoller({
    poll: async () => {
      if (++polls === 1) throw await Promise.resolve("no database");
      resolve();
    },
    hasSubscribers: () => polls < 2,
    onError: (error) => errors.push(error),
    pollMs: 1,
    debounceMs: 1,
  });

  poller.start();
  await promise;
  poller.close();

  assert.deepEqual(errors, ["no database"]);
});

Deno.test("DebouncedPoller does not poll without subscribers, nor after it is closed", async () => {
  let polls = 0;
  const count = () => Promise.resolve(void polls++);
  const idle = new DebouncedPoller({ poll: count, hasSubscribers: () => false, ...POLL_ONLY });
  const closed = new DebouncedPoller({ poll: count, hasSubscribers: () => true, ...POLL_ONLY });

  idle.reportChange();
  closed.start();
  closed.close();
  closed.start();
  closed.reportChange();
  await afterTimers();

  assert.deepEqual([polls, closed.isClosed], [0, true]);
});
