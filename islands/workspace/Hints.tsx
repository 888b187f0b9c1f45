import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Button } from "@/components/Button.tsx";
import { Chevron } from "@/components/Chevron.tsx";
import { Html } from "@/components/Html.tsx";
import { RECIPE_HEADING } from "@/lib/stages/recipes.ts";
import { ApiError, requestHint, type ShownHints } from "./api_client.ts";
import { useElementId } from "./id_prefix.ts";
import type { Workspace } from "./use_workspace.ts";

export interface HintsProps extends ShownHints {
  readonly slug: string;
  /** Number of hints. */
  readonly count: number;
  /** The numbers of each stage's hints. Hints without stages are a single group. */
  readonly groups: readonly (readonly number[])[];
  /** Whether the learner is in a cohort, whose instructors see which hints were opened. */
  readonly hasInstructor?: boolean;
}

/** How much of a stage's hints the learner has opened, once they have opened one. */
export type HintsRead = "some" | "all";

const LOADING_FAILED_TEXT = "The hint could not be loaded. Check your connection and try again.";
/** What follows this heading in a hint builds on the steps of the stage's recipe. */
const RECIPE_MARK = new RegExp(`<h3 [^>]*><a[^>]*>${RECIPE_HEADING}</a></h3>`);

/** An exercise's hints. As in the task, the stylesheet shows only those of the chosen stage. */
export function Hints({ workspace }: { workspace: Workspace }) {
  const { groups } = workspace.exercise.hints;
  if (groups.length === 1) return <HintGroup workspace={workspace} stage={1} title="Hints" />;
  return (
    <div class="grid grid-cols-1 gap-8">
      {groups.map((_, index) => (
        <div key={index} data-stage={index + 1}>
          <HintGroup
            workspace={workspace}
            stage={index + 1}
            title={`Hints for stage ${index + 1}`}
          />
        </div>
      ))}
    </div>
  );
}

interface StageProps {
  readonly workspace: Workspace;
  readonly stage: number;
}

/**
 * Shows the hints that the learner opened, and opens the next one on request. The server records
 * that request, so it must not depend on a recipe.
 */
function HintGroup({ workspace, stage, title }: StageProps & { title: string }) {
  const { language, exercise: { hints } } = workspace;
  const { slug, hasInstructor, groups: { [stage - 1]: numbers } } = hints;
  const [{ shown, shownByLanguage, shownNumbers }, setShown] = useState<ShownHints>(hints);
  const texts = shownByLanguage?.[language] ?? shown;
  const [newHint, setNewHint] = useState<number>();
  const [error, setError] = useState("");
  const hintId = useElementId("hint");
  // The new hint gets the focus, so that screen readers read it and Tab continues there.
  useLayoutEffect(() => {
    if (newHint !== undefined) document.getElementById(`${hintId}-${newHint}`)?.focus();
  }, [newHint]);
  const opened = numbers.filter((number) => shownNumbers.includes(number));
  const [nextNumber] = numbers.filter((number) => !opened.includes(number));
  const group = useRef<HTMLDivElement>(null);
  const recordRead = () => {
    const hasMore = group.current!.querySelector("form, details:not([open])") !== null;
    if (opened.length > 0) workspace.recordHintsRead(stage, hasMore ? "some" : "all");
  };
  useLayoutEffect(recordRead, [opened.length]);
  const showNextHint = async () => {
    setError("");
    try {
      setShown(await requestHint(slug, nextNumber));
      setNewHint(nextNumber);
    } catch (requestError) {
      const isRefused = requestError instanceof ApiError && requestError.status === 409;
      setError(isRefused ? requestError.message : LOADING_FAILED_TEXT);
    }
  };
  return (
    <div ref={group} id={useElementId(`hints-${stage}`)}>
      <div class="flex items-baseline justify-between gap-4">
        <h2 class="text-lg">{title}</h2>
        <p class="text-sm tabular-nums text-muted">{opened.length} of {numbers.length} shown</p>
      </div>
      {opened.map((number, index) => (
        <section
          key={number}
          id={`${hintId}-${number}`}
          aria-label={`Hint ${index + 1}`}
          tabindex={-1}
          class="mt-3 border-t border-line pt-1 outline-none"
        >
          <Hint
            workspace={workspace}
            stage={stage}
            html={texts[shownNumbers.indexOf(number)]}
            onToggle={recordRead}
          />
        </section>
      ))}
      {opened.length < numbers.length && (
        <form
          method="post"
          action={`/api/exercises/${slug}/hints`}
          onSubmit={(event) => {
            event.preventDefault();
            showNextHint();
          }}
          class="mt-3 flex flex-wrap items-center gap-x-4 gap-y-2"
        >
          <input type="hidden" name="number" value={nextNumber} />
          <Button kind="secondary">
            {opened.length === 0 ? "Show the first hint" : `Show hint ${opened.length + 1}`}
          </Button>
          {hasInstructor && (
            <p class="text-sm text-muted">Your instructors can see which hints you opened.</p>
          )}
        </form>
      )}
      {error !== "" && <p role="alert" class="mt-2 text-sm text-warn">{error}</p>}
    </div>
  );
}

/** A hint. Its part for the recipe's design stays hidden until the recipe's steps are open. */
function Hint(props: StageProps & { html: string; onToggle: () => void }) {
  const { workspace, stage, html, onToggle } = props;
  const [forAll, forRecipe] = html.split(RECIPE_MARK);
  const open = () => workspace.openRecipe(stage);
  return (
    <>
      <Html html={forAll} class="prose prose-small" />
      {forRecipe && (
        <div class="recipe-hint" data-has-steps={workspace.openFolds.steps.includes(stage)}>
          <p>
            {forAll ? "The rest of this hint" : "This hint"} builds on the steps under{" "}
            <button type="button" onClick={open}>{RECIPE_HEADING}</button>. Open them to see it.
          </p>
          <details open={!forAll} onToggle={onToggle} class="task-fold group">
            <summary>
              If you follow our steps
              <Chevron />
            </summary>
            <Html html={forRecipe} class="prose prose-small" />
          </details>
        </div>
      )}
    </>
  );
}
