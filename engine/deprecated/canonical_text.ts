export * from "../monitors/canonical_text.ts";
/** @deprecated Use `formatValue`. */
export { formatValue as shown } from "../monitors/canonical_text.ts";
