import { useState } from "preact/hooks";
import { asset } from "fresh/runtime";
import { Button } from "@/components/Button.tsx";
import type { Question, SectionQuestions } from "@/lib/section.ts";
import { download } from "../lazy/download.ts";
import QuestionCard from "../Question.tsx";
import { chooseQuestions } from "./choose_questions.ts";
import { changeProgress, loadProgress } from "./progress.ts";
import type { Visits } from "./visits.ts";

interface AskedQuestion {
  readonly question: Question;
  readonly section: SectionQuestions;
}

/**
 * Returns the questions for a reader who has come back after a break. The first call chooses them.
 */
export async function chooseReturnQuestions(): Promise<readonly AskedQuestion[]> {
  const file = await download(asset("/questions.json"));
  const sections: readonly SectionQuestions[] = JSON.parse(await file.text());
  const progress = loadProgress();
  const askedKeys = progress.visits.asked ?? chooseQuestions(progress, sections);
  const candidates = sections.flatMap((section) =>
    section.questions.map((question) => ({ question, section }))
  );
  const asked = askedKeys.flatMap((key) =>
    candidates.find(({ question }) => question.key === key) ?? []
  );
  // A question that has left the chapter can never be answered, so stop waiting for it.
  changeVisits({ asked: asked.map(({ question }) => question.key) });
  return asked;
}

function changeVisits(change: Visits): void {
  changeProgress((progress) => ({ ...progress, visits: { ...progress.visits, ...change } }));
}

/** Questions from sections that the reader read before a break, with links to these sections. */
export function ReturnQuestions({ asked }: { asked: readonly AskedQuestion[] }) {
  const [returnedAt] = useState(() => loadProgress().visits.returnedAt);
  const [isSkipped, setIsSkipped] = useState(false);
  const skip = () => {
    // The next break begins now, and the next questions come after it.
    changeVisits({ returnedAt: Date.now(), asked: [] });
    setIsSkipped(true);
  };
  if (asked.length === 0) return null;
  if (isSkipped) {
    return (
      <p ref={takeFocus} tabIndex={-1} class="mt-10 text-[0.9375rem] text-muted">
        Skipped. You will get new questions after your next break of a week.
      </p>
    );
  }
  return (
    <section aria-labelledby="welcome-back" class="not-printed mt-10 max-w-4xl">
      <div class="flex flex-wrap items-center justify-between gap-x-6 gap-y-3">
        <h2 id="welcome-back" class="text-xl font-semibold tracking-tight">
          Welcome back. A few questions from before:
        </h2>
        <Button type="button" kind="secondary" onClick={skip}>Skip questions</Button>
      </div>
      <ul class="mt-5 space-y-6">
        {asked.map(({ question, section: { slug, title } }) => (
          <li key={question.key}>
            <QuestionCard question={question} ignoreAnswersBeforeMs={returnedAt} />
            <p class="mt-2 text-sm text-muted">
              From the section{" "}
              <a href={`/chapter/${slug}`} class="text-accent underline underline-offset-2">
                {title}
              </a>
            </p>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Gives a note the focus, since the button that had it has disappeared. */
function takeFocus(note: HTMLElement | null): void {
  note?.focus();
}
