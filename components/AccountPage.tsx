import type { ComponentChildren } from "preact";
import { ButtonLink } from "./Button.tsx";
import { Page } from "./Page.tsx";

/** Layout of the sign-in, sign-up and password pages: one column with one form. */
export function AccountPage({ title, pageTitle = title, isUnlisted, introduction, children }: {
  title: string;
  /** Title of the browser's tab. */
  pageTitle?: string;
  isUnlisted?: boolean;
  introduction?: string;
  children: ComponentChildren;
}) {
  return (
    <Page title={pageTitle} isUnlisted={isUnlisted} width="max-w-md" padding="large">
      <h1 class="text-4xl font-semibold tracking-[-0.03em]">{title}</h1>
      {introduction !== undefined && (
        <p class="mt-4 font-serif text-lg leading-relaxed text-muted">{introduction}</p>
      )}
      <div class="mt-8">{children}</div>
    </Page>
  );
}

/** Link for signing in with the site's OpenID Connect provider. */
export function ProviderLink({ name, query }: { name: string; query: string }) {
  return (
    <div class="mt-5">
      <p aria-hidden="true" class="mb-5 text-center text-sm text-muted">or</p>
      <ButtonLink href={`/account/provider${query}`} kind="secondary" class="w-full">
        Sign in with {name}
      </ButtonLink>
    </div>
  );
}

/** Alternative sign-in methods, below the main one. */
export function SignInAlternatives({ children }: { children: ComponentChildren }) {
  return (
    <div class="mt-10 space-y-3 border-t border-line pt-6 text-[0.9375rem] text-muted">
      {children}
    </div>
  );
}
