// hidden: truthlab-hidden-7f3a
import type { Cluster } from "@/exercises/raft-kv/cluster.ts";

/** Raft's saved state after 998 elections without a winner. */
const FIRST_STATE = { term: 998, votedFor: null, log: [] };

/** Returns the cluster with a past: its first leader has term 999, and its second one term 1000. */
export function inLateTerms(scenario: Cluster): Cluster {
  return {
    ...scenario,
    spawn(context, program) {
      const load = (key: string) => context.load(key) ?? FIRST_STATE;
      return scenario.spawn({ ...context, load }, program);
    },
  };
}
