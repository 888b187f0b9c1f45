import type { Context, Monitor, Node, NodeId, TraceEvent } from "@/engine/types.ts";
import type { FaultProfile } from "@/engine/world/fault_profile.ts";
import { Recorder } from "@/engine/world/recorder.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import { World } from "@/engine/world/world.ts";
import { type CommandBody, makeMove, type Move } from "./moves.ts";

/** A cluster of trusted programs. The same moves always give the same run. */
export interface RunSetup {
  readonly nodes: readonly NodeId[];
  readonly spawn: (context: Context) => Node;
  readonly seed: number;
  readonly faults?: Partial<FaultProfile>;
  /** Creates monitors for a run. */
  readonly monitors?: () => Monitor[];
  /** Creates the bodies of client commands. */
  readonly commandBody?: CommandBody;
}

/** Result of a run, after its last move. */
export interface MovesResult {
  /** The world after the moves. Do not modify it. */
  readonly world: World;
  /** The moves that were possible. The others were left out. */
  readonly moves: readonly Move[];
  /** All events, with their causes, messages and changed fields. */
  readonly events: readonly TraceEvent[];
}

/** Runs moves from the start. To go back, run fewer of them. */
export function runMoves(setup: RunSetup, moves: readonly Move[]): MovesResult {
  const { world, events } = startRun(setup);
  const possibleMoves = moves.filter((move) => makeMove(world, move, setup.commandBody));
  return { world, moves: possibleMoves, events };
}

/** Returns a world in its initial state, and a list to which all its events are added. */
export function startRun(
  { nodes, spawn, seed, faults, monitors }: RunSetup,
): Pick<MovesResult, "world" | "events"> {
  const guest = trustedGuest(() => ({}));
  const recorder = new Recorder(guest);
  const world = new World({ nodes, guest, spawn, seed, faults, monitors: monitors?.(), recorder });
  return { world, events: recorder.events };
}
