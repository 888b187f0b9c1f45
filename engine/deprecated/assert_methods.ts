export * from "../world/assert_methods.ts";
/** @deprecated Use `assertMethods`. */
export { assertMethods as withMethods } from "../world/assert_methods.ts";
