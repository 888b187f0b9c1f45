import type { ComponentChildren } from "preact";
import type { FigureDescription } from "@/lib/section.ts";

const LINK_CLASS = "underline decoration-line underline-offset-4 hover:decoration-accent";

/** The figure's text alternative, which opens on demand, and the link to the figure. */
export function TextAlternative({ id, about, children }: {
  /** HTML id of the figure. */
  id: string;
  about: FigureDescription;
  children?: ComponentChildren;
}) {
  return (
    <figcaption class="px-4 pb-3 text-sm text-muted">
      <a href={`#${id}`} class={`figure-link touch float-right ${LINK_CLASS}`}>
        Link to this figure<span class="sr-only">: {about.title}</span>
      </a>
      <details>
        <summary class={`inline ${LINK_CLASS}`}>This figure in words</summary>
        <p class="mt-2 leading-relaxed">{about.inWords}</p>
        {children}
      </details>
    </figcaption>
  );
}
