import type { Moment, Monitor, Observation, Violation } from "@/engine/mod.ts";
import { type ElectionProperty, readMessage } from "./cluster.ts";

/**
 * Checks that election timeouts are random, in runs of a node whose only peer never answers, so it
 * starts one election after another. The times between these elections must not always be the same,
 * or repeat in a short cycle. Even a program that chooses between only two timeouts fails by chance
 * in fewer than one of a thousand runs.
 */
export const RANDOM_TIMEOUTS: ElectionProperty = {
  name: "fresh-timeouts",
  promise:
    "Each election timeout is a new random number. Otherwise, nodes that collide once collide forever.",
  watch: () => new RandomTimeouts(),
};

/** Minimum number of timeouts that must repeat earlier ones before the monitor reports a cycle. */
const REPEATED_TIMEOUTS_MIN = 12;
/** Maximum length of a cycle of repeating timeouts. */
const CYCLE_LENGTH_MAX = 4;
/** Number of elections that the violation's message covers. */
const ELECTIONS_SHOWN = 10;

class RandomTimeouts implements Monitor {
  readonly elections: { readonly term: number; readonly ms: number; readonly step: number }[] = [];

  observe({ step, timeMs }: Moment, observation: Observation): undefined {
    if (observation.kind !== "send") return;
    const message = readMessage(observation.message);
    if (message?.kind !== "vote request" || this.elections.at(-1)?.term === message.term) return;
    this.elections.push({ term: message.term, ms: timeMs, step });
  }

  finish(): Violation | undefined {
    const { elections } = this;
    const gapsMs = elections.slice(1).map(({ ms }, index) => ms - elections[index].ms);
    const cycle = findCycle(gapsMs);
    if (cycle === undefined) return;
    const { step: firstStep } = elections[0];
    const { step: lastStep } = elections[ELECTIONS_SHOWN - 1];
    const timesText = cycle.length === 1
      ? `It waited ${cycle[0]} ms before each of them`
      : `The times between them repeat: ${cycle.join(", ")} ms`;
    return {
      message:
        `n1 started ${elections.length} elections, the first ${ELECTIONS_SHOWN} from step ${firstStep} to step ` +
        `${lastStep}. ${timesText}.`,
      steps: [firstStep, lastStep],
      nodes: ["n1"],
    };
  }

  hasJudged(): boolean {
    return this.elections.length > REPEATED_TIMEOUTS_MIN + 1;
  }
}

/** Returns the shortest cycle of times that repeats throughout; undefined if there is none. */
function findCycle(gapsMs: readonly number[]): readonly number[] | undefined {
  for (
    let length = 1;
    length <= CYCLE_LENGTH_MAX && gapsMs.length - length >= REPEATED_TIMEOUTS_MIN;
    length++
  ) {
    const repeats = gapsMs.slice(length);
    if (repeats.every((ms, place) => Math.abs(ms - gapsMs[place]) <= 1)) {
      return gapsMs.slice(0, length);
    }
  }
}
