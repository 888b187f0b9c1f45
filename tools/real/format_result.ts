/** The text with which a run ends. */
import { UNEXPLAINED_TEXT } from "@/explanations/results/lay_out_operations.ts";
import { formatCount } from "@/lib/format_count.ts";
import { type HistoryVerdict, OPERATIONS_PER_KEY_MAX, type Proof } from "./check_history.ts";
import { ANSWER_MS_MAX, type Call } from "./client.ts";
import type { Kill, Outage } from "./cluster.ts";
import { findLossyOutage, hasReadFromFiles } from "./outages.ts";
import { SAVE_ADVICE } from "./protocol.ts";
import { CURL } from "./serve_http.ts";

const PROOF_LINES_MAX = 15;
const CATCH_UP_ADVICE = "A restarted store is empty until it has applied the log again.";

/** Says how many operations the clients made, and how long the kills held them up. */
export function formatSummary(history: readonly Call[], kills: readonly Kill[]): string {
  const count = (test: (call: Call) => unknown) => formatCount(history.filter(test).length);
  const lines = [
    `Operations answered: ${count(({ answer }) => answer)}, ` +
    `including ${count(({ answer, client }) => answer && client === CURL)} from curl`,
  ];
  if (history.some(({ hasTimedOut }) => hasTimedOut)) {
    const limit = `${ANSWER_MS_MAX / 1000} seconds`;
    lines.push(`Not answered within ${limit}: ${count(({ hasTimedOut }) => hasTimedOut)}`);
  }
  if (kills.length > 0) {
    const times = kills.map(({ failoverMs }) =>
      failoverMs === undefined ? "none followed" : `${Math.round(failoverMs)} ms`
    );
    lines.push(`From each kill to the next write: ${times.join(", ")}`);
  }
  return lines.join("\n");
}

export function formatHistoryVerdict(verdict: HistoryVerdict): string {
  switch (verdict.kind) {
    case "linearizable":
      return "Linearizable: a single copy of the store could have given all these answers.";
    case "unanswered":
      return `Nothing to check: no ${verdict.missing} was answered. If the run was long enough ` +
        "for one,\nthe public checks of raft-kv can tell you why.";
    case "undecided":
      return `Undecided: the checker gave up on the key ${formatKey(verdict.key)}. This is ` +
        "neither a pass nor a\nfailure. Run again with fewer operations on that key: at most " +
        `${
          formatCount(OPERATIONS_PER_KEY_MAX)
        }, and only\na few of them at once or without an answer.`;
    case "not linearizable":
      return formatProof(verdict);
  }
}

/** Says what a linearizable history shows about the nodes' files. */
export function formatDurability(history: readonly Call[], outages: readonly Outage[]): string {
  if (hasReadFromFiles(history, outages)) {
    return "Confirmed writes were still there after all nodes had been down at once.";
  }
  return "This run does not show that your data is on disk: " +
    (outages.length === 0
      ? "the nodes were never all down\nat once. In a terminal, press a and then r."
      : "no client read an earlier write\nafter all nodes had been down.");
}

/** Says where to look for the cause of a history that is not linearizable. */
export function formatAdvice(
  proof: Proof,
  history: readonly Call[],
  { outages, hasOwnRaft }: { outages: readonly Outage[]; hasOwnRaft: boolean },
): string[] {
  const outage = findLossyOutage(proof, history, outages);
  const loss = outage === undefined ? [] : [
    `All nodes were down at ${formatSeconds(outage.atMs, 3)}, and after their restart a ` +
    `confirmed write was missing.\n${hasOwnRaft ? SAVE_ADVICE : CATCH_UP_ADVICE}`,
  ];
  const question = "Is it your store or your Raft? To find out, run again with --raft ours.";
  return hasOwnRaft ? [...loss, question] : loss;
}

function formatProof({ calls, culprit }: Proof): string {
  const others = calls.filter((call) => call !== culprit).slice(1 - PROOF_LINES_MAX);
  const shown = calls.filter((call) => call === culprit || others.includes(call));
  const rows = shown.map((call) => [
    formatSeconds(call.calledMs, 3),
    call.answer === undefined ? "never" : formatSeconds(call.answer.atMs, 3),
    describeCall(call) + (call === culprit ? `  <- ${UNEXPLAINED_TEXT}` : ""),
  ]);
  const hiddenCount = calls.length - shown.length;
  if (hiddenCount > 0) rows.unshift(["", "", `(${formatCount(hiddenCount)} earlier operations)`]);
  return [
    "Not linearizable: a single copy of the store could not have given these answers.\n",
    ...[["sent", "answered", "operation"], ...rows].map(([sent, answered, text]) =>
      `${sent.padStart(10)} ${answered.padStart(10)}  ${text}`
    ),
    "\nA key starts at 0, and each operation must take effect once, between its two",
    `times. No other operation on ${formatKey(culprit.input.key)} can explain the marked answer.`,
  ].join("\n");
}

/** Describes an operation: `client 2 added 1 to likes (n1, sent 2 times)`. */
export function describeCall({ client, input, output, answer, attemptCount }: Call): string {
  const key = formatKey(input.key);
  const action = input.op === "put"
    ? `set ${key} to ${input.value}`
    : input.op === "add"
    ? `added ${input.amount} to ${key}`
    : answer !== undefined && output === undefined
    ? `read ${key}, and got an answer without a number`
    : `read ${key}${output === undefined ? "" : ` as ${output}`}`;
  const attempts = attemptCount > 1 ? `, sent ${attemptCount} times` : "";
  return `${client} ${action} (${answer?.from ?? "no answer"}${attempts})`;
}

export function formatSeconds(ms: number, digits = 1): string {
  return `${(ms / 1000).toFixed(digits)} s`;
}

function formatKey(key: string): string {
  return /^[a-z][\w-]*$/i.test(key) ? key : JSON.stringify(key);
}
