import { useState } from "preact/hooks";
import { useStoredAnswer } from "./chapter/use_stored_answer.ts";
import { LessonDraftNotes } from "./drafts/DraftNotes.tsx";
import { useDraft } from "./drafts/use_draft.ts";

/** The field in which readers answer an open question in their own words. */
export default function OpenAnswer({ questionKey, id }: { questionKey: string; id: string }) {
  const { answer, isScriptLoaded, save } = useStoredAnswer(questionKey);
  const [text, setText] = useState("");
  const draft = useDraft(`answer/${questionKey}`, (text) => setText(text ?? ""));
  if (!isScriptLoaded) return null;
  const saveText = (text: string) => {
    setText(text);
    draft.edit(text);
    // Spaces and line breaks are no answer yet.
    if (text.trim() === "") save(undefined);
    else if (answer === undefined) save({ given: [], isRight: true });
  };
  return (
    <>
      <label for={id} class="mt-4 block text-sm text-muted">
        Your answer, which instructors don't see
      </label>
      <textarea
        id={id}
        rows={4}
        autocomplete="off"
        value={text}
        onInput={(event) => saveText(event.currentTarget.value)}
        class="mt-1.5 block w-full rounded-lg border border-line bg-sunken px-3.5 py-2.5 leading-relaxed"
      />
      <LessonDraftNotes draft={draft} />
    </>
  );
}
