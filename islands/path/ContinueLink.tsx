import type { NextStop } from "@/lib/next_stop.ts";

/** The button that leads to the next stop. Without one, it leads to the table of contents. */
export function ContinueLink({ next, prefix = "Continue", onClick }: {
  next: NextStop | undefined;
  prefix?: string;
  onClick?: () => void;
}) {
  return (
    <a
      href={next?.href ?? "/chapter"}
      onClick={onClick}
      // The target can be further down on the same page, which does not make it the current page.
      aria-current={false}
      class="not-printed inline-flex max-w-full items-center justify-between gap-5 rounded-lg bg-accent px-5 py-3 text-left font-sans text-accent-ink hover:bg-accent/90"
    >
      <span class="min-w-0">
        <span class="block text-[1.0625rem] font-semibold leading-snug">
          {next === undefined ? "Back to the course" : `${prefix}: ${next.title}`}
        </span>{" "}
        {next !== undefined && (
          <span class="mt-0.5 flex flex-wrap gap-x-4 text-sm font-normal leading-snug">
            <span>{`${next.label}, ${next.minutes} min`}</span>{" "}
            {next.turn !== undefined && <span class="font-semibold">{next.turn}</span>}
          </span>
        )}
      </span>
      <span aria-hidden="true" class="text-xl">→</span>
    </a>
  );
}
