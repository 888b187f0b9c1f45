/** Says who sent a request, and who they are once they have its answer. */
import type { Context } from "fresh";
import { readAccessToken } from "@/server/accounts/access_tokens.ts";
import { readClientAddress } from "@/server/accounts/auth_errors.ts";
import { LEARNER_COOKIE, SESSION_COOKIE } from "@/server/accounts/sessions.ts";
import { createCookieJar } from "@/server/http/cookies.ts";
import type { Learner } from "@/server/learners/request_context.ts";
import type { State } from "../state.ts";

const IDENTITY_COOKIES = [SESSION_COOKIE, LEARNER_COOKIE];

/**
 * Returns the token or the cookies of a request, whether or not they are still valid. Without
 * either, only the network address and the kind of browser tell senders apart.
 */
export function readCredential(ctx: Context<State>): string {
  const token = readAccessToken(ctx.req);
  if (token !== undefined) return `token ${token}`;
  const jar = createCookieJar(ctx.state.services.clientInfo.isSecure);
  for (const name of IDENTITY_COOKIES) {
    const value = jar.readWithAnyPrefix(ctx.req, name);
    if (value) return `${name} ${value}`;
  }
  return `address ${readClientAddress(ctx)} ${ctx.req.headers.get("user-agent")}`;
}

/** Returns whether an answer sets or deletes a cookie that identifies a learner. */
export function changesIdentity(answer: Response): boolean {
  return answer.headers.getSetCookie()
    .some((cookie) => IDENTITY_COOKIES.includes(readName(cookie).replace(/^__Host-/, "")));
}

/** Finds the learner who is signed in once the sender has stored the cookies of an answer. */
export async function findLearnerAfter(
  { req, state }: Context<State>,
  answer: Response,
): Promise<Learner | undefined> {
  // In the student view, `state.learner` is the test student and not the sender.
  if (!changesIdentity(answer) && state.studentView === undefined) return state.learner;
  const sent = req.headers.get("cookie")?.split(";") ?? [];
  const received = answer.headers.getSetCookie().map((cookie) => cookie.split(";")[0]);
  // The last cookie of each name wins, and a deleted one has no value.
  const cookies = new Map([...sent, ...received].map((pair) => [readName(pair), pair.trim()]));
  const headers = new Headers(req.headers);
  headers.set("cookie", [...cookies.values()].filter((pair) => !pair.endsWith("=")).join("; "));
  return await state.services.sessions.learner(new Request(req.url, { headers }));
}

function readName(cookie: string): string {
  return cookie.split("=")[0].trim();
}
