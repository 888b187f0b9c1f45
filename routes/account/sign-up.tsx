import { type Context, page } from "fresh";
import type { AuthError } from "@/server/accounts/accounts.ts";
import { LEARNER_NAME_LENGTH_MAX } from "@/server/learners/learner_name.ts";
import { FormError } from "@/components/Alert.tsx";
import { AccountPage, ProviderLink, SignInAlternatives } from "@/components/AccountPage.tsx";
import { Button } from "@/components/Button.tsx";
import { TextField } from "@/components/Field.tsx";
import PasskeyButton from "@/islands/PasskeyButton.tsx";
import {
  headersOfAuthError,
  readClientAddress,
  statusOfAuthError,
} from "@/server/accounts/auth_errors.ts";
import {
  readReturnPath,
  readSignInPageProps,
  signInAndRedirect,
  type SignInPageProps,
} from "@/server/accounts/sign_in.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";
import { EmailField, errorOfField, NewPasswordField } from "@/server/accounts/PasswordFields.tsx";
import { findPathAfterJoining } from "@/server/classes/roster/find_path_after_joining.ts";
import { refuseStranger } from "@/server/accounts/refuse_stranger.ts";

interface PageData extends SignInPageProps {
  readonly name: string;
  readonly joinCode: string;
  readonly email: string;
  readonly authError?: AuthError;
}

export const handler = define.handlers({
  /** Shows the form. A link can fill in its join code: `/account/sign-up?code=ABCD`. */
  GET(ctx) {
    const joinCode = ctx.url.searchParams.get("code") ?? "";
    if (ctx.state.learner?.hasAccount) {
      return ctx.redirect(joinCode === "" ? readReturnPath(ctx) : createJoinPath(joinCode), 303);
    }
    return page<PageData>({ ...readSignInPageProps(ctx), name: "", joinCode, email: "" });
  },

  async POST(ctx) {
    if (ctx.state.learner?.hasAccount) return ctx.redirect(readReturnPath(ctx), 303);
    const form = await readFields(ctx);
    if (form.code === "") refuseStranger(ctx);
    const { accounts, db, sessions } = ctx.state.services;
    const learner = ctx.state.learner ?? (await sessions.newLearner(ctx.req)).learner;
    const result = await accounts.signUp(learner, form, readClientAddress(ctx));
    if ("message" in result) {
      const { name, code, email } = form;
      const data: PageData = {
        ...readSignInPageProps(ctx),
        name,
        joinCode: code,
        email,
        authError: result,
      };
      return page(data, { status: statusOfAuthError(result), headers: headersOfAuthError(result) });
    }
    const means = form.password === "" ? "code" : "password";
    const returnPath = ctx.url.searchParams.has("from") ? readReturnPath(ctx) : undefined;
    const redirectPath = form.code === ""
      ? readReturnPath(ctx)
      : await findPathAfterJoining(db, result.id, returnPath);
    ctx.state.learner = learner;
    return await signInAndRedirect(ctx, result, { means, redirectPath });
  },
});

/** Returns the path of the account page with a join code filled in. */
function createJoinPath(code: string): string {
  return `/account?code=${encodeURIComponent(code)}`;
}

async function readFields(ctx: Context<State>) {
  const form = await readForm(ctx.req);
  const read = (name: string) => decodeUtf8(form.get(name));
  return {
    name: read("name"),
    code: read("code").trim(),
    email: read("email").trim(),
    password: read("password"),
  };
}

export default define.page<typeof handler>(({ data, state: { isStranger } }) => {
  const { name, joinCode, email, authError, provider, query, returnPath } = data;
  const returnQuery = joinCode === ""
    ? query
    : `?from=${encodeURIComponent(createJoinPath(joinCode))}`;
  const isJoining = isStranger || joinCode !== "";
  return (
    <AccountPage
      title={isJoining ? "Join your class" : "Create account"}
      introduction={isJoining
        ? "Create an account to see what is assigned. Your work so far is kept."
        : "Your programs and your progress are kept, and available in every browser."}
    >
      <form method="post" class="space-y-5">
        {authError !== undefined && authError.field === undefined && (
          <FormError>{authError.message}</FormError>
        )}
        <EmailField
          value={email}
          authError={authError}
          required={false}
          hint="In a class, use your university address, so that it matches the class list."
        />
        <TextField
          label="Your name"
          name="name"
          required
          maxlength={LEARNER_NAME_LENGTH_MAX}
          autocomplete="name"
          value={name}
          hint="Your instructors see this name."
          error={errorOfField(authError, "name")}
        />
        <TextField
          label="Join code"
          name="code"
          required={isStranger}
          autocomplete="off"
          spellcheck={false}
          value={joinCode}
          hint={`From your instructor${isStranger ? "" : ", if you are in a class"}.`}
          error={errorOfField(authError, "code")}
        />
        <NewPasswordField
          label="Password"
          authError={authError}
          required={false}
          hint="Optional with a join code, but needed to sign in again or on other devices."
        />
        <Button class="w-full">Create account</Button>
        <PasskeyButton purpose="add" label="Use a passkey instead" nextUrl={returnPath} />
      </form>
      {provider !== undefined && <ProviderLink name={provider} query={returnQuery} />}
      <SignInAlternatives>
        <p>
          Already have an account?{" "}
          <a
            href={`/account/sign-in${returnQuery}`}
            class="font-semibold text-accent hover:underline"
          >
            Sign in
          </a>
          .
        </p>
      </SignInAlternatives>
    </AccountPage>
  );
});
