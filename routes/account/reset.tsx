import { type Context, page } from "fresh";
import type { AuthError } from "@/server/accounts/accounts.ts";
import { AccountPage, SignInAlternatives } from "@/components/AccountPage.tsx";
import { FormError } from "@/components/Alert.tsx";
import { Button } from "@/components/Button.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import { listAddedIdentities } from "@/server/accounts/added_identities.ts";
import type { IdentityTable } from "@/server/db/schema.ts";
import { findPasswordOfLearner } from "@/server/accounts/credentials.ts";
import ResetCode from "@/islands/ResetCode.tsx";
import {
  headersOfAuthError,
  limitProof,
  readPlace,
  statusOfAuthError,
} from "@/server/accounts/auth_errors.ts";
import { signInAndRedirect } from "@/server/accounts/sign_in.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";
import { EmailField, NewPasswordField } from "@/server/accounts/PasswordFields.tsx";

interface PageData {
  /** The account that the code belongs to, once it has been checked. */
  readonly account?: Record<"code" | "name" | "email", string> & {
    readonly identities: readonly IdentityTable[];
  };
  readonly authError?: AuthError;
}

const NO_STORE_HEADERS = { "Cache-Control": "no-store" };

export const handler = define.handlers({
  /**
   * Asks for the link's code, which a script reads from the URL's fragment. Browsers never send the
   * fragment, so this response cannot depend on it.
   */
  GET: () => page<PageData>({}),

  /**
   * Without `deed`, checks the code and asks what to do. `deed=password` sets a new password, and
   * `deed=enter` keeps the old one. Both sign the learner in, and the link stops working.
   */
  async POST(ctx) {
    const form = await readForm(ctx.req);
    const [code, deed, email, password] = ["code", "deed", "email", "password"].map((name) =>
      decodeUtf8(form.get(name))
    );
    const { accounts, resetLinks, db } = ctx.state.services;
    const accountOrError = await limitProof(ctx, () => resetLinks.findAccount(code));
    if ("message" in accountOrError) return showFormError({ authError: accountOrError });
    const { id, name } = accountOrError;
    const account = { code, name, email, identities: await listAddedIdentities(db, id) };
    if (deed !== "password" && deed !== "enter") {
      const email = (await findPasswordOfLearner(db, id))?.email ?? "";
      return page<PageData>({ account: { ...account, email } }, { headers: NO_STORE_HEADERS });
    }
    const credentials = deed === "password"
      ? await accounts.hashCredentials(id, { email, password }, await readPlace(ctx))
      : undefined;
    if (credentials !== undefined && "message" in credentials) {
      return showFormError({ authError: credentials, account });
    }
    const keptIdentities = account.identities.map(({ created_at }) => created_at)
      .filter((time) => decodeUtf8(form.get(`identity-${time}`)) === "keep");
    const learnerOrError = await resetLinks.use(
      code,
      credentials && { ...credentials, keptIdentities },
    );
    if ("message" in learnerOrError) return showFormError({ authError: learnerOrError });
    const means = credentials === undefined ? "link" : "password";
    return await signInAndRedirect(ctx, learnerOrError, { means, redirectPath: "/account" });
  },
});

function showFormError(data: PageData & { readonly authError: AuthError }) {
  const headers = { ...headersOfAuthError(data.authError), ...NO_STORE_HEADERS };
  return page<PageData>(data, { status: statusOfAuthError(data.authError), headers });
}

export default define.page<typeof handler>(({ data: { account, authError }, state }) =>
  account === undefined ? <ResetCodeForm authError={authError} /> : (
    <NewPasswordForms
      {...account}
      authError={authError}
      otherAccountName={findOtherAccountName(account.name, state)}
    />
  )
);

function ResetCodeForm({ authError }: { authError: AuthError | undefined }) {
  return (
    <AccountPage
      pageTitle="Reset link"
      isUnlisted
      title="Reset your password"
      introduction="You got a link that lets you sign in once. Continue to use it."
    >
      <form method="post" class="space-y-5">
        <ResetCode error={authError?.message} />
        <Button class="w-full">Continue</Button>
      </form>
      <SignInAlternatives>
        <p>
          No link? Ask your instructor or the site's administrator. Know your password?{" "}
          <a href="/account/sign-in" class="font-semibold text-accent hover:underline">Sign in</a>.
        </p>
      </SignInAlternatives>
    </AccountPage>
  );
}

/**
 * Returns the name of the signed-in account if it is not the link's account. Using the link signs
 * it out.
 */
function findOtherAccountName(
  name: string,
  { learner }: Context<State>["state"],
): string | undefined {
  return learner?.hasAccount && learner.name !== name ? learner.name : undefined;
}

function NewPasswordForms(
  { code, name, email, identities, authError, otherAccountName }: Required<PageData>["account"] & {
    authError: AuthError | undefined;
    otherAccountName: string | undefined;
  },
) {
  return (
    <AccountPage
      pageTitle="Reset link"
      isUnlisted
      title={`Reset the password of ${name}`}
      introduction="Choose a new password. This signs you out in all other browsers and terminals, and removes your passkeys."
    >
      {otherAccountName !== undefined && (
        <p class="mb-6 rounded-lg border-l-4 border-warn bg-panel px-4 py-3 text-[0.9375rem]">
          In this browser <bdi>{otherAccountName}</bdi> is signed in, and will be signed out.
        </p>
      )}
      <form method="post" class="space-y-5">
        {authError && !authError.field && <FormError>{authError.message}</FormError>}
        <input type="hidden" name="code" value={code} />
        <EmailField value={email} authError={authError} />
        <NewPasswordField authError={authError} />
        {identities.map((each) => <IdentityQuestion key={each.created_at} {...each} />)}
        <Button class="w-full" name="deed" value="password">Save and sign in</Button>
      </form>
      <form method="post" class="mt-10 border-t border-line pt-6">
        <input type="hidden" name="code" value={code} />
        <p class="mb-4 text-[0.9375rem] text-muted">
          Prefer a passkey? Sign in first, then add one in your account. All your ways to sign in
          stay as they are.
        </p>
        <Button kind="secondary" class="w-full" name="deed" value="enter">
          Sign in without changes
        </Button>
      </form>
    </AccountPage>
  );
}

function IdentityQuestion({ issuer, created_at, verified_email }: IdentityTable) {
  const host = URL.parse(issuer.replace(/^lti:/, ""))?.host ?? issuer;
  const answers = { keep: "Yes, keep it", remove: "No, disconnect it" };
  return (
    <fieldset class="min-w-0 space-y-2 break-words text-[0.9375rem]">
      <legend>
        {`A sign-in from ${host}${
          verified_email ? ` (${verified_email})` : ""
        } also opens this account. `}
        It was first used here <Timestamp iso={created_at} />. Did you connect it yourself?
      </legend>
      {Object.entries(answers).map(([value, label]) => (
        <label key={value} class="flex items-center gap-3">
          <input
            type="radio"
            name={`identity-${created_at}`}
            value={value}
            required
            class="h-4 w-4"
          />
          {label}
        </label>
      ))}
    </fieldset>
  );
}
