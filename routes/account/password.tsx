import { type Context, page } from "fresh";
import { type AuthError, isRecovering } from "@/server/accounts/accounts.ts";
import { FormError } from "@/components/Alert.tsx";
import { AccountPage, SignInAlternatives } from "@/components/AccountPage.tsx";
import { Button } from "@/components/Button.tsx";
import { TextField } from "@/components/Field.tsx";
import { findPasswordOfLearner } from "@/server/accounts/credentials.ts";
import { headersOfAuthError, readPlace, statusOfAuthError } from "@/server/accounts/auth_errors.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";
import { EmailField, errorOfField, NewPasswordField } from "@/server/accounts/PasswordFields.tsx";
import PasskeyButton from "@/islands/PasskeyButton.tsx";
import { readReturnPath, signInAndRedirect } from "@/server/accounts/sign_in.ts";

interface PageData {
  readonly email: string;
  readonly hasPassword: boolean;
  readonly needsOldPassword: boolean;
  readonly authError?: AuthError;
}

export const handler = define.handlers({
  async GET(ctx) {
    return page(await loadPasswordPage(ctx));
  },

  /** Sets a new password. Ends all other sessions, and replaces this one. */
  async POST(ctx) {
    const { services: { accounts, sessions } } = ctx.state;
    const learner = ctx.state.learner!;
    const form = await readForm(ctx.req);
    const [email, password, currentPassword] = ["email", "password", "current"].map((name) =>
      decodeUtf8(form.get(name))
    );
    const fields = { email, password, currentPassword };
    const authError = await accounts.changePassword(learner, fields, await readPlace(ctx));
    if (authError !== undefined) {
      const data: PageData = { ...await loadPasswordPage(ctx), email, authError };
      return page(data, {
        status: statusOfAuthError(authError),
        headers: headersOfAuthError(authError),
      });
    }
    await sessions.end(learner.id, { exceptSession: learner.sessionId });
    const redirectPath = readReturnPath(ctx);
    return await signInAndRedirect(ctx, learner, { means: "password", redirectPath });
  },
});

async function loadPasswordPage({ state }: Context<State>): Promise<PageData> {
  const { learner, services: { db } } = state;
  const storedPassword = await findPasswordOfLearner(db, learner!.id);
  const hasPassword = storedPassword !== undefined;
  const needsOldPassword = hasPassword && !isRecovering(learner!);
  return { email: storedPassword?.email ?? "", hasPassword, needsOldPassword };
}

export default define.page<typeof handler>(({ data, state, url }) => {
  const { email, hasPassword, needsOldPassword, authError } = data;
  const hasUsedToken = state.learner!.means === "token";
  const returnPath = readReturnPath({ url });
  return (
    <AccountPage
      pageTitle="Password"
      title={hasPassword ? "Change the password" : "Choose a password"}
      introduction={hasUsedToken
        ? "You are now an owner of this site. The token only works once, so choose how you will " +
          "sign in next time."
        : hasPassword
        ? "This signs you out in all other browsers."
        : "With your e-mail address and a password you can sign in from anywhere."}
    >
      <form method="post" class="space-y-5">
        {authError !== undefined && authError.field === undefined && (
          <FormError>{authError.message}</FormError>
        )}
        <EmailField value={email} authError={authError} />
        {needsOldPassword && (
          <TextField
            label="Current password"
            name="current"
            type="password"
            required
            autocomplete="current-password"
            error={errorOfField(authError, "current")}
          />
        )}
        <NewPasswordField authError={authError} />
        <Button class="w-full">Save password</Button>
      </form>
      {hasUsedToken && (
        <div class="mt-3">
          <PasskeyButton purpose="add" label="Add a passkey instead" nextUrl={returnPath} />
        </div>
      )}
      <SignInAlternatives>
        {hasUsedToken && !hasPassword && (
          <p>
            To get back into an earlier account instead, create a reset link for it under{" "}
            <a href="/teach/people" class="font-semibold text-accent hover:underline">
              People and roles
            </a>.
          </p>
        )}
        <p>
          <a href={returnPath} class="font-semibold text-accent hover:underline">
            {returnPath === "/account" ? "Back to your account" : "Do this later"}
          </a>
        </p>
      </SignInAlternatives>
    </AccountPage>
  );
});
