import { type DeclaredWorld, FAULTS_EXCEPT_CLOCKS, type NumberValues } from "../declared_world.ts";

/** The world of a replicated data type: see `REPLICA_WORLD`. */
export interface ReplicaWorld extends DeclaredWorld {
  readonly values: DeclaredWorld["values"] & {
    readonly replicas: NumberValues;
    readonly updates: NumberValues;
  };
}

/** The world that all replicated data types share. An exercise adds the values of its updates. */
export const REPLICA_WORLD = {
  nodes: { min: 2, usual: 3, max: 9, hasSparseIds: true },
  faults: FAULTS_EXCEPT_CLOCKS,
  commands: { what: "commands to update or send", countMax: 150 },
  values: {
    replicas: { what: "replicas, in a test without a network", min: 1, max: 130 },
    updates: { what: "updates, in a test without a network", min: 1, max: 2_000 },
  },
} as const satisfies ReplicaWorld;
