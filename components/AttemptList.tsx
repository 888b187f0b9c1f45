import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { type Verdict, VerdictLabel } from "./VerdictLabel.tsx";
import { Timestamp } from "./Timestamp.tsx";

export interface AttemptSummary {
  readonly id: string;
  /** Default: TypeScript. */
  readonly language?: LanguageName;
  readonly createdAt: string;
  readonly standing: Verdict;
  readonly score: number | null;
  /** Number of comments by the course's staff. */
  readonly comments: number;
}

/** Earlier attempts at one exercise, newest first. */
export function AttemptList(
  { attempts, showsPoints, onOpen }: {
    attempts: readonly AttemptSummary[];
    showsPoints: boolean;
    /** Handles a plain click on an attempt's link. */
    onOpen?: (attempt: AttemptSummary, click: MouseEvent) => void;
  },
) {
  if (attempts.length === 0) {
    return (
      <p class="text-[0.9375rem] text-muted">
        None yet. Your submissions appear here with their verdicts.
      </p>
    );
  }
  const isMixed = new Set(attempts.map(({ language }) => getLanguage(language))).size > 1;
  return (
    <ol class="border-t border-line">
      {attempts.map(({ id, language, createdAt, standing, score, comments }, place) => (
        <li key={id} class="border-b border-line">
          <a
            href={`/submissions/${id}`}
            onClick={(click) =>
              !(click.ctrlKey || click.metaKey || click.shiftKey) &&
              onOpen?.(attempts[place], click)}
            class="grid grid-cols-[1fr_auto] gap-x-6 py-3 text-[0.9375rem] hover:bg-sunken sm:grid-cols-[10rem_1fr_auto]"
          >
            <VerdictLabel verdict={standing} />
            <span class="hidden text-muted sm:block">
              {score === null || !showsPoints ? "" : `${score} of 100 points`}
            </span>
            <span class="text-muted">
              {isMixed && `${getLanguage(language).title}, `}
              <Timestamp iso={createdAt} />
            </span>
            {comments > 0 && (
              <span class="col-span-full font-medium text-accent">
                {comments === 1 ? "1 comment" : `${comments} comments`}
              </span>
            )}
          </a>
        </li>
      ))}
    </ol>
  );
}
