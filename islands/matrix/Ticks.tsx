/** Ticking people in the matrix, and the buttons that act on them. */
import { useEffect, useState } from "preact/hooks";
import { FormError } from "@/components/Alert.tsx";
import { Button } from "@/components/Button.tsx";
import { type MatrixRow, type MatrixView, toFilterParams } from "@/lib/matrix_view.ts";

export interface Ticks {
  /** Whether everybody who matches the filter is ticked, on all pages. */
  readonly isAll: boolean;
  readonly ids: readonly string[];
  readonly set: (ticked: readonly string[] | "all") => void;
}

export function useTicks(rows: readonly MatrixRow[]): Ticks {
  const [ticked, set] = useState<readonly string[] | "all">([]);
  const pageIds = rows.map(({ id }) => id);
  // Boxes may be ticked before this script runs, by the visitor or by the browser's Back button.
  useEffect(() => {
    const isTicked = (name: string) => document.getElementsByName(name)[0]?.matches(":checked");
    set(isTicked("all") ? "all" : pageIds.filter((id) => isTicked(`learner-${id}`)));
  }, []);
  return { isAll: ticked === "all", ids: ticked === "all" ? pageIds : ticked, set };
}

/** A checkbox for some rows. Enter moves on to the buttons, which may be many rows away. */
export function TickBox({ ticks, rows, label, name }: {
  ticks: Ticks;
  rows: readonly MatrixRow[];
  label: string;
  name?: string;
}) {
  const ids = rows.map(({ id }) => id);
  const others = ticks.ids.filter((id) => !ids.includes(id));
  return (
    <label class="-my-1.5 -ml-3 lg:my-0 flex items-center px-3">
      <input
        type="checkbox"
        name={name}
        aria-label={label}
        checked={ids.every((id) => ticks.ids.includes(id))}
        onChange={({ currentTarget }) =>
          ticks.set(currentTarget.checked ? [...others, ...ids] : others)}
        onKeyDown={(event) => {
          if (event.key !== "Enter") return;
          event.preventDefault();
          event.currentTarget.form?.querySelector("button")?.focus({
            preventScroll: ticks.ids.length > 0,
          });
        }}
        class="h-4 w-4"
      />
    </label>
  );
}

/** Stays at the bottom of the screen while the list scrolls, once somebody is ticked. */
export function ActionBar({ view, ticks, isInstructor }: {
  view: MatrixView;
  ticks: Ticks;
  isInstructor: boolean;
}) {
  const [wasRefused, setRefused] = useState(false);
  const count = ticks.isAll ? view.total : ticks.ids.length;
  const refuseNobody = (event: Event) => {
    if (count === 0) event.preventDefault();
    setRefused(count === 0);
  };
  // A live update can move a ticked person off the page.
  const movedIds = ticks.ids.filter((id) => !view.rows.some((row) => row.id === id));
  const fields = [...toFilterParams(view.asked), ...movedIds.map((id) => [`learner-${id}`, "on"])];
  const actions = {
    write: "Write to them",
    extend: "Give more time",
    ...isInstructor && { excuse: "Excuse", section: "Set section" },
  };
  return (
    <div class="at-the-foot bottom-0 mt-2 flex flex-wrap items-center gap-x-6 border-t border-line bg-paper pb-2 text-[0.9375rem] md:pt-2 [form:has(:checked)>&]:sticky">
      {fields.map(([name, value]) => <input key={name} type="hidden" name={name} value={value} />)}
      <label class="flex min-h-[2.5rem] items-center gap-3 pl-3 font-medium">
        <input
          type="checkbox"
          name="all"
          checked={ticks.isAll}
          onChange={({ currentTarget }) => ticks.set(currentTarget.checked ? "all" : [])}
          class="h-4 w-4"
        />
        {`All ${view.total.toLocaleString("en")}${view.pages > 1 ? ", on all pages" : ""}`}
      </label>
      <span role="status" class="md:order-last">
        {count > 0 && `${count.toLocaleString("en")} ticked`}
        {movedIds.length > 0 && `, ${movedIds.length} no longer on this page`}
      </span>
      {count === 0 && wasRefused && (
        <FormError class="md:order-last">Tick somebody first.</FormError>
      )}
      <div class="flex w-full gap-2 md:w-auto">
        {Object.entries(actions).map(([action, label]) => (
          <Button
            key={action}
            kind="secondary"
            name="action"
            value={action}
            onClick={refuseNobody}
            class="flex-auto max-sm:px-2 max-sm:text-sm max-sm:leading-4"
          >
            {label}
          </Button>
        ))}
      </div>
    </div>
  );
}
