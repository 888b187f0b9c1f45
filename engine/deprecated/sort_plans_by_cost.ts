export * from "../schedulers/sort_plans_by_cost.ts";
/** @deprecated Use `sortPlansByCost`. */
export { sortPlansByCost as portfolio } from "../schedulers/sort_plans_by_cost.ts";
