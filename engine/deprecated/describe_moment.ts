export * from "../../lib/describe_moment.ts";
/** @deprecated Use `describeMoment`. */
export { describeMoment as tellMoment } from "../../lib/describe_moment.ts";
