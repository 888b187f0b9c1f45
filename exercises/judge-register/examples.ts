import { scriptedPlan, type Suite } from "@/engine/mod.ts";
import { EXPORTS } from "@/lib/judging/mod.ts";
import { LocalReadRegister, Register } from "./programs.ts";
import { createCheck, createRegisterScenario } from "./register.ts";
import { WORLD } from "./world.ts";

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

/** The public checks: a correct register, and one that answers reads with old values. */
export const suite: Suite = {
  slug: "judge-register",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    createCheck("overlap", "The monitor accepts both values from a read during a write.", [
      scriptedPlan(
        "a read during a write",
        createRegisterScenario(Register),
        OVERLAPPING_CALLS_SCRIPT,
      ),
      scriptedPlan(
        "an early read during a write",
        createRegisterScenario(LocalReadRegister),
        OVERLAPPING_CALLS_SCRIPT,
      ),
    ]),
    createCheck("no-answer", "The monitor accepts that a write without an answer takes effect.", [
      scriptedPlan("a write without an answer", createRegisterScenario(Register), NO_ANSWER_SCRIPT),
    ]),
    createCheck("old-value", "The monitor reports a read that misses a finished write.", [
      scriptedPlan(
        "a read of an old copy",
        createRegisterScenario(LocalReadRegister),
        MISSED_WRITE_SCRIPT,
      ),
    ]),
  ],
  demos: [
    {
      about: "n3 misses a write and then answers a read with its own copy. No single copy would " +
        "have given this answer.",
      plan: scriptedPlan(
        "An old copy",
        createRegisterScenario(LocalReadRegister),
        MISSED_WRITE_SCRIPT,
      ),
    },
    {
      about: "The same run in a correct register: n3 asks the others before it answers.",
      plan: scriptedPlan("A majority", createRegisterScenario(Register), MISSED_WRITE_SCRIPT),
    },
  ],
};
