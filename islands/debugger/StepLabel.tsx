import type { EditorView } from "@codemirror/view";
import { type ShownValues, valuesField } from "./values_field.ts";

/** A label in the corner of the code. It names the step whose values the code shows. */
export function StepLabel({ view }: { view: EditorView }) {
  const values = view.state.field(valuesField);
  const { shown, ranLines } = values;
  if (shown === undefined) return null;
  return (
    <p role="group" aria-label="Values" tabindex={-1} class="step-label">
      {describeValues(values)}
      {ranLines.length > 0 && (
        <span class="sr-only">{` Lines that ran: ${ranLines.join(", ")}.`}</span>
      )}
      {shown.retry && (
        <button type="button" class="why-link" onClick={shown.retry}>Try again</button>
      )}
    </p>
  );
}

function describeValues({ shown, isOutdated, ranLines }: ShownValues): string {
  if (isOutdated) return "The code has changed since this run. Run it again to see its values.";
  const { step, values, notice } = shown!;
  const when = step === 0 ? "at the start" : `at step ${step}`;
  if (values === undefined) return notice || `No values are recorded ${when}.`;
  if (ranLines.length === 0) return `No line of the program ran ${when}.`;
  const gap = values.omittedCount &&
    `Notes left out from the middle of long loops: ${values.omittedCount}.`;
  return [`Values on ${values.node} ${when}`, notice, gap].filter(Boolean).join(". ");
}
