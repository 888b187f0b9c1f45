import { deepEqual } from "node:assert/strict";
import type { Append } from "./raft_message.ts";
import { UnansweredAppends } from "./unanswered_appends.ts";

/** Returns an AppendEntries with the first entries of the log. */
const append = (term: number, count: number): Append => ({
  kind: "append",
  term,
  previousIndex: 0,
  previousTerm: 0,
  entries: Array.from({ length: count }, () => ({ term, command: "x" })),
});

function endsOf(unanswered: UnansweredAppends, term: number): number[] {
  return unanswered.removeAccepted("n2", term).map(({ endIndex }) => endIndex);
}

Deno.test("UnansweredAppends lets each success refer to any message, until all have a reply", () => {
  const unanswered = new UnansweredAppends();
  unanswered.receive("n2", append(1, 1));
  unanswered.receive("n2", append(1, 3));
  unanswered.receive("n3", append(1, 5));

  deepEqual(endsOf(unanswered, 1), [1, 3]);
  deepEqual(endsOf(unanswered, 1), [1, 3]);
  deepEqual(endsOf(unanswered, 1), []);
});

Deno.test("UnansweredAppends counts a refusal for the oldest term, and does not guess its message", () => {
  const unanswered = new UnansweredAppends();
  unanswered.receive("n2", append(1, 4));
  unanswered.receive("n2", append(2, 3));
  unanswered.receive("n2", append(2, 1));
  unanswered.removeRefused("n2", 2);
  unanswered.removeRefused("n2", 2);

  deepEqual(endsOf(unanswered, 1), []);
  deepEqual(endsOf(unanswered, 2), [3, 1]);
  deepEqual(endsOf(unanswered, 2), []);
});

Deno.test("UnansweredAppends deletes a node's messages when it crashes", () => {
  const unanswered = new UnansweredAppends();
  unanswered.receive("n2", append(1, 1));
  unanswered.forgetFollower("n2");

  deepEqual(endsOf(unanswered, 1), []);
});
