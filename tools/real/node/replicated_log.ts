import type { Data, NodeId } from "@/engine/types.ts";
import type { Role } from "../protocol.ts";

/** The Raft under a store: the provided one, or the learner's. */
export interface ReplicatedLog {
  readonly role: Role;
  readonly term: number;
  readonly snapshotEntries?: number;
  /** Returns whether the store may act as the leader. */
  isLeader(): boolean;
  append(entry: Data): void;
  onStart(): void;
  onMessage(from: NodeId, message: Data): void;
  onTimer(name: string): void;
}

/** Passes a committed entry to the store. The first entry of each term is null. */
export type ApplyEntry = (entry: Data, term: number) => void;
