// hidden: truthlab-hidden-7f3a
import { type Plan, planSearch, type SearchPlan } from "@/engine/mod.ts";
import { cluster, dropInFlight, replicate } from "@/engine/raft/mod.ts";

const STATE_LIMITS = { statesMax: 100_000, statesMaxOnceFailed: 5_000 };

const planCommandsTo = (...nodes: readonly string[]): SearchPlan["commands"] =>
  nodes.map((node, index) => ({
    atMs: 0,
    node,
    command: { id: `c${index + 1}`, client: "client", body: `put ${index + 1}` as never },
  }));

const createTermFilter = (termMax: number) => (message: unknown): boolean => {
  const { term } = (message ?? {}) as { readonly term?: unknown };
  return typeof term !== "number" || term <= termMax;
};

const ELECT_N1_SCRIPT = "urge n1 > n2\ndeliver all\n";

/**
 * Exhaustive searches that begin after a script. They try every order of the messages in flight,
 * with a crash between any two effects.
 */
export const SEARCH_PLANS: readonly Plan[] = [
  planSearch("two nodes that crash", cluster(2), {
    bounds: { timeouts: 2, crashes: 1, isTorn: true },
    boundsInWords: "two timeouts, one command, one crash between any two effects",
    commands: planCommandsTo("n1"),
    ...STATE_LIMITS,
  }),
  planSearch("a command and a crash", cluster(3), {
    from: ELECT_N1_SCRIPT,
    bounds: { timeouts: 0, crashes: 1, isTorn: true },
    boundsInWords: "one command, one crash between any two effects",
    commands: planCommandsTo("n1"),
    ...STATE_LIMITS,
  }),
  planSearch("an entry on two of three, and a crash", cluster(3), {
    from: `${ELECT_N1_SCRIPT}${replicate("n1", "n2", "a")}${dropInFlight("n1", "n2 n3")}${
      dropInFlight("n2", "n1")
    }`,
    bounds: { timeouts: 1, crashes: 1, isTorn: true, isWithin: createTermFilter(2) },
    boundsInWords: "one timeout, one crash between any two effects, two terms",
    ...STATE_LIMITS,
  }),
  planSearch("two candidates and a crash", cluster(3), {
    from: "urge n1 > n3\nurge n2 > n3\n",
    bounds: { timeouts: 0, crashes: 1, isTorn: true, isWithin: createTermFilter(1) },
    boundsInWords: "one crash between any two effects, one term",
    ...STATE_LIMITS,
  }),
];
