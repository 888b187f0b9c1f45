import type { ComponentChildren, InputHTMLAttributes, SelectHTMLAttributes } from "preact";
import { FormError } from "./Alert.tsx";

const INPUT_CLASS =
  "mt-1.5 block min-h-[2.5rem] w-full rounded-md border border-muted bg-panel px-3 text-[0.9375rem] [&[aria-invalid]]:border-2 [&[aria-invalid]]:border-bad";

/** A text input with its label above and its error message below. */
export function TextField(
  { label, name, hint, error, ...rest }: InputHTMLAttributes<HTMLInputElement> & {
    label: string;
    name: string;
    /** Short hint below the label. */
    hint?: string;
    error?: string;
  },
) {
  const [hintId, errorId] = [hint && `${name}-hint`, error && `${name}-error`];
  const describedBy = [errorId, hintId].filter(Boolean).join(" ") || undefined;
  return (
    <div class="min-w-0">
      <label class="block text-sm font-semibold">
        {label}
        <input
          {...rest}
          name={name}
          aria-invalid={error === undefined ? undefined : "true"}
          aria-describedby={describedBy}
          class={`${INPUT_CLASS} font-normal`}
        />
      </label>
      {error !== undefined && (
        <FormError id={errorId} class="mt-1.5 text-[0.9375rem]">{error}</FormError>
      )}
      {hint !== undefined && <p id={hintId} class="mt-1.5 text-sm text-muted">{hint}</p>}
    </div>
  );
}

/** A select box with its label above. */
export function SelectField({ label, name, children, ...rest }:
  & SelectHTMLAttributes<HTMLSelectElement>
  & { label: string; name: string; children: ComponentChildren }) {
  return (
    <label class="block min-w-0 text-sm font-semibold">
      {label}
      <select {...rest} name={name} class={`${INPUT_CLASS} font-normal`}>{children}</select>
    </label>
  );
}
