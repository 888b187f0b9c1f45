import type { JSX } from "preact";
import { FormError } from "@/components/Alert.tsx";

export const REASON_LENGTH_MAX = 1_000;

export function ReasonField(
  { isOptional, error }: { isOptional?: boolean; error?: string },
): JSX.Element {
  return (
    <div>
      <label class="block text-sm font-semibold">
        Reason, shown to learners
        <span class="block font-normal text-muted">
          {isOptional ? "Required if points or passes may be lost." : "Required."}
        </span>
        <textarea
          name="reason"
          rows={3}
          required={!isOptional}
          maxLength={REASON_LENGTH_MAX}
          aria-invalid={error === undefined ? undefined : "true"}
          aria-describedby={error && "reason-error"}
          class="mt-1.5 block w-full rounded-md border border-muted bg-panel px-3 py-2 text-[0.9375rem] font-normal [&[aria-invalid]]:border-2 [&[aria-invalid]]:border-bad"
        />
      </label>
      {error && <FormError id="reason-error" class="mt-1.5 text-[0.9375rem]">{error}</FormError>}
    </div>
  );
}
