import type {
  AwaitedCallOptions,
  Moment,
  Monitor,
  NodeId,
  Observation,
  Violation,
} from "../types.ts";
import { assertCallbacks, assertDuration } from "./assert_options.ts";
import { formatMs } from "./format_ms.ts";
import { nameAwaitedNodes } from "./name_awaited_nodes.ts";
import type { SettleMonitor } from "./needs_settle.ts";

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
   * that no correct program may ignore: a follower, for example, may drop a command.
   */
  readonly isAsked?: (observation: Observation, moment: Moment) => boolean;
  /** The call that causes the expected event. Default: at any node, from the start of the wait. */
  readonly awaited?: AwaitedCallOptions;
}

/**
 * Progress: after all faults have ended and the network is fair, the expected event happens within
 * the deadline. No protocol can promise this any earlier (Fischer, Lynch and Paterson, JACM 1985),
 * so runs that never settle are not checked.
 */
export function eventually(options: EventuallyOptions): Monitor {
  assertCallbacks("eventually", options, ["isGood"]);
  assertDuration("eventually", "withinMs", options.withinMs);
  return new Eventually(options);
}

class Eventually implements SettleMonitor {
  readonly needsSettle = true;
  readonly cluster = new Set<NodeId>();
  /** The step at which the fair part of the run began; -1 before. */
  settledStep = -1;
  /** Virtual time at which the fair part of the run ends. */
  fairUntilMs = -1;
  waitingSinceMs = -1;
  waitingSinceStep = -1;
  /** The node at which the waiting began; "" if it began with the end of the faults. */
  askedNode: NodeId = "";
  /** Virtual time that passed until the expected event; -1 before it. */
  tookMs = -1;

  constructor(readonly options: EventuallyOptions) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "settle") this.settle(moment, observation.forMs);
    else if (observation.kind === "start") this.cluster.add(moment.node);
    if (this.settledStep < 0 || this.tookMs >= 0) return;
    const { isAsked, isGood, withinMs } = this.options;
    if (this.waitingSinceMs < 0 && (isAsked?.(observation, moment) ?? true)) {
      this.waitingSinceMs = moment.timeMs;
      this.waitingSinceStep = moment.step;
      this.askedNode = moment.node;
    }
    if (this.waitingSinceMs < 0) return;
    if (moment.timeMs - this.waitingSinceMs > withinMs) return this.reportMissingEvent();
    if (isGood(observation, moment)) this.tookMs = moment.timeMs - this.waitingSinceMs;
  }

  finish(): Violation | undefined {
    if (this.waitingSinceMs < 0 || this.tookMs >= 0) return;
    if (this.fairUntilMs - this.waitingSinceMs >= this.options.withinMs) {
      return this.reportMissingEvent();
    }
  }

  private settle(moment: Moment, forMs: number): void {
    this.fairUntilMs = moment.timeMs + forMs;
    if (this.settledStep >= 0) return;
    this.settledStep = moment.step;
  }

  private reportMissingEvent(): Violation {
    const { what, withinMs, withinWords, awaited } = this.options;
    const violation = {
      message:
        `There were no faults after step ${this.settledStep}, but in the next ${
          formatMs(withinMs)
        } ` +
        `(${withinWords}) it never happened that ${what}.`,
      steps: [this.settledStep],
      ...awaited && { awaited: { nodes: [], sinceStep: this.waitingSinceStep, ...awaited } },
    };
    return nameAwaitedNodes(violation, this.cluster, this.askedNode);
  }
}
