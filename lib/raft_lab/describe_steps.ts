import type { SceneAction } from "../scene/simulation.ts";

/** Formats a number of steps: "1 step". */
export function formatStepCount(count: number): string {
  return count === 1 ? "1 step" : `${count} steps`;
}

const VERBS = {
  crash: "crash",
  restart: "start",
  pause: "freeze",
  resume: "resume",
  fire: "time out",
  command: "write to",
  cut: "cut",
  heal: "mend",
} as const;

/** Describes an action of the lab: "time out n2". */
export function describeLabAction(action: SceneAction): string {
  if (action.kind === "rate") return `set the clock of n${action.node + 1} to ${action.rate}×`;
  if (!Object.hasOwn(VERBS, action.kind)) return action.kind;
  const verb = VERBS[action.kind as keyof typeof VERBS];
  return "node" in action
    ? `${verb} n${action.node + 1}`
    : "from" in action
    ? `${verb} n${action.from + 1}–n${action.to + 1}`
    : verb;
}
