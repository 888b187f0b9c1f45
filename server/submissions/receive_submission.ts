import { HttpError, type Middleware } from "fresh";
import type { LanguageName } from "@/languages/languages.ts";
import { SOURCE_SIZE_MAX } from "@/lib/program_size.ts";
import { explainTooLarge } from "@/server/http/explain_too_large.ts";
import { decodeUtf8, readForm, readJsonBody, readMediaType } from "@/server/http/read_body.ts";
import { type Arrival, stampArrival } from "./arrival.ts";
import { readLanguage } from "./read_language.ts";

interface SentProgram {
  readonly slug: string;
  readonly language: LanguageName | undefined;
  readonly source: string | Uint8Array;
}

export interface ReceivedSubmission extends SentProgram {
  readonly isJson: boolean;
  readonly arrival: Arrival;
}

const submissionsByRequest = new WeakMap<Request, Promise<ReceivedSubmission>>();

/**
 * Reads the submission in a request. It arrives with the last byte of the body, so a client gains
 * no time by sending its headers early. Further calls return the same result.
 */
export function receiveSubmission(request: Request): Promise<ReceivedSubmission> {
  // Read a copy: the body is also needed to recognize a repeat.
  const submission = submissionsByRequest.get(request) ?? readSubmission(request.clone());
  submissionsByRequest.set(request, submission);
  return submission;
}

/**
 * Receives a submission before the middlewares that use the database, so that waiting for the
 * database cannot make it late. Leaves errors to the route, which runs after the sender is checked.
 */
export function receiveSubmissionsFirst<State>(): Middleware<State> {
  return async (ctx) => {
    if (ctx.req.method === "POST" && ctx.route === "/api/submissions") {
      await Promise.allSettled([receiveSubmission(ctx.req)]);
    }
    return await ctx.next();
  };
}

async function readSubmission(request: Request): Promise<ReceivedSubmission> {
  const isJson = readMediaType(request) === "application/json";
  const program = await (isJson ? readJson(request) : readFields(request))
    .catch(explainTooLarge(`This is too large: the limit is ${SOURCE_SIZE_MAX}.`));
  return { ...program, isJson, arrival: stampArrival() };
}

async function readJson(request: Request): Promise<SentProgram> {
  const { slug, source, language } = await readJsonBody(request);
  if (typeof slug !== "string" || typeof source !== "string") {
    throw new HttpError(400, "Send { slug, source }: two strings.");
  }
  return { slug, source, language: readLanguage(language) };
}

async function readFields(request: Request): Promise<SentProgram> {
  const form = await readForm(request);
  const source = form.get("source");
  if (!form.has("slug") || source === undefined) {
    throw new HttpError(400, "Send the fields slug and source.");
  }
  return {
    slug: decodeUtf8(form.get("slug")),
    language: readLanguage(decodeUtf8(form.get("language")) || undefined),
    source: removeCarriageReturns(source),
  };
}

const CARRIAGE_RETURN_BYTE = 0x0d;
const LINE_FEED_BYTE = 0x0a;

/** Removes the CR before each LF: browsers end the lines of a text area with both. */
function removeCarriageReturns(bytes: Uint8Array): Uint8Array {
  return bytes.filter((byte, index) =>
    byte !== CARRIAGE_RETURN_BYTE || bytes[index + 1] !== LINE_FEED_BYTE
  );
}
