// hidden: truthlab-hidden-7f3a
import { type Suite } from "@/engine/mod.ts";
import { EXPORTS } from "@/lib/judging/mod.ts";
import {
  type Copy,
  LocalReadRegister,
  Register,
  RegisterWithoutWriteBack,
  SingleServerRegister,
} from "@/exercises/judge-register/programs.ts";
import { createRandomPlan, SLOW_MESSAGE_FAULTS } from "@/exercises/judge-register/random_runs.ts";
import { createCheck, createScriptedPlan } from "@/exercises/judge-register/register.ts";
import { WORLD } from "@/exercises/judge-register/world.ts";
import { swarmPlan } from "./drawn_runs.ts";

// ---- Other programs ---------------------------------------------------------------------------

/** Confirms a write before the others have stored it. */
class EarlyConfirmingRegister extends Register {
  protected override write(id: string, value: string): void {
    this.askNodes(null, ({ number }) => {
      this.askNodes(this.createNewerCopy(number, value), () => {});
      this.context.reply(id, value);
    });
  }
}

/** Chooses the version for a write without asking the other nodes for theirs. */
class OwnVersionRegister extends Register {
  protected override write(id: string, value: string): void {
    this.askNodes(
      this.createNewerCopy(this.copy.number, value),
      () => this.context.reply(id, value),
    );
  }
}

/** Stores the copy that arrives last, even if it is older. */
class LastArrivalRegister extends Register {
  protected override isNewer(one: Copy, other: Copy): boolean {
    return one.node !== other.node || one.number > other.number;
  }
}

// ---- Runs -------------------------------------------------------------------------------------

const WRITE_ANA = `{"op":"write","value":"Ana"}`;
const WRITE_BEN = `{"op":"write","value":"Ben"}`;
const READ_COMMAND = `{"op":"read"}`;

/** n2 writes Ana, which reaches n1 only after others have written and read Ben. */
const lateWritePlan = createScriptedPlan(
  "a write without an answer takes effect late",
  SingleServerRegister,
  `
  command n2 ${WRITE_ANA}
  command n3 ${WRITE_BEN}
  deliver n3>n1
  deliver n1>n3
  command n1 ${READ_COMMAND}
  deliver n2>n1
  command n1 ${READ_COMMAND}
  # @expect n1 reply {"result":"Ana"}
  `,
);

/** Two writes of Ana get no answer. One takes effect before that of Ben, and one after it. */
const sameNamePlan = createScriptedPlan(
  "two writes of one name without answers",
  SingleServerRegister,
  `
  command n2 ${WRITE_ANA}
  command n3 ${WRITE_ANA}
  deliver n2>n1
  command n1 ${READ_COMMAND}
  command n1 ${WRITE_BEN}
  deliver n3>n1
  command n1 ${READ_COMMAND}
  # @expect n1 reply {"result":"Ana"}
  `,
);

/** The writes take effect on n1 in the reverse order of sending. */
const otherOrderPlan = createScriptedPlan(
  "two writes overtake each other",
  SingleServerRegister,
  `
  command n2 ${WRITE_ANA}
  command n3 ${WRITE_BEN}
  deliver n3>n1
  command n1 ${READ_COMMAND}
  deliver n2>n1
  command n1 ${READ_COMMAND}
  deliver all
  # @expect n1 reply {"result":"Ana"}
  `,
);

/**
 * Only n1 has stored Ana, so n3 reads it with n1's help. Then n2 and n3 answer a read without n1.
 */
const oldValueAgainPlan = createScriptedPlan(
  "a new value, and then the old one",
  RegisterWithoutWriteBack,
  `
  command n1 ${WRITE_ANA}
  drop n1>n3
  deliver n1>n2
  deliver n2>n1
  drop n1>n3
  command n3 ${READ_COMMAND}
  deliver n3>n1
  deliver n1>n3
  command n2 ${READ_COMMAND}
  deliver n2>n3
  deliver n3>n2 all
  # @expect n2 note {"label":"your monitor says"}
  `,
);

/**
 * n3 has missed two writes, and gives its own write the same version number as the first of them.
 */
const lostWritePlan = createScriptedPlan(
  "a write with an old version",
  OwnVersionRegister,
  `
  partition n1 n2 | n3
  command n1 ${WRITE_ANA}
  deliver all
  command n1 ${WRITE_BEN}
  deliver all
  heal
  command n3 {"op":"write","value":"Cem"}
  deliver all
  command n1 ${READ_COMMAND}
  deliver all
  # @expect n1 note {"label":"your monitor says"}
  `,
);

/** Neither write has been answered when n2 reads Ben, n1 reads Ana, and then n1 reads Ben. */
const twoWritesPlan = createScriptedPlan(
  "two writes, and three reads",
  LocalReadRegister,
  `
  command n1 ${WRITE_ANA}
  command n2 ${WRITE_BEN}
  command n2 ${READ_COMMAND}
  deliver n1>n3
  deliver n3>n1
  deliver n2>n3
  deliver n3>n2
  command n2 ${READ_COMMAND}
  command n1 ${READ_COMMAND}
  deliver n2>n1 all
  command n1 ${READ_COMMAND}
  # @expect n1 note {"label":"your monitor says"}
  `,
);

/** n2's write arrives twice: before and after that of n3. */
const repeatedWritePlan = createScriptedPlan(
  "a write is carried out again",
  SingleServerRegister,
  `
  command n2 ${WRITE_ANA}
  duplicate n2>n1
  deliver n2>n1
  deliver n1>n2
  command n3 ${WRITE_BEN}
  deliver n3>n1
  deliver n1>n3
  command n1 ${READ_COMMAND}
  deliver n2>n1
  command n1 ${READ_COMMAND}
  # @expect n1 note {"label":"your monitor says"}
  `,
);

const NAMES = ["Ana", "Ben", "Cem", "Dan", "Eva", "Fay"];

/** Many writes overlap. One of them takes effect last, and a read shows which. */
const manyWritesPlans = [0, 3, 5].map((winner) =>
  createScriptedPlan(
    `six writes at once, and ${NAMES[winner]} wins`,
    SingleServerRegister,
    [
      ...NAMES.map((value, index) =>
        `command ${index === winner ? "n3" : "n2"} ${JSON.stringify({ op: "write", value })}`
      ),
      `deliver n2>n1 all\ndeliver all\ncommand n1 ${READ_COMMAND}`,
    ].join("\n"),
  )
);

const ownCopiesPlan = createRandomPlan("reads of own copies", LocalReadRegister);

/**
 * Each check has a run with a broken promise, so a monitor that never reports anything gets no
 * points.
 */
export const suite: Suite = {
  slug: "judge-register",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "overlap": "two writes overtake each other",
      "back-again": "a new value, and then the old one",
    },
    safetyRules: "all",
  },
  checks: [
    createCheck(
      "overlap",
      "The monitor distinguishes overlapping commands from commands in a row.",
      [
        otherOrderPlan,
        ...manyWritesPlans,
        lostWritePlan,
      ],
    ),
    createCheck(
      "no-answer",
      "The monitor distinguishes a write that takes effect late from one that takes effect twice.",
      [
        lateWritePlan,
        sameNamePlan,
        repeatedWritePlan,
      ],
    ),
    createCheck(
      "correct",
      "The monitor distinguishes a correct register from one with mistakes.",
      [
        createRandomPlan("a register on any majority", Register),
        createRandomPlan("one server", SingleServerRegister, SLOW_MESSAGE_FAULTS),
        ownCopiesPlan,
        swarmPlan,
      ],
    ),
    createCheck("own-copies", "The monitor reports a register that returns old values.", [
      ownCopiesPlan,
      createRandomPlan("writes confirmed early", EarlyConfirmingRegister),
    ]),
    createCheck("back-again", "The monitor reports a new value that is followed by the old one.", [
      oldValueAgainPlan,
      createRandomPlan("reads that store nothing", RegisterWithoutWriteBack, SLOW_MESSAGE_FAULTS),
    ]),
    createCheck(
      "two-writes",
      "The monitor reports reads that disagree on the order of two writes.",
      [
        twoWritesPlan,
      ],
    ),
    createCheck("carried-out-again", "The monitor reports a write that takes effect twice.", [
      repeatedWritePlan,
    ]),
    createCheck("lost-write", "The monitor reports a write that is confirmed and then lost.", [
      lostWritePlan,
      createRandomPlan("versions of one's own", OwnVersionRegister),
      createRandomPlan("the last arrival wins", LastArrivalRegister),
    ]),
  ],
};
