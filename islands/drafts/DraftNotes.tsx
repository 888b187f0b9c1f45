/** What a page says about a draft. */
import type { ComponentChildren, VNode } from "preact";
import { Button } from "@/components/Button.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import { readSavedAt } from "@/lib/draft.ts";
import type { DraftState, LearnerDraft } from "./use_draft.ts";

/** Returns a warning if the server has refused the draft, or nothing stores it. */
export function describeDraftProblem({ place, problem }: DraftState): string | undefined {
  if (place === "server" || place === "no draft") return undefined;
  const reason = typeof problem === "object" ? ` ${problem.refusal}` : "";
  if (place === "this page") {
    return `This browser cannot save your draft. Copy it before you leave the page.${reason}`;
  }
  return reason === "" ? undefined : `Your draft is only in this browser.${reason}`;
}

/** Asks which of two versions to keep. Without `compare`, it shows the other one. */
export function DraftConflict({ draft: { other, choose }, compare, class: className }: {
  draft: LearnerDraft;
  compare?: () => void;
  class: string;
}): VNode | null {
  if (other === undefined) return null;
  const savedAt = readSavedAt(other);
  return (
    <div role="alert" class={`bg-warn/10 px-3 py-3 text-[0.9375rem] sm:px-4 ${className}`}>
      <p>
        There is another version of this draft
        {savedAt !== undefined && (
          <>
            , saved <Timestamp iso={savedAt} />
          </>
        )}. Both are kept until you choose one. Choosing deletes the other.
      </p>
      {compare === undefined && (
        <pre
          tabindex={0}
          role="region"
          aria-label="The other draft"
          class="mt-2.5 max-h-48 overflow-auto whitespace-pre-wrap break-words rounded-md border border-line bg-sunken p-3 text-sm"
        >{other.text}</pre>
      )}
      <div class="mt-2.5 flex flex-wrap gap-2">
        <Choice onClick={() => choose("shown")}>Keep this draft</Choice>
        <Choice onClick={() => choose("other")}>Use the other draft</Choice>
        {compare !== undefined && <Choice onClick={compare}>Compare</Choice>}
      </div>
    </div>
  );
}

/** The notes below a written answer or a warm-up. */
export function LessonDraftNotes({ draft }: { draft: LearnerDraft }): VNode {
  const problem = describeDraftProblem(draft);
  return (
    <>
      <DraftConflict draft={draft} class="my-3 rounded-lg" />
      <div role="status">
        {problem !== undefined && <p class="mt-2 text-sm font-medium text-warn">{problem}</p>}
      </div>
    </>
  );
}

function Choice({ onClick, children }: { onClick: () => void; children: ComponentChildren }) {
  return <Button type="button" kind="secondary" onClick={onClick}>{children}</Button>;
}
