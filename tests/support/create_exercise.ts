import { scriptedPlan } from "@/engine/schedulers/scripted_plan.ts";

export type Outcome = "passes" | "judges nothing" | "fails";

/** A run can open a stage only if a node does something. */
const spawn = () => ({
  count: 0,
  onCommand() {
    this.count++;
  },
});
const scenario = { nodes: ["n1"], spawn, stepsMax: 10 };
const violation = { message: "n1 failed at step 1.", steps: [1], nodes: ["n1"] };

/** Creates an exercise with one check for each stage. */
export function createExercise(outcomes: readonly Outcome[]) {
  const checks = outcomes.map((outcome, index) => ({
    name: `check-${index}`,
    promise: "It holds.",
    plans: [scriptedPlan(`plan ${index}`, scenario, "command n1 1")],
    monitor() {
      let observedCount = 0;
      return {
        // The first call sees only the start.
        observe: () => observedCount++ > 0 && outcome === "fails" ? violation : undefined,
        hasJudged: () => outcome !== "judges nothing",
      };
    },
  }));
  const stages = checks.map(({ name }) => ({
    title: name,
    minutes: 1,
    checks: [name],
    plans: [],
    needsWholeScripts: false,
    demo: { plan: "", about: "" },
  }));
  return { suite: { slug: "toy", exports: {}, checks }, stages };
}
