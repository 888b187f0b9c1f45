// hidden: truthlab-hidden-7f3a
import { OUTAGE_MS_MAX, type Plan, scriptedPlan } from "@/engine/mod.ts";
import type { Command } from "@/exercises/raft-kv/api.ts";
import {
  ANSWERED_WITHIN_MS,
  cluster,
  createAdd,
  createGet,
  createPut,
  elect as scriptElection,
  heartbeat,
  RETRY_AFTER_FAULTS_MS,
  scriptCommand as scriptArrival,
  scriptRecovery,
} from "@/exercises/raft-kv/cluster.ts";
import { WORLD } from "@/exercises/raft-kv/world.ts";
import { inLateTerms } from "./in_late_terms.ts";

const threeNodeScenario = cluster(3);

const lateTermScenario = inLateTerms(threeNodeScenario);

/** Returns script lines in which a node becomes the leader, with a proof that it does. */
const elect = (leader: string, ...followers: readonly string[]): string =>
  `${scriptElection(leader, ...followers)}` +
  `# @expect ${leader} send {"message": {"type": "AppendEntries"}}\n`;

const EXCHANGE_ALL = "exchange n1 n2 n3\n";
const EXCHANGE_N2_N3 = "exchange n2 n3\n";
const ELECT_N1_SCRIPT = elect("n1", "n2", "n3");
/** n2 leads a new term. n1 does not know it yet, even if it is connected. */
const ELECT_N2_SCRIPT = elect("n2", "n3");

/** Returns script lines in which a node gets a command, and acts on it even if it uses batches. */
const scriptCommand = (node: string, command: Command) =>
  `${scriptArrival(node, command)}await ${node}\n`;

/**
 * Returns script lines in which a node gets commands one after the other. After each, the line
 * `exchange` replicates it.
 */
const scriptCommandsInTurn = (node: string, exchange: string, ...commands: readonly Command[]) =>
  commands.map((command) => scriptCommand(node, command) + exchange).join("");

/** Creates a plan that goes on after its script, until the open commands have their answers. */
const createScriptedPlan = (name: string, script: string, scenario = threeNodeScenario): Plan =>
  scriptedPlan(name, scenario, `${script}\nsettle 500ms`);

const TWELVE_COMMANDS = "abcdefghijkl".split("").map((id) => createAdd(id));

const createGets = (prefix: string, length: number): Command[] =>
  Array.from({ length }, (_, index) => createGet(`${prefix}${index + 1}`));

/** Plans in which one node's count has a single digit, and another's has two. */
const SECOND_DIGIT_PLANS: readonly Plan[] = [
  // A store may count its rounds from 0 or from 1, and may begin its term with one.
  ...[8, 9, 10].map((count) =>
    scriptedPlan(
      `an old leader with one of five nodes, after ${count} reads`,
      cluster(5),
      `${elect("n1", "n2", "n3", "n4", "n5")}
      ${scriptCommandsInTurn("n1", EXCHANGE_ALL, ...createGets("a", count))}
      ${elect("n3", "n4", "n5")}${scriptCommandsInTurn("n3", "exchange n3 n4 n5\n", createAdd("b"))}
      ${scriptCommandsInTurn("n1", "exchange n1 n2\n", ...createGets("c", 3))}`,
    )
  ),
  createScriptedPlan(
    "a read at a follower that has three of twelve writes",
    `${ELECT_N1_SCRIPT}${scriptCommandsInTurn("n1", EXCHANGE_ALL, ...TWELVE_COMMANDS.slice(0, 3))}
    ${scriptCommandsInTurn("n1", "exchange n1 n2\n", ...TWELVE_COMMANDS.slice(3))}drop n1>n3 all?
    ${scriptCommandsInTurn("n3", EXCHANGE_ALL, createGet("z"))}`,
  ),
];

export const SCRIPTED_PLANS: readonly Plan[] = [
  createScriptedPlan(
    "the first read",
    `${ELECT_N1_SCRIPT}${
      scriptCommandsInTurn("n1", EXCHANGE_ALL, createGet("a"), createGet("b", "seats"))
    }`,
  ),
  createScriptedPlan(
    "a command, and a read",
    `${ELECT_N1_SCRIPT}${scriptCommandsInTurn("n1", EXCHANGE_ALL, createAdd("a"), createGet("b"))}`,
  ),
  createScriptedPlan(
    "clients add the same amount",
    `${ELECT_N1_SCRIPT}${
      scriptCommandsInTurn(
        "n1",
        EXCHANGE_ALL,
        createAdd("a"),
        createAdd("b"),
        createAdd("c", 5),
        createGet("d"),
      )
    }`,
  ),
  createScriptedPlan(
    "a value is set, and set again",
    `${ELECT_N1_SCRIPT}${
      scriptCommandsInTurn(
        "n1",
        EXCHANGE_ALL,
        createPut("a", 7),
        createPut("b", 0),
        createGet("c", "seats"),
      )
    }`,
  ),
  createScriptedPlan(
    "a retry after the answer",
    `${ELECT_N1_SCRIPT}${
      scriptCommandsInTurn("n1", EXCHANGE_ALL, createAdd("a"), createAdd("a"), createGet("b"))
    }`,
  ),
  createScriptedPlan(
    "a retry before the answer",
    `${ELECT_N1_SCRIPT}${scriptCommand("n1", createAdd("a"))}${
      scriptCommandsInTurn("n1", EXCHANGE_ALL, createAdd("a"), createGet("b"))
    }`,
  ),
  createScriptedPlan(
    "an old value arrives again",
    `${ELECT_N1_SCRIPT}${
      scriptCommandsInTurn(
        "n1",
        EXCHANGE_ALL,
        createPut("a", 7),
        createPut("b", 8),
        createPut("a", 7),
        createGet("c", "seats"),
      )
    }`,
  ),
  // All three are in the log before the first is applied. One read comes before the copy's commit.
  ...[createPut("a", 7), { ...createAdd("a"), key: "seats" }].map((write) =>
    createScriptedPlan(
      `two copies of one ${write.op} in the log, with another write between them`,
      `${ELECT_N1_SCRIPT}${scriptCommandsInTurn("n1", "", write, createPut("b", 8))}
      deliver n1>n2 all?\n${scriptCommand("n1", write)}drop n1>n2 all?\ndrop n1>n3 all?
      ${EXCHANGE_ALL}${scriptCommandsInTurn("n1", EXCHANGE_ALL, createGet("c", "seats"))}
      ${heartbeat("n1")}${EXCHANGE_ALL}${scriptCommand("n1", createGet("d", "seats"))}`,
    )
  ),
  createScriptedPlan(
    "the first of many commands arrives again",
    `${ELECT_N1_SCRIPT}${
      scriptCommandsInTurn("n1", EXCHANGE_ALL, ...TWELVE_COMMANDS, createAdd("a"), createGet("z"))
    }`,
  ),
  createScriptedPlan(
    "a retry at the next leader",
    `${ELECT_N1_SCRIPT}${
      scriptCommandsInTurn("n1", EXCHANGE_ALL, createAdd("a"))
    }crash n1\n${ELECT_N2_SCRIPT}${
      scriptCommandsInTurn("n2", EXCHANGE_N2_N3, createAdd("a"), createGet("b"))
    }`,
  ),
  // n2 has the entry already, and commits it together with the retry.
  createScriptedPlan(
    "a retry while the next leader takes over",
    `${ELECT_N1_SCRIPT}${
      scriptCommand("n1", createAdd("a"))
    }deliver n1>n2 all?\ncrash n1\ntimeout n2 raft:election
    deliver n2>n3?\ndeliver n3>n2?\n${
      scriptCommandsInTurn("n2", EXCHANGE_N2_N3, createAdd("a"), createAdd("a"), createGet("b"))
    }`,
  ),
  // The first attempt is lost, so the second one must count.
  createScriptedPlan(
    "a command that an old leader could not replicate",
    `${ELECT_N1_SCRIPT}${
      scriptCommand("n1", createAdd("a"))
    }drop n1>n2 all?\ndrop n1>n3 all?\n${ELECT_N2_SCRIPT}${
      scriptCommandsInTurn("n2", EXCHANGE_N2_N3, createAdd("a"))
    }${heartbeat("n2")}${EXCHANGE_ALL}${elect("n1", "n2", "n3")}${
      scriptCommandsInTurn("n1", EXCHANGE_ALL, createAdd("a"), createGet("b"))
    }`,
  ),
  createScriptedPlan(
    "all nodes crash",
    `${ELECT_N1_SCRIPT}${scriptCommandsInTurn("n1", EXCHANGE_ALL, createAdd("a"), createAdd("b"))}${
      heartbeat("n1")
    }${EXCHANGE_ALL}
    crash n1\ncrash n2\ncrash n3\nrestart n1\nrestart n2\nrestart n3
    ${elect("n2", "n1", "n3")}${
      scriptCommandsInTurn("n2", EXCHANGE_ALL, createAdd("a"), createGet("c"))
    }`,
  ),
  createScriptedPlan(
    "a read at a follower",
    `${ELECT_N1_SCRIPT}${
      scriptCommand("n1", createAdd("a"))
    }deliver n1>n3 all?\ndeliver n3>n1 all?\n${scriptCommand("n2", createGet("b"))}run 50ms`,
  ),
  createScriptedPlan(
    "a read at an old leader that is cut off",
    `${ELECT_N1_SCRIPT}partition n1 | n2 n3\n${ELECT_N2_SCRIPT}${
      scriptCommandsInTurn("n2", EXCHANGE_N2_N3, createAdd("a"))
    }${scriptCommand("n1", createGet("b"))}run 250ms`,
  ),
  createScriptedPlan(
    "a read at an old leader whose clock jumps back",
    `${ELECT_N1_SCRIPT}${
      scriptCommandsInTurn("n1", EXCHANGE_ALL, createGet("x"))
    }partition n1 | n2 n3\n${ELECT_N2_SCRIPT}${
      scriptCommandsInTurn("n2", EXCHANGE_N2_N3, createAdd("a"))
    }skew n1 -2000ms\n${scriptCommand("n1", createGet("b"))}run 50ms`,
  ),
  ...[threeNodeScenario, lateTermScenario].map((scenario) =>
    createScriptedPlan(
      `an old leader asks a node that has a new one${
        scenario === lateTermScenario ? ", in term 1000" : ""
      }`,
      `${ELECT_N1_SCRIPT}${ELECT_N2_SCRIPT}${
        scriptCommandsInTurn("n2", EXCHANGE_N2_N3, createAdd("a"))
      }${scriptCommand("n1", createGet("b"))}
      deliver n1>n3 all?\ndeliver n3>n1 all?`,
      scenario,
    )
  ),
  // n2 confirms the first read before it becomes the leader.
  createScriptedPlan(
    "a late confirmation of an earlier read",
    `${ELECT_N1_SCRIPT}${
      scriptCommand("n1", createGet("a"))
    }deliver n1>n2 all?\n${ELECT_N2_SCRIPT}${
      scriptCommandsInTurn("n2", EXCHANGE_N2_N3, createAdd("b"))
    }${scriptCommand("n1", createGet("c"))}deliver n2>n1?`,
  ),
  // The read "a" may be retried with its old confirmation. That proves nothing for the read "c".
  ...Object.entries({ "an answered": "exchange n1 n3\n", "an open": "" }).flatMap((
    [what, finish],
  ) =>
    Object.entries({ after: ["c", "a"], before: ["a", "c"] }).map(([when, ids]) =>
      createScriptedPlan(
        `${what} read is retried ${when} a new one, and gets a late confirmation`,
        `${ELECT_N1_SCRIPT}${scriptCommand("n1", createGet("a"))}deliver n1>n2 all?\n${finish}
        ${ELECT_N2_SCRIPT}${scriptCommandsInTurn("n2", EXCHANGE_N2_N3, createAdd("b"))}
        ${scriptCommandsInTurn("n1", "", ...ids.map((id) => createGet(id)))}deliver n2>n1?`,
      )
    )
  ),
  // n2 has the entry, but cannot know that it is committed. After a restart, it has applied nothing.
  ...[
    { suffix: "", restart: "", scenario: threeNodeScenario },
    {
      suffix: " that has restarted",
      restart: "crash n2\nrestart n2\n",
      scenario: lateTermScenario,
    },
    { suffix: ", in term 1000", restart: "", scenario: lateTermScenario },
  ].map(({ suffix, restart, scenario }) =>
    createScriptedPlan(
      `a read at a new leader${suffix}`,
      `${ELECT_N1_SCRIPT}${scriptCommand("n1", createAdd("a"))}
      deliver n1>n2 all?\ndeliver n2>n1 all?\ncrash n1\n${restart}
      timeout n2 raft:election\ndeliver n2>n3?\ndeliver n3>n2?\ndrop n2>n3 all?
      ${scriptCommand("n2", createGet("b"))}deliver n2>n3 all?\ndeliver n3>n2 all?`,
      scenario,
    )
  ),
  createScriptedPlan(
    "a copy after the longest outage",
    `${ELECT_N1_SCRIPT}${scriptCommandsInTurn("n1", EXCHANGE_ALL, createAdd("a"))}
    ${heartbeat("n1")}${EXCHANGE_ALL}pause n1\npause n2\npause n3\nwait ${OUTAGE_MS_MAX}ms
    ${
      [createAdd("b"), createAdd("a"), createGet("c")].map((command) =>
        `settle ${RETRY_AFTER_FAULTS_MS}ms\n` +
        threeNodeScenario.nodes.map((node) => scriptCommand(node, command)).join("")
      ).join("")
    }`,
  ),
  // n1 may number its questions from the start again, in a new term or after a restart.
  ...["", "crash n1\nrestart n1\n"].map((restart) =>
    createScriptedPlan(
      `a confirmation from an earlier term${restart && " and an earlier start"}`,
      `${ELECT_N1_SCRIPT}${scriptCommand("n1", createGet("a"))}deliver n1>n2 all?\n${restart}
      ${elect("n3", "n1")}${elect("n1", "n3")}${elect("n3", "n2")}
      ${scriptCommandsInTurn("n3", EXCHANGE_N2_N3, createAdd("b"))}
      ${scriptCommand("n1", createGet("c"))}deliver n2>n1?`,
    )
  ),
  // What n1 has learned from its first reads must not count in its second term.
  createScriptedPlan(
    "a read at an old leader that has led before",
    `${ELECT_N1_SCRIPT}${scriptCommandsInTurn("n1", EXCHANGE_ALL, createGet("a"), createGet("b"))}
    ${elect("n3", "n1", "n2")}${ELECT_N1_SCRIPT}partition n1 | n2 n3\n${ELECT_N2_SCRIPT}
    ${scriptCommandsInTurn("n2", EXCHANGE_N2_N3, createAdd("c"))}
    ${scriptCommand("n1", createGet("d"))}run 50ms`,
  ),
  scriptedPlan(
    "an old leader with one of five nodes",
    cluster(5),
    `${elect("n1", "n2", "n3", "n4", "n5")}${elect("n3", "n4", "n5")}${
      scriptCommandsInTurn("n3", "exchange n3 n4 n5\n", createAdd("a"))
    }${
      scriptCommand("n1", createGet("b"))
    }deliver n1>n2 all?\nduplicate n2>n1?\ndeliver n2>n1 all?`,
  ),
  scriptedPlan(
    "an old leader with one of four nodes",
    cluster(4),
    `${elect("n1", "n2", "n3", "n4")}partition n1 | n2 n3 n4\n${elect("n2", "n3", "n4")}${
      scriptCommandsInTurn("n2", "exchange n2 n3\n", createAdd("a"))
    }${scriptCommand("n1", createGet("b"))}run 50ms`,
  ),
  ...SECOND_DIGIT_PLANS,
];

export const READ_PLANS: readonly Plan[] = [
  createScriptedPlan(
    "only reads",
    `${ELECT_N1_SCRIPT}${
      scriptCommandsInTurn(
        "n1",
        EXCHANGE_ALL,
        createGet("a"),
        createGet("a"),
        createGet("b", "seats"),
      )
    }${scriptCommandsInTurn("n2", EXCHANGE_ALL, createGet("c"))}${heartbeat("n1")}${EXCHANGE_ALL}`,
  ),
  createScriptedPlan(
    "reads long after a write",
    `${ELECT_N1_SCRIPT}${scriptCommand("n1", createAdd("a"))}settle ${ANSWERED_WITHIN_MS}ms
    ${scriptCommandsInTurn("n1", EXCHANGE_ALL, createGet("b"), createGet("c", "seats"))}`,
  ),
];

/**
 * Plans with commands at different moments. Then all faults end, and clients send these commands
 * again.
 */
export const RECOVERY_PLANS: readonly Plan[] = [
  scriptedPlan(
    "commands for a healthy cluster",
    threeNodeScenario,
    scriptRecovery(threeNodeScenario.nodes, createAdd("a"), createPut("b", 3), createGet("c")),
  ),
  scriptedPlan(
    "commands that were finished before",
    threeNodeScenario,
    `${ELECT_N1_SCRIPT}${
      scriptCommandsInTurn("n1", EXCHANGE_ALL, createAdd("a"), createPut("b", 3), createGet("c"))
    }${scriptRecovery(threeNodeScenario.nodes, createAdd("a"), createPut("b", 3), createGet("c"))}`,
  ),
  scriptedPlan(
    "a read whose question got lost",
    lateTermScenario,
    `${ELECT_N1_SCRIPT}${scriptCommand("n1", createGet("a"))}drop n1>n2 all?\ndrop n1>n3 all?\n${
      scriptRecovery(threeNodeScenario.nodes, createGet("a"))
    }`,
  ),
  scriptedPlan(
    "a late confirmation arrives after a question got lost",
    threeNodeScenario,
    `${ELECT_N1_SCRIPT}${scriptCommand("n1", createGet("a"))}deliver n1>n3 all?\nexchange n1 n2
    ${scriptCommand("n1", createGet("b"))}drop n1>n2 all?\ndrop n1>n3 all?\ndeliver n3>n1 all?
    ${scriptRecovery(threeNodeScenario.nodes, createGet("b"))}`,
  ),
  scriptedPlan(
    "a command that was lost with its leader",
    lateTermScenario,
    `${ELECT_N1_SCRIPT}${
      scriptCommand("n1", createAdd("a"))
    }drop n1>n2 all?\ndrop n1>n3 all?\n${ELECT_N2_SCRIPT}${
      scriptCommandsInTurn("n2", EXCHANGE_N2_N3, createAdd("b"))
    }${heartbeat("n2")}${EXCHANGE_ALL}${elect("n1", "n2", "n3")}${
      scriptRecovery(threeNodeScenario.nodes, createAdd("a"), createAdd("b"))
    }`,
  ),
  // A store that collects commands in batches still has its timer running when the term changes.
  scriptedPlan(
    "a new term right after two commands",
    threeNodeScenario,
    `${ELECT_N1_SCRIPT}urge n3 > n1
    ${scriptArrival("n1", createAdd("a"))}${scriptArrival("n1", createGet("b"))}deliver n3>n1 all?
    ${scriptArrival("n1", createAdd("a"))}${EXCHANGE_ALL}${ELECT_N1_SCRIPT}${
      scriptRecovery(threeNodeScenario.nodes, createAdd("a"), createGet("b"))
    }`,
  ),
  scriptedPlan(
    "n3 never starts",
    cluster(3, ["n3"]),
    scriptRecovery(["n1", "n2"], createAdd("a"), createGet("b")),
  ),
  scriptedPlan(
    "n1 and n4 never start",
    cluster(5, ["n1", "n4"]),
    scriptRecovery(["n2", "n3", "n5"], createAdd("a"), createGet("b")),
  ),
];

/** Reads and additions in turn. */
const OPEN_COMMANDS = Array.from(
  { length: WORLD.commands.backlogMax - 2 },
  (_, index) => (index % 2 === 0 ? createGet : createAdd)(`c${index + 1}`),
);

/** The leader stays in place, with whatever it has built up meanwhile. */
export const LONG_FAULT_PLAN: Plan = scriptedPlan(
  "a leader with open commands hears nothing for half a minute",
  threeNodeScenario,
  `${ELECT_N1_SCRIPT}${scriptCommand("n1", OPEN_COMMANDS[0])}deliver n1>n2 all?\ncut n2 n3 > n1
  ${OPEN_COMMANDS.map((command) => `${scriptArrival("n1", command)}run 2500ms\n`).join("")}
  ${scriptRecovery(threeNodeScenario.nodes, OPEN_COMMANDS[0], createPut("a", 3), createGet("b"))}`,
);
