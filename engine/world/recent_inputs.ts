/** Says what the nodes were busy with when a run reached a limit. */
import { splitMessage } from "../counterexamples/message_type.ts";
import { joinNames } from "../counterexamples/name_node.ts";
import type { NodeId } from "../types.ts";
import type { PendingEvent } from "./pending_event.ts";

/** Number of a run's last messages and timers that show what repeats. */
export const RECENT_COUNT = 200;
/** A kind of input with a smaller share of them is taken for normal traffic. */
const BUSY_SHARE_MIN = 0.1;
/** Maximum number of kinds that a sentence names, and maximum length of each name. */
const KINDS_MAX = 3;
const NAME_CHARS_MAX = 40;

/** Names a message by its type, and a timer by its name without numbers. */
export function nameInput({ kind, name, payload }: PendingEvent): string {
  const text = kind === "timer" ? name.replace(/\d+/g, "…") : splitMessage(payload).type;
  if (text === undefined) return "messages";
  return `the ${kind} ${JSON.stringify(text.slice(0, NAME_CHARS_MAX))}`;
}

/** Groups inputs by `nameInput`, and returns the large groups, the largest first. */
export function groupBusyInputs(inputs: readonly PendingEvent[]): PendingEvent[][] {
  return [...Map.groupBy(inputs, nameInput).values()]
    .sort((one, other) => other.length - one.length)
    .filter(({ length }, rank) => rank === 0 || length >= BUSY_SHARE_MIN * inputs.length);
}

/** Returns a sentence that counts the inputs, with a space before it. Empty if there are none. */
export function describeInputs(inputs: readonly PendingEvent[], nodes: readonly NodeId[]): string {
  const clauses = groupBusyInputs(inputs).slice(0, KINDS_MAX).map((group) => {
    const list = (end: "node" | "from"): string =>
      joinNames(nodes.filter((_, index) => group.some((input) => input[end] === index)));
    const place = group[0].kind === "timer" ? "at" : `from ${list("from")} to`;
    return `${nameInput(group[0])} ${place} ${list("node")} (${group.length} times)`;
  });
  return clauses.length === 0 ? "" : ` In the end, they kept handling ${joinNames(clauses)}.`;
}
