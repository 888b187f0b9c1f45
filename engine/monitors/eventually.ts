import type {
  AwaitedCallOptions,
  Moment,
  Monitor,
  NodeId,
  Observation,
  Progress,
  Violation,
} from "../types.ts";
import { CalmPeriod } from "../world/calm_period.ts";
import { assertCallbacks, assertDuration } from "./assert_options.ts";
import { formatMs } from "./format_ms.ts";
import { nameAwaitedNodes } from "./name_awaited_nodes.ts";

export interface EventuallyOptions {
  /** The expected event, as the end of a sentence: "a command is applied". */
  readonly what: string;
  /** Deadline in virtual time. Use a multiple of the longest timeout. */
  readonly withinMs: number;
  /** The deadline in words: "20 election timeouts". */
  readonly withinWords: string;
  /** Returns true for the expected event. */
  readonly isGood: (observation: Observation, moment: Moment) => boolean;
  /**
   * Returns true for the event from which `withinMs` counts, once all faults have ended. Default:
   * it counts from the end of the faults. Shrinking removes whatever it can, so choose an event
   * that no correct program may ignore: a follower, for example, may drop a command. If this selects
   * commands, the event must happen again after each later one.
   */
  readonly isAsked?: (observation: Observation, moment: Moment) => boolean;
  /** The call that causes the expected event. Default: at any node, from the start of the wait. */
  readonly awaited?: AwaitedCallOptions;
}

/**
 * Progress: after all faults have ended and the network is fair, the expected event happens within
 * the deadline. No protocol can promise this any earlier (Fischer, Lynch and Paterson, JACM 1985).
 */
export function eventually(options: EventuallyOptions): Monitor {
  assertCallbacks("eventually", options, ["isGood"]);
  assertDuration("eventually", "withinMs", options.withinMs);
  return new Eventually(options);
}

class Eventually implements Monitor {
  readonly cluster = new Set<NodeId>();
  calm = CalmPeriod.NONE;
  waitingSinceMs = -1;
  waitingSinceStep = -1;
  /** The node at which the waiting began; "" if it began with the end of the faults. */
  askedNode: NodeId = "";
  hasHappened = false;
  hasEverHappened = false;

  constructor(readonly options: EventuallyOptions) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "start") this.cluster.add(moment.node);
    const { isAsked, isGood, withinMs } = this.options;
    if (this.hasHappened) {
      if (observation.kind !== "command" || !isAsked?.(observation, moment)) return;
      [this.hasHappened, this.waitingSinceMs] = [false, -1];
    }
    if (moment.calm.startStep !== this.calm.startStep) {
      const violation = this.finish();
      if (violation !== undefined) return violation;
      this.waitingSinceMs = -1;
    }
    this.calm = moment.calm;
    if (moment.timeMs > this.calm.endMs) return;
    if (this.waitingSinceMs < 0 && (isAsked?.(observation, moment) ?? true)) {
      this.waitingSinceMs = moment.timeMs;
      this.waitingSinceStep = moment.step;
      this.askedNode = moment.node;
    }
    if (this.waitingSinceMs < 0) return;
    if (moment.timeMs - this.waitingSinceMs > withinMs) return this.reportMissingEvent();
    this.hasHappened = isGood(observation, moment);
    this.hasEverHappened ||= this.hasHappened;
  }

  finish(): Violation | undefined {
    if (this.waitingSinceMs < 0 || this.hasHappened) return;
    if (this.calm.countMs(this.waitingSinceMs) >= this.options.withinMs) {
      return this.reportMissingEvent();
    }
  }

  hasJudged(): boolean {
    return this.hasEverHappened;
  }

  describeProgress(): Progress {
    const { withinMs, isAsked } = this.options;
    return { recoveryMs: withinMs, commandMs: isAsked && withinMs };
  }

  private reportMissingEvent(): Violation {
    const { what, withinMs, withinWords, awaited } = this.options;
    const violation = {
      message:
        `There were no faults after step ${this.calm.startStep}, but in the next ${
          formatMs(withinMs)
        } ` +
        `(${withinWords}) it never happened that ${what}.`,
      steps: [this.calm.startStep],
      ...awaited && { awaited: { nodes: [], sinceStep: this.waitingSinceStep, ...awaited } },
    };
    return nameAwaitedNodes(violation, this.cluster, this.askedNode);
  }
}
