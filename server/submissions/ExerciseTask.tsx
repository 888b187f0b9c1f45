import { type CohortNote, CohortNotes, type ManualGradeNote } from "@/components/CohortNotes.tsx";
import {
  createNotificationUrl,
  type LinkedNotification,
} from "@/components/create_notification_url.ts";
import { SectionLinks } from "@/components/SectionLinks.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import type { SolutionAccess } from "./solutions/solution_access.ts";
import { DEFAULT_LANGUAGE, type LanguageName } from "@/languages/languages.ts";
import { formatLearnCommand } from "@/lib/learn_command.ts";
import type { Stage } from "@/lib/stages/stage.ts";
import type { ExerciseEntry } from "@/server/exercises/exercises.ts";
import { TaskText } from "@/server/exercises/TaskText.tsx";
import {
  OtherLanguageNote,
  type TaskVersion,
  TaskVersions,
} from "@/server/exercises/TaskVersions.tsx";

/** The task of an exercise, and what the learner's cohorts say about it. */
export interface LearnerTask {
  readonly exercise: ExerciseEntry;
  readonly versions: readonly TaskVersion[];
  readonly cohortNotes: {
    readonly notes: readonly CohortNote[];
    readonly grades: readonly ManualGradeNote[];
  };
  readonly regradeFailures: readonly RegradeFailure[];
}

export interface ExerciseTaskProps extends LearnerTask {
  readonly stages: readonly Stage[];
  /** Origin of the site, as this visitor's browser sees it. */
  readonly origin: string;
  /** Sections of the chapter that explain the exercise. */
  readonly explainedIn?: readonly { readonly slug: string; readonly title: string }[];
  readonly news?: readonly ExerciseNotification[];
  readonly didPass?: boolean;
  readonly solution?: SolutionAccess;
}

/** The task of an exercise, with the rules of the learner's cohorts. */
export function ExerciseTask(props: ExerciseTaskProps) {
  const { exercise, origin, versions, cohortNotes, regradeFailures } = props;
  const { explainedIn = [], news = [], didPass = false } = props;
  const { slug, minutes, summary } = exercise;
  return (
    <>
      {/* The task has its own introduction, and a second one would push stage 1 off the screen. */}
      {props.stages.length === 0 && (
        <p class="task-summary mt-5 font-serif text-xl leading-snug">{summary}</p>
      )}
      <p class="task-summary mt-2 text-sm text-muted">
        Build, about {minutes} minutes
        {explainedIn.length > 0 && ". Explained in "}
        <SectionLinks sections={explainedIn} />
      </p>
      <OtherLanguageNote versions={versions} />
      <ExerciseNotifications currentPath={`/exercises/${slug}`} notifications={news} />
      <CohortNotes {...cohortNotes} />
      <RegradeFailures failures={regradeFailures} />
      <div class="mt-5">
        <TaskVersions versions={versions}>
          {({ Readme }) => Readme && <TaskText Readme={Readme} stages={props.stages} />}
        </TaskVersions>
      </div>
      <SolutionNote slug={slug} didPass={didPass} access={props.solution} />
      <OwnEditorHelp slug={slug} origin={origin} versions={versions} />
    </>
  );
}

/** Links to the solution once the learner has passed, or says when the solution opens. */
function SolutionNote({ slug, didPass, access }: {
  slug: string;
  didPass: boolean;
  access: SolutionAccess | undefined;
}) {
  if (access === undefined || !(access.isOpen || didPass)) return null;
  return (
    <p class="mt-6 font-medium">
      {access.isOpen
        ? (
          <a
            href={`/exercises/${slug}/solution`}
            class="text-accent underline decoration-1 underline-offset-4 hover:decoration-2"
          >
            {didPass ? "You passed. See our solution" : "See our solution"}
          </a>
        )
        : `You passed, but our solution is closed. ${access.reason}`}
      {access.isOpen && access.cost !== undefined && (
        <span class="mt-1 block text-sm font-normal text-muted">
          Once you open it, only your earlier work counts, even if you get more time.
        </span>
      )}
    </p>
  );
}

/** Instructions for working in your own editor. */
function OwnEditorHelp(
  { slug, origin, versions }: { slug: string; origin: string; versions: readonly TaskVersion[] },
) {
  const command = formatLearnCommand(origin);
  return (
    <details class="mt-6 border-t border-line">
      <summary class="py-3 font-medium hover:text-accent">In your own editor</summary>
      <div class="pb-4 text-[0.9375rem] leading-relaxed">
        <p>
          With Node 26 or later, this writes the exercise to a folder and runs the public checks
          whenever you save:
        </p>
        <TaskVersions versions={versions}>
          {({ language }) => (
            <pre
              class="code my-3 whitespace-pre-wrap"
              tabindex={0}
              aria-label="Start"
            ><code>{`${command} ${slug}${formatLanguageFlag(language)}`}</code></pre>
          )}
        </TaskVersions>
        <p>This submits your program:</p>
        <pre
          class="code my-3 whitespace-pre-wrap"
          tabindex={0}
          aria-label="Submit"
        ><code>{`${command} submit ${slug}`}</code></pre>
      </div>
    </details>
  );
}

function formatLanguageFlag(language: LanguageName): string {
  return language === DEFAULT_LANGUAGE.name ? "" : ` --language ${language}`;
}

/** A notification about an exercise. */
interface ExerciseNotification extends LinkedNotification {
  readonly text: string;
}

/** Lists the learner's unread notifications about an exercise. */
function ExerciseNotifications({ currentPath, notifications }: {
  /** Path of the current page. Notifications that lead to it are shown without a link. */
  currentPath: string;
  notifications: readonly ExerciseNotification[];
}) {
  if (notifications.length === 0) return null;
  return (
    <ul class="mt-4 space-y-1 rounded-lg bg-accent/10 px-4 py-3 text-[0.9375rem]">
      {notifications.map((item) => (
        <li key={item.id} class="break-words">
          <span class="mr-2 font-semibold text-accent">New</span>
          {item.path === currentPath ? item.text : (
            <a
              href={createNotificationUrl(item)}
              class="underline decoration-1 underline-offset-4 hover:decoration-2"
            >
              {item.text}
            </a>
          )}
        </li>
      ))}
    </ul>
  );
}

interface RegradeFailure {
  readonly submissionId: string;
  readonly replacedAt: string;
  readonly reason: string;
}

/** Lists submissions that passed before a regrade but not after it, with the reasons. */
function RegradeFailures({ failures }: { failures: readonly RegradeFailure[] }) {
  if (failures.length === 0) return null;
  return (
    <div
      role="note"
      class="mt-5 max-w-[70ch] space-y-2 rounded-xl border border-warn/50 bg-warn/10 px-5 py-4 text-[0.9375rem] leading-relaxed"
    >
      {failures.map(({ submissionId, replacedAt, reason }) => (
        <p key={submissionId} class="whitespace-pre-line break-words">
          <Timestamp iso={replacedAt} />: one of your submissions that had passed was graded again
          and failed. “{reason}”{" "}
          <a
            href={`/submissions/${submissionId}`}
            class="whitespace-nowrap underline decoration-1 underline-offset-4 hover:decoration-2"
          >
            See both verdicts
          </a>
        </p>
      ))}
    </div>
  );
}
