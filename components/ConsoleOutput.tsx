import { formatDataBriefly } from "@/explanations/format_trace_data.ts";

/** Console output of the program in a step, with a line for each call of `console.log`. */
export function ConsoleOutput({ logs }: { logs: readonly (readonly unknown[])[] }) {
  if (logs.length === 0) return null;
  return (
    <ul
      aria-label="Console"
      class="mt-1 border-l-2 border-accent pl-3 font-mono text-[0.8125rem]"
    >
      {logs.map((values, index) => (
        <li key={index} class="whitespace-pre-wrap break-words">{formatLoggedValues(values)}</li>
      ))}
    </ul>
  );
}

/** Formats the values of one call of `console.log`. */
function formatLoggedValues(values: readonly unknown[]): string {
  return values.map((value) => typeof value === "string" ? value : formatDataBriefly(value))
    .join(" ");
}
