import type { ComponentChildren } from "preact";
import type { FigureDescription } from "@/lib/section.ts";
import { TextAlternative } from "./TextAlternative.tsx";
import { TaskLine } from "./TaskLine.tsx";
import { useFocusRestoration } from "./use_focus_restoration.ts";
import { IsHydratedContext, useHydration } from "./use_is_hydrated.ts";

export interface FigureFrameProps {
  /** HTML id of the figure: `figure-` followed by its name. */
  readonly id: string;
  readonly about: FigureDescription;
  /** The reader's task, or its result. */
  readonly task: string;
  /** True once the task is done. Absent if there is nothing to finish. */
  readonly isDone?: boolean;
  /** True if the page's link has a state for this figure that cannot be read. */
  readonly isLinkInvalid?: boolean;
  readonly children: ComponentChildren;
}

/** Frame of a figure that is not a scene, such as cards or a checklist. */
export function FigureFrame(
  { id, about, task, isDone, isLinkInvalid, children }: FigureFrameProps,
) {
  const isHydrated = useHydration();
  const focusProps = useFocusRestoration();
  return (
    <figure {...focusProps} id={id} aria-label={about.title} data-live={isHydrated} class="scene">
      <TaskLine text={task} isDone={isDone} />
      {isLinkInvalid && (
        <p role="alert" class="px-4 pb-2 text-warn">
          This link is incomplete or invalid, so the figure cannot show what was shared.
        </p>
      )}
      <IsHydratedContext.Provider value={isHydrated}>{children}</IsHydratedContext.Provider>
      <TextAlternative id={id} about={about} />
    </figure>
  );
}
