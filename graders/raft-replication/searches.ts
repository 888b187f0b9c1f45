// hidden: truthlab-hidden-7f3a
import { type Plan, planSearch, type SearchPlan } from "@/engine/mod.ts";
import { cluster } from "@/engine/raft/mod.ts";

/** Limits far above the number of states in these searches, so that every search can finish. */
const STATE_LIMITS = { statesMax: 30_000, statesMaxOnceFailed: 5_000 };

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

const ELECT_N1_SCRIPT = `
  urge n1 > n2
  deliver all
`;

/** n1 has an entry that no other node has. n3 leads the next term, and n1 does not know it yet. */
const TWO_LEADERS_SCRIPT = `
  ${ELECT_N1_SCRIPT}
  command n1 "a"
  drop n1>n2 all ?
  drop n1>n3 all ?
  urge n3 > n2
  exchange n3 n2
`;

/**
 * Exhaustive searches that begin after a script, close to a possible failure. They try every order
 * of all messages.
 */
export const SEARCH_PLANS: readonly Plan[] = [
  planSearch("two nodes", cluster(2), {
    bounds: { timeouts: 3 },
    boundsInWords: "three timeouts, one command",
    commands: planCommandsTo("n1"),
    ...STATE_LIMITS,
  }),
  planSearch("three nodes with a leader", cluster(3), {
    from: ELECT_N1_SCRIPT,
    bounds: { timeouts: 1, isWithin: createTermFilter(2) },
    boundsInWords: "one more timeout, one command, two terms",
    commands: planCommandsTo("n1"),
    ...STATE_LIMITS,
  }),
  planSearch("two entries under way", cluster(3), {
    from: `${ELECT_N1_SCRIPT}\ncommand n1 "a"\ncommand n1 "b"\ndrop n1>n3 all ?`,
    bounds: { timeouts: 0, duplicates: 1 },
    boundsInWords: "one message doubled, one command more",
    commands: planCommandsTo("n1"),
    ...STATE_LIMITS,
  }),
  planSearch("two leaders", cluster(3), {
    from: TWO_LEADERS_SCRIPT,
    bounds: { timeouts: 0, duplicates: 1 },
    boundsInWords: "one message doubled, one command",
    commands: planCommandsTo("n3"),
    ...STATE_LIMITS,
  }),
  planSearch("two leaders and a timeout", cluster(3), {
    from: TWO_LEADERS_SCRIPT,
    bounds: { timeouts: 1, isWithin: createTermFilter(3) },
    boundsInWords: "one timeout, three terms",
    ...STATE_LIMITS,
  }),
  planSearch("from figure 8 on", cluster(3), {
    from: `
      ${TWO_LEADERS_SCRIPT}
      command n3 "b"
      drop n3>n1 all ?
      drop n3>n2 all ?
      urge n1 > n2
      deliver all
    `,
    bounds: { timeouts: 1, isWithin: createTermFilter(3) },
    boundsInWords: "one timeout, one command, three terms",
    commands: planCommandsTo("n1"),
    ...STATE_LIMITS,
  }),
];
