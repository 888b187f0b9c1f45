import { Fragment } from "preact";
import { type Context, page } from "fresh";
import { canSignIn } from "@/server/accounts/account_queries.ts";
import { type AuthError, checkEmail, normalizeEmail } from "@/server/accounts/accounts.ts";
import {
  checkLearnerName,
  LEARNER_NAME_LENGTH_MAX,
  normalizeName,
} from "@/server/learners/learner_name.ts";
import {
  ConnectAccountsNote,
  type PlatformConnection,
  PlatformSignInMethod,
  readPlatformConnection,
} from "@/server/accounts/connect/PlatformConnection.tsx";
import { describeBrowser } from "@/server/accounts/describe_browser.ts";
import type { UnusedResetLink } from "@/server/accounts/reset_links.ts";
import type { Learner } from "@/server/learners/request_context.ts";
import { Button, ButtonLink } from "@/components/Button.tsx";
import { TextField } from "@/components/Field.tsx";
import { Page } from "@/components/Page.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import { countIdentities, findPasswordOfLearner } from "@/server/accounts/credentials.ts";
import {
  deleteOtherDraft,
  listOtherDrafts,
  type OtherDraft,
  OtherDraftList,
} from "@/server/accounts/OtherDraftList.tsx";
import { renameLearner } from "@/server/learners/learners.ts";
import {
  findCohortByCode,
  joinCohort,
  listCohortsOfLearner,
} from "@/server/classes/roster/members.ts";
import { claimAddress, listOwnClaims, type OwnClaim } from "@/server/classes/roster/own_claims.ts";
import { OwnClaims } from "@/server/classes/roster/OwnClaims.tsx";
import { listPasskeys } from "@/server/accounts/passkeys.ts";
import type { PasskeyTable } from "@/server/db/schema.ts";
import { listSessions } from "@/server/accounts/session_queries.ts";
import { define } from "@/server/site/define.ts";
import PasskeyButton from "@/islands/PasskeyButton.tsx";
import {
  headersOfAuthError,
  limitAttempt,
  statusOfAuthError,
} from "@/server/accounts/auth_errors.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";
import type { State } from "@/server/site/state.ts";
import { errorOfField } from "@/server/accounts/PasswordFields.tsx";
import { describeWaysIn } from "@/server/accounts/refuse_stranger.ts";

interface PageData {
  readonly learner: Learner;
  readonly email?: string;
  readonly passkeys: readonly PasskeyTable[];
  /** The site's OpenID Connect provider, and whether the account is linked to it. */
  readonly provider?: { readonly name: string; readonly isLinked: boolean };
  /** True if the learner can sign in through the provider or a learning platform. */
  readonly hasIdentity: boolean;
  readonly connection: PlatformConnection;
  readonly sessions: readonly Session[];
  readonly otherDrafts: readonly OtherDraft[];
  /** An unused reset link that a staff member created for this account. */
  readonly resetLink?: UnusedResetLink;
  readonly authError?: AuthError;
  /** The learner's cohorts. */
  readonly cohorts: readonly { readonly id: string; readonly name: string }[];
  readonly claims: readonly OwnClaim[];
  /** A join code from the URL or the form. */
  readonly code: string;
  /** The name on the roster entry, if the code is from an unused personal link. */
  readonly invitedName?: string;
}

interface Session {
  readonly id: string;
  readonly browser: string;
  readonly signInMethodText: string;
  readonly createdAt: string;
  readonly usedAt: string;
  readonly isCurrent: boolean;
}

const SIGN_IN_METHOD_TEXTS = {
  token: "with the instructor's token",
  code: "by signing up with a join code",
  password: "with a password",
  passkey: "with a passkey",
  provider: "with another account",
  link: "with a reset link",
};

const CLOSED_COHORT_ERROR: AuthError = {
  message: "Your account is ready, but you are not in your class: its join code has just stopped " +
    "working. Ask your instructor for the current code, and enter it here.",
  field: "code",
};

export const handler = define.handlers({
  /** `?closed=CODE`: the visitor has just signed up, but the join code CODE has stopped working. */
  async GET(ctx) {
    const data = await loadAccountPage(ctx);
    const closedCode = ctx.url.searchParams.get("closed");
    return page(
      closedCode === null ? data : { ...data, code: closedCode, authError: CLOSED_COHORT_ERROR },
    );
  },

  /**
   * Changes the name, joins a cohort, claims a roster entry by its address, revokes a reset
   * link, or deletes a draft's other version.
   */
  async POST(ctx) {
    const form = await readForm(ctx.req);
    const { learner, services: { db } } = ctx.state;
    if (form.has("discard")) {
      await deleteOtherDraft(db, learner!.id, decodeUtf8(form.get("discard")));
      return ctx.redirect("/account", 303);
    }
    if (form.has("roster-email")) {
      const email = normalizeEmail(decodeUtf8(form.get("roster-email")));
      const authError = checkEmail(email);
      if (authError !== undefined) return await renderWithError(ctx, authError);
      await claimAddress(db, learner!.id, email);
      return ctx.redirect("/account", 303);
    }
    if (form.has("reset-link")) {
      await ctx.state.services.resetLinks.revoke(learner!.id, learner!.id);
      return ctx.redirect("/account", 303);
    }
    if (form.has("code")) {
      const authError = await joinCohortByCode(ctx, decodeUtf8(form.get("code")));
      return authError === undefined
        ? ctx.redirect("/exercises", 303)
        : await renderWithError(ctx, authError);
    }
    const name = normalizeName(decodeUtf8(form.get("name")));
    const authError = checkLearnerName(name);
    if (authError !== undefined) return await renderWithError(ctx, authError);
    await renameLearner(db, learner!.id, name);
    return ctx.redirect("/account", 303);
  },
});

/** Shows the page again with an error message. */
async function renderWithError(ctx: Context<State>, authError: AuthError) {
  return page(
    { ...await loadAccountPage(ctx), authError },
    { status: statusOfAuthError(authError), headers: headersOfAuthError(authError) },
  );
}

async function joinCohortByCode(ctx: Context<State>, code: string): Promise<AuthError | undefined> {
  const { learner, services: { db } } = ctx.state;
  if (learner!.means !== "token" && !await canSignIn(db, learner!.id)) {
    return { message: "To join a class, first choose a password or add a passkey.", field: "code" };
  }
  const email = (await findPasswordOfLearner(db, learner!.id))?.email;
  const cohort = await limitAttempt(ctx, () => joinCohort(db, code, learner!.id, email));
  return "message" in cohort ? { ...cohort, field: "code" } : undefined;
}

/**
 * Loads the data of the page. A join link can lead here, with its code in the URL:
 * `/account?code=ABCD`.
 */
async function loadAccountPage({ state, url }: Context<State>): Promise<PageData> {
  const { db } = state.services;
  const learner = state.learner!;
  const { provider, resetLinks } = state.services;
  const [password, passkeys, identities, sessions, otherDrafts, resetLink, cohorts] = await Promise
    .all([
      findPasswordOfLearner(db, learner.id),
      listPasskeys(db, learner.id),
      countIdentities(db, learner.id),
      listSessions(db, learner.id),
      listOtherDrafts(db, learner.id),
      resetLinks.find(learner.id),
      listCohortsOfLearner(db, learner.id),
    ]);
  const code = url.searchParams.get("code") ?? "";
  const { entry } = await findCohortByCode(db, code) ?? {};
  return {
    learner,
    cohorts,
    claims: await listOwnClaims(db, learner.id),
    code,
    invitedName: entry?.learnerId === null ? entry.name : undefined,
    email: password?.email,
    passkeys,
    // A stranger's identities come from providers that the site no longer uses.
    provider: provider && { name: provider.name, isLinked: identities > 0 && !state.isStranger },
    hasIdentity: identities > 0,
    connection: await readPlatformConnection(db, learner),
    otherDrafts,
    resetLink,
    sessions: sessions.map((session) => ({
      id: session.id_hash,
      browser: describeBrowser(session.browser),
      signInMethodText: SIGN_IN_METHOD_TEXTS[session.means],
      createdAt: session.created_at,
      usedAt: session.used_at,
      isCurrent: session.id_hash === learner.sessionId,
    })),
  };
}

const SECTION_CLASS = "mt-12 border-t border-line pt-8";
const TITLE_CLASS = "text-2xl font-semibold tracking-tight";

export default define.page<typeof handler>(({ data, state }) => {
  const { learner, email, passkeys, hasIdentity, sessions, otherDrafts, resetLink } = data;
  const canSignInAgain = email !== undefined || passkeys.length > 0 || hasIdentity;
  return (
    <Page title="Your account" width="max-w-3xl" padding="medium">
      <div class="flex flex-wrap items-end justify-between gap-4">
        <div class="min-w-0">
          <h1 class="break-words text-4xl font-semibold tracking-[-0.03em]">
            <bdi>{learner.name}</bdi>
          </h1>
          <p class="mt-2 text-[0.9375rem] text-muted">
            Your account. You are {learner.role === "learner" ? "a learner" : describeRole(learner)}
            {" "}
            here. Account ID: <code class="select-all">{learner.id}</code>
          </p>
        </div>
        <form method="post" action="/account/sign-out">
          <Button kind="secondary">Sign out</Button>
        </form>
      </div>
      {data.connection.hasLikelySecondAccount && <ConnectAccountsNote />}
      {needsSignInMethod(data) ? <SignedInByLinkNote /> : !canSignInAgain && <NoSignInMethodNote />}
      {resetLink !== undefined && <UnusedResetLinkNote {...resetLink} />}
      {state.isStranger && <p class="mt-8 font-medium">{describeWaysIn(state)}</p>}
      <OwnClaims claims={data.claims} error={errorOfField(data.authError, "email")} />
      <NameAndClassForms {...data} />
      <SignInMethods {...data} />
      <SessionList sessions={sessions} />
      {learner.role === "owner" && <AccountsLink />}
      {otherDrafts.length > 0 && (
        <section class={SECTION_CLASS}>
          <h2 class={TITLE_CLASS}>Other drafts</h2>
          <OtherDraftList drafts={otherDrafts} />
        </section>
      )}
    </Page>
  );
});

function NameAndClassForms({ learner, cohorts, code, invitedName, authError }: PageData) {
  return (
    <>
      {cohorts.length > 0 && (
        <p class="mt-8 max-w-[60ch] text-[0.9375rem]">
          You are in {cohorts.map(({ id, name }, index) => (
            <Fragment key={id}>
              {index > 0 && (index === cohorts.length - 1 ? " and " : ", ")}
              <bdi class="break-words font-semibold">{name}</bdi>
            </Fragment>
          ))}. See your{" "}
          <a href="/exercises" class="font-medium text-accent hover:underline">exercises</a>{" "}
          and when they are due, and{" "}
          <a href="/exercises#your-data" class="font-medium text-accent hover:underline">
            what staff can see
          </a>.
        </p>
      )}
      <form method="post" class="mt-10 flex flex-wrap items-start gap-3">
        <div class="min-w-[14rem] flex-1">
          <TextField
            label="Your name"
            name="name"
            required
            maxlength={LEARNER_NAME_LENGTH_MAX}
            autocomplete="name"
            value={learner.name}
            error={errorOfField(authError, "name")}
          />
        </div>
        <Button kind="secondary" class="mt-[1.625rem] sm:w-40">Save name</Button>
      </form>
      <form method="post" class="mt-5 flex flex-wrap items-start gap-3">
        <div class="min-w-[14rem] flex-1">
          <TextField
            label="Join code"
            name="code"
            required
            autocomplete="off"
            spellcheck={false}
            value={code}
            autofocus={code !== ""}
            hint={invitedName &&
              `This is the personal link of ${invitedName}. Use it only if that is you.`}
            error={errorOfField(authError, "code")}
          />
        </div>
        <Button kind="secondary" class="mt-[1.625rem] sm:w-40">Join class</Button>
      </form>
    </>
  );
}

function SignInMethods({ email, passkeys, provider, connection }: PageData) {
  return (
    <section class={SECTION_CLASS}>
      <h2 class={TITLE_CLASS}>Sign-in methods</h2>
      <div class="mt-4 flex flex-wrap items-center justify-between gap-3">
        <p class="text-[0.9375rem]">
          {email === undefined ? "No e-mail address and password set." : (
            <>
              Password for <span class="break-all font-medium">{email}</span>
            </>
          )}
        </p>
        <ButtonLink href="/account/password" kind="secondary">
          {email === undefined ? "Choose a password" : "Change it"}
        </ButtonLink>
      </div>
      <PasskeyList passkeys={passkeys} />
      <PlatformSignInMethod {...connection} />
      {provider !== undefined && (
        <div class="mt-4 flex flex-wrap items-center justify-between gap-3">
          <p class="text-[0.9375rem]">
            {provider.isLinked
              ? `Connected with ${provider.name}`
              : `Not connected with ${provider.name}`}
          </p>
          {!provider.isLinked && (
            <ButtonLink href="/account/provider" kind="secondary">Connect</ButtonLink>
          )}
        </div>
      )}
      <p class="mt-6 text-[0.9375rem] text-muted">
        See also your{" "}
        <a href="/account/tokens" class="font-medium text-accent hover:underline">tokens</a>{" "}
        for programs that submit, your{" "}
        <a href="/account/links" class="font-medium text-accent hover:underline">shared links</a>,
        and your{" "}
        <a href="/progress" class="font-medium text-accent hover:underline">progress</a>, where you
        can download or delete your data.
      </p>
    </section>
  );
}

function AccountsLink() {
  return (
    <section class={SECTION_CLASS}>
      <h2 class={TITLE_CLASS}>People</h2>
      <p class="mt-3 text-[0.9375rem] text-muted">
        As an owner, you choose{" "}
        <a href="/teach/people" class="font-medium text-accent hover:underline">
          who has which role
        </a>
        .
      </p>
    </section>
  );
}

function describeRole({ role }: Learner): string {
  return `an ${role}`;
}

/**
 * Returns whether to ask for a new sign-in method: after signing in with a reset link, until the
 * learner adds a passkey or sets a password. Setting a password also changes the session's `means`.
 */
function needsSignInMethod({ learner, sessions, passkeys }: PageData): boolean {
  const signedInAt = sessions.find(({ isCurrent }) => isCurrent)?.createdAt ?? "";
  return learner.means === "link" && passkeys.every(({ created_at }) => created_at < signedInAt);
}

function SignedInByLinkNote() {
  return (
    <p class="mt-8 rounded-lg border-l-4 border-warn bg-panel px-4 py-3 text-[0.9375rem]">
      You signed in with a reset link, which no longer works.{" "}
      <a href="/account/password" class="font-semibold text-accent hover:underline">
        Choose a password
      </a>{" "}
      or add a passkey before you leave, and remove what you have lost.
    </p>
  );
}

/** Asks for a sign-in method. Without one, the account ends with this browser's session. */
function NoSignInMethodNote() {
  return (
    <p class="mt-8 rounded-lg border-l-4 border-warn bg-panel px-4 py-3 text-[0.9375rem]">
      You can only use this account in this browser: if you sign out, you cannot sign in again. To
      change that,{" "}
      <a href="/account/password" class="font-semibold text-accent hover:underline">
        choose a password
      </a>{" "}
      or add a passkey.
    </p>
  );
}

/** Shows an open reset link to the account's owner, who may want to revoke it. */
function UnusedResetLinkNote({ authorName, createdAt, expiresAt }: UnusedResetLink) {
  return (
    <form
      method="post"
      class="mt-8 rounded-lg border-l-4 border-warn bg-panel px-4 py-3 text-[0.9375rem]"
    >
      <p>
        {authorName ?? "Somebody"} created a reset link for this account on{" "}
        <Timestamp iso={createdAt} />. Anyone who has it can sign in once, until{" "}
        <Timestamp iso={expiresAt} />. If you did not ask for it, revoke it.
      </p>
      <Button kind="secondary" class="mt-3" name="reset-link" value="end">Revoke link</Button>
    </form>
  );
}

function PasskeyList({ passkeys }: { passkeys: readonly PasskeyTable[] }) {
  return (
    <>
      {passkeys.map(({ id, name, created_at, used_at }) => (
        <div key={id} class="mt-4 flex flex-wrap items-center justify-between gap-3">
          <p class="text-[0.9375rem]">
            Passkey from <span class="font-medium">{name}</span>
            <span class="block text-sm text-muted">
              Added <Timestamp iso={created_at} />
              {used_at !== null && (
                <>
                  , last used <Timestamp iso={used_at} />
                </>
              )}
            </span>
          </p>
          <form method="post" action="/account/passkeys">
            <Button kind="secondary" name="remove" value={id} aria-label={`Remove ${name}`}>
              Remove
            </Button>
          </form>
        </div>
      ))}
      <div class="mt-4 max-w-[16rem]">
        <PasskeyButton purpose="add" label="Add passkey" nextUrl="/account" />
      </div>
    </>
  );
}

function SessionList({ sessions }: { sessions: readonly Session[] }) {
  return (
    <section class={SECTION_CLASS}>
      <h2 class={TITLE_CLASS}>Active sessions</h2>
      <ul class="mt-4 border-t border-line">
        {sessions.map(({ id, browser, signInMethodText, createdAt, usedAt, isCurrent }) => (
          <li
            key={id}
            class="flex flex-wrap items-center gap-x-6 gap-y-2 border-b border-line py-3.5"
          >
            <div class="min-w-0 flex-1">
              <p class="font-medium">
                {browser}
                {isCurrent && <span class="ml-2 text-sm text-good">this browser</span>}
              </p>
              <p class="text-sm text-muted">
                Signed in {signInMethodText} <Timestamp iso={createdAt} />, last seen{" "}
                <Timestamp iso={usedAt} />
              </p>
            </div>
            {!isCurrent && (
              <form method="post" action="/account/sessions">
                <Button kind="secondary" name="end" value={id} aria-label={`Sign out ${browser}`}>
                  Sign out
                </Button>
              </form>
            )}
          </li>
        ))}
      </ul>
      <form method="post" action="/account/sessions" class="mt-5">
        <Button kind="secondary" name="end" value="all">Sign out everywhere</Button>
      </form>
    </section>
  );
}
