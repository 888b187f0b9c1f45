import type { Simulation } from "@/lib/scene/simulation.ts";
import type { Program } from "./program.ts";

/**
 * Lets a simulation, which cannot wait, use a program that answers later. When a result is missing,
 * the simulation's time stands still. When it has arrived, the run is replayed with it.
 */
export class ProgramPlayback {
  simulation: Simulation | undefined;
  #heldAtMs: number | undefined;
  #isReplaying = false;

  constructor(private readonly program: Pick<Program, "isWaiting">) {}

  /** For the simulation's setup. */
  readonly knownUntilMs = (): number => {
    if (this.#isReplaying || !this.program.isWaiting) return Infinity;
    this.#heldAtMs ??= this.simulation?.nowMs;
    return this.#heldAtMs ?? Infinity;
  };

  /** Must be called when results have arrived. */
  replay(): void {
    const simulation = this.simulation!;
    const { actions, nowMs, reachedMs } = simulation;
    this.#isReplaying = true;
    simulation.load(actions, nowMs);
    simulation.reachedMs = reachedMs;
    this.#isReplaying = false;
    this.#heldAtMs = undefined;
  }
}
