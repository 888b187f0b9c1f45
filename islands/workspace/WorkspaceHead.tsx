import type { ComponentChildren } from "preact";
import { LanguageSwitch } from "./LanguageSwitch.tsx";
import { LazyImageDownload } from "./LazyImageDownload.tsx";
import { RunButtons } from "./RunButtons.tsx";
import type { Frame } from "./use_frame.ts";
import type { Workspace } from "./use_workspace.ts";

/** Link to an exercise's place in the chapter. */
export interface SectionLink {
  readonly href: string;
  /** Title of the section. */
  readonly title: string;
}

const BACK_CLASS =
  "touch flex min-h-[2rem] shrink-0 items-center gap-1.5 border-r border-line pl-2 pr-3 text-sm text-muted hover:text-ink sm:pl-0";
const BEGIN_CLASS =
  "mr-auto min-h-[2rem] rounded-md border border-accent px-3 text-sm font-semibold text-accent hover:bg-accent hover:text-accent-ink";

/** The head of the panes: the way back to the section, the title, the language, Run and Submit. */
export function WorkspaceHead({ workspace, frame, section, children }: {
  workspace: Workspace;
  frame: Frame;
  section: SectionLink | undefined;
  /** The tabs of the pane beside the code. */
  children: ComponentChildren;
}) {
  const isInText = frame.isEmbedded && !frame.isOpen;
  return (
    <header class="workspace-head">
      <div>
        {section !== undefined && (
          <a href={section.href} title={section.title} class={BACK_CLASS}>
            <BackLabel />
          </a>
        )}
        {frame.isEmbedded && (
          <button
            ref={frame.toggle}
            type="button"
            data-needs-script
            onClick={isInText ? frame.open : frame.close}
            class={isInText ? BEGIN_CLASS : BACK_CLASS}
          >
            {isInText ? describeOpening(workspace) : <BackLabel />}
          </button>
        )}
        {!isInText && (
          <h1 class="min-w-0 flex-1 truncate text-[0.9375rem] font-semibold">
            {workspace.exercise.title}
          </h1>
        )}
        {/* A narrow window has the switch below the code. */}
        <div class="hidden sm:flex">
          <LanguageSwitch languages={workspace.exercise.languages} />
        </div>
      </div>
      {children}
      <RunButtons workspace={workspace} />
      <LazyImageDownload language={workspace.language} class="w-full pb-1.5 pl-3" />
    </header>
  );
}

function BackLabel() {
  return (
    <>
      <span aria-hidden="true">←</span>
      <span class="sr-only xl:not-sr-only">Back to the section</span>
    </>
  );
}

function describeOpening(
  { exercise: { stages }, staging: { shown, progress } }: Workspace,
): string {
  const isStageAhead = stages.length > 0 && shown !== "whole" && shown > progress.bestCount;
  return isStageAhead ? `Work on stage ${shown}` : "Fill the window";
}
