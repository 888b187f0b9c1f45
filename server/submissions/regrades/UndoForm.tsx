import type { JSX } from "preact";
import { Button } from "@/components/Button.tsx";
import { formatCount } from "@/lib/format_count.ts";
import { ReasonField } from "./ReasonField.tsx";
import type { UndoEffect } from "./undo_regrade.ts";

/** Offers to undo an applied regrade, or says what stands in the way. */
export function UndoForm(
  { effect, refusal, error }: { effect: UndoEffect; refusal?: string; error?: string },
): JSX.Element {
  const { raised, lowered, overtaken } = effect;
  return (
    <section id="undo" class="mt-14 max-w-3xl rounded-xl border border-line bg-panel p-5 sm:p-8">
      <h2 class="text-2xl font-semibold tracking-tight">Undo</h2>
      <p class="mt-2 text-[0.9375rem] text-muted">
        {`Undoing restores the earlier verdicts: ${
          formatCount(raised, "submission")
        } would gain points, and ${lowered} would lose points. `}
        {overtaken > 0 &&
          `${overtaken} would keep the verdict of a later regrade, until you undo that one too.`}
      </p>
      {refusal !== undefined
        ? <p class="mt-4 font-medium">{refusal}</p>
        : (
          <form method="post" class="mt-6 space-y-6">
            <ReasonField error={error} />
            <Button kind="secondary" name="action" value="undo">Undo regrade</Button>
          </form>
        )}
    </section>
  );
}
