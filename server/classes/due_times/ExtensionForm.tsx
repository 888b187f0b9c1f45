import { SelectField, TextField } from "@/components/Field.tsx";
import type { Extension } from "./learner_due_time.ts";
import { formatInTimeZone, toInstant } from "./zoned_time.ts";
import type { CohortExerciseEntry } from "../load_cohort.ts";

export type ExplainedExtension = Extension & { readonly reason: string };

const FIELD_NAMES = ["slug", "days", "percent", "due", "reason"] as const;
type FieldName = (typeof FIELD_NAMES)[number];

/** Submitted values of the form for an extension, and error messages by field. */
export interface ExtensionDraft {
  readonly values: Readonly<Record<FieldName, string>>;
  readonly errors: Readonly<Partial<Record<FieldName, string>>>;
}

const EXTRA_DAYS_MAX = 365;
const EXTRA_PERCENT_MAX = 500;
const REASON_LENGTH_MAX = 500;

/** Reads the form. Returns the extension, unless the draft has errors. */
export function readExtensionForm(
  readField: (name: string) => string,
  timeZone: string,
): { draft: ExtensionDraft; extension?: ExplainedExtension } {
  const values = Object.fromEntries(
    FIELD_NAMES.map((name) => [name, readField(name)]),
  ) as ExtensionDraft["values"];
  const { slug, days, percent, due, reason } = values;
  const errors: Partial<Record<FieldName, string>> = {};
  if ([days, percent, due].filter((text) => text !== "").length !== 1) {
    errors.days = "Fill in one of these three fields.";
  }
  if (days !== "" && !isWholeNumber(days, EXTRA_DAYS_MAX)) {
    errors.days = `Enter a whole number from 1 to ${EXTRA_DAYS_MAX}.`;
  }
  if (percent !== "" && !isWholeNumber(percent, EXTRA_PERCENT_MAX)) {
    errors.percent = `Enter a whole number from 1 to ${EXTRA_PERCENT_MAX}.`;
  }
  if (due !== "" && slug === "") errors.due = "Choose the exercise that is due then.";
  errors.reason = findReasonError(reason);
  const due_at = due === "" ? null : readDueTime(due, timeZone, errors);
  const draft = { values, errors };
  if (Object.values(errors).some(Boolean)) return { draft };
  const amounts = { days: Number(days) || null, percent: Number(percent) || null, due_at };
  return { draft, extension: { slug, reason, ...amounts } };
}

export function findReasonError(reason: string): string | undefined {
  if (reason !== "" && reason.length <= REASON_LENGTH_MAX) return undefined;
  return `Give a reason of at most ${REASON_LENGTH_MAX} characters.`;
}

function isWholeNumber(text: string, max: number): boolean {
  return /^\d{1,3}$/.test(text) && Number(text) >= 1 && Number(text) <= max;
}

function readDueTime(due: string, timeZone: string, errors: { due?: string }): string | null {
  try {
    return toInstant(due, timeZone, "later");
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    errors.due = error.message;
    return null;
  }
}

/** Describes the amount of an extension: "2 more days". */
export function describeExtension({ days, percent, due_at }: Extension, timeZone: string): string {
  if (days !== null) return days === 1 ? "1 more day" : `${days} more days`;
  if (percent !== null) return `${percent}% more time`;
  return `Due ${formatInTimeZone(due_at!, timeZone)}`;
}

/** The exercise, amount and reason of an extension. */
export function ExtensionFields({ draft, exercises }: {
  draft: ExtensionDraft;
  exercises: readonly CohortExerciseEntry[];
}) {
  const { values, errors } = draft;
  const textProps = (name: FieldName) => ({ name, value: values[name], error: errors[name] });
  return (
    <div class="grid gap-5">
      <SelectField label="Exercise" name="slug">
        <option value="">All exercises</option>
        {exercises.map(({ slug, title }) => (
          <option key={slug} value={slug} selected={slug === values.slug}>{title}</option>
        ))}
      </SelectField>
      <fieldset>
        <legend class="text-sm font-semibold">How much time? Fill in one field.</legend>
        <div class="mt-3 grid items-start gap-4 sm:grid-cols-[8rem_8rem_1fr]">
          <TextField
            label="Extra days"
            type="number"
            min={1}
            max={EXTRA_DAYS_MAX}
            {...textProps("days")}
          />
          <TextField
            label="Extra percent"
            type="number"
            min={1}
            max={EXTRA_PERCENT_MAX}
            {...textProps("percent")}
          />
          <TextField label="New due time" type="datetime-local" {...textProps("due")} />
        </div>
        <p class="mt-2 max-w-[60ch] text-sm text-muted">
          Days and percentages are added to earlier extensions. The percentage is of the time
          between opening and due time, or of a week if an exercise has no opening time.
        </p>
      </fieldset>
      <ReasonField {...textProps("reason")} />
    </div>
  );
}

export function ReasonField(props: { value: string; error?: string }) {
  return (
    <TextField
      label="Reason, shown to the learner"
      name="reason"
      required
      maxLength={REASON_LENGTH_MAX}
      {...props}
    />
  );
}
