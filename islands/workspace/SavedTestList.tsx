import { useEffect, useState } from "preact/hooks";
import { describeFailure } from "@/explanations/results/describe_failure.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";
import { createSavedTests, SAVED_TESTS_EVENT, type SavedTest } from "./saved_tests.ts";

/** The saved tests, which Run repeats first, each with a button to remove it. */
export function SavedTestList({ slug, language }: { slug: string; language: LanguageName }) {
  const tests = createSavedTests(slug, getLearnerStorage, language);
  const [saved, setSaved] = useState<readonly SavedTest[]>([]);
  useEffect(() => {
    const refresh = () => setSaved(tests.read());
    refresh();
    addEventListener(SAVED_TESTS_EVENT, refresh);
    // Sent when another page of this browser has saved or removed a test.
    addEventListener("storage", refresh);
    return () => {
      removeEventListener(SAVED_TESTS_EVENT, refresh);
      removeEventListener("storage", refresh);
    };
  }, [language]);
  if (saved.length === 0) return null;
  return (
    <section aria-labelledby="kept-title" class="mt-12">
      <h2 id="kept-title" class="text-xl font-semibold tracking-tight">Saved tests</h2>
      <p class="mb-3 mt-1 text-[0.9375rem] text-muted">Run starts with these, in this browser.</p>
      <ol class="border-t border-line">
        {saved.map((test, index) => (
          <li key={JSON.stringify(test)} class="flex items-start gap-4 border-b border-line py-3">
            <div class="min-w-0 flex-1 text-[0.9375rem]">
              <p class="break-words font-medium">{index + 1}. {describeFailure(test)}</p>
              <p class="text-muted">{test.promise}</p>
            </div>
            <button
              type="button"
              aria-label={`Remove test ${index + 1}`}
              onClick={() => {
                tests.remove(test);
                dispatchEvent(new Event(SAVED_TESTS_EVENT));
              }}
              class="min-h-[2.25rem] rounded-md px-2 text-[0.9375rem] text-muted hover:text-ink"
            >
              Remove
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}
