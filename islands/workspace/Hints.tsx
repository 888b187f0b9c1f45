import { useLayoutEffect, useState } from "preact/hooks";
import { Button } from "@/components/Button.tsx";
import { Html } from "@/components/Html.tsx";
import type { ShownHints } from "@/lib/workspace/exercise_work.ts";
import { ApiError } from "../request/api_error.ts";
import { requestHint } from "./api_client.ts";
import { useElementId } from "./id_prefix.ts";
import type { Workspace } from "./use_workspace.ts";

const LOADING_FAILED_TEXT = "The hint could not be loaded. Check your connection and try again.";

/** An exercise's hints. As in the task, the stylesheet shows only those of the chosen stage. */
export function Hints({ workspace }: { workspace: Workspace }) {
  const { groups } = workspace.exercise.hints;
  if (groups.length === 0) return <p>This exercise has no general hints.</p>;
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

/**
 * Shows the hints that the learner opened, and opens the next one on request. The server records
 * that request, so it must not depend on a recipe.
 */
function HintGroup(
  { workspace, stage, title }: { workspace: Workspace; stage: number; title: string },
) {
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
  // The button is in the server's HTML: see `RecipeHint`.
  const followNote = ({ target }: MouseEvent) =>
    (target as Element).matches(".recipe-hint > p > button") && workspace.openRecipe(stage);
  const showNextHint = async () => {
    setError("");
    try {
      setShown(await requestHint(slug, nextNumber));
      setNewHint(nextNumber);
    } catch (requestError) {
      const isRefused = requestError instanceof ApiError && requestError.status > 0;
      setError(isRefused ? requestError.message : LOADING_FAILED_TEXT);
    }
  };
  return (
    <div data-has-steps={workspace.openFolds.steps.includes(stage)} onClick={followNote}>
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
          <Html html={texts[shownNumbers.indexOf(number)]} class="prose prose-small" />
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
