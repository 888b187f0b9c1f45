import type { ComponentChildren } from "preact";

/** Opening time, due time and late rule of an exercise in one of the learner's cohorts. */
export interface CohortNote {
  readonly cohort: string;
  /** Describes when the exercise opens and is due, and what happens to late work. */
  readonly sentences: readonly string[];
  /** The learner's newest checkoff. */
  readonly checkoff?: {
    readonly title: string;
    readonly note: string;
    readonly asksToComeBack: boolean;
  };
}

/** A grade that an instructor has set by hand. */
export interface ManualGradeNote {
  readonly cohort: string;
  readonly state: string;
  readonly score: number;
  readonly reason: string;
}

/** Shows the rules of the learner's cohorts for an exercise, checkoffs and manual grades. */
export function CohortNotes({ notes, grades }: {
  notes: readonly CohortNote[];
  grades: readonly ManualGradeNote[];
}) {
  return (
    <>
      {notes.map(({ cohort, checkoff }) =>
        checkoff && (
          <Note key={cohort} label={`Checkoff in ${cohort}`} isUrgent={checkoff.asksToComeBack}>
            <p class="font-semibold">{checkoff.title}</p>
            {checkoff.note !== "" && <p class="mt-1 whitespace-pre-line">{checkoff.note}</p>}
          </Note>
        )
      )}
      {notes.filter(({ sentences }) => sentences.length > 0).map(({ cohort, sentences }) => (
        <Note key={cohort}>
          <p class="whitespace-pre-line">
            <bdi class="font-semibold">{cohort}</bdi>
            {`: ${sentences.join(" ")}`}
          </p>
        </Note>
      ))}
      {grades.map(({ cohort, state, score, reason }) => (
        <Note key={cohort}>
          <p class="font-semibold">
            <bdi>{cohort}</bdi>
            {`: set by hand to ${state}, ${score} of 100.`}
          </p>
          <p class="whitespace-pre-line">{reason}</p>
        </Note>
      ))}
    </>
  );
}

function Note({ label, isUrgent = false, children }: {
  label?: string;
  isUrgent?: boolean;
  children: ComponentChildren;
}) {
  return (
    <div
      role="note"
      class={`mt-4 break-words border-l-4 pl-4 text-[0.9375rem] ${
        isUrgent ? "border-warn bg-warn/10 py-3 pr-4" : "border-accent"
      }`}
    >
      {label !== undefined && <p class="text-sm">{label}</p>}
      {children}
    </div>
  );
}
