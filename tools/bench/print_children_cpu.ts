/**
 * Grades an exercise's solution with the checkout in the current folder, which may be another than
 * this file's. Prints the CPU time of both child processes in milliseconds. Argument: the slug.
 */
import { existsSync } from "node:fs";
import { pathToFileURL } from "node:url";

/** The grader's place today, and in releases up to 1.1.0. */
const GRADER_PATHS = ["server/submissions/grader/grader.ts", "grading/grader.ts"];

const [slug] = Deno.args;
const { openGrader } = await import(
  pathToFileURL(GRADER_PATHS.find(existsSync)!).href
) as typeof import("@/server/submissions/grader/grader.ts");
const grader = await openGrader({ root: Deno.cwd() });
const source = await Deno.readTextFile(`solutions/${slug}/solution.ts`);
const { verdict } = await grader.grade(slug, source, {
  onCpu: ({ first, second }) => console.log(String(first + second)),
});
await grader.close();
if (verdict !== "passed") throw new Error(`The solution of ${slug} is ${verdict}: expected passed`);
