import type { ComponentChildren } from "preact";
import type { ProgramWarning } from "@/engine/world/guest.ts";

/** The likely mistakes in a program, each with its line. */
export function ProgramWarnings({ warnings = [], renderLine, class: className = "" }: {
  warnings: readonly ProgramWarning[] | undefined;
  /** Default: the number as text. */
  renderLine?: (line: number) => ComponentChildren;
  class?: string;
}) {
  if (warnings.length === 0) return null;
  return (
    <ul
      aria-label="Warnings"
      class={`space-y-1 rounded-md border border-warn/50 bg-warn/10 px-3 py-2 text-sm ${className}`}
    >
      {warnings.map(({ line, text }) => (
        <li key={line} class="break-words">
          <strong class="font-semibold">Warning, {renderLine?.(line) ?? `line ${line}`}:</strong>
          {" "}
          {text.split("`").map((part, index) =>
            index % 2 === 0 ? part : <code key={index} class="text-[0.9em]">{part}</code>
          )}
        </li>
      ))}
    </ul>
  );
}
