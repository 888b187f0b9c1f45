/**
 * Lets every changing request be repeated. The first request with a key claims that key in the
 * database, runs, and stores its answer there. A repeat waits for that answer, and gets a copy.
 */
import { setTimeout } from "node:timers/promises";
import type { Context, Middleware } from "fresh";
import { hasAccessToken } from "@/server/accounts/access_tokens.ts";
import type { RequestKeyTable } from "@/server/db/schema.ts";
import { findStorageFault } from "@/server/db/storage_fault.ts";
import { RequestError } from "@/server/http/request_error.ts";
import type { Services, State } from "../state.ts";
import { readReceipt } from "./form_receipt.ts";
import { KeyCleaner } from "./key_cleaner.ts";
import { type KeyedRequest, readKeyedRequest } from "./keyed_request.ts";
import { claimKey, deleteOutdatedKey, findFirstRequest } from "./request_keys.ts";
import { runFirstRequest } from "./run_first_request.ts";
import { openAnswer } from "./sealed_answer.ts";
import { changesIdentity, findLearnerAfter } from "./sender.ts";

const CHANGING_METHODS = ["POST", "PUT", "PATCH", "DELETE"];
/** Time for which a repeat waits for the first request. A program can ask again, a form cannot. */
const WAIT_MS_MAX = { header: 8_000, form: 45_000 };
const POLL_INTERVAL_MS = 50;
const RETRY_AFTER_SECONDS = 2;
/** Faults with which the database can still be read, and some requests still work. */
const DISK_FAULTS = ["full", "disk-error", "read-only"];

export function answerRepeats({ db }: Services): Middleware<State> {
  const cleaner = new KeyCleaner(db);
  return async (ctx) => {
    const isChanging = ctx.route !== null && CHANGING_METHODS.includes(ctx.req.method);
    const request = isChanging ? await readKeyedRequest(ctx) : undefined;
    if (request === undefined) return await ctx.next();
    const sender = { learner: ctx.state.learner, receipt: readReceipt(ctx) };
    const deadlineMs = Date.now() + WAIT_MS_MAX[request.isForm ? "form" : "header"];
    do {
      const first = await findFirstRequest(db, request, sender);
      if (first !== undefined) {
        const answer = await answerFromFirst(ctx, request, first);
        if (answer !== undefined) return answer;
        await setTimeout(POLL_INTERVAL_MS);
        continue;
      }
      const claim = await claimKey(db, request, sender.learner).catch(ignoreDiskFault);
      if (claim === "cannot store") return await ctx.next();
      if (claim) return await runFirstRequest(ctx, request, cleaner);
    } while (Date.now() < deadlineMs);
    throw new RequestError(409, "still-running", STILL_RUNNING_MESSAGE, RETRY_AFTER_SECONDS);
  };
}

/** Returns undefined if the first request still runs, or if its key is free again. */
async function answerFromFirst(
  ctx: Context<State>,
  request: KeyedRequest,
  first: RequestKeyTable,
): Promise<Response | undefined> {
  const { db } = ctx.state.services;
  if (first.expires_ms <= Date.now()) return void await deleteOutdatedKey(db, first);
  if (first.content_hash !== request.contentHash) {
    throw new RequestError(422, "key-reused", KEY_REUSED_MESSAGE);
  }
  if (first.answer === null) {
    if (first.running_until_ms > Date.now()) return undefined;
    throw new RequestError(409, "outcome-unknown", OUTCOME_UNKNOWN_MESSAGE);
  }
  const answer = openAnswer(first.answer, request.secret);
  const learner = await findLearnerAfter(ctx, answer);
  // An answer without content reveals nothing, and follows the revocation of the sender's token.
  if ((learner?.id ?? null) === first.learner_id || answer.status === 204) {
    if (changesIdentity(answer)) ctx.state.learner = learner;
    return await prepareReplay(ctx, answer);
  }
  // The session from the first answer has ended, so this is a new attempt to sign in.
  if (changesIdentity(answer)) return void await deleteOutdatedKey(db, first);
  // The next middleware rejects the revoked token.
  if (hasAccessToken(ctx.req) && learner === undefined) return await ctx.next();
  throw new RequestError(409, "signed-out", SIGNED_OUT_MESSAGE);
}

/** Lets the scripts of a stored page run again, and keeps the page out of caches. */
async function prepareReplay({ state }: Context<State>, answer: Response): Promise<Response> {
  if (!answer.headers.get("Content-Type")?.startsWith("text/html")) return answer;
  // The first script is in the page's head, before any text that a user could have written.
  state.replayedNonce = /<script [^>]*nonce="(\w+)"/.exec(await answer.clone().text())?.[1];
  answer.headers.set("Cache-Control", "no-store");
  return answer;
}

function ignoreDiskFault(error: unknown): "cannot store" {
  if (DISK_FAULTS.includes(findStorageFault(error) ?? "")) return "cannot store";
  throw error;
}

const KEY_REUSED_MESSAGE =
  "This Idempotency-Key was used for another request. Send a new key with each new request.";
const STILL_RUNNING_MESSAGE =
  "You sent this before, and the server is still working on it. Try again in a moment.";
const OUTCOME_UNKNOWN_MESSAGE =
  "You sent this before, but the server was interrupted, so it may or may not have been saved. " +
  "Open the page again, and check before you repeat it.";
const SIGNED_OUT_MESSAGE =
  "The server has already handled this, but you are signed out now. Sign in to see the result.";
