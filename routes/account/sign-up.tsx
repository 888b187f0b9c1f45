import { type Context, page } from "fresh";
import type { AuthError, SignUpForm } from "@/server/accounts/accounts.ts";
import { isAuthError } from "@/server/accounts/sign_in_limiter.ts";
import { LEARNER_NAME_LENGTH_MAX } from "@/server/learners/learner_name.ts";
import { FormError } from "@/components/Alert.tsx";
import { AccountPage, ProviderLink } from "@/components/AccountPage.tsx";
import { Button } from "@/components/Button.tsx";
import { TextField } from "@/components/Field.tsx";
import PasskeyButton from "@/islands/PasskeyButton.tsx";
import {
  headersOfAuthError,
  limitAttempt,
  readPlace,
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
import {
  findCohortByCode,
  joinCohort,
  USED_LINK_MESSAGE,
} from "@/server/classes/roster/members.ts";
import { refuseStranger } from "@/server/accounts/refuse_stranger.ts";

interface PageData extends SignInPageProps {
  readonly name: string;
  readonly joinCode: string;
  readonly email: string;
  readonly authError?: AuthError;
}

export const handler = define.handlers({
  /**
   * Shows the form. A link can fill in its join code: `/account/sign-up?code=ABCD`. A personal link
   * also fills in the name and address.
   */
  async GET(ctx) {
    // A student who tries "Sign in" first comes back with the code in the return path.
    const { pathname, searchParams } = new URL(readReturnPath(ctx), ctx.url);
    const returnedCode = pathname === "/account" ? searchParams.get("code") : null;
    const joinCode = ctx.url.searchParams.get("code") ?? returnedCode ?? "";
    if (ctx.state.learner?.hasAccount) {
      return ctx.redirect(joinCode === "" ? readReturnPath(ctx) : createJoinPath(joinCode), 303);
    }
    const { entry } = await findCohortByCode(ctx.state.services.db, joinCode) ?? {};
    const data: PageData = { ...readSignInPageProps(ctx), name: "", joinCode, email: "" };
    if (entry === undefined) return page(data);
    return entry.learnerId === null
      ? page<PageData>({ ...data, name: entry.name, email: entry.email ?? "" })
      : page<PageData>({ ...data, authError: { message: USED_LINK_MESSAGE } });
  },

  async POST(ctx) {
    if (ctx.state.learner?.hasAccount) return ctx.redirect(readReturnPath(ctx), 303);
    const form = await readFields(ctx);
    if (form.code === "") refuseStranger(ctx);
    const { accounts, db, sessions } = ctx.state.services;
    const isGoingToClass = form.code !== "" && !ctx.url.searchParams.has("from");
    const redirectPath = isGoingToClass ? "/exercises" : readReturnPath(ctx);
    const learner = ctx.state.learner ?? (await sessions.newLearner(ctx.req)).learner;
    const result = await accounts.signUp(learner, form, await readPlace(ctx));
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
    if (result.id === learner.id) {
      ctx.state.learner = learner;
      return await signInAndRedirect(ctx, result, { means: "password", redirectPath });
    }
    // A student has filled in the form a second time, for example on another device.
    const isRefused = form.code !== "" &&
      isAuthError(await limitAttempt(ctx, () => joinCohort(db, form.code, result.id, form.email)));
    return await signInAndRedirect(ctx, result, {
      means: "password",
      redirectPath: isRefused ? createJoinPath(form.code) : redirectPath,
    });
  },
});

/** Returns the path of the account page with a join code filled in. */
function createJoinPath(code: string): string {
  return `/account?code=${encodeURIComponent(code)}`;
}

async function readFields(ctx: Context<State>): Promise<SignUpForm> {
  const form = await readForm(ctx.req);
  const read = (name: string) => decodeUtf8(form.get(name));
  return {
    name: read("name"),
    code: read("code").trim(),
    email: read("email").trim(),
    password: read("password"),
  };
}

const LINK_CLASS = "font-semibold text-accent hover:underline";

export default define.page<typeof handler>(({ data, state: { isStranger } }) => {
  const { name, joinCode, email, authError, provider, query, returnPath } = data;
  const returnQuery = joinCode === ""
    ? query
    : `?from=${encodeURIComponent(createJoinPath(joinCode))}`;
  const signInUrl = `/account/sign-in${returnQuery}`;
  const isJoining = isStranger || joinCode !== "";
  return (
    <AccountPage
      title={isJoining ? "Join your class" : "Create account"}
      introduction={isJoining
        ? "Create an account to see what is assigned. Your work so far is kept."
        : "Your programs and your progress are kept, and available in every browser."}
    >
      <p class="mb-6 text-[0.9375rem]">
        Been here before, even on another device? <a href={signInUrl} class={LINK_CLASS}>Sign in</a>
        {" "}
        instead, so that your work stays in one account.
      </p>
      <form method="post" class="space-y-5">
        {authError !== undefined && authError.field === undefined && (
          <FormError>{authError.message}</FormError>
        )}
        <EmailField
          value={email}
          authError={authError}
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
          hint={`From your instructor${isJoining ? "" : ", if you are in a class"}.`}
          error={errorOfField(authError, "code")}
        />
        <NewPasswordField label="Password" authError={authError} />
        <Button class="w-full">Create account</Button>
        <PasskeyButton purpose="add" label="Use a passkey instead" nextUrl={returnPath} />
      </form>
      {provider !== undefined && <ProviderLink name={provider} query={returnQuery} />}
    </AccountPage>
  );
});
