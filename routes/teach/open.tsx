import { page } from "fresh";
import { FormError } from "@/components/Alert.tsx";
import { Button, ButtonLink } from "@/components/Button.tsx";
import { PageHead } from "@/components/Page.tsx";
import InstructorToken from "@/islands/InstructorToken.tsx";
import { toGuestWorkPath } from "@/lib/page_owner.ts";
import { canSignIn } from "@/server/accounts/account_queries.ts";
import { findGuestWork } from "@/server/accounts/guest_work.ts";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";

const TOKEN_TASK = `npx --yes deno@${Deno.version.deno} task token`;

export const handler = define.handlers({
  GET(ctx) {
    return ctx.state.isStaff ? ctx.redirect("/teach", 303) : page({ isWrong: false });
  },

  async POST(ctx) {
    const token = decodeUtf8((await readForm(ctx.req)).get("token"));
    const cookies = await ctx.state.services.sessions.signInAsOwner(ctx.req, token);
    if (cookies === undefined) return page({ isWrong: true }, { status: 403 });
    // The token is used up, so the owner needs another way to sign in.
    const { learner, services: { db } } = ctx.state;
    const hasSignInMethod = learner !== undefined && await canSignIn(db, learner.id);
    const path = hasSignInMethod ? "/teach" : "/account/password?from=/teach";
    const asksAboutGuest = await findGuestWork(ctx) !== undefined;
    const response = ctx.redirect(asksAboutGuest ? toGuestWorkPath(path) : path, 303);
    for (const cookie of cookies) response.headers.append("Set-Cookie", cookie);
    return response;
  },
});

export default define.page<typeof handler>(({ data, state: { learner } }) => (
  <div class="mx-auto max-w-lg px-4 py-20 sm:px-8">
    <PageHead title="For instructors" />
    <h1 class="text-4xl font-semibold tracking-[-0.03em]">For instructors</h1>
    {learner?.hasAccount
      ? (
        <p class="mt-4 font-serif text-lg leading-relaxed text-muted">
          {`You are signed in as ${learner.name}. To teach here, ask an owner of this site to make ` +
            "you an instructor. To assist in a class, ask its instructor for an invitation link."}
        </p>
      )
      : (
        <ButtonLink href="/account/sign-in?from=/teach" class="mt-6">
          Sign in with your account
        </ButtonLink>
      )}
    <form method="post" action="/teach/open" class="mt-12 border-t border-line pt-8">
      <h2 class="text-xl font-semibold tracking-tight">Set up or recover this site</h2>
      <p class="mt-2 text-[0.9375rem] text-muted">
        The server printed the instructor's token when it first started. A token works once. To make
        a new one, run <code class="text-[0.9em] text-ink">truthlab token</code> on the server, or
        {" "}
        <code class="text-[0.9em] text-ink">{TOKEN_TASK}</code> in a clone.
      </p>
      <label for="token" class="mt-5 block text-sm font-semibold">Token</label>
      <div class="mt-2 flex gap-3">
        <InstructorToken isWrong={data?.isWrong === true} />
        <Button kind="secondary">Open</Button>
      </div>
      {data?.isWrong && (
        <FormError id="token-error" class="mt-3 text-[0.9375rem]">
          This token is wrong, used or expired. Make a new one as described above.
        </FormError>
      )}
    </form>
  </div>
));
