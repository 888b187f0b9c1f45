import { HttpError } from "fresh";
import type { Counterexample } from "@/engine/types.ts";
import { sha256 } from "@/files/hash_files.ts";
import { ROOT } from "@/files/root.ts";
import { packSharedRun, type SharedRun, unpackSharedRun } from "@/lib/share_link.ts";
import { toPublicCounterexample } from "@/server/submissions/public_submission.ts";
import { decodeSource } from "@/server/submissions/decode_source.ts";
import { type NewShare, SHARE_LENGTH_MAX } from "@/server/submissions/shares/shares.ts";
import { findSharedSubmission } from "@/server/submissions/shares/stored_run.ts";
import { validateCounterexample } from "@/server/submissions/grader/validate_counterexample.ts";
import { whyNotShareable } from "@/server/submissions/shares/why_not_shareable.ts";
import { SOURCE_SIZE_MAX } from "@/lib/program_size.ts";
import { DEFAULT_LANGUAGE } from "@/languages/languages.ts";
import { listLanguagesOf } from "@/server/exercises/language_files.ts";
import { assertLanguageOffered, readLanguage } from "@/server/submissions/read_language.ts";
import { ensureLearner } from "@/server/accounts/ensure_learner.ts";
import { define } from "@/server/site/define.ts";
import { explainTooLarge } from "@/server/http/explain_too_large.ts";
import { readJsonBody } from "@/server/http/read_body.ts";

/** Maximum length of a property's description, and of a monitor's message. */
const TEXT_LENGTH_MAX = 20_000;

const TOO_LARGE_MESSAGE =
  `This is too large to share: the limit is ${SHARE_LENGTH_MAX / 1024} KiB ` +
  `for a run, and ${SOURCE_SIZE_MAX} for a program.`;

export const handler = define.handlers({
  /**
   * Stores a counterexample or a program under a short link. Body: `{ shared }`, the text in the
   * fragment of a long link, or `{ slug, source, language }`. Returns 201 with id and URL. Sharing
   * the same content again returns the same link. A counterexample can come with its `program`, and
   * then with the `submission` whose hidden check found it.
   */
  async POST(ctx) {
    const { db, grading, shares } = ctx.state.services;
    const { shared, program, submission, slug, source, language } = await readJsonBody(ctx.req)
      .catch(
        explainTooLarge(TOO_LARGE_MESSAGE),
      );
    const { learner, headers } = await ensureLearner(ctx);
    // Count the request first: validating a large counterexample may take a second.
    await shares.countRequest(learner.id);
    const origin = program === undefined ? undefined : {
      program: decodeSource(String(program)),
      submission: submission === undefined
        ? undefined
        : (await findSharedSubmission(grading, String(submission), learner.id)).id,
    };
    const run = source === undefined
      ? await toSharedCounterexample(await readSharedRun(shared), origin)
      : undefined;
    const exercise = await grading.exercise(run?.slug ?? String(slug));
    if (exercise === undefined) throw new HttpError(404, "There is no such exercise.");
    if (run === undefined || origin !== undefined) {
      const reason = await whyNotShareable(db, { learnerId: learner.id, slug: exercise.slug });
      if (reason !== undefined) throw new HttpError(403, reason);
    }
    const { id } = await shares.add(
      learner,
      run ?? await toSharedProgram(exercise, source, language),
    );
    headers.set("Cache-Control", "no-store");
    const url = run === undefined ? `/lab/${id}` : `/t/${id}`;
    return ctx.json({ id, url }, { status: 201, headers });
  },
});

/**
 * Validates all fields of a shared counterexample.
 *
 * @throws HttpError 400 with the first invalid field.
 */
async function readSharedRun(encoded: unknown): Promise<SharedRun> {
  const createInvalidRunError = (problem: string) =>
    new HttpError(
      400,
      `This is not a valid counterexample: ${problem}.`,
    );
  const shared = typeof encoded === "string" ? await unpackSharedRun(encoded) : undefined;
  if (typeof shared !== "object" || shared === null) {
    throw createInvalidRunError("it is incomplete or not compressed");
  }
  const { promise, message, counterexample, language } = shared as Record<string, unknown>;
  if (typeof promise !== "string" || promise.length > TEXT_LENGTH_MAX) {
    throw createInvalidRunError(`promise must be text of at most ${TEXT_LENGTH_MAX} characters`);
  }
  if (typeof message !== "string" || message.length > TEXT_LENGTH_MAX) {
    throw createInvalidRunError(`message must be text of at most ${TEXT_LENGTH_MAX} characters`);
  }
  const error = validateCounterexample(counterexample);
  if (error !== undefined) throw createInvalidRunError(error);
  const validCounterexample = counterexample as Counterexample;
  if (validCounterexample.trace.events.length === 0) {
    throw createInvalidRunError("trace.events must not be empty");
  }
  return {
    promise,
    message,
    counterexample: validCounterexample,
    language: readLanguage(language),
  };
}

/** Returns the counterexample as it is stored. Only `origin` can add a program. */
async function toSharedCounterexample(
  { promise, message, counterexample: sentCounterexample, language }: SharedRun,
  origin?: { readonly program: string; readonly submission?: string },
): Promise<NewShare> {
  const counterexample = toPublicCounterexample({
    ...sentCounterexample,
    program: origin?.program ?? "",
    output: undefined,
  });
  // Stored links to runs of TypeScript programs have a hash without the language.
  const publicRun = {
    promise,
    message,
    counterexample,
    ...language !== DEFAULT_LANGUAGE.name && { language },
    submission: origin?.submission,
  };
  return {
    kind: "run",
    slug: counterexample.trace.slug,
    promise,
    language,
    content: await packSharedRun(publicRun),
    // Hash the data instead of `content`: browsers may compress the same data to different texts.
    hash: await sha256(JSON.stringify(publicRun)),
  };
}

/**
 * Returns a program as it is stored under a short link.
 *
 * @throws RequestError if the text is empty, too long, or not UTF-8, or the exercise does not have
 * the language.
 */
async function toSharedProgram(
  { slug, title }: { readonly slug: string; readonly title: string },
  source: unknown,
  sentLanguage: unknown,
): Promise<NewShare> {
  const content = decodeSource(String(source));
  const language = readLanguage(sentLanguage) ?? DEFAULT_LANGUAGE.name;
  assertLanguageOffered(language, await listLanguagesOf(ROOT, slug));
  // Stored links to TypeScript programs have a hash without the language.
  const prefix = language === DEFAULT_LANGUAGE.name ? "" : `${language}/`;
  const hash = await sha256(prefix + slug + content);
  return { kind: "program", slug, promise: title, content, language, hash };
}
