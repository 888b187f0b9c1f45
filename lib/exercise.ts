/** @deprecated Use `engine/mod.ts`. */
export { type Exercise, UNITS } from "@/engine/exercise_files.ts";
