import type { CheckResult } from "@/engine/types.ts";
import { describeLimits } from "@/explanations/results/describe_limits.ts";

/** Says why checks ran out, if others failed. Otherwise one of them is open, and says so itself. */
export function LimitNotes({ checks, class: className }: {
  checks: readonly CheckResult[];
  class: string;
}) {
  if (!checks.some(({ verdict }) => verdict === "failed")) return null;
  return (
    <>
      {describeLimits(checks).map((text) => (
        <p
          key={text}
          class={`break-words rounded-md bg-warn/10 px-3 py-2 text-sm ${className}`}
        >
          {text}
        </p>
      ))}
    </>
  );
}
