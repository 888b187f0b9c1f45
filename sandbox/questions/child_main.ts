import type { Suite } from "@/engine/suite.ts";
import { RUNTIMES } from "@/sandbox/runtimes.ts";
import { makeQuestions } from "./make_questions.ts";
import type { MadeQuestions, QuestionJob } from "./question.ts";

/** Public suites by slug, loaded only when needed. */
type Suites = Readonly<Record<string, () => Promise<{ readonly suite: Suite }>>>;

/**
 * Main function of a child process that makes questions. It reads two lengths of 32 bits, the job as
 * JSON, and the image. It writes the questions as JSON, and exits before a promise of the program
 * can run.
 */
export async function serveQuestions(suites: Suites): Promise<never> {
  const [jobLength, imageLength] = new Uint32Array(readBytes(8).buffer);
  const job: QuestionJob = JSON.parse(new TextDecoder().decode(readBytes(jobLength)));
  const createGuest = RUNTIMES[job.language](readBytes(imageLength));
  const { suite } = await suites[job.slug]();
  const questions = makeQuestions(suite, createGuest, job);
  // `Deno.cpuUsage` is missing in Deno's type definitions.
  const { user, system } = (Deno as unknown as Pick<NodeJS.Process, "cpuUsage">).cpuUsage();
  const made: MadeQuestions = { questions, cpuMs: Math.round((user + system) / 1_000) };
  const output = new TextEncoder().encode(JSON.stringify(made));
  for (let offset = 0; offset < output.length;) {
    offset += Deno.stdout.writeSync(output.subarray(offset));
  }
  Deno.exit(0);
}

/** Reads without a copy, since an image and its interpreter need most of the process's memory. */
function readBytes(length: number): Uint8Array {
  const bytes = new Uint8Array(length);
  for (let offset = 0; offset < length;) {
    offset += Deno.stdin.readSync(bytes.subarray(offset)) ?? Deno.exit(1);
  }
  return bytes;
}
