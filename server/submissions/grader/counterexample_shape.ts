import { sha256 } from "@/lib/hash_files.ts";
import type { Action, Counterexample } from "@/engine/types.ts";

/**
 * Returns the shape of a counterexample, so that counterexamples of the same bug can be grouped:
 * the sequence of action kinds, with nodes renamed by first appearance. Ignores times, seeds and
 * payloads. This is a heuristic: different bugs can have the same shape.
 */
export function describeCounterexampleShape(
  { schedule }: Pick<Counterexample, "schedule">,
): string {
  const names = new Map<string, string>();
  const shortNameOf = (node: string) => {
    const shortName = names.get(node) ?? `#${names.size + 1}`;
    names.set(node, shortName);
    return shortName;
  };
  return schedule.map((action) => describeAction(action, shortNameOf)).join(", ");
}

function describeAction(action: Action, nameOf: (node: string) => string): string {
  const crashSuffix = "torn" in action && action.torn !== undefined ? " torn" : "";
  switch (action.kind) {
    case "deliver":
    case "drop":
    case "duplicate":
      return `${action.kind} ${nameOf(action.message.from)}>${
        nameOf(action.message.to)
      }${crashSuffix}`;
    case "fire":
      return `fire ${nameOf(action.node)} ${action.timer}${crashSuffix}`;
    case "cut":
    case "heal":
      return `${action.kind} ${action.from.map(nameOf).join("+")}>${
        action.to.map(nameOf).join("+")
      }`;
    case "settle":
      return "settle";
    default:
      return `${action.kind} ${nameOf(action.node)}${crashSuffix}`;
  }
}

/**
 * Returns a short hash of a counterexample's shape, or "" if a check failed without a
 * counterexample.
 */
export async function hashCounterexampleShape(
  counterexample: Pick<Counterexample, "schedule"> | null,
): Promise<string> {
  if (counterexample === null) return "";
  return (await sha256(describeCounterexampleShape(counterexample))).slice(0, 16);
}
