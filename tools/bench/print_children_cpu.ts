/**
 * Grades a program with the checkout in the current folder, which may be another than this file's.
 * Prints the verdict and the CPU time of both child processes, as JSON. Arguments: the
 * slug and the program's text.
 */
import { existsSync } from "node:fs";
import { pathToFileURL } from "node:url";

/** The grader's place today, and in releases up to 1.1.0. */
const GRADER_PATHS = ["server/submissions/grader/grader.ts", "grading/grader.ts"];

const [slug, source] = Deno.args;
const { openGrader } = await import(
  pathToFileURL(GRADER_PATHS.find(existsSync)!).href
) as typeof import("@/server/submissions/grader/grader.ts");
const grader = await openGrader({ root: Deno.cwd() });
let cpuMs: number | undefined;
const { verdict } = await grader.grade(slug, source, {
  onCpu: ({ first, second }) => cpuMs = first + second,
});
await grader.close();
console.log(JSON.stringify({ verdict, cpuMs }));
