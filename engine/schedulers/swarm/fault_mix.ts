import type { DeclaredWorld, Fault } from "../../declared_world.ts";
import type { Random } from "../../world/random.ts";

/**
 * The faults of one run of the swarm. A run with few kinds of faults gets further than one with all
 * of them, so each run leaves some out (Groce et al., "Swarm testing", ISSTA 2012).
 */
export interface FaultMix {
  readonly faults: ReadonlySet<Fault>;
  /** Shares of messages that are lost, duplicated or slow. */
  readonly loss: number;
  readonly duplication: number;
  readonly slow: number;
  readonly slowMsMax: number;
  /**
   * Share of the streams that are slow or lost for a while. A stream is all messages of one shape
   * on one link.
   */
  readonly badStreams: number;
  /** Share of the broadcasts that reach a bare majority; the rest reach fewer. 0: no limit. */
  readonly quorums: number;
  /** Share of messages that a cut link or a crashed node gets later, instead of losing them. */
  readonly held: number;
  /** Probability of an outage or a clock jump when a node does something for the first time. */
  readonly outageChance: number;
  readonly outagesMax: number;
  readonly outageMsMax: number;
  /** Index of a node that gets most outages, one soon after the other. */
  readonly victim: number | undefined;
}

/** Share of the runs that have all faults of their world. */
const ALL_FAULTS_SHARE = 0.15;

/** Share of the runs with loss or delay in which broadcasts reach only drawn quorums. */
const QUORUMS_SHARE = 0.3;

/** Maximum duration of the outages that every run may have. */
export const SHORT_OUTAGE_MS_MAX = 2_500;

export function drawFaultMix(world: DeclaredWorld, nodeCount: number, random: Random): FaultMix {
  const hasAll = random.chance(ALL_FAULTS_SHARE);
  const faults = new Set(world.faults.filter(() => hasAll || random.chance(0.5)));
  const drawShare = (fault: Fault, percentMax: number): number =>
    faults.has(fault) ? drawByMagnitude(random, 2, percentMax) / 100 : 0;
  const mayWithhold = faults.has("loss") || faults.has("delay");
  const hasQuorums = mayWithhold && nodeCount > 2 && random.chance(QUORUMS_SHARE);
  const hasBadStreams = mayWithhold && random.chance(0.6);
  return {
    faults,
    loss: drawShare("loss", hasBadStreams ? 15 : 50),
    duplication: drawShare("duplication", 40),
    slow: drawShare("delay", 60),
    slowMsMax: drawByMagnitude(random, 20, SHORT_OUTAGE_MS_MAX),
    badStreams: hasBadStreams ? random.between(10, 50) / 100 : 0,
    quorums: hasQuorums ? random.pick([0.5, 0.8, 1]) : 0,
    held: world.faults.includes("delay") ? random.pick([0, 0.3, 1]) : 0,
    outageChance: drawByMagnitude(random, 5, 50) / 100,
    outagesMax: drawByMagnitude(random, 1, 16),
    outageMsMax: drawByMagnitude(random, 100, SHORT_OUTAGE_MS_MAX),
    victim: random.chance(0.35) ? random.between(0, nodeCount - 1) : undefined,
  };
}

/**
 * Draws a whole number from `min` to `max`, so that 10 to 20 is about as likely as 100 to 200. Uses
 * no logarithms, whose last digits differ between platforms.
 */
export function drawByMagnitude(random: Random, min: number, max: number): number {
  const lowerBounds = [min];
  for (let bound = Math.max(1, 2 * min); bound < max; bound *= 2) lowerBounds.push(bound);
  const index = random.between(0, lowerBounds.length - 1);
  return random.between(lowerBounds[index], (lowerBounds[index + 1] ?? max + 1) - 1);
}
