// hidden: truthlab-hidden-7f3a
/** Plans that make progress hard: long faults, a steady load, and large numbers. */
import {
  type Data,
  type NodeId,
  type Plan,
  type Scenario,
  scriptedPlan,
  scriptPeerMessage,
} from "@/engine/mod.ts";
import {
  cluster,
  clusterWithDeadNodes,
  DONE_WITHIN_MS,
  dropInFlight,
  elect,
  RECOVERY_MS,
} from "@/engine/raft/mod.ts";
import { heartbeat, replicate } from "./leader_steps.ts";
import { ODD_BODIES } from "./log_swarm.ts";

const threeNodeScenario = cluster(3);
const { nodes } = threeNodeScenario;

interface Load {
  /** The nodes that get the commands, in turn. */
  readonly to: readonly NodeId[];
  readonly everyMs: number;
  readonly forMs: number;
  /** Lines that follow each interval. Default: none. */
  readonly lastLines?: string;
}

const scriptCommand = (node: NodeId, body: Data) => `command ${node} ${JSON.stringify(body)}\n`;

const COMMANDS_TO_ALL = nodes.map((node, index) => scriptCommand(node, `book seat ${index + 1}B`))
  .join("");

/** Returns script lines in which time passes while commands keep arriving. */
function scriptLoad(verb: "run" | "settle", { to, everyMs, forMs, lastLines = "" }: Load): string {
  const name = verb === "run" ? "during the fault" : "after the faults";
  return Array.from(
    { length: forMs / everyMs },
    (_, turn) =>
      scriptCommand(to[turn % to.length], `${name} ${turn + 1}`) +
      `${verb} ${everyMs}ms\n${lastLines}`,
  ).join("");
}

/**
 * Plans in which a fault begins in the middle of some work, and lasts while clients keep sending.
 * A leader may meanwhile fill a window, or double the time between its retries. The lengths differ,
 * so that one of the faults ends long before the next such retry.
 */
export const LONG_FAULT_PLANS: readonly Plan[] = [
  scriptedPlan(
    "a follower's answers are lost for half a minute",
    threeNodeScenario,
    `${elect("n1", "n2", "n3")}
    ${replicate("n1", "n2 n3", "a")}
    command n1 "b"
    deliver n1>n3 all ?
    cut n3 > n1
    ${scriptLoad("run", { to: ["n1", "n1", "n3"], everyMs: 1_500, forMs: 30_000 })}
    settle`,
  ),
  // n3 hears from its leader before its overdue timer fires, so the same leader must repair its log.
  scriptedPlan(
    "a follower that is behind misses a minute, and commands go on",
    threeNodeScenario,
    `${elect("n1", "n2", "n3")}
    ${replicate("n1", "n2", "a")}
    ${dropInFlight("n1", "n3")}
    ${elect("n2", "n1")}
    deliver n2>n3 all ?
    deliver n3>n2 all ?
    pause n3
    ${
      scriptLoad("run", {
        to: ["n2"],
        everyMs: 2_500,
        forMs: 55_000,
        lastLines: dropInFlight("n1", "n3") + dropInFlight("n2", "n3"),
      })
    }
    urge n2 > n3 ?
    resume n3
    deliver n2>n3 ?
    ${scriptLoad("settle", { to: ["n2"], everyMs: 500, forMs: RECOVERY_MS })}
    ${COMMANDS_TO_ALL}
    settle ${DONE_WITHIN_MS}ms`,
  ),
  // n1 has the longer log, so it must lead again.
  scriptedPlan(
    "two nodes are apart for forty seconds",
    cluster(2),
    `${elect("n1", "n2")}
    command n1 "a"
    urge n1 > n2 ?
    partition n1 | n2
    ${scriptLoad("run", { to: ["n1", "n2"], everyMs: 4_000, forMs: 40_000 })}
    settle`,
  ),
];

/**
 * A recovered cluster gets every odd body and two equal ones. From then on, each command arrives
 * before the previous one can be confirmed. The run ends with the deadline of the first commands,
 * so a slow leader may fall behind.
 */
export const BUSY_LEADER_PLAN: Plan = scriptedPlan(
  "commands keep arriving",
  { ...threeNodeScenario, faults: { delayMs: [25, 25] } },
  `${elect("n1", "n2", "n3")}
  settle ${RECOVERY_MS}ms
  ${COMMANDS_TO_ALL}
  ${[...ODD_BODIES, "twice", "twice"].map((body) => scriptCommand("n1", body)).join("")}
  ${scriptLoad("settle", { to: ["n1"], everyMs: 40, forMs: DONE_WITHIN_MS })}`,
);

/**
 * Returns script lines in which a leader that has just got a command, and a follower that has just
 * got an entry, hear of a later term.
 */
const scriptInterruptedTerm = (
  leader: NodeId,
  follower: NodeId,
  rival: NodeId,
) => `${elect(leader, follower, rival)}${heartbeat(leader, `${follower} ${rival}`)}
  urge ${rival} > ${leader}
  ${scriptCommand(leader, `first for ${leader}`)}urge ${leader} > ${follower}
  deliver ${leader}>${follower} all?
  deliver ${rival}>${follower} all?
  ${scriptCommand(leader, `second for ${leader}`)}deliver ${rival}>${leader} all?
  exchange n1 n2 n3
  `;

/**
 * A program may put off sending, syncing or answering with a short timer. The term changes while
 * that timer runs, once for each node in each role, since one stuck node does not stop a cluster.
 */
export const INTERRUPTED_TERMS_PLAN: Plan = scriptedPlan(
  "new terms right after commands and entries",
  threeNodeScenario,
  scriptInterruptedTerm("n1", "n2", "n3") + scriptInterruptedTerm("n2", "n3", "n1") +
    scriptInterruptedTerm("n3", "n1", "n2") + "settle",
);

/**
 * Many heartbeats of a deposed leader arrive at once. If refusals do not make it step down, each one
 * starts an endless exchange. Random runs find that only after thousands of steps.
 */
export const OLD_HEARTBEATS_PLAN: Plan = scriptedPlan(
  "thirty heartbeats of an old term arrive at once",
  threeNodeScenario,
  `${elect("n1", "n2", "n3")}
  ${"urge n1 > n3 ?\n".repeat(30)}
  deliver n1>n2 all ?
  urge n3 > n2
  ${dropInFlight("n3", "n1")}
  ${dropInFlight("n3", "n2")}
  settle`,
);

/**
 * Returns the `spawn` of a cluster in which n3 falls silent for good when it first applies an entry
 * or leads. Unlike a node that never starts, it has confirmed entries or collected votes by then.
 */
export function spawnWithSilentNode({ spawn }: Scenario): Scenario["spawn"] {
  return (context, program) => {
    if (context.id !== "n3") return spawn(context, program);
    let isSilent = false;
    const fallSilent = (): void => {
      if (!isSilent) context.note("the test discards all further messages from n3");
      isSilent = true;
    };
    return spawn({
      ...context,
      send(to, message) {
        if (Object(message).type === "AppendEntries") fallSilent();
        if (!isSilent) context.send(to, message);
      },
      apply(index, command) {
        context.apply(index, command);
        fallSilent();
      },
    }, program);
  };
}

/** n3 confirms the first command. The others must be committed without it. */
export const SILENT_NODE_PLAN: Plan = scriptedPlan(
  "2 of 3, after n3 falls silent",
  { ...threeNodeScenario, spawn: spawnWithSilentNode(threeNodeScenario) },
  `${elect("n1", "n2", "n3")}${scriptCommand("n1", "a")}settle`,
);

const OLD_TERM = 999;

/** Returns script lines in which n3 sends a follower the entries after `start`, up to `end`. */
function scriptOldEntries(follower: NodeId, start: number, end: number): string {
  const entries = Array.from({ length: end - start }, (_, offset) => {
    const index = start + offset + 1;
    return { term: OLD_TERM, command: { id: `e${index}`, client: "client", body: index } };
  });
  return scriptPeerMessage("n3", follower, {
    type: "AppendEntries",
    term: OLD_TERM,
    leaderId: "n3",
    prevLogIndex: start,
    prevLogTerm: start === 0 ? 0 : OLD_TERM,
    entries,
    leaderCommit: start,
  });
}

/**
 * A scripted leader leaves two long logs behind. Its successor must elect, repair and commit with
 * terms and indices above 256, which overflow a byte and fail a comparison with `is` in Python.
 */
export const LARGE_NUMBERS_PLAN: Plan = scriptedPlan(
  "2 of 3, after 999 terms and 270 entries",
  clusterWithDeadNodes(3, 2),
  [[0, 130], [130, 260]].flatMap(([start, end]) =>
    ["n1", "n2"].map((follower) => scriptOldEntries(follower, start, end))
  ).join("") + scriptOldEntries("n1", 260, 270) + scriptOldEntries("n1", 270, 270) +
    "settle",
);
