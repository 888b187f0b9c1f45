/** The messages between the command and its three processes. */
import type { Data, NodeId } from "@/engine/types.ts";
import type { Command } from "@/exercises/raft-kv/api.ts";
import type { RuntimeInput } from "../exercise/runtime_input.ts";

export const NODES: readonly NodeId[] = ["n1", "n2", "n3"];
/** Name of the command's own process on the network. It runs all clients. */
export const CLIENT = "client";
/** The only address on which anything listens. */
export const LOOPBACK = "127.0.0.1";

/** Signals that end a run. A terminal sends SIGHUP when it is closed. */
export const STOP_SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/** Ends each message about a Raft that has lost something in a restart. */
export const SAVE_ADVICE =
  "A Raft must save its term, its vote and its log before it answers, and load them when\n" +
  "it starts. `write` needs a `sync` or a `save` after it.";

/** The two parts of a node. Each has messages and timers of its own. */
export type Layer = "raft" | "store";

/** A message over TCP. */
export type Packet =
  | { readonly kind: Layer; readonly from: NodeId; readonly message: Data }
  | { readonly kind: "command"; readonly command: Command }
  | { readonly kind: "reply"; readonly from: NodeId; readonly id: string; readonly value: Data };

/** TCP ports of the processes that are running, by name. */
export type Ports = Readonly<Record<string, number>>;

/** One of the learner's programs. The image of its language, if any, is in a file. */
export interface Source extends Omit<RuntimeInput, "image"> {
  readonly source: string;
  readonly imagePath?: string;
}

/** The learner's programs. Without `raft`, the store runs on the provided Raft. */
export interface Sources {
  readonly store: Source;
  readonly raft?: Source;
}

/** A line of JSON on a node's standard input. The node starts its work at the first `ports`. */
export type Instruction =
  | {
    readonly kind: "load";
    readonly id: NodeId;
    readonly folder: string;
    /** It travels here because other users can see a process's arguments. */
    readonly secret: string;
    readonly commandPid: number;
    readonly sources: Sources;
  }
  | { readonly kind: "ports"; readonly ports: Ports };

/** A line of JSON on a node's standard output. */
export type Report =
  | { readonly kind: "listening"; readonly port: number }
  | { readonly kind: "status"; readonly status: NodeStatus }
  | { readonly kind: "output"; readonly text: string }
  | { readonly kind: "failure"; readonly failure: Failure };

export type Role = "follower" | "candidate" | "leader";

export interface NodeStatus {
  readonly role: Role;
  readonly term: number;
  /** The entries that the store has applied, as runs of the same term. */
  readonly log: readonly { readonly term: number; readonly length: number }[];
  /** Number of entries that the process has got from other nodes' snapshots. */
  readonly snapshotEntries?: number;
}

/** The reason why a run cannot go on. */
export interface Failure {
  readonly verdict: "failed" | "ran out" | "not gradable" | "our fault";
  readonly message: string;
}

export function countEntries({ log }: NodeStatus): number {
  return log.reduce((sum, { length }) => sum + length, 0);
}
