/** Decides with which program a part begins, in the browser and in the learner's command. */
import { getLanguage, type LanguageName } from "@/languages/languages.ts";

export interface Part {
  readonly slug: string;
  readonly title: string;
}

/** A learner's latest pass in one language, or else their latest attempt. */
export interface EarlierProgram {
  readonly language: LanguageName;
  readonly source: string;
  readonly hasPassed: boolean;
  /** A later submission, or this one, if it is still being graded. */
  readonly waitingSource?: string;
}

/** The exercise that another one continues, and a learner's work on it. */
export interface EarlierPart extends Part {
  /** The newest comes first. */
  readonly programs: readonly EarlierProgram[];
  /** This part or one before it, if the learner has not passed it and can still earn points. */
  readonly gradedPart?: Part;
}

/** The program with which a learner begins. Only a pass is used without asking. */
export type Beginning =
  | { readonly kind: "pass" | "attempt" | "nothing"; readonly source: string }
  | { readonly kind: "starter"; readonly source?: undefined };

export const START_LABELS: Readonly<Record<Beginning["kind"], string>> = {
  pass: "Continue with your program",
  attempt: "Start from your latest attempt",
  nothing: "Start with an empty file",
  starter: "Start from ours",
};

export const WAITING_LABEL = "Continue with your latest submission";

export const SPOILER_WARNING =
  "You can start from ours instead, but it shows the answer to that part.";

/** A later starter solves all parts before it, so it is not offered while one of them is graded. */
export function chooseBeginning(part: EarlierPart | undefined, language: LanguageName): Beginning {
  const program = part?.programs.find((each) => each.language === language);
  if (program?.hasPassed) return { kind: "pass", source: program.source };
  if (part?.gradedPart === undefined) return { kind: "starter" };
  return program === undefined
    ? { kind: "nothing", source: "" }
    : { kind: "attempt", source: program.source };
}

export function explainWaiting({ title }: Part): string {
  return `This part continues your program from “${title}”. Your latest submission of it is ` +
    "still being graded, but you don't have to wait.";
}

/** Says why a learner has to choose how to begin. */
export function explainChoice(
  { title, programs, gradedPart }: EarlierPart,
  language: LanguageName,
): string {
  const pass = programs.find(({ hasPassed }) => hasPassed);
  const state = pass === undefined
    ? "which you haven't passed yet"
    : `which you passed in ${getLanguage(pass.language).title}, but not in ${
      getLanguage(language).title
    }`;
  const spoiler = gradedPart === undefined
    ? SPOILER_WARNING
    : `Ours would give away “${gradedPart.title}”, which still counts in your class.`;
  return `This part continues your program from “${title}”, ${state}. ${spoiler}`;
}
