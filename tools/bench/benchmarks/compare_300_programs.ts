import { comparePrograms } from "@/server/submissions/similarity/compare_programs.ts";
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listTestPrograms } from "@/tools/check/grade_programs.ts";
import { type Benchmark, measureMs } from "../benchmark.ts";

const PROGRAM_COUNT = 300;
const SLUG = "raft-replication";

export const benchmark: Benchmark = {
  unit: "ms",
  method:
    `All pairs of ${PROGRAM_COUNT} programs for ${SLUG} (its wrong ones, each with some lines of ` +
    "its own), none of them read before.",
  async measure() {
    const folders = await readExerciseFolders();
    const sources = listTestPrograms(folders.find(({ slug }) => slug === SLUG)!)
      .filter(({ kind }) => kind === "wrong").map(({ source }) => source);
    const programs = Array.from({ length: PROGRAM_COUNT }, (_, index) => ({
      id: `bench ${index}`,
      source: `${sources[index % sources.length]}\n${"export class Own {}\n".repeat(index % 40)}`,
    }));
    const starter = Deno.readTextFileSync(`exercises/${SLUG}/starter.ts`);
    return await measureMs(() => comparePrograms(programs, [starter]));
  },
};
