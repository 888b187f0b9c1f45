import type { JSX } from "preact";
import { Button } from "@/components/Button.tsx";
import { TextField } from "@/components/Field.tsx";
import { SEARCH_LENGTH_MAX } from "./search_text.ts";

/** The field that `readSearchText` reads, for a form with other filters. */
export function PersonSearchField({ value }: { value: string }): JSX.Element {
  return (
    <div class="min-w-[12rem] flex-1 sm:w-64 sm:flex-none">
      <TextField
        label="Name, e-mail or student number"
        name="q"
        type="search"
        maxLength={SEARCH_LENGTH_MAX}
        value={value}
      />
    </div>
  );
}

/** A form that searches a list of people. */
export function PersonSearchForm({ value, kept = {} }: {
  value: string;
  /** Other parameters of the page's URL that stay. */
  kept?: Readonly<Record<string, string>>;
}): JSX.Element {
  return (
    <form role="search" aria-label="People" class="mt-6 flex flex-wrap items-end gap-3">
      <PersonSearchField value={value} />
      {Object.entries(kept).filter(([, text]) => text !== "").map(([name, text]) => (
        <input key={name} type="hidden" name={name} value={text} />
      ))}
      <Button kind="secondary">Find</Button>
    </form>
  );
}
