import { HttpError, page } from "fresh";
import { createConfirmationCode, TOKEN_HASH_PATTERN } from "@/server/accounts/new_token.ts";
import { FormError } from "@/components/Alert.tsx";
import { Button, ButtonLink } from "@/components/Button.tsx";
import { PageHead } from "@/components/Page.tsx";
import { ensureLearner } from "@/server/accounts/ensure_learner.ts";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";

/** A program's request to submit in the learner's name. */
interface PageData {
  readonly name: string;
  /** Hash of the program's token. The link to this page never contains the token itself. */
  readonly hash: string;
  readonly isAllowed?: boolean;
  readonly refusal?: string;
}

export const handler = define.handlers({
  GET({ url: { searchParams } }) {
    return page(readRequest((name) => searchParams.get(name) ?? ""));
  },

  async POST(ctx) {
    const form = await readForm(ctx.req);
    const request = readRequest((name) => decodeUtf8(form.get(name)));
    const { learner, headers } = await ensureLearner(ctx);
    const refusalDetails = await ctx.state.services.tokens.register(learner, request);
    if (refusalDetails === undefined) {
      return page<PageData>({ ...request, isAllowed: true }, { headers });
    }
    const { refusal, retryAfterSeconds } = refusalDetails;
    if (retryAfterSeconds !== undefined) headers.set("Retry-After", String(retryAfterSeconds));
    const status = retryAfterSeconds === undefined ? 422 : 429;
    return page<PageData>({ ...request, refusal }, { status, headers });
  },
});

function readRequest(read: (name: string) => string): PageData {
  const hash = read("hash");
  if (!TOKEN_HASH_PATTERN.test(hash)) {
    throw new HttpError(400, "This link is incomplete. Copy all of it from your terminal.");
  }
  return { name: read("name"), hash };
}

export default define.page<typeof handler>((
  { data: { name, hash, isAllowed, refusal }, state, url },
) => (
  <div class="mx-auto max-w-lg px-4 py-20 sm:px-8">
    <PageHead title="Connect your terminal" />
    <h1 class="text-4xl font-semibold tracking-[-0.03em]">
      {isAllowed ? "Your terminal is connected" : "Connect your terminal"}
    </h1>
    {isAllowed
      ? (
        <p class="mt-4 font-serif text-lg leading-relaxed text-muted">
          Return to your terminal for the result. To disconnect it later, open{" "}
          <a href="/account/tokens" class="text-accent underline underline-offset-4">Tokens</a>.
        </p>
      )
      : (
        <form method="post">
          <p class="mt-4 font-serif text-lg leading-relaxed text-muted">
            A program on <strong class="break-words text-ink">{name}</strong>{" "}
            wants to read your programs and submit exercises in your name. Allow it only if your
            terminal shows this code:
          </p>
          <p class="mt-6 font-mono text-3xl font-semibold">{createConfirmationCode(hash)}</p>
          <input type="hidden" name="name" value={name} />
          <input type="hidden" name="hash" value={hash} />
          {state.learner?.hasAccount === true
            ? <AllowAsAccount learnerName={state.learner.name} />
            : <AllowAnonymously from={url.pathname + "?" + new URLSearchParams({ name, hash })} />}
          {refusal !== undefined && <FormError class="mt-3 text-[0.9375rem]">{refusal}</FormError>}
        </form>
      )}
  </div>
));

function AllowAsAccount({ learnerName }: { learnerName: string }) {
  return (
    <>
      <p class="mt-6 break-words text-[0.9375rem]">
        You are signed in as{" "}
        <strong>
          <bdi>{learnerName}</bdi>
        </strong>.
      </p>
      <Button class="mt-6">Allow</Button>
    </>
  );
}

/** Leads with signing in, since a student's work is lost to their class without it. */
function AllowAnonymously({ from }: { from: string }) {
  return (
    <>
      <p class="mt-6 rounded-md border border-line bg-sunken px-4 py-3 text-[0.9375rem]">
        <strong>You are not signed in.</strong>{" "}
        Without an account, your submissions are anonymous and do not count toward a class. If you
        are in a class, sign in first, or open this link in the browser you used to join.
      </p>
      <div class="mt-6 flex flex-wrap gap-3">
        <ButtonLink href={`/account/sign-in?from=${encodeURIComponent(from)}`}>Sign in</ButtonLink>
        <Button kind="secondary">Allow without an account</Button>
      </div>
    </>
  );
}
