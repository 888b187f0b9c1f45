import { h } from "preact";
import type { Middleware, PageProps } from "fresh";
import { Alert } from "@/components/Alert.tsx";
import { ButtonLink } from "@/components/Button.tsx";
import { PageHead } from "@/components/Page.tsx";
import {
  codeOfError,
  headersOfError,
  messageOfError,
  statusOfError,
} from "@/server/http/describe_error.ts";
import { readMediaType } from "@/server/http/read_body.ts";
import { ConflictPage } from "@/server/forms/ConflictPage.tsx";
import { FormConflictError } from "@/server/forms/save_form.ts";
import { define } from "./define.ts";
import { isPlatformPage } from "./platform_pages.ts";
import type { State } from "./state.ts";
import { MEMBERS_ONLY_CODE } from "@/server/accounts/refuse_stranger.ts";

const TITLES_BY_STATUS: Record<number, string> = {
  400: "Invalid request",
  403: "You do not have access",
  404: "Page not found",
  405: "Method not allowed",
  408: "Request timed out",
  409: "Not possible right now",
  413: "Too large",
  415: "Unsupported format",
  429: "Too many requests",
  503: "Temporarily unavailable",
};

export const ErrorPage = define.page(({ error, req, state, url }) => {
  const status = statusOfError(error);
  const isClosed = codeOfError(error, status) === MEMBERS_ONLY_CODE;
  const returnPath = req.method === "GET" ? url.pathname + url.search : "/exercises";
  const title = TITLES_BY_STATUS[status] ??
    (status < 500 ? "Something went wrong" : "Server error");
  const Message = req.method === "POST" || url.pathname.startsWith("/teach/") ? Alert : "p";
  return (
    <div class="mx-auto grid max-w-3xl gap-8 px-4 py-20 sm:px-8 sm:py-28">
      <PageHead title={title} />
      <LostMessage />
      <div>
        <p class="font-mono text-sm text-accent">Status {status}</p>
        <h1 class="mt-2 text-4xl font-semibold tracking-tight">{title}</h1>
        <Message class="mt-4 max-w-[55ch] font-serif text-xl leading-relaxed">
          {messageOfError(error, status)}
        </Message>
        {status >= 500 && state.requestId !== undefined && (
          <p class="mt-3 text-sm text-muted">
            The administrator can find this error in the log as{" "}
            <span class="font-mono">{state.requestId}</span>.
          </p>
        )}
      </div>
      {!isPlatformPage(url) && (
        <div class="flex flex-wrap gap-3">
          {isClosed
            ? <WayInLink state={state} returnPath={returnPath} />
            : <ButtonLink href="/">Home</ButtonLink>}
          <ButtonLink href="/exercises" kind="secondary">Exercises</ButtonLink>
        </div>
      )}
    </div>
  );
});

/**
 * Converts exceptions to responses: JSON below /api/, otherwise a page. Runs inside the middlewares
 * that add headers and log requests, so that these apply to errors, too.
 */
export const errorPages: Middleware<State> = async (ctx) => {
  try {
    return await ctx.next();
  } catch (error) {
    ctx.error = error;
    const status = statusOfError(error);
    const headers = headersOfError(error);
    if (ctx.url.pathname.startsWith("/api/")) {
      return ctx.json(
        { error: { code: codeOfError(error, status), message: messageOfError(error, status) } },
        { status, headers },
      );
    }
    if (error instanceof FormConflictError) {
      const isMultipart = readMediaType(ctx.req) === "multipart/form-data";
      const conflictPage = h(ConflictPage, { error, userId: ctx.state.learner?.id, isMultipart });
      return await ctx.render(conflictPage, { status, headers });
    }
    const { config, url, req, params, info, state, route } = ctx;
    const props = { config, url, req, params, info, state, route, error, data: undefined };
    return await ctx.render(h(ErrorPage, props as unknown as PageProps<never, State>), {
      status,
      headers,
    });
  }
};

function WayInLink({ state, returnPath }: { state: State; returnPath: string }) {
  if (state.learner?.hasAccount) return <ButtonLink href="/account">Join a class</ButtonLink>;
  const href = `/account/sign-in?from=${encodeURIComponent(returnPath)}`;
  return <ButtonLink href={href}>Sign in</ButtonLink>;
}

/** Illustration: a message that gets lost on its way. */
function LostMessage() {
  return (
    <svg viewBox="0 0 300 96" aria-hidden="true" class="w-full max-w-[19rem]">
      <path d="M10 16H290M10 80H290" class="stroke-line" stroke-width="2" />
      <path
        d="M60 16 134 50"
        class="stroke-accent"
        stroke-width="2.5"
        stroke-linecap="round"
        fill="none"
      />
      <path
        d="M134 50 200 80"
        class="stroke-muted"
        stroke-width="2"
        stroke-dasharray="1 7"
        stroke-linecap="round"
      />
      <path
        d="M127 43l14 14M141 43l-14 14"
        class="stroke-bad"
        stroke-width="2.5"
        stroke-linecap="round"
      />
      <circle cx="60" cy="16" r="6" class="fill-accent" />
      <circle cx="204" cy="80" r="5" class="fill-paper stroke-muted" stroke-width="2" />
    </svg>
  );
}
