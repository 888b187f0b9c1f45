import { useEffect, useState } from "preact/hooks";
import { Alert } from "@/components/Alert.tsx";
import { Button } from "@/components/Button.tsx";
import { SelectField, TextField } from "@/components/Field.tsx";
import { formatCount } from "@/lib/format_count.ts";

const DAYS_MAX = 365;

/**
 * Fills in a section's due times for the ticked exercises of another form, which has the fields
 * `use-SLUG`, `due-SLUG` and `section-INDEX-SLUG`.
 */
export default function SectionTimes({ formId, sections }: {
  formId: string;
  sections: readonly string[];
}) {
  const [isReady, setIsReady] = useState(false);
  const [result, setResult] = useState("");
  useEffect(() => setIsReady(true), []);
  const fill = (event: SubmitEvent) => {
    event.preventDefault();
    const choice = new FormData(event.currentTarget as HTMLFormElement);
    const count = fillSectionTimes(document.getElementById(formId) as HTMLFormElement, choice);
    const section = sections[Number(choice.get("section"))];
    setResult(
      count === 0
        ? "Enter the class's due times first."
        : `Filled in ${formatCount(count, "exercise")} for ${section}. ` +
          "Go on with another section, or save all.",
    );
  };
  if (!isReady) return null;
  return (
    <details class="rounded-xl border border-line bg-panel px-5 py-3">
      <summary class="font-medium text-accent">Fill in a section's due times</summary>
      <form onSubmit={fill} class="mt-4 grid grid-cols-2 items-end gap-4 pb-2">
        <SelectField label="Section" name="section">
          {sections.map((name, index) => <option key={name} value={index}>{name}</option>)}
        </SelectField>
        <TextField
          label="Days later"
          name="days"
          type="number"
          required
          min={-DAYS_MAX}
          max={DAYS_MAX}
        />
        <TextField label="At (optional)" name="time" type="time" />
        <div>
          <Button kind="secondary">Fill in</Button>
        </div>
        <div class="col-span-2 break-words text-sm text-muted">
          {result
            ? <Alert key={result} class="font-medium text-warn">{result}</Alert>
            : "Days count from the class's due times: -1 is the day before. " +
              "To follow the class again, enter 0 and no time."}
        </div>
      </form>
    </details>
  );
}

/** Returns the number of exercises that have a due time to start from. */
function fillSectionTimes(form: HTMLFormElement, choice: FormData): number {
  const findField = (name: string) => form.elements.namedItem(name) as HTMLInputElement;
  const slugs = [...form.querySelectorAll<HTMLInputElement>('input[name^="use-"]:checked')]
    .map(({ name }) => name.replace("use-", ""))
    .filter((slug) => findField(`due-${slug}`).value !== "");
  for (const slug of slugs) {
    const classDue = findField(`due-${slug}`).value;
    const [date, time] = classDue.split("T");
    const day = new Date(date);
    day.setUTCDate(day.getUTCDate() + Number(choice.get("days")));
    const due = `${day.toISOString().split("T")[0]}T${choice.get("time") || time}`;
    const field = findField(`section-${choice.get("section")}-${slug}`);
    field.value = due === classDue ? "" : due;
    field.closest("details")!.open = true;
  }
  return slugs.length;
}
