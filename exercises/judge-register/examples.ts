import type { Plan, Suite } from "@/engine/mod.ts";
import { EXPORTS } from "@/lib/judging/mod.ts";
import {
  InventingRegister,
  LocalReadRegister,
  Register,
  RegisterWithoutWriteBack,
  SingleServerRegister,
} from "./programs.ts";
import { createRandomPlan, SLOW_MESSAGE_FAULTS } from "./random_runs.ts";
import { createCheck, createScriptedPlan } from "./register.ts";
import { WORLD } from "./world.ts";

/**
 * The starter's value for a read without an answer. Runs of stage 1 with such a read write this name,
 * so that a monitor that fails to leave the read out is stopped by stage 2, which has that rule.
 */
const OPEN_READ_VALUE = "";

const WRITE_THEN_READ_SCRIPT = `
  command n1 {"op":"write","value":"Ana"}
  deliver all
  command n2 {"op":"read"}
  deliver all
`;

/** The write of Ben is called first and answered first, but its version is the higher one. */
const OVERLAPPING_WRITES_SCRIPT = `
  command n2 {"op":"write","value":"Ben"}
  command n1 {"op":"write","value":"Ana"}
  deliver all
  command n3 {"op":"read"}
  deliver all
`;

/** n3 is cut off, and misses a write. */
const MISSED_WRITE_SCRIPT = `
  partition n1 n2 | n3
  command n1 {"op":"write","value":"Ana"}
  deliver all
  heal
  command n3 {"op":"read"}
  deliver all
`;

/** n2 reads while n1 writes. */
const OVERLAPPING_CALLS_SCRIPT = `
  command n1 {"op":"write","value":"Ana"}
  command n2 {"op":"read"}
  deliver all
  command n3 {"op":"read"}
  deliver all
`;

/**
 * n2 has stored the value of n1. Then n1 is cut off, so its client never gets an answer to the
 * write.
 */
const NO_ANSWER_SCRIPT = `
  command n1 {"op":"write","value":"Ana"}
  deliver n1>n2
  deliver n2>n1
  deliver n1>n2
  partition n1 | n2 n3
  command n3 {"op":"read"}
  deliver all
`;

/** The public checks: correct registers, and some that answer reads with wrong values. */
export const suite: Suite = {
  slug: "judge-register",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    createCheck("made-up-value", "The monitor reports a read of a value that nobody wrote.", [
      createScriptedPlan(
        "a read of a name that nobody wrote",
        InventingRegister,
        WRITE_THEN_READ_SCRIPT,
      ),
      createScriptedPlan(
        "a read of a similar name",
        InventingRegister,
        [...["Zoey", "Zo", "zoe"].map((name) => write("n1", name)), read("n2"), ""].join(
          "\ndeliver all\n",
        ),
      ),
      createScriptedPlan(
        "a slow read of a made-up name",
        InventingRegister,
        `${read("n2")}\n${write("n1", OPEN_READ_VALUE)}\nexchange n1 n3\ndeliver all`,
      ),
      createScriptedPlan(
        "a made-up name during a write",
        InventingRegister,
        `${write("n1", "Ana")}\n${read("n2")}\nexchange n2 n3`,
      ),
    ]),
    createCheck("in-a-row", "The monitor accepts the answers of a single copy.", [
      planSingleServer("one command after another", [
        read("n1"),
        ...["Ana", "Ben", "Ana"].flatMap((name) => [write("n1", name), read("n1")]),
        read("n1"),
      ]),
      planSingleServer("the same name twice", [write("n1", "Ana"), write("n1", "Ana"), read("n1")]),
    ]),
    createCheck("overlap", "The monitor accepts overlapping commands in either order.", [
      createScriptedPlan("two writes at once", Register, OVERLAPPING_WRITES_SCRIPT),
      planSingleServer("two writes at one node swap places", [
        write("n2", "Ana"),
        write("n2", "Ben"),
        "deliver n2>n1#2\ndeliver all",
        read("n2"),
        "deliver all",
      ]),
      planSingleServer("a slow read of a later write", [
        read("n2"),
        write("n1", OPEN_READ_VALUE),
        "deliver all",
      ]),
      planSingleServer("a slow read of the old value", [
        write("n1", OPEN_READ_VALUE),
        read("n2"),
        "deliver n2>n1",
        write("n1", "Ben"),
        "deliver all",
      ]),
      createScriptedPlan("a read during a write", Register, OVERLAPPING_CALLS_SCRIPT),
      createScriptedPlan(
        "an early read during a write",
        LocalReadRegister,
        OVERLAPPING_CALLS_SCRIPT,
      ),
      createRandomPlan("one server", SingleServerRegister, SLOW_MESSAGE_FAULTS),
    ]),
    createCheck(
      "no-answer",
      "The monitor accepts that a write without an answer may take effect.",
      [
        createScriptedPlan("a write without an answer", Register, NO_ANSWER_SCRIPT),
        planSingleServer("a read without an answer", [read("n2"), write("n1", "Ana")]),
        planSingleServer("two writes take effect late", [
          write("n2", "Ana"),
          write("n3", "Ben"),
          read("n1"),
          "deliver n3>n1",
          read("n1"),
          "deliver n2>n1",
          read("n1"),
        ]),
        planSingleServer("two open writes of one name", [
          write("n2", "Ana"),
          write("n3", "Ana"),
          "deliver n2>n1",
          read("n1"),
          write("n1", "Ben"),
          "deliver n3>n1",
          read("n1"),
        ]),
      ],
    ),
    createCheck("old-value", "The monitor reports a read that misses a finished write.", [
      createScriptedPlan("a read of an old copy", LocalReadRegister, MISSED_WRITE_SCRIPT),
      planSingleServer("an overwritten name comes back", [
        write("n2", "Ana"),
        "duplicate n2>n1\ndeliver n2>n1\ndeliver n1>n2",
        write("n1", "Ben"),
        "deliver n2>n1",
        read("n1"),
      ]),
    ]),
    createCheck("back-again", "The monitor reports a new value that is followed by the old one.", [
      createScriptedPlan(
        "two reads during a write",
        LocalReadRegister,
        `${write("n1", "Ana")}\ndeliver n1>n2\ndeliver n2>n1\n${read("n1")}\n${read("n3")}`,
      ),
      planSingleServer("an open write takes effect twice", [
        write("n2", "Ana"),
        "duplicate n2>n1\ndeliver n2>n1",
        read("n1"),
        write("n1", "Ben"),
        "deliver n2>n1",
        read("n1"),
      ]),
      planSingleServer("reads disagree after two writes at once", [
        write("n2", "Ana"),
        "duplicate n2>n1\ndeliver n2>n1",
        write("n1", "Ben"),
        "deliver n1>n2",
        read("n1"),
        "deliver n2>n1",
        read("n1"),
      ]),
      createRandomPlan("reads that store nothing", RegisterWithoutWriteBack, SLOW_MESSAGE_FAULTS),
    ]),
  ],
  demos: [
    {
      about: "n3 misses a write and then answers a read with its own copy. No single copy would " +
        "have given this answer.",
      plan: createScriptedPlan("An old copy", LocalReadRegister, MISSED_WRITE_SCRIPT),
    },
    {
      about: "The same run in a correct register: n3 asks the others before it answers.",
      plan: createScriptedPlan("A majority", Register, MISSED_WRITE_SCRIPT),
    },
  ],
};

/** Creates a plan in which n1 answers at once. Commands at other nodes wait for their messages. */
function planSingleServer(name: string, lines: readonly string[]): Plan {
  return createScriptedPlan(name, SingleServerRegister, lines.join("\n"));
}

function write(node: string, value: string): string {
  return `command ${node} ${JSON.stringify({ op: "write", value })}`;
}

function read(node: string): string {
  return `command ${node} {"op":"read"}`;
}
