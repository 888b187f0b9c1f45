import type { JSX } from "preact";
import { Button, ButtonLink } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";

/** The page that warns a member who has not passed, before they see a solution. */
export function ConfirmOpening({ slug, title, cohortNames }: {
  slug: string;
  title: string;
  cohortNames: readonly string[];
}): JSX.Element {
  return (
    <Page title={`Open the solution: ${title}`} width="max-w-2xl">
      <h1 class="text-4xl font-semibold tracking-[-0.03em]">Open the solution?</h1>
      <p class="mt-4 break-words font-serif text-lg leading-relaxed">
        {`If you open it, nothing that you submit to “${title}” afterward counts in ` +
          `${cohortNames.join(" or ")}, even if you get more time. You cannot undo this.`}
      </p>
      <p class="mt-3 font-serif text-lg leading-relaxed text-muted">
        You keep the points that you have earned so far.
      </p>
      <form method="post" class="mt-8 flex flex-wrap gap-3">
        <ButtonLink href={`/exercises/${slug}`}>Back to the exercise</ButtonLink>
        <Button kind="danger">Open the solution</Button>
      </form>
    </Page>
  );
}
