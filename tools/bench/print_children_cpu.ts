/**
 * Grades an exercise's solution with the checkout in the current folder, which may be another than
 * this file's. Prints the CPU time of both child processes in milliseconds. Argument: the slug.
 */
import { pathToFileURL } from "node:url";

const [slug] = Deno.args;
const { openGrader } = await import(
  pathToFileURL("server/submissions/grader/grader.ts").href
) as typeof import("@/server/submissions/grader/grader.ts");
const grader = await openGrader({ root: Deno.cwd() });
const source = await Deno.readTextFile(`solutions/${slug}/solution.ts`);
const { verdict } = await grader.grade(slug, source, {
  onCpu: ({ first, second }) => console.log(String(first + second)),
});
await grader.close();
if (verdict !== "passed") throw new Error(`The solution of ${slug} is ${verdict}: expected passed`);
