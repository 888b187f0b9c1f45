import { type Context, HttpError, page } from "fresh";
import { FormError } from "@/components/Alert.tsx";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { Button, ButtonLink } from "@/components/Button.tsx";
import { TextField } from "@/components/Field.tsx";
import { Page } from "@/components/Page.tsx";
import { countUngradedWork, listClassRemains } from "@/server/accounts/class_remains.ts";
import { DeletionRemains, type DeletionRemainsProps } from "@/server/accounts/DeletionRemains.tsx";
import { listPlatformsOfLearner } from "@/server/accounts/list_platforms_of_learner.ts";
import { deleteLearner } from "@/server/accounts/learner_record.ts";
import ForgetBrowser from "@/islands/ForgetBrowser.tsx";
import { formatCount } from "@/lib/format_count.ts";
import { formatBrowserNote } from "@/lib/browser_note.ts";
import { NOBODY } from "@/lib/page_owner.ts";
import { notifyOfUnsentScores } from "@/server/lti/gradebook_report.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";

/** Text that the learner must type to confirm. */
const CONFIRMATION_WORDS = "delete everything";

interface PageData {
  readonly step: "asked" | "mistyped" | "done";
  readonly remains: DeletionRemainsProps & { readonly ungradedCount: number };
}

export const handler = define.handlers({
  async GET(ctx) {
    return page<PageData>({
      step: "asked",
      remains: await readRemains(ctx, requireLearner(ctx).id),
    });
  },

  /** Deletes all data of the current learner after they typed the confirmation phrase. */
  async POST(ctx) {
    const learner = requireLearner(ctx);
    const typedWords = decodeUtf8((await readForm(ctx.req)).get("words"));
    const remains = await readRemains(ctx, learner.id);
    if (typedWords.trim().toLowerCase() !== CONFIRMATION_WORDS) {
      return page<PageData>({ step: "mistyped", remains }, { status: 422 });
    }
    const { db, sessions, log } = ctx.state.services;
    await notifyOfUnsentScores(db, learner.id);
    await deleteLearner(db, learner.id);
    log({ level: "info", event: "learner-deleted" });
    const { pageOwnerId } = ctx.state;
    // The header of this page must no longer show the learner as signed in.
    ctx.state.learner = undefined;
    ctx.state.pageOwnerId = NOBODY;
    const headers = new Headers({ "Cache-Control": "no-store" });
    headers.append("Set-Cookie", await sessions.signOut(ctx.req));
    // Beside an account, the browser's guest is somebody else.
    if (!learner.hasAccount) headers.append("Set-Cookie", sessions.clearLearnerCookie(ctx.req));
    headers.append("Set-Cookie", formatBrowserNote({ event: "deleted", owner: pageOwnerId! }));
    const done = <DeletePage step="done" remains={remains} />;
    return await ctx.render(done, { headers });
  },
});

/**
 * Returns the current learner.
 *
 * @throws HttpError 404 if no data about them is stored, 403 for staff, since other people's grades
 * refer to them.
 */
function requireLearner({ state }: Context<State>): NonNullable<State["learner"]> {
  if (state.learner === undefined) {
    throw new HttpError(404, "No data about you is stored here, so there is nothing to delete.");
  }
  if (state.isStaff) {
    throw new HttpError(
      403,
      "Other people's grades refer to you as staff. Ask an owner to remove your role first.",
    );
  }
  return state.learner;
}

async function readRemains(
  { state: { services: { db, grading } } }: Context<State>,
  learnerId: string,
): Promise<PageData["remains"]> {
  return {
    ungradedCount: await countUngradedWork(db, learnerId),
    classes: await listClassRemains(db, learnerId),
    titles: new Map((await grading.exercises()).map(({ slug, title }) => [slug, title])),
    platforms: await listPlatformsOfLearner(db, learnerId),
  };
}

export default define.page<typeof handler>(({ data }) => <DeletePage {...data} />);

function DeletePage({ step, remains }: PageData) {
  return (
    <Page title={step === "done" ? "Deleted" : "Delete your data"} width="max-w-3xl">
      {step === "done"
        ? <DataDeleted remains={remains} />
        : <ConfirmationForm remains={remains} isMistyped={step === "mistyped"} />}
    </Page>
  );
}

function ConfirmationForm(
  { remains, isMistyped }: Pick<PageData, "remains"> & { isMistyped: boolean },
) {
  return (
    <>
      <Breadcrumbs trail={[{ href: "/chapter", label: "Course" }]} />
      <h1 class="mt-6 text-4xl font-semibold tracking-[-0.03em]">Delete your data</h1>
      <div class="prose mt-4">
        <p>
          This permanently deletes your drafts, your programs with their verdicts and comments, your
          progress, memberships of classes, tokens, shared links, and your account if you have one.
          Your drafts, marks and answers are also removed from this browser.
        </p>
        {remains.ungradedCount > 0 && (
          <p>
            <strong>
              {`The grader has yet to finish ${
                formatCount(remains.ungradedCount, "submission")
              } of yours.`}
            </strong>{" "}
            Work that is deleted before it is graded earns no points in your class.
          </p>
        )}
        <h2>What stays</h2>
        <DeletionRemains {...remains} />
      </div>
      <p class="mt-6">
        <a
          href="/progress/export"
          class="font-medium text-accent underline decoration-1 underline-offset-4 hover:decoration-2"
        >
          Export first
        </a>
      </p>
      <form method="post" class="mt-8 grid max-w-md gap-4">
        <TextField
          label={`To confirm, type “${CONFIRMATION_WORDS}”`}
          name="words"
          required
          autocomplete="off"
          autocapitalize="off"
          spellcheck={false}
          aria-invalid={isMistyped ? "true" : undefined}
          aria-describedby={isMistyped ? "words-error" : undefined}
        />
        {isMistyped && (
          <FormError id="words-error" class="text-[0.9375rem]">
            Nothing was deleted: the text you typed does not match.
          </FormError>
        )}
        <div class="flex flex-wrap gap-3">
          <Button kind="danger">Delete everything</Button>
          <ButtonLink href="/chapter" kind="secondary">Keep it</ButtonLink>
        </div>
      </form>
    </>
  );
}

function DataDeleted({ remains }: Pick<PageData, "remains">) {
  return (
    <>
      <h1 class="text-4xl font-semibold tracking-[-0.03em]">Deleted</h1>
      <p class="mt-4 max-w-[55ch] font-serif text-xl leading-relaxed">
        Your data has been deleted from this server.
      </p>
      <ForgetBrowser />
      <div class="prose mt-10">
        <h2>What stays</h2>
        <DeletionRemains {...remains} />
      </div>
      <div class="mt-8">
        <ButtonLink href="/">Home</ButtonLink>
      </div>
    </>
  );
}
