import { type Context, page } from "fresh";
import { type AccessToken, TOKEN_NAME_LENGTH_MAX } from "@/server/accounts/access_tokens.ts";
import { FormError } from "@/components/Alert.tsx";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { Button } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import { RevokedList } from "@/components/RevokedList.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import { listRevocations, type Revocation } from "@/server/accounts/revocations.ts";
import { formatLearnCommand } from "@/lib/learn_command.ts";
import { ensureLearner } from "@/server/accounts/ensure_learner.ts";
import { relyingPartyOf } from "@/server/accounts/relying_party.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";
import { describeWaysIn } from "@/server/accounts/refuse_stranger.ts";

interface PageData {
  readonly tokens: readonly AccessToken[];
  /** Tokens that staff have revoked. */
  readonly revoked: readonly Revocation[];
  /** Origin of the site, as this visitor's browser sees it. */
  readonly origin: string;
  /** A new token. It is shown only once. */
  readonly newToken?: { readonly name: string; readonly token: string };
  readonly refusal?: string;
}

export const handler = define.handlers({
  async GET(ctx) {
    return page(await loadTokensPage(ctx));
  },

  /** Creates a token called `name`, or revokes the one called `revoke`. */
  async POST(ctx) {
    const { tokens } = ctx.state.services;
    const form = await readForm(ctx.req);
    if (form.has("revoke")) {
      const { learner } = ctx.state;
      if (learner !== undefined) await tokens.revoke(learner.id, decodeUtf8(form.get("revoke")));
      return ctx.redirect("/account/tokens", 303);
    }
    const { learner, headers } = await ensureLearner(ctx);
    const name = decodeUtf8(form.get("name"));
    const tokenOrRefusal = await tokens.make(learner, name);
    headers.set("Cache-Control", "no-store");
    if ("token" in tokenOrRefusal) {
      return page<PageData>(
        { ...await loadTokensPage(ctx), newToken: { name, token: tokenOrRefusal.token } },
        {
          headers,
        },
      );
    }
    const { refusal, retryAfterSeconds } = tokenOrRefusal;
    if (retryAfterSeconds !== undefined) headers.set("Retry-After", String(retryAfterSeconds));
    const status = retryAfterSeconds === undefined ? 422 : 429;
    return page<PageData>({ ...await loadTokensPage(ctx), refusal }, { status, headers });
  },
});

async function loadTokensPage(ctx: Context<State>): Promise<PageData> {
  const { learner, services } = ctx.state;
  const { origin } = relyingPartyOf(ctx);
  if (learner === undefined) return { tokens: [], revoked: [], origin };
  const [tokens, revoked] = await Promise.all([
    services.tokens.list(learner.id),
    listRevocations(services.db, learner.id, "token.revoke"),
  ]);
  return { tokens, revoked, origin };
}

export default define.page<typeof handler>((
  { data: { tokens, revoked, origin, newToken, refusal }, state },
) => (
  <Page title="Tokens" width="max-w-3xl">
    <Breadcrumbs trail={[{ href: "/exercises", label: "Exercises" }]} />
    <h1 class="mt-6 text-4xl font-semibold tracking-[-0.03em]">Tokens</h1>
    <p class="mt-4 max-w-[56ch] font-serif text-lg leading-relaxed text-muted">
      A token lets programs on your own machine submit in your name. It works for exercises and
      submissions only. Keep it secret: anyone who has it can submit as you and read your programs.
    </p>
    {state.isStranger && <p class="mt-4 max-w-[56ch]">{describeWaysIn(state)}</p>}
    {!state.isStranger && state.learner?.hasAccount !== true && (
      <p class="mt-4 max-w-[56ch] text-[0.9375rem] text-muted">
        You are not signed in. A token that you create now stops working when you create an account,
        or add this browser's work to one.
      </p>
    )}
    {newToken !== undefined && <NewToken {...newToken} origin={origin} />}
    <form method="post" class="mt-10" hidden={state.isStranger}>
      <label for="name" class="text-sm font-semibold">Name of the new token</label>
      <div class="mt-2 flex flex-wrap gap-3">
        <input
          id="name"
          name="name"
          required
          maxlength={TOKEN_NAME_LENGTH_MAX}
          autocomplete="off"
          placeholder="my laptop"
          aria-invalid={refusal === undefined ? undefined : "true"}
          aria-describedby={refusal === undefined ? undefined : "name-error"}
          class="min-w-[12rem] flex-1 rounded-md border border-muted bg-panel px-3 py-2 text-[0.9375rem]"
        />
        <Button>Create token</Button>
      </div>
      {refusal !== undefined && (
        <FormError id="name-error" class="mt-3 text-[0.9375rem]">{refusal}</FormError>
      )}
    </form>
    <section class="mt-12">
      <h2 class="text-2xl font-semibold tracking-tight">Your tokens</h2>
      <TokenList tokens={tokens} />
    </section>
    <RevokedList title="Revoked by staff" items={revoked} />
  </Page>
));

/** Shows a new token once, with instructions. */
function NewToken({ name, token, origin }: { name: string; token: string; origin: string }) {
  return (
    <section
      aria-labelledby="made-title"
      class="mt-8 rounded-xl border-2 border-accent bg-panel px-5 py-5"
    >
      <h2 id="made-title" class="text-lg font-semibold">The token “{name.trim()}”</h2>
      <p class="mt-1 text-[0.9375rem] text-muted">
        Copy it now. It will not be shown again.
      </p>
      <input
        readonly
        aria-label="The new token"
        value={token}
        autocomplete="off"
        spellcheck={false}
        class="mt-3 w-full rounded-md border border-line bg-sunken px-3 py-2 font-mono text-[0.8125rem] text-ink"
      />
      <p class="mt-4 text-[0.9375rem]">Then run:</p>
      <pre
        class="code mt-2"
        tabindex={0}
        aria-label="How to submit"
      ><code>{describeTokenUse(origin)}</code></pre>
    </section>
  );
}

function describeTokenUse(origin: string): string {
  return [
    "read -rs TRUTHLAB_TOKEN && export TRUTHLAB_TOKEN   # paste it, press Enter",
    `${formatLearnCommand(origin)} submit vector-clock program.ts`,
  ].join("\n");
}

function TokenList({ tokens }: { tokens: readonly AccessToken[] }) {
  if (tokens.length === 0) return <p class="mt-3 text-[0.9375rem] text-muted">None yet.</p>;
  return (
    <ul class="mt-3 border-t border-line">
      {tokens.map(({ name, createdAt, usedAt }) => (
        <li
          key={name}
          class="flex flex-wrap items-center gap-x-6 gap-y-1 border-b border-line py-3"
        >
          <div class="min-w-0 flex-1">
            <p class="break-words font-medium">{name}</p>
            <p class="text-sm text-muted">
              Created <Timestamp iso={createdAt} />, {usedAt === null ? "never used" : (
                <>
                  last used <Timestamp iso={usedAt} />
                </>
              )}
            </p>
          </div>
          <form method="post">
            <Button kind="secondary" name="revoke" value={name} aria-label={`Revoke ${name}`}>
              Revoke
            </Button>
          </form>
        </li>
      ))}
    </ul>
  );
}
