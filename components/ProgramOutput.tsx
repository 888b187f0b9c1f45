import type { Output } from "@/engine/types.ts";
import { listOutputRows } from "@/explanations/results/list_output_rows.ts";

/** A box with what a program has printed. */
export function ProgramOutput({ output, about, class: className = "" }: {
  output: Output | undefined;
  /** Says which run it belongs to. */
  about?: string;
  class?: string;
}) {
  if (output === undefined) return null;
  return (
    <details open class={`not-printed text-sm ${className}`}>
      <summary class="w-fit font-semibold">
        Output {about && <span class="ml-2 font-normal text-muted">{about}</span>}
      </summary>
      <div
        tabindex={0}
        role="group"
        aria-label="Output"
        class="mt-1 grid max-h-28 grid-cols-[auto_minmax(0,1fr)] overflow-y-auto rounded-md bg-sunken px-2 py-1 font-mono text-[0.8125rem]"
      >
        {listOutputRows(output).map(({ place, text }, index) => (
          <p key={index} class="contents">
            <span class="whitespace-pre text-muted">{place && `${place}  `}</span>
            <span class="whitespace-pre-wrap break-words">{text}</span>
          </p>
        ))}
      </div>
    </details>
  );
}
