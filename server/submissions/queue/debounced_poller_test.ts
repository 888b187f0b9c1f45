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

Deno.test("DebouncedPoller polls once more for all changes during a poll, and never twice at once", async () => {
  const endPolls: (() => void)[] = [];
  const poll = () => new Promise<void>((resolve) => endPolls.push(resolve));
  const poller = new DebouncedPoller({ poll, hasSubscribers: () => true, ...POLL_ONLY });
  poller.start();
  await afterTimers();

  for (let change = 0; change < 3; change++) poller.reportChange();
  // The poll interval elapses several times during the first poll.
  for (let turn = 0; turn < 3; turn++) await afterTimers();
  const pollCounts = [endPolls.length];
  for (const index of [0, 1]) {
    endPolls[index]?.();
    await afterTimers();
    pollCounts.push(endPolls.length);
  }
  poller.close();

  assert.deepEqual(pollCounts, [1, 2, 2]);
});

Deno.test("DebouncedPoller continues after a failed poll", async () => {
  const errors: unknown[] = [];
  let polls = 0;
  const poller = new DebouncedPoller({
    poll: async () => {
      if (++polls === 1) throw await Promise.resolve("no database");
    },
    hasSubscribers: () => polls < 2,
    onError: (error) => errors.push(error),
    pollMs: 0,
    debounceMs: 0,
  });

  poller.start();
  for (let turn = 0; turn < 3; turn++) await afterTimers();
  poller.close();

  assert.deepEqual([polls, errors], [2, ["no database"]]);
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
