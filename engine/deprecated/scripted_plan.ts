export * from "../schedulers/scripted_plan.ts";
/** @deprecated Use `scriptedPlan`. */
export { scriptedPlan as planScript } from "../schedulers/scripted_plan.ts";
