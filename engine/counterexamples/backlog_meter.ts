import type { Moment, Monitor, Observation } from "../types.ts";

/** Measures how many commands wait for their answers at the same time. It never fails. */
export class BacklogMeter implements Monitor {
  peak = 0;
  readonly #openIds = new Set<string>();

  observe(_: Moment, observation: Observation): undefined {
    if (observation.kind === "reply") this.#openIds.delete(observation.id);
    if (observation.kind !== "command") return;
    this.#openIds.add(observation.command.id);
    this.peak = Math.max(this.peak, this.#openIds.size);
  }
}
