import { type Context, HttpError } from "fresh";
import { checkEmail, normalizeEmail } from "@/server/accounts/accounts.ts";
import { findCodeRefusal } from "@/server/classes/roster/members.ts";
import { checkLearnerName, normalizeName } from "@/server/learners/learner_name.ts";
import type { Learner } from "@/server/learners/request_context.ts";
import { limitAttemptOrThrow, toRequestError } from "@/server/accounts/auth_errors.ts";
import { relyingPartyOf } from "@/server/accounts/relying_party.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { readJsonBody } from "@/server/http/read_body.ts";
import { refuseStranger } from "@/server/accounts/refuse_stranger.ts";

export const handler = define.handlers({
  /**
   * Returns WebAuthn options, and a cookie with a ticket for the next request. Body: `{ purpose:
   * "enter" }` to sign in, or `{ purpose: "add", name, code, email }` to add a passkey. The last
   * three are only for signing up. Joining a class needs `email`.
   */
  async POST(ctx) {
    const { purpose, name, code, email } = await readJsonBody(ctx.req);
    const { passkeys, tickets } = ctx.state.services;
    const site = relyingPartyOf(ctx);
    if (purpose === "enter") {
      const options = await passkeys.createSignInOptions(site);
      return await respondWithTicket(
        ctx,
        options,
        tickets.issue(ctx.req, "enter", readChallenge(options)),
      );
    }
    if (purpose !== "add") throw new HttpError(400, 'The purpose must be "enter" or "add".');
    const learner = await createLearnerIfAnonymous(ctx, typeof name === "string" ? name : "");
    const signUp = learner.hasAccount ? { code: "", email: "" } : await checkSignUp(ctx, {
      id: learner.id,
      code: typeof code === "string" ? code.trim() : "",
      email: typeof email === "string" ? normalizeEmail(email) : "",
    });
    const options = await passkeys.createRegistrationOptions(learner, site);
    const fields = { ...readChallenge(options), ...signUp, id: learner.id, name: learner.name };
    return await respondWithTicket(ctx, options, tickets.issue(ctx.req, "add", fields));
  },
});

/** @throws RequestError if the account cannot be created. */
async function checkSignUp(
  ctx: Context<State>,
  { id, code, email }: Record<"id" | "code" | "email", string>,
): Promise<Record<"code" | "email", string>> {
  if (code === "") refuseStranger(ctx);
  if (code === "" && email === "") return { code, email };
  // Limit the attempts at guessing a join code, as on the sign-up page.
  await limitAttemptOrThrow(ctx, async () => {
    const message = code === ""
      ? undefined
      : await findCodeRefusal(ctx.state.services.db, code, id);
    return message === undefined ? checkEmail(email) : { message };
  });
  return { code, email };
}

async function createLearnerIfAnonymous(ctx: Context<State>, typedName: string): Promise<Learner> {
  const { learner, services: { sessions } } = ctx.state;
  if (learner?.hasAccount) return learner;
  const name = normalizeName(typedName);
  const authError = checkLearnerName(name);
  if (authError !== undefined) throw toRequestError(authError);
  return { ...learner ?? (await sessions.newLearner(ctx.req)).learner, name };
}

function readChallenge({ challenge }: { challenge: string }) {
  return { challenge };
}

async function respondWithTicket(
  ctx: Context<State>,
  options: unknown,
  ticket: Promise<string>,
): Promise<Response> {
  const headers = { "Set-Cookie": await ticket, "Cache-Control": "no-store" };
  return ctx.json(options, { headers });
}
