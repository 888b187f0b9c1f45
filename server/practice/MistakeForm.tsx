import { Button } from "@/components/Button.tsx";
import { Chevron } from "@/components/Chevron.tsx";
import type { LanguageName } from "@/languages/languages.ts";
import { CodeChoice } from "./CodeChoice.tsx";
import { getProgram, ProgramVersions } from "./ProgramVersions.tsx";
import type { MistakeGroup, MistakeProgram, MistakeTask } from "./mistake_task.ts";

/** A wrong answer of the learner. */
export interface WrongAnswer {
  /**
   * Number of the selected line; 0 if none was selected. The form's field cannot be `required`,
   * since browsers would point at a line that is folded.
   */
  readonly line: number;
  /** Language of the program in which the learner selected it. */
  readonly language: LanguageName;
  /** Name of the property that the learner expects to break. */
  readonly predictedProperty: string;
}

const LEGEND_CLASS = "mb-2 text-lg font-semibold tracking-tight";

/** Asks which line is wrong, and which property will break. */
export function MistakeForm({ group: { properties }, task, apiSource, wrong }: {
  group: MistakeGroup;
  task: MistakeTask;
  /** Source of the exercise's api.ts. Undefined for a puzzle, which belongs to no exercise. */
  apiSource: string | undefined;
  wrong: WrongAnswer | undefined;
}) {
  return (
    <form method="post" action="#answer">
      {apiSource !== undefined && <ApiDetails apiSource={apiSource} />}
      <fieldset class="min-w-0">
        <legend class={LEGEND_CLASS}>Which line is wrong?</legend>
        <ProgramVersions task={task}>
          {(program, language) => (
            <LineChoice
              program={program}
              language={language}
              chosenLine={wrong?.language === language ? wrong.line : undefined}
            />
          )}
        </ProgramVersions>
      </fieldset>
      <fieldset class="mt-8 min-w-0">
        <legend class={LEGEND_CLASS}>What will no longer be true?</legend>
        {properties.map(({ name, promise }) => (
          <label key={name} class="flex min-h-[2.5rem] items-center gap-3">
            <input
              type="radio"
              name="predicted"
              value={name}
              required
              checked={name === wrong?.predictedProperty}
              class="h-4 w-4 shrink-0 accent-accent"
            />
            {promise}
          </label>
        ))}
      </fieldset>
      <div id="answer" class="mt-6 scroll-mt-20">
        {wrong !== undefined && (
          <p role="alert" class="mb-4 font-medium text-bad">
            {wrong.line === 0 ? "Mark a line of the program first." : (
              <>
                Line {wrong.line} is not the mistake<Hint
                  program={getProgram(task, wrong.language)}
                  line={wrong.line}
                />
              </>
            )}
          </p>
        )}
        <div class="flex flex-wrap gap-3">
          <Button>Check my answer</Button>
          {wrong !== undefined && wrong.line > 0 && (
            <Button kind="secondary" name="reveal" value="yes" formNoValidate>
              Show the answer
            </Button>
          )}
        </div>
      </div>
    </form>
  );
}

function ApiDetails({ apiSource }: { apiSource: string }) {
  return (
    <details class="group mb-3">
      <summary class="inline-flex cursor-pointer items-center gap-1.5 py-1 font-medium hover:text-accent">
        Its methods and types: api.ts <Chevron />
      </summary>
      <pre
        class="code mt-2 max-h-96"
        tabindex={0}
        aria-label="api.ts"
      ><code>{apiSource}</code></pre>
    </details>
  );
}

function LineChoice({ program: { source, part }, language, chosenLine }: {
  program: MistakeProgram;
  language: LanguageName;
  chosenLine: number | undefined;
}) {
  const [first, last] = part;
  const isPartOfProgram = last - first + 1 < source.trimEnd().split("\n").length;
  return (
    <>
      <p class="mb-3 text-[0.9375rem] text-muted">
        If a line is missing, choose one next to the gap.
        {isPartOfProgram && ` The mistake is between lines ${first} and ${last}.`}
      </p>
      <CodeChoice source={source} language={language} part={part} chosenLine={chosenLine} />
    </>
  );
}

/** Continues the sentence "Line 44 is not the mistake" with a hint. */
function Hint({ program: { where, whereLines: [first, last] }, line }: {
  program: MistakeProgram;
  line: number;
}) {
  if (where === "") return <>. Hint: look outside of the methods.</>;
  if (line >= first && line <= last) return <>, but you are in the right method.</>;
  return (
    <>
      . Hint: look at <code>{where}</code>.
    </>
  );
}
