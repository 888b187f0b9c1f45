/** The public scripts. Each asks only for what the program of its stage can do. */
import {
  type NodeId,
  type Plan,
  type Scenario,
  type ScriptedPlan,
  scriptedPlan,
  withStandIns,
} from "@/engine/mod.ts";
import { ANSWERED_WITHIN_MS, spawn } from "./register.ts";

export const THREE_NODES: Scenario = { nodes: ["n1", "n2", "n3"], spawn, stepsMax: 300 };
const FOUR_NODES: Scenario = { ...THREE_NODES, nodes: [...THREE_NODES.nodes, "n4"] };
const FIVE_NODES: Scenario = { ...THREE_NODES, nodes: [...FOUR_NODES.nodes, "n5"] };

const SETTLE = `settle ${ANSWERED_WITHIN_MS}ms`;
const WRITE_THEN_READ = [writeLater("n1", "Ana"), "run 200ms", read("n2"), SETTLE];
const N2_ANSWERS_TWICE = [
  "exchange n1",
  "deliver n1>n2?",
  "duplicate n2>n1?",
  "deliver n2>n1 all?",
];

export const SILENT_NODE_SCRIPTS: readonly Plan[] = [
  plan("one node never answers", WRITE_THEN_READ, withStandIns(THREE_NODES, ["n3"])),
  plan("one of four nodes never answers", WRITE_THEN_READ, withStandIns(FOUR_NODES, ["n4"])),
  plan("two of five nodes never answer", WRITE_THEN_READ, withStandIns(FIVE_NODES, ["n4", "n5"])),
];

/** A finished program's write has two rounds, so a fault that should mislead it happens twice. */
export const COUNTING_SCRIPTS: readonly Plan[] = [
  plan("a write, then a read elsewhere", WRITE_THEN_READ),
  plan("a read right after a write", [
    writeLater("n1", "Ana"),
    "exchange n1",
    read("n2"),
    "run 200ms",
  ]),
  plan(
    "half of the nodes are slow",
    [writeLater("n1", "Ana"), "exchange n1 n2", SETTLE],
    FOUR_NODES,
  ),
  plan("an answer arrives twice", [
    writeLater("n1", "Ana"),
    ...N2_ANSWERS_TWICE,
    ...N2_ANSWERS_TWICE,
    SETTLE,
  ], FOUR_NODES),
  plan("an answer arrives again after the majority", [
    writeLater("n1", "Ana"),
    ...N2_ANSWERS_TWICE,
    ...N2_ANSWERS_TWICE,
    SETTLE,
  ]),
  plan("two rounds are open", [
    writeLater("n1", "Ana"),
    "exchange n1",
    writeLater("n1", "Ben"),
    "deliver all",
    SETTLE,
  ]),
  plan("an answer arrives during the next write", [
    writeLater("n1", "Ana"),
    "exchange n1 n2",
    "deliver n1>n3 all?",
    writeLater("n1", "Ben"),
    "exchange n1",
    "deliver n3>n1?",
    "exchange n1",
    "deliver n3>n1?",
  ]),
];

/** After this, a node that misses a write has an old value instead of none. */
const ALL_HAVE_A_VALUE = [writeLater("n3", "Eva"), "deliver all"];

/** n1 misses two writes, so its own copy suggests a version that is too low. */
const N1_FALLS_BEHIND = [
  ...ALL_HAVE_A_VALUE,
  writeLater("n3", "Ana"),
  "exchange n2 n3",
  writeLater("n3", "Ben"),
  "exchange n2 n3",
];

export const VERSION_SCRIPTS: readonly Plan[] = [
  plan("a node that was cut off", [
    "partition n1 n2 | n3",
    writeLater("n1", "Ana"),
    "run 1000ms",
    "heal",
    read("n3"),
    SETTLE,
  ]),
  ...Object.entries({ first: ["n3", "n4", "n5"], last: ["n5", "n4", "n3"] }).map(([place, order]) =>
    plan(`only the ${place} answer has the newest copy`, [
      ...ALL_HAVE_A_VALUE,
      writeLater("n1", "Ana"),
      "exchange n1 n2 n3",
      read("n5"),
      ...roundTrip("n5", order),
      "exchange n3 n4 n5",
    ], FIVE_NODES)
  ),
  plan("a read before any write", [read("n1"), SETTLE]),
  plan("two nodes write in turn", [
    writeLater("n2", "Ana"),
    "deliver all",
    writeLater("n1", ""),
    "deliver all",
    read("n3"),
    "deliver all",
    read("n2"),
    SETTLE,
  ]),
  plan("an old write arrives late", [
    writeLater("n1", "Cem"),
    "exchange n1 n2",
    "expect n1 reply",
    writeLater("n2", "Ben"),
    "exchange n2 n3",
    "expect n2 reply",
    "exchange n1 n3",
    `# @expect n3 deliver {"message": {"store": {"value": "Cem"}}}`,
    read("n3"),
    "exchange n1 n3",
  ]),
  plan("a newer write overtakes an open one", [
    writeLater("n1", "Ana"),
    "exchange n1",
    writeLater("n1", "Ben"),
    "deliver n1>n2#2?",
    "deliver n1>n3#2?",
    SETTLE,
  ]),

  plan("a write at a node that was cut off", [
    "partition n1 n2 | n3",
    writeLater("n1", "Ana"),
    "run 200ms",
    "heal",
    writeLater("n3", "Ben"),
    "run 200ms",
    read("n2"),
    "run 200ms",
  ]),
  ...Object.entries({ first: ["n2", "n1"], last: ["n1", "n2"] }).map(([place, order]) =>
    plan(`a writer hears of the newest version ${place}`, [
      ...N1_FALLS_BEHIND,
      writeLater("n1", "Cem"),
      ...roundTrip("n1", order),
      "exchange n1 n2",
      read("n2"),
      "exchange n2 n3",
    ])
  ),
  plan("an answer to the query arrives late", [
    writeLater("n1", "Ana"),
    ...roundTrip("n1", ["n1", "n2", "n3"]),
    "exchange n1",
    read("n2"),
    "exchange n2 n3",
  ]),

  // These come last, so that a program fails them first only if it trusts its clock.
  plan("a writer's clock is ahead", writeAfterFastClock("n2", "n1")),
  plan("a node misses a write from a clock that is ahead", writeAfterFastClock("n3", "n2")),
];

/** n1 finishes its query, but only n1 itself stores the new value. */
const UNFINISHED_WRITE = [
  write("n1", "Ana"),
  ...roundTrip("n1", ["n1", "n2"]),
  "exchange n1",
  "drop n1>n2 all?",
  "drop n1>n3 all?",
];
const READ_WITHOUT_N1 = [read("n3"), "exchange n2 n3", "expect n3 reply"];

export const WRITE_BACK_SCRIPTS: readonly Plan[] = [
  plan("two reads during an unfinished write", [
    ...UNFINISHED_WRITE,
    read("n2"),
    "exchange n1 n2",
    `expect n2 reply {"result": "Ana"}`,
    ...READ_WITHOUT_N1,
  ]),
  // Among three nodes, the writer and a reader that keeps what it hears are a majority already.
  plan("a reader is cut off among five nodes", [
    write("n1", "Ana"),
    ...roundTrip("n1", ["n1", "n2", "n3"]),
    "exchange n1",
    read("n2"),
    ...roundTrip("n2", FIVE_NODES.nodes),
    "partition n1 n2 | n3 n4 n5",
    "run 1000ms",
    read("n5"),
    "run 1000ms",
    `expect n5 reply {"result": null}`,
  ], FIVE_NODES),
  plan("a read's second round is slow", [
    ...UNFINISHED_WRITE,
    read("n1"),
    ...roundTrip("n1", ["n1", "n2"]),
    "exchange n1",
    ...READ_WITHOUT_N1,
  ]),
  plan("a write arrives during a read's second round", [
    read("n1"),
    ...roundTrip("n1", ["n1", "n3"]),
    "deliver n1>n3?",
    "drop n1>n2 all?",
    ...UNFINISHED_WRITE,
    "deliver n3>n1?",
    ...READ_WITHOUT_N1,
  ]),
  plan("a read's second round finds a newer copy", [
    read("n2"),
    ...roundTrip("n2", ["n2", "n3"]),
    "exchange n2",
    write("n1", "Ana"),
    ...roundTrip("n1", ["n1", "n3"]),
    "exchange n1",
    "drop n1>n2 all?",
    "exchange n1 n2",
    ...READ_WITHOUT_N1,
  ]),
  plan("a read overtakes a write", [
    write("n3", "Ana"),
    "deliver all",
    write("n1", "Ben"),
    ...roundTrip("n1", ["n1", "n2"]),
    ...READ_WITHOUT_N1,
    "exchange n1 n2",
    ...READ_WITHOUT_N1,
  ]),
];

/** Both writes find the same version. Ana reaches n1 and n3, and Ben only n2 so far. */
const TIED_WRITES = [
  write("n1", "Ana"),
  write("n2", "Ben"),
  ...roundTrip("n2", ["n2", "n3"]),
  "exchange n2",
  `# @expect n2 send {"message": {"store": {"number": 1}}}`,
  "exchange n1 n3",
  `# @expect n1 send {"message": {"store": {"number": 1}}}`,
];
/** Ends all open writes. Then n2 and n3 each read with the help of the other. */
const TWO_READS = [
  "deliver all",
  read("n2"),
  "exchange n2 n3",
  "expect n2 reply",
  ...READ_WITHOUT_N1,
];
const N1_WRITES_TWICE = [
  write("n1", "Ana"),
  write("n1", "Ben"),
  ...roundTrip("n1", ["n1", "n2"]),
  "deliver n1>n2#4?",
  `# @expect n2 deliver {"message": {"store": {"value": "Ben"}}}`,
  ...TWO_READS,
];

export const TIE_SCRIPTS: readonly Plan[] = [
  plan("two nodes write at once", [...TIED_WRITES, ...TWO_READS]),
  plan(
    "n1 and n10 write at once",
    [...TIED_WRITES, ...TWO_READS].map((line) => line.replaceAll("n2", "n10")),
    { ...THREE_NODES, nodes: ["n1", "n10", "n3"] },
  ),
  ...["first", "last"].map((place) =>
    plan(`after a tie, each reader hears itself ${place}`, [
      ...TIED_WRITES,
      "exchange n2 n3",
      ...["n1", "n2"].flatMap((
        node,
      ) => [
        read(node),
        ...roundTrip(node, place === "first" ? [node, "n3"] : ["n3", node]),
        `exchange ${node} n3`,
      ]),
    ])
  ),
  plan("a tied write arrives late", [
    write("n1", "Ana"),
    ...roundTrip("n1", ["n1", "n3"]),
    write("n2", "Ben"),
    "exchange n2 n3",
    "exchange n1 n3",
    read("n1"),
    "exchange n1 n3",
    ...READ_WITHOUT_N1,
  ]),
  plan("a read writes back the loser of a tie", [
    ...TIED_WRITES,
    read("n3"),
    ...roundTrip("n3", ["n3", "n1"]),
    "exchange n1 n2",
    read("n2"),
    "exchange n1 n2",
    "exchange n3",
    ...READ_WITHOUT_N1,
  ]),
  plan("two writes at one node", N1_WRITES_TWICE),
  plan("two later writes at one node", [write("n3", "Cem"), "exchange n2 n3", ...N1_WRITES_TWICE]),
];

const N1_IS_ALONE = "partition n1 | n2 n3";

export const RETRY_SCRIPTS: readonly Plan[] = [
  plan("a write at a node that is alone", [N1_IS_ALONE, write("n1", "Ana"), "run 150ms", SETTLE]),
  plan("two rounds lose their messages", [
    N1_IS_ALONE,
    read("n1"),
    write("n1", "Ana"),
    "run 150ms",
    SETTLE,
  ]),
  plan("a second round loses its messages", [
    write("n1", "Ana"),
    ...roundTrip("n1", ["n1", "n2"]),
    ...THREE_NODES.nodes.map((node) => `drop n1>${node} all?`),
    SETTLE,
    ...READ_WITHOUT_N1,
  ]),
  plan("a node loses its message to itself", [write("n1", "Ana"), "drop n1>n1?", SETTLE], {
    ...THREE_NODES,
    nodes: ["n1", "n2"],
  }),
  plan("a node is alone for minutes", [N1_IS_ALONE, read("n1"), "linger 299000ms", SETTLE]),
];

export function plan(name: string, lines: readonly string[], scenario = THREE_NODES): ScriptedPlan {
  return scriptedPlan(name, scenario, lines.join("\n"));
}

export function write(node: NodeId, value: string): string {
  return `command ${node} ${JSON.stringify({ op: "write", value })}`;
}

/** Lets time pass before a write, so that timestamps tie neither with each other nor with 0. */
function writeLater(node: NodeId, value: string): string {
  return `wait 5ms\n${write(node, value)}`;
}

/** n1 writes with n2's help and a clock that is a minute ahead. Then `writer` writes and reads. */
function writeAfterFastClock(writer: NodeId, helper: NodeId): string[] {
  const exchange = `exchange ${writer} ${helper}`;
  const firstWrite = ["skew n1 +60000ms", write("n1", "Ana"), "exchange n1 n2"];
  return [...firstWrite, writeLater(writer, "Ben"), exchange, read(writer), exchange];
}

export function read(node: NodeId): string {
  return `command ${node} {"op":"read"}`;
}

/** Returns the lines in which some nodes get a node's messages, and then answer in this order. */
function roundTrip(asker: NodeId, nodes: readonly NodeId[]): string[] {
  return [
    ...nodes.map((node) => `deliver ${asker}>${node} all?`),
    ...nodes.map((node) => `deliver ${node}>${asker} all?`),
  ];
}
