import assert from "node:assert/strict";
import { checkHistory } from "./check_history.ts";
import type { Call } from "./client.ts";
import { formatAdvice, formatDurability } from "./format_result.ts";

const outages = [{ atMs: 10, isReadBack: true }];

/** Returns an addition of 1, or a read if there is an output. Its times are also its logical ones. */
function call(calledMs: number, answeredMs: number, output?: number): Call {
  const id = `c${calledMs}`;
  return {
    id,
    client: "Ana",
    input: output === undefined
      ? { id, op: "add", key: "x", amount: 1 }
      : { id, op: "get", key: "x" },
    output,
    calledAt: calledMs,
    calledMs,
    returnedAt: answeredMs,
    answer: { from: "n1", atMs: answeredMs },
    attemptCount: 1,
  };
}

function advise(...history: Call[]): string {
  const verdict = checkHistory(history);
  assert.ok(verdict.kind === "not linearizable");
  return formatAdvice(verdict, history, { outages, hasOwnRaft: true }).join("\n");
}

Deno.test("a run claims that data survives only if a value can only have come from a file", () => {
  const kept = [call(1, 2), call(11, 12, 1)];
  assert.match(formatDurability(kept, outages), /^Confirmed writes were still there/);
  assert.match(formatDurability(kept, []), /does not show .* never all down/);

  const readEarlier = [call(1, 2), call(3, 4, 1)];
  const retriedLater = [call(1, 11), call(12, 13, 1)];
  const neverWritten = [call(11, 12, 0)];
  for (const history of [readEarlier, retriedLater, neverWritten]) {
    assert.match(formatDurability(history, outages), /does not show .* no client read/);
  }
});

Deno.test("the advice blames an outage only if losing writes in it explains the answers", () => {
  assert.match(
    advise(call(1, 2), call(3, 4, 1), call(11, 12, 0)),
    /^All nodes were down at 0.010 s, .* missing.\nA Raft must save/,
  );

  const addedTwice = [call(1, 2), call(11, 12, 2)];
  const staleEarlier = [call(1, 2), call(3, 4, 0)];
  const lostLater = [call(11, 12), call(13, 14, 0)];
  for (const history of [addedTwice, staleEarlier, lostLater]) {
    assert.match(advise(...history), /^Is it your store or your Raft/);
  }
});
