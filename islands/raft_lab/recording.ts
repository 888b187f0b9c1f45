import type { Context, Node } from "@/engine/types.ts";
import type { Exports, Guest } from "@/engine/world/guest.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import type { LanguageName } from "@/languages/languages.ts";
import type { HandlerCall } from "@/lib/raft_lab/record_cluster.ts";
import type { SimulationSetup, TimedAction } from "@/lib/scene/simulation.ts";
import type { RunClient } from "../run/run_client.ts";

/** Duration of the run that is recorded in advance, in virtual time. */
const RECORDED_AHEAD_MS = 2_000;

export interface RecordingOptions {
  /** Runs the program in a worker, or on the server. */
  readonly client: Pick<RunClient, "cluster">;
  readonly source: string;
  /** Default: TypeScript. */
  readonly language?: LanguageName;
  /** Setup of the simulation, except for the program. */
  readonly setup: SimulationSetup;
  /** Time at which the run stops. Default: never. */
  readonly endMs?: number;
}

/**
 * A run of the learner's program. The program runs in a worker, which records the effects of all
 * handlers. The page repeats these effects, and never runs the program itself.
 */
export class Recording {
  /** The setup of a simulation that repeats the recording. */
  readonly setup: Pick<SimulationSetup, "spawn" | "guest" | "knownUntilMs">;
  /** Reason why the latest attempt to record failed, or "". */
  failure = "";
  recordedUntilMs = 0;
  #calls: readonly HandlerCall[] = [];

  constructor(readonly options: RecordingOptions) {
    this.setup = {
      spawn: (context, program) => new RecordedNode(context, program as unknown as RecordedCalls),
      guest: () => this.#createGuest(),
      knownUntilMs: () => this.recordedUntilMs,
    };
  }

  /** Records the run with these actions of the reader, from the start until after `nowMs`. */
  async record(actions: readonly TimedAction[], nowMs: number): Promise<void> {
    const { client, source, setup: { nodes, seed, opening = [] }, endMs = Infinity } = this.options;
    const untilMs = Math.min(Math.floor(nowMs) + RECORDED_AHEAD_MS, endMs);
    const runOptions = { servers: nodes.length, seed, actions: [...opening, ...actions], untilMs };
    const ending = await client.cluster(source, runOptions);
    if (ending.kind === "cluster") {
      this.#calls = ending.calls;
      this.recordedUntilMs = untilMs;
      this.failure = "";
    } else if (ending.kind !== "stopped") this.failure = ending.reason;
  }

  /**
   * Stops the simulation at this time until more is recorded, since a new action changes what
   * follows.
   */
  stopAt(timeMs: number): void {
    this.recordedUntilMs = Math.min(this.recordedUntilMs, Math.floor(timeMs));
  }

  /** Returns whether the recording ends so soon after this time that more must be recorded now. */
  mustExtendAt(timeMs: number): boolean {
    const neededMs = Math.min(timeMs + RECORDED_AHEAD_MS / 2, this.options.endMs ?? Infinity);
    return this.failure === "" && this.recordedUntilMs < neededMs;
  }

  #createGuest(): Guest {
    let callIndex = 0;
    const recordedCalls: RecordedCalls = { next: () => this.#calls[callIndex++] };
    return {
      ...trustedGuest(() => recordedCalls as unknown as Exports, this.options.source),
      explain: (thrown) => (thrown as Error).message,
    };
  }
}

/**
 * The recorded calls of handlers. Each `next()` returns the following one. All nodes share this
 * object, since the calls are in the order of the run.
 */
interface RecordedCalls {
  readonly next: () => HandlerCall;
}

/**
 * A node that repeats what the program did. Its fields are the program's state, which the figure
 * shows.
 */
class RecordedNode implements Node {
  constructor(readonly context: Context, readonly recordedCalls: RecordedCalls) {}

  onStart = () => this.repeat();
  onMessage = () => this.repeat();
  onTimer = () => this.repeat();
  onCommand = () => this.repeat();

  private repeat(): void {
    const { effects, state, threw } = this.recordedCalls.next();
    Object.assign(this, state);
    for (const effect of effects) {
      if (effect.kind === "send") this.context.send(effect.to, effect.message);
      else if (effect.kind === "setTimer") this.context.setTimer(effect.name, effect.delayMs);
      else if (effect.kind === "clearTimer") this.context.clearTimer(effect.name);
      else if (effect.kind === "apply") this.context.apply(effect.index, effect.command);
    }
    if (threw !== undefined) throw new Error(threw);
  }
}
