import type { ClientContext } from "../schedulers/plan_swarm.ts";
import type { ClientCommand, Clients, Observation } from "../types.ts";
import { REPORT_LABEL } from "./watch_run.ts";

/** A command of a swarm's run, before it is drawn. */
export interface Turn {
  /** Position in the run, from 0. */
  readonly index: number;
  /** True if the watched program is to make its mistake at this command. */
  readonly isUnlucky: boolean;
}

/**
 * Creates clients that decide when the watched program makes its mistake: never, once, or from some
 * command on. It often comes last, since the learner's monitor sees nothing after its first report.
 * A mistake that belongs to a command also survives when shrinking removes the others.
 */
export function createUnluckyClients(
  { random, commandCount }: Pick<ClientContext<unknown>, "random" | "commandCount">,
  drawCommand: (turn: Turn) => ClientCommand,
): Required<Pick<Clients, "next" | "observe">> {
  const last = commandCount - 1;
  const [any, late] = [random.between(0, last), random.between(Math.max(0, last - 4), last)];
  const firstUnlucky = random.pick([Infinity, 0, any, any, late, late, last]);
  const laterShare = random.pick([0, 0.3, 1]);
  let count = 0;
  let hasReport = false;
  return {
    next() {
      if (hasReport || count > last) return undefined;
      const index = count++;
      const isUnlucky = index === firstUnlucky || index > firstUnlucky && random.chance(laterShare);
      return drawCommand({ index, isUnlucky });
    },
    observe(_, observation: Observation) {
      hasReport ||= observation.kind === "note" && observation.label === REPORT_LABEL;
    },
  };
}
