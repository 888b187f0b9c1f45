export * from "../world/world.ts";
/** @deprecated Use `PendingEvent`. */
export type { PendingEvent as Pending } from "../world/world.ts";
