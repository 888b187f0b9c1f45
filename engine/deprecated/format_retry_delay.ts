export * from "../../lib/format_retry_delay.ts";
/** @deprecated Use `formatRetryDelay`. */
export { formatRetryDelay as inSeconds } from "../../lib/format_retry_delay.ts";
