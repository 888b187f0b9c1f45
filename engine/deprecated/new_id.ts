export * from "../../lib/new_id.ts";
export {
  /** @deprecated Use `createIdGenerator`. */
  createIdGenerator as openIds,
  /** @deprecated Use `formatId`. */
  formatId as idAt,
} from "../../lib/new_id.ts";
