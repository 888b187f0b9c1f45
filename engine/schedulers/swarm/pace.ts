import type { Random } from "../../world/random.ts";
import { drawByMagnitude } from "./fault_mix.ts";
import type { SwarmRunSpec } from "./swarm_run_spec.ts";

/** Number of commands from which they follow each other closely, so that the run stays short. */
export const MANY_COMMANDS_MIN = 16;

/** When the commands of a run arrive, and when its outages may begin. */
export interface Pace {
  readonly firstCommandMs: number;
  readonly firstOutageMs: number;
  readonly gapMsMax: number;
  /** Probabilities that the next command comes at once. */
  readonly afterAnswer: number;
  readonly afterUnusualStep: number;
  /**
   * The long outage begins `longOutageSteps` after this command, counted from the last one. If it is
   * 0, the steps count from the start of the run.
   */
  readonly longOutageCommand: number;
  readonly longOutageSteps: number;
  /** True if the remaining commands are spread over the long outage. */
  readonly isSteady: boolean;
  /** Time from the last command to the end of the faults. */
  readonly tailMs: number;
}

export function drawPace(random: Random, spec: SwarmRunSpec, warmUpMs: number): Pace {
  const { commandCount } = spec;
  const hasPair = spec.messageFaults !== undefined;
  const hasManyCommands = commandCount >= MANY_COMMANDS_MIN;
  const firstCommandMs = random.chance(0.85) ? warmUpMs : random.between(0, warmUpMs);
  const hasLongOutage = !hasManyCommands && spec.longOutageMs > 0;
  const isOutageEarly = hasPair || hasManyCommands && random.chance(0.6);
  const isOutageFirst = commandCount === 0 || (hasPair || hasLongOutage) && random.chance(0.2);
  const firstOutageCommand = isOutageEarly ? Math.max(1, commandCount - 4) : 1;
  return {
    firstCommandMs,
    firstOutageMs: random.chance(0.5) ? firstCommandMs : 0,
    gapMsMax: drawByMagnitude(random, 4, hasManyCommands ? 64 : 1_024),
    afterAnswer: random.pick([0, 0.3, 0.9]),
    afterUnusualStep: random.pick([0, 0, 0.3]),
    longOutageCommand: isOutageFirst ? 0 : random.between(firstOutageCommand, commandCount),
    longOutageSteps: drawByMagnitude(random, 1, commandCount === 0 ? 100 : 24),
    isSteady: hasPair || hasLongOutage && random.chance(0.5),
    tailMs: drawByMagnitude(random, commandCount === 0 ? 400 : 50, 3_200),
  };
}
