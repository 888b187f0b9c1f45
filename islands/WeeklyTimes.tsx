import { useEffect, useState } from "preact/hooks";
import { Alert } from "@/components/Alert.tsx";
import { Button } from "@/components/Button.tsx";
import { TextField } from "@/components/Field.tsx";
import { weeklyDueTimes } from "./weekly_due_times.ts";

/**
 * Fills in weekly due times for the ticked exercises of another form, which has the fields
 * `use-SLUG` and `due-SLUG`.
 */
export default function WeeklyTimes({ formId }: { formId: string }) {
  const [isReady, setIsReady] = useState(false);
  const [result, setResult] = useState("");
  useEffect(() => setIsReady(true), []);
  const fill = (event: SubmitEvent) => {
    event.preventDefault();
    const fields = new FormData(event.currentTarget as HTMLFormElement);
    const [first, perWeek] = [String(fields.get("first")), Number(fields.get("per-week"))];
    setResult(describeResult(fillDueTimes(formId, first, perWeek)));
  };
  if (!isReady) return null;
  return (
    <details class="rounded-xl border border-line bg-panel px-5 py-3">
      <summary class="font-medium text-accent">Weekly due times</summary>
      <form
        onSubmit={fill}
        class="mt-4 grid items-start gap-4 pb-2 sm:grid-cols-[1fr_9rem_auto]"
      >
        <TextField label="First exercise due" name="first" type="datetime-local" required />
        <TextField
          label="Exercises per week"
          name="per-week"
          type="number"
          required
          min={1}
          max={9}
          value="1"
        />
        <div class="sm:mt-[1.625rem]">
          <Button kind="secondary">Fill in</Button>
        </div>
        <div class="text-sm text-muted sm:col-span-3">
          {result
            ? <Alert key={result} class="font-medium text-warn">{result}</Alert>
            : "Fills in due times for the ticked exercises. Nothing changes until you save."}
        </div>
      </form>
    </details>
  );
}

/** Fills in the due times of the ticked exercises, and returns these times. */
function fillDueTimes(formId: string, firstDueTime: string, perWeek: number): string[] {
  const form = document.getElementById(formId) as HTMLFormElement;
  const ticked = form.querySelectorAll<HTMLInputElement>('input[name^="use-"]:checked');
  const times = weeklyDueTimes(firstDueTime, { count: ticked.length, perWeek });
  for (const [index, { name }] of ticked.entries()) {
    const dueField = form.elements.namedItem(name.replace("use-", "due-")) as HTMLInputElement;
    dueField.value = times[index];
  }
  return times;
}

function describeResult(times: readonly string[]): string {
  if (times.length === 0) return "Tick some exercises first.";
  const lastDate = new Date(times.at(-1)!).toLocaleDateString("en", { dateStyle: "long" });
  return `Filled in, with the last one due on ${lastDate}. Look through the times, then save all.`;
}
