import { page } from "fresh";
import type { AuthError } from "@/server/accounts/accounts.ts";
import { AccountPage, ProviderLink, SignInAlternatives } from "@/components/AccountPage.tsx";
import { Button } from "@/components/Button.tsx";
import { TextField } from "@/components/Field.tsx";
import PasskeyButton from "@/islands/PasskeyButton.tsx";
import { headersOfAuthError, statusOfAuthError } from "@/server/accounts/auth_errors.ts";
import {
  findAccountByPassword,
  readReturnPath,
  readSignInPageProps,
  signInAndRedirect,
  type SignInPageProps,
} from "@/server/accounts/sign_in.ts";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";

interface PageData extends SignInPageProps {
  readonly email: string;
  readonly authError?: AuthError;
}

export const handler = define.handlers({
  GET(ctx) {
    if (ctx.state.learner?.hasAccount) return ctx.redirect(readReturnPath(ctx), 303);
    return page<PageData>({ ...readSignInPageProps(ctx), email: "" });
  },

  async POST(ctx) {
    const form = await readForm(ctx.req);
    const [email, password] = ["email", "password"].map((name) => decodeUtf8(form.get(name)));
    const result = await findAccountByPassword(ctx, email, password);
    if ("message" in result) {
      const data: PageData = { ...readSignInPageProps(ctx), email, authError: result };
      return page(data, { status: statusOfAuthError(result), headers: headersOfAuthError(result) });
    }
    return await signInAndRedirect(ctx, result, {
      means: "password",
      redirectPath: readReturnPath(ctx),
    });
  },
});

export default define.page<typeof handler>((
  { data: { email, authError, provider, query, returnPath }, state },
) => (
  <AccountPage title="Sign in">
    <form method="post" class="space-y-5">
      <TextField
        label="E-mail address"
        name="email"
        type="email"
        required
        autocomplete="username"
        value={email}
      />
      <TextField
        label="Password"
        name="password"
        type="password"
        required
        autocomplete="current-password"
        error={authError?.message}
      />
      <Button class="w-full">Sign in</Button>
    </form>
    <div class="mt-3">
      <PasskeyButton purpose="enter" label="Sign in with a passkey" nextUrl={returnPath} />
    </div>
    {provider !== undefined && <ProviderLink name={provider} query={query} />}
    <SignInAlternatives>
      <p>
        New here?{" "}
        <a href={`/account/sign-up${query}`} class="font-semibold text-accent hover:underline">
          {state.isStranger ? "Create an account with a join code" : "Create account"}
        </a>
        . Your work in this browser moves to it.
      </p>
      <p>
        Lost your password or passkey? Ask your instructor or the site's administrator for a reset
        link.
      </p>
      <p>
        Are you the administrator?{" "}
        <a href="/teach/open" class="font-semibold text-accent hover:underline">
          Use the instructor's token
        </a>.
      </p>
    </SignInAlternatives>
  </AccountPage>
));
