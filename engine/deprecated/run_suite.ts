export * from "../run_suite.ts";
/** @deprecated Use `summarizeResults`. */
export { summarizeResults as totalOf } from "../run_suite.ts";
