/** @deprecated Use `engine/mod.ts`. */
export type { Edit, Mutant, Mutants } from "@/engine/exercise_files.ts";
