import {
  type FaultProfile,
  NO_FAULTS,
  type Plan,
  type PlannedCommand,
  planWalks,
  type Random,
  type Scenario,
} from "@/engine/mod.ts";
import type { Request } from "./programs.ts";
import { createRegisterScenario, type Program } from "./register.ts";

export const SLOW_MESSAGE_FAULTS: FaultProfile = {
  ...NO_FAULTS,
  delayMs: [1, 40],
  slow: 0.3,
  slowMs: [50, 300],
};
const LOST_MESSAGE_FAULTS: FaultProfile = { ...SLOW_MESSAGE_FAULTS, loss: 0.03, duplication: 0.05 };

/** Creates a scenario with seven random commands. Several of them may write the same value. */
function createBusyScenarioOptions(faults: FaultProfile): Partial<Scenario> {
  const drawRequest = (random: Random): Request =>
    random.chance(0.6)
      ? { op: "read" }
      : { op: "write", value: random.pick(["Ana", "Ben", "Cem", "Dan"]) };
  return {
    faults,
    commands: (random: Random): PlannedCommand[] =>
      Array.from({ length: 7 }, (_, index) => ({
        atMs: random.between(0, 600),
        node: random.pick(["n1", "n2", "n3"]),
        command: { id: `c${index + 1}`, client: "client", body: drawRequest(random) as never },
      })),
  };
}

export function createRandomPlan(
  name: string,
  Program: Program,
  faults = LOST_MESSAGE_FAULTS,
  runs = 8,
): Plan {
  return planWalks(name, createRegisterScenario(Program, createBusyScenarioOptions(faults)), runs);
}
