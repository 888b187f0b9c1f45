import { Buffer } from "node:buffer";
import * as v from "valibot";
import type { Counterexample } from "@/engine/types.ts";
import { locateImage } from "@/languages/images.ts";
import { getLanguage } from "@/languages/languages.ts";
import { translateResult } from "@/languages/translate_result.ts";
import { DATA, list, type Shape, text, wholeNumber } from "@/lib/shapes.ts";
import { SHORT_CPU_LIMITS } from "@/sandbox/limits.ts";
import {
  createChildCommand,
  createChildEnv,
  detectOsSandbox,
  requireOsSandbox,
} from "@/sandbox/os_sandbox.ts";
import { parseShape } from "@/sandbox/parse_shape.ts";
import type { MadeQuestions, ProgramQuestion, QuestionJob } from "@/sandbox/questions/question.ts";
import { DATA_TYPES } from "@/sandbox/trace_limits.ts";
import type { GraderOptions } from "../grader/grader.ts";
import { readApis } from "../grader/hash_graders.ts";
import { validateCounterexample } from "../grader/validate_counterexample.ts";

/** Makes questions about a program. Throws if the child process gives no valid answer. */
export type MakeQuestions = (job: Omit<QuestionJob, "api">) => Promise<MadeQuestions>;

/** Maximum length of a child process's error output. */
const STDERR_BYTES_MAX = 100_000;
/**
 * The process is too brief to repay the optimizing of WebAssembly, which would double its time. And
 * it has no cache of compiled code, so it compiles only what it calls.
 */
const V8_FLAGS = "--liftoff-only,--lazy";

/** Each job gets a new child process, with the sandbox and the limits of a replay. */
export function openQuestionMaker(
  { root, niceness, requiresOsSandbox = false }: Pick<
    GraderOptions,
    "root" | "niceness" | "requiresOsSandbox"
  >,
): MakeQuestions {
  // Once its file has been replaced, Linux reports it as deleted.
  const deno = Deno.execPath();
  return async (job) => {
    const osSandbox = await detectOsSandbox();
    requireOsSandbox(osSandbox, requiresOsSandbox);
    const language = getLanguage(job.language);
    const api = (await readApis(root, [job.slug], language)).get(job.slug) ?? "";
    const image = language.imagePackages === undefined
      ? new Uint8Array()
      : await Deno.readFile(await locateImage(root, language));
    const limits = {
      ...SHORT_CPU_LIMITS,
      cpuSeconds: SHORT_CPU_LIMITS.cpuSeconds * language.cpuFactor,
    };
    const files = { deno, bundle: `${root}/_fresh/questions/child.js`, niceness };
    const [command, args] = createChildCommand(osSandbox, limits, files);
    const child = new Deno.Command(command, {
      args: args.map((arg) => arg.startsWith("--v8-flags=") ? `${arg},${V8_FLAGS}` : arg),
      clearEnv: true,
      env: createChildEnv(files),
      stdin: "piped",
      stdout: "piped",
      stderr: "piped",
      signal: AbortSignal.timeout(limits.wallMs),
    }).spawn();
    const json = new TextEncoder().encode(JSON.stringify({ ...job, api }));
    const lengths = new Uint8Array(Uint32Array.of(json.length, image.length).buffer);
    const [output, errors, { code }] = await Promise.all([
      readUpTo(child.stdout, limits.playedBytes),
      readUpTo(child.stderr, STDERR_BYTES_MAX),
      child.status,
      // If the process has died, its exit code explains why.
      ReadableStream.from([lengths, json, image]).pipeTo(child.stdin).catch(() => {}),
    ]);
    if (code !== 0) throw new Error(`Exit code ${code}: ${errors.slice(0, 400)}`);
    return translateResult(parseShape(MADE_QUESTIONS, JSON.parse(output)), language, api);
  };
}

/** Closes the stream if it is too long. The process then fails at its next write. */
async function readUpTo(stream: ReadableStream<Uint8Array>, bytesMax: number): Promise<string> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of stream) {
    if ((bytes += chunk.length) > bytesMax) break;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

// A child process is not trusted: the program may have taken it over.

const TEXT = text(10_000);
const NUMBER = wholeNumber(1_000_000);

const RUN = v.custom<Counterexample>(
  (value) => validateCounterexample(value) === undefined,
  ({ input }) => `is invalid: ${validateCounterexample(input)}`,
);

const DIFFERENCE = v.object({
  kind: v.picklist(["send", "reply", "apply", "note", "fire"]),
  name: TEXT,
  to: list(TEXT, 100),
  how: v.picklist(["missing", "added", "altered"]),
  payload: v.optional(DATA),
  types: v.optional(DATA_TYPES),
});

const OUTCOME = v.object({
  change: v.object({
    line: NUMBER,
    lastLine: NUMBER,
    replacement: v.optional(text(100_000)),
    statementLine: NUMBER,
  }),
  step: NUMBER,
  differences: list(DIFFERENCE, 10),
});

const QUESTION: Shape<ProgramQuestion> = v.object({
  run: RUN,
  options: list(OUTCOME, 10),
  answer: NUMBER,
  changedRun: RUN,
  promise: v.optional(TEXT),
});

function hasWhatItNames({ run, options, answer }: ProgramQuestion): boolean {
  return answer < options.length && options.every(({ step }) => run.trace.events[step - 1]);
}

const MADE_QUESTIONS = v.object({
  questions: list(
    v.pipe(QUESTION, v.check(hasWhatItNames, "names an option or a step that it lacks")),
    100,
  ),
  cpuMs: NUMBER,
});
