import { page } from "fresh";
import { ButtonLink } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import WelcomeBack from "@/islands/WelcomeBack.tsx";
import { needsSignInMethod, PasswordReminder } from "@/server/accounts/PasswordReminder.tsx";
import { CONTENTS_SCRIPT, EarlyContents } from "@/server/path/EarlyContents.tsx";
import { loadContents } from "@/server/path/load_contents.ts";
import { define } from "@/server/site/define.ts";
import { seesPoints } from "@/server/submissions/sees_points.ts";

const WHOLE_HEAD = {
  title: "The course",
  about: "How machines agree on what is true, from two copies that disagree to choosing a " +
    "guarantee: play with a system, break it, and build it.",
};
const NARROWED_HEAD = {
  title: "Exercises",
  about: "Write clocks, replicated data types and Raft in TypeScript or Python, in your browser. " +
    "Hidden tests show the shortest run that breaks your program.",
};

export const handler = define.handlers({
  async GET(ctx) {
    const { learner, services: { db } } = ctx.state;
    const { contents, classWork } = await loadContents(ctx.state, {
      isNarrowed: ctx.url.pathname === "/exercises",
      showsPoints: await seesPoints(ctx),
    });
    const isMember = learner !== undefined && classWork.cohortNames.length > 0;
    const needsPassword = isMember && await needsSignInMethod(db, learner);
    // "Back" must ask the server again, since the learner may have passed an exercise.
    return page(
      { contents, classWork, needsPassword },
      { headers: { "Cache-Control": "private, no-store" } },
    );
  },
});

export default define.page<typeof handler>(({ data, state }) => {
  const { contents, classWork: { cohortNames, remark }, needsPassword } = data;
  const head = contents.isNarrowed ? NARROWED_HEAD : WHOLE_HEAD;
  return (
    <Page {...head} script={CONTENTS_SCRIPT} width="max-w-5xl">
      <h1 class="text-4xl tracking-[-0.03em] sm:text-5xl">{head.title}</h1>
      {cohortNames.length > 0 && (
        <p class="mt-3 break-words font-serif text-xl text-muted">
          You are in <bdi class="text-ink">{new Intl.ListFormat("en").format(cohortNames)}</bdi>.
          {" "}
          {remark}
        </p>
      )}
      {needsPassword && <PasswordReminder />}
      {!contents.isNarrowed && <WelcomeBack />}
      <EarlyContents contents={contents} />
      {state.learner !== undefined && (
        <OwnDataSection
          isStaff={state.isStaff}
          hasAccount={state.learner.hasAccount}
          isMember={cohortNames.length > 0}
        />
      )}
    </Page>
  );
});

function OwnDataSection(
  { isStaff, hasAccount, isMember }: { isStaff: boolean; hasAccount: boolean; isMember: boolean },
) {
  return (
    <section
      id="your-data"
      class="mt-10 flex flex-wrap items-center gap-x-8 gap-y-4 border-t border-line pt-6"
    >
      <div>
        <h2 class="text-lg">Your data</h2>
        <p class="mt-1 max-w-[75ch] text-[0.9375rem] text-muted">
          Your data as one JSON file: drafts, submissions with verdicts, classes, names of tokens.
          {" "}
          {hasAccount
            ? "It includes your progress and answers, but not saved tests or the checklist."
            : "It does not include what only your browser stores, such as sections read."}
        </p>
        {isMember && (
          <p class="mt-2 max-w-[75ch] text-[0.9375rem] text-muted">
            Your class's staff see your submissions with their verdicts, the hints and solutions
            that you open, and when you last changed a draft that you haven't submitted. Instructors
            can also download your drafts, your shared links and your results in games. They don't
            see your Runs, the stages that you pass with them, the recipes that you open, or your
            lessons and answers.
          </p>
        )}
      </div>
      <div class="flex flex-wrap gap-3">
        <ButtonLink href="/progress/export" kind="secondary">Export</ButtonLink>
        {!isStaff && <ButtonLink href="/progress/delete" kind="secondary">Delete it</ButtonLink>}
      </div>
    </section>
  );
}
