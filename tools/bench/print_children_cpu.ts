/**
 * Grades a program with the checkout in the current folder, which may be another than this file's.
 * Prints the verdict and the CPU time of both child processes, as JSON. Arguments: the
 * slug and the program's text.
 */
import { pathToFileURL } from "node:url";

const [slug, source] = Deno.args;
const { openGrader } = await import(
  pathToFileURL("server/submissions/grader/grader.ts").href
) as typeof import("@/server/submissions/grader/grader.ts");
const grader = await openGrader({ root: Deno.cwd() });
let cpuMs: number | undefined;
const { verdict } = await grader.grade(slug, source, {
  onCpu: ({ first, second }) => cpuMs = first + second,
});
await grader.close();
console.log(JSON.stringify({ verdict, cpuMs }));
