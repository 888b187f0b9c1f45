export * from "../../lib/section.ts";
/** @deprecated Use `FigureDescription`. */
export type { FigureDescription as FigureAbout } from "../../lib/section.ts";
