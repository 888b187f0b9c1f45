import { scriptedPlan, type Suite } from "@/engine/mod.ts";
import { EXPORTS } from "@/lib/judging/mod.ts";
import { createCheck, createPaymentScenario } from "./payments.ts";
import { ForgetfulBank, HastyShop } from "./programs.ts";
import { WORLD } from "./world.ts";

/** The bank's first answer gets lost, so the shop repeats its request. */
const LOST_ANSWER_SCRIPT = `
  command n2 {"number":1,"cents":500}
  deliver n2>n1
  drop n1>n2
  timeout n2
  deliver n2>n1
  deliver n1>n2
`;

const TWO_SHOPS_SCRIPT = `
  command n2 {"number":1,"cents":500}
  command n3 {"number":1,"cents":500}
  deliver all
`;

/** The public checks: the monitor watches correct programs, and two kinds of mistakes. */
export const suite: Suite = {
  slug: "judge-payments",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    createCheck("retry", "The monitor accepts a second request for the same order.", [
      scriptedPlan("an answer gets lost", createPaymentScenario(), LOST_ANSWER_SCRIPT),
    ]),
    createCheck("two-shops", "The monitor accepts orders of two shops with the same number.", [
      scriptedPlan("two first orders", createPaymentScenario(), TWO_SHOPS_SCRIPT),
    ]),
    createCheck("charged-twice", "The monitor reports a bank that charges an order again.", [
      scriptedPlan(
        "a bank without memory",
        createPaymentScenario({ bank: ForgetfulBank }),
        LOST_ANSWER_SCRIPT,
      ),
    ]),
    createCheck("not-charged", "The monitor reports a shop that confirms an order too early.", [
      scriptedPlan("a hasty shop", createPaymentScenario({ shop: HastyShop }), LOST_ANSWER_SCRIPT),
    ]),
  ],
  demos: [
    {
      about:
        "The bank's answer gets lost, so n2 asks again. This bank has no memory, and charges " +
        "the order twice.",
      plan: scriptedPlan(
        "Charged twice",
        createPaymentScenario({ bank: ForgetfulBank }),
        LOST_ANSWER_SCRIPT,
      ),
    },
    {
      about: "The same run with a bank that remembers what it has charged.",
      plan: scriptedPlan("Charged once", createPaymentScenario(), LOST_ANSWER_SCRIPT),
    },
  ],
};
