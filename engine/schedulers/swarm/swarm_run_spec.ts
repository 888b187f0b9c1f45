import type { Fault } from "../../declared_world.ts";
import type { MessageFault } from "./message_faults.ts";
import type { ProgramConstants } from "./program_constants.ts";

/** Everything that determines a run of the swarm, apart from the program. */
export interface SwarmRunSpec {
  readonly seed: number;
  readonly commandCount: number;
  /** Duration of the run's long outage; 0 if it has none. */
  readonly longOutageMs: number;
  /** If set, the long outage consists of these faults, and the recovery follows it at once. */
  readonly messageFaults?: readonly MessageFault[];
  /** If set, the long outage is of this kind, has its full length, and is the only fault. */
  readonly outage?: Fault;
  /** False if the run may end as soon as the cluster has served a new command: see `Closing`. */
  readonly recovers: boolean;
  /** Number of commands that arrive at equal intervals after the faults, if any are open then. */
  readonly steadyCount?: number;
  /** Amount of work after which the faults end early: see `World.work`. */
  readonly workMax: number;
  readonly constants: ProgramConstants;
}
