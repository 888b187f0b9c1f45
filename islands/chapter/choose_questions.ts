import type { ChapterReadingProgress } from "./progress.ts";

/** Number of questions that a reader gets after a break. */
const QUESTIONS_PER_VISIT = 3;
/** The order in which questions are chosen, by the reader's last answer. */
const ANSWER_ORDER = ["wrong", "right", "unanswered"] as const;

/**
 * Chooses questions for a reader who comes back after a break (see `visits.ts`). Each is from a
 * different section that the reader has read. Questions answered wrongly come first, then those
 * answered the longest ago, then unanswered ones.
 *
 * @param sections Sections in the order of the chapter.
 * @returns the keys of three questions, or none if the reader has read too few sections.
 */
export function chooseQuestions(
  { read, answers, visits }: ChapterReadingProgress,
  sections: readonly {
    readonly slug: string;
    readonly questions: readonly { readonly key: string }[];
  }[],
): readonly string[] {
  const describeAnswer = (key: string) => {
    if (answers[key] === undefined) return "unanswered";
    return answers[key].isRight ? "right" : "wrong";
  };
  const rankOf = (key: string) => ANSWER_ORDER.indexOf(describeAnswer(key));
  const timeOf = (key: string) => answers[key]?.at ?? 0;
  const compare = (one: string, other: string) =>
    rankOf(one) - rankOf(other) || timeOf(one) - timeOf(other);
  const chosenQuestions = sections
    // Leave out the section that the reader has returned to, since its own questions are on the
    // same page.
    .filter(({ slug }) => read[slug] && slug !== visits.returnedTo)
    .flatMap(({ questions }) => questions.map(({ key }) => key).toSorted(compare).slice(0, 1))
    .toSorted(compare)
    .slice(0, QUESTIONS_PER_VISIT);
  return chosenQuestions.length === QUESTIONS_PER_VISIT ? chosenQuestions : [];
}
