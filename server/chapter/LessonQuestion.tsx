import { Html } from "@/components/Html.tsx";
import { getQuestionElementId, QuestionFrame } from "@/islands/chapter/QuestionParts.tsx";
import OpenAnswer from "@/islands/OpenAnswer.tsx";
import QuestionCard from "@/islands/Question.tsx";
import type { Question } from "@/lib/section.ts";

/** A question in a lesson. An open one stays outside its island, so its long texts are sent only once. */
export default function LessonQuestion({ question }: { question: Question }) {
  if (question.kind !== "open") return <QuestionCard question={question} />;
  const id = getQuestionElementId(question);
  return (
    <QuestionFrame question={question} id={id}>
      <OpenAnswer questionKey={question.key} id={`${id}-text`} />
      <details class="mt-4">
        <summary class="inline-flex min-h-[2.5rem] items-center rounded-md border border-line px-4 text-[0.9375rem] font-semibold hover:border-muted">
          Show a model answer
        </summary>
        <Html html={question.model} class="prose prose-small mt-3" />
      </details>
    </QuestionFrame>
  );
}
