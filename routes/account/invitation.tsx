import { type Context, page } from "fresh";
import { FormError } from "@/components/Alert.tsx";
import { AccountPage, ProviderLink, SignInAlternatives } from "@/components/AccountPage.tsx";
import { Button, ButtonLink } from "@/components/Button.tsx";
import { TextField } from "@/components/Field.tsx";
import { canSignIn } from "@/server/accounts/account_queries.ts";
import type { AuthError } from "@/server/accounts/accounts.ts";
import { headersOfAuthError, readPlace, statusOfAuthError } from "@/server/accounts/auth_errors.ts";
import { acceptInvitation, loadInvitation } from "@/server/accounts/cohort_assistants.ts";
import { EmailField, errorOfField, NewPasswordField } from "@/server/accounts/PasswordFields.tsx";
import { signInAndRedirect } from "@/server/accounts/sign_in.ts";
import { isCohortInstructor } from "@/server/classes/cohort_instructors.ts";
import { isCohortAssistant } from "@/server/classes/cohort_staff.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";
import { LEARNER_NAME_LENGTH_MAX } from "@/server/learners/learner_name.ts";
import { define } from "@/server/site/define.ts";
import type { State } from "@/server/site/state.ts";

/** What a visitor without an account has typed, and why it was rejected. */
interface Draft {
  readonly name?: string;
  readonly email?: string;
  readonly authError?: AuthError;
}

export const handler = define.handlers({
  GET: async (ctx) => page(await loadPage(ctx)),

  /** Makes the visitor an assistant. Creates their account first, if they have none. */
  async POST(ctx) {
    const { accounts, db, sessions } = ctx.state.services;
    const learner = ctx.state.learner ?? (await sessions.newLearner(ctx.req)).learner;
    const form = await readForm(ctx.req);
    const [name, email, password] = ["name", "email", "password"].map((field) =>
      decodeUtf8(form.get(field))
    );
    const data = await loadPage(ctx, learner.hasAccount ? {} : { name, email });
    if (data.isStaff) return ctx.redirect(data.cohortUrl, 303);
    if (data.needsPassword) return page(data, { status: 422 });
    const result = learner.hasAccount
      ? learner
      : await accounts.signUp(learner, { name, email, password, code: "" }, await readPlace(ctx));
    if ("message" in result) {
      const init = { status: statusOfAuthError(result), headers: headersOfAuthError(result) };
      return page({ ...data, authError: result }, init);
    }
    if (result.id !== learner.id) {
      const redirectPath = ctx.url.pathname + ctx.url.search;
      return await signInAndRedirect(ctx, result, { means: "password", redirectPath });
    }
    const role = await acceptInvitation(db, data.code, learner.id);
    if (role === learner.role) return ctx.redirect(data.cohortUrl, 303);
    const session = { means: learner.means ?? "password", redirectPath: data.cohortUrl };
    ctx.state.learner = learner;
    return await signInAndRedirect(ctx, { id: learner.id, role }, session);
  },
});

async function loadPage({ state, url }: Context<State>, draft: Draft = {}) {
  const { db } = state.services;
  const { id = "", role, hasAccount } = state.learner ?? {};
  const code = url.searchParams.get("code") ?? "";
  const { cohortId, cohortName } = await loadInvitation(db, code, id, draft.email);
  const isStaff = role === "owner" || await isCohortAssistant(db, cohortId, id) ||
    (state.isInstructor && await isCohortInstructor(db, cohortId, id));
  const needsPassword = hasAccount && !await canSignIn(db, id);
  return {
    ...draft,
    code,
    cohortName,
    cohortUrl: `/teach/cohorts/${cohortId}`,
    isStaff,
    needsPassword,
  };
}

export default define.page<typeof handler>(({ data, state: { learner, services }, url }) => {
  const query = `?from=${encodeURIComponent(url.pathname + url.search)}`;
  const introduction = `Assistants of ${data.cohortName} see its learners' work, comment on it, ` +
    "mark checkoffs, give extensions and write to learners.";
  return (
    <AccountPage title="Join as an assistant" introduction={introduction} isUnlisted>
      <form method="post" class="space-y-5">
        {data.isStaff
          ? (
            <>
              <p>You already have these rights.</p>
              <ButtonLink href={data.cohortUrl}>Open the class</ButtonLink>
            </>
          )
          : data.needsPassword
          ? (
            <>
              <p>Staff are signed out after 12 hours, so you need a way to sign in again.</p>
              <ButtonLink href={`/account/password${query}`}>Choose a password</ButtonLink>
            </>
          )
          : learner?.hasAccount
          ? (
            <Button class="w-full">
              Join as <bdi>{learner.name}</bdi>
            </Button>
          )
          : <AccountFields {...data} />}
      </form>
      {!learner?.hasAccount && (
        <>
          {services.provider && <ProviderLink name={services.provider.name} query={query} />}
          <SignInAlternatives>
            Already have an account?{" "}
            <a href={`/account/sign-in${query}`} class="font-semibold text-accent hover:underline">
              Sign in
            </a>.
          </SignInAlternatives>
        </>
      )}
    </AccountPage>
  );
});

function AccountFields({ name, email = "", authError }: Draft) {
  return (
    <>
      {authError && !authError.field && <FormError>{authError.message}</FormError>}
      <TextField
        label="Your name, shown to learners"
        name="name"
        required
        maxlength={LEARNER_NAME_LENGTH_MAX}
        autocomplete="name"
        value={name}
        error={errorOfField(authError, "name")}
      />
      <EmailField value={email} authError={authError} />
      <NewPasswordField label="Password" authError={authError} />
      <Button class="w-full">Create account and join</Button>
    </>
  );
}
