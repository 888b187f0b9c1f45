export * from "../replicated/format_number.ts";
/** @deprecated Use `formatNumber`. */
export { formatNumber as showNumber } from "../replicated/format_number.ts";
