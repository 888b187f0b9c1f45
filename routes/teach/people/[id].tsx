import { type Context, HttpError, page } from "fresh";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { Page } from "@/components/Page.tsx";
import { listCohortsOfLearner } from "@/server/classes/roster/members.ts";
import { countIdentities, findPasswordOfLearner } from "@/server/accounts/credentials.ts";
import type { StoredLearner } from "@/server/learners/learners.ts";
import { listPasskeys } from "@/server/accounts/passkeys.ts";
import { relyingPartyOf } from "@/server/accounts/relying_party.ts";
import { actorIdOf } from "@/server/classes/load_cohort.ts";
import { findManagedLearner } from "@/server/accounts/find_managed_learner.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";
import {
  AccessTokenSection,
  type NewResetLink,
  PersonCohorts,
  readRevokeForm,
  ResetLinkSection,
  type RevokeDraft,
  SharedLinkSection,
  SignInMethodSection,
} from "@/server/accounts/PersonPage.tsx";
import { findRosterName } from "@/server/people/roster_names.ts";
import { saveResetLinkForm } from "@/server/accounts/save_reset_link_form.ts";
import { toFieldReader } from "@/server/forms/posted_form.ts";

const NOT_ALLOWED_MESSAGE =
  "There is no such person, or you may not manage their account. Instructors can do so only if " +
  "they teach all of a learner's classes. Ask an owner.";

export const handler = define.handlers({
  async GET(ctx) {
    return page(await loadPersonPage(ctx, await loadPerson(ctx)));
  },

  /** Creates or revokes a reset link, or revokes tokens or shared links. */
  async POST(ctx) {
    const person = await loadPerson(ctx);
    const form = await readForm(ctx.req);
    const { db, tokens, shares } = ctx.state.services;
    const action = decodeUtf8(form.get("deed"));
    if (action === "make link" || action === "take back link") {
      const people = { learnerId: person.id, actorId: actorIdOf(ctx) };
      const secret = await saveResetLinkForm(db, people, toFieldReader(form));
      if (action === "make link") return await showResetLink(ctx, person, secret ?? undefined);
    } else if (action === "tokens" || action === "shares") {
      const formResult = readRevokeForm(form);
      if ("error" in formResult) {
        return page(await loadPersonPage(ctx, person, { draft: { ...formResult, action } }), {
          status: 422,
        });
      }
      const revocation = { actorId: actorIdOf(ctx), reason: formResult.reason };
      for (const chosenId of formResult.chosen) {
        if (action === "tokens") await tokens.revoke(person.id, chosenId, revocation);
        else await shares.remove(person.id, chosenId, revocation);
      }
    } else throw new HttpError(400, "The form is incomplete: reload the page and try again.");
    return ctx.redirect(`/teach/people/${encodeURIComponent(person.id)}`, 303);
  },
});

/**
 * Returns the person in the URL, under their name on a roster.
 *
 * @throws HttpError 404 if there is none, or if the current user may not manage them.
 */
async function loadPerson(ctx: Context<State>): Promise<StoredLearner> {
  const person = await findManagedLearner(ctx, ctx.params.id);
  if (person === undefined) throw new HttpError(404, NOT_ALLOWED_MESSAGE);
  const name = await findRosterName(ctx.state.services.db, person.id, undefined);
  return { ...person, name: name ?? person.name };
}

async function showResetLink(
  ctx: Context<State>,
  person: StoredLearner,
  secret: string | undefined,
) {
  if (secret === undefined) throw new HttpError(409, "This person has no account.");
  // The code is in the URL's fragment, which browsers do not send, so no log contains it: see
  // `ResetCode`.
  const newLink = { href: `${relyingPartyOf(ctx).origin}/account/reset#${secret}` };
  return page(await loadPersonPage(ctx, person, { newLink }), {
    headers: { "Cache-Control": "no-store" },
  });
}

async function loadPersonPage(
  ctx: Context<State>,
  person: StoredLearner,
  shown: { readonly newLink?: NewResetLink; readonly draft?: RevokeDraft } = {},
) {
  const { db, provider, resetLinks, tokens, shares } = ctx.state.services;
  const { id } = person;
  const [password, passkeys, identities, cohorts, link, ownTokens, ownShares] = await Promise.all([
    findPasswordOfLearner(db, id),
    listPasskeys(db, id),
    countIdentities(db, id),
    listCohortsOfLearner(db, id),
    resetLinks.find(id),
    tokens.list(id),
    shares.list(id),
  ]);
  const providerName = identities > 0 ? provider?.name ?? "another site" : undefined;
  const signInMethods = { email: password?.email, passkeys, providerName };
  return { person, signInMethods, cohorts, link, tokens: ownTokens, shares: ownShares, ...shown };
}

export default define.page<typeof handler>(({ data, state }) => {
  const { person, signInMethods, cohorts, link, newLink, tokens, shares, draft } = data;
  const isOwner = state.learner!.role === "owner";
  const trail = [{ href: "/teach", label: "Classes" }];
  if (isOwner) trail.push({ href: "/teach/people", label: "People and roles" });
  return (
    <Page title={`Account of ${person.name}`} width="max-w-3xl">
      <Breadcrumbs trail={trail} />
      <h1 class="mt-6 break-words text-4xl font-semibold tracking-[-0.03em]">
        Account of <bdi>{person.name}</bdi>
      </h1>
      <PersonCohorts cohorts={cohorts} person={person} />
      <SignInMethodSection person={person} signInMethods={signInMethods} />
      <ResetLinkSection person={person} link={link} newLink={newLink} />
      <AccessTokenSection tokens={tokens} draft={draft} />
      <SharedLinkSection shares={shares} draft={draft} />
      <p class="mt-12 border-t border-line pt-6 text-[0.9375rem] text-muted">
        Changes made here are recorded in the{" "}
        <a
          href={`/teach/audit?person=${encodeURIComponent(person.id)}`}
          class="font-medium text-accent hover:underline"
        >
          audit log
        </a>.
      </p>
    </Page>
  );
});
