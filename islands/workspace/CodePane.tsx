import { useState } from "preact/hooks";
import { ApiFile } from "./ApiFile.tsx";
import { MaximizeButton } from "./MaximizeButton.tsx";
import { getTabClass, PANE_HEAD_CLASS } from "./PaneTabs.tsx";
import { ProgramFile } from "./ProgramFile.tsx";
import { ProgramNotes } from "./ProgramNotes.tsx";
import { ProgramTools } from "./ProgramTools.tsx";
import { WORKSPACE_TABS } from "./use_panes.ts";
import type { Workspace } from "./use_workspace.ts";

const FILE_NAMES = ["program.ts", "api.ts"] as const;

export interface CodePaneProps {
  readonly workspace: Workspace;
  readonly slug: string;
  readonly starter: string;
  /** Text of the exercise's `api.ts`. */
  readonly apiSource: string;
  /** Initial program. */
  readonly source: string;
}

/** The exercise's two files, with tools above and notes below. */
export function CodePane({ workspace, slug, starter, apiSource, source }: CodePaneProps) {
  const { panes, program, draftSync, file, openFile, send } = workspace;
  const [comparedKey, setComparedKey] = useState<string>();
  return (
    <section
      id="code"
      aria-label="Code"
      data-group="code"
      data-in={panes.layoutsOf("code")}
      // A narrow window shows only the tab that was opened last. So open the code when the learner
      // starts to use it.
      onFocusIn={() => panes.findLastOpened(WORKSPACE_TABS) !== "code" && panes.open("code")}
      class="flex min-h-0 min-w-0 flex-col bg-sunken"
    >
      {/* The editor is not inside this form, since its dialogs are forms, too. */}
      <form
        id="program"
        method="post"
        action="/api/submissions"
        onSubmit={(event) => {
          event.preventDefault();
          send();
        }}
      >
        <input type="hidden" name="slug" value={slug} />
      </form>
      <div class={PANE_HEAD_CLASS}>
        <div role="group" aria-label="Files" class="flex h-full">
          {FILE_NAMES.map((name) => (
            <button
              key={name}
              type="button"
              aria-pressed={name === file.name}
              onClick={() => openFile({ name })}
              class={getTabClass(name === file.name)}
            >
              {name}
            </button>
          ))}
        </div>
        <div class="flex items-center">
          {file.name === "program.ts" && (
            <ProgramTools
              program={program}
              starter={starter}
              compare={() => setComparedKey("starter")}
            />
          )}
          <MaximizeButton panes={panes} group="code" />
        </div>
      </div>
      {file.name === "api.ts" && <ApiFile text={apiSource} definition={file.definition} />}
      <ProgramFile
        workspace={workspace}
        starter={starter}
        source={source}
        comparedKey={comparedKey}
        setComparedKey={setComparedKey}
        isHidden={file.name !== "program.ts"}
      />
      <ProgramNotes program={program} place={draftSync.place} />
    </section>
  );
}
