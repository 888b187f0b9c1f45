import { useState } from "preact/hooks";
import { AttemptList, type AttemptSummary } from "@/components/AttemptList.tsx";
import { Html } from "@/components/Html.tsx";
import { getLanguage } from "@/languages/languages.ts";
import type { ExerciseWork } from "@/lib/workspace/exercise_work.ts";
import Continue from "./Continue.tsx";
import { useModule } from "./lazy/use_module.ts";
import { CodePane } from "./workspace/CodePane.tsx";
import { LanguageSwitch } from "./workspace/LanguageSwitch.tsx";
import { MaximizeButton } from "./workspace/MaximizeButton.tsx";
import { Hints } from "./workspace/Hints.tsx";
import { IdPrefix } from "./workspace/id_prefix.ts";
import { PaneEdge } from "./workspace/PaneEdge.tsx";
import { PaneGroup } from "./workspace/PaneGroup.tsx";
import { PaneTabs } from "./workspace/PaneTabs.tsx";
import { Results } from "./workspace/Results.tsx";
import { StageBar } from "./workspace/StageBar.tsx";
import { SubmitReminder } from "./workspace/SubmitReminder.tsx";
import { useFrame } from "./workspace/use_frame.ts";
import {
  findTabGroup,
  type Panes,
  SIDE_TABS,
  usePanes,
  WORKSPACE_TABS,
} from "./workspace/use_panes.ts";
import { useWorkspace, type Workspace as WorkspaceState } from "./workspace/use_workspace.ts";
import { type SectionLink, WorkspaceHead } from "./workspace/WorkspaceHead.tsx";

export interface WorkspaceProps {
  readonly exercise: ExerciseWork;
  /** The instructions, as HTML. */
  readonly taskHtml: string;
  /** The way from the exercise's own page to its section, if it has one. */
  readonly section?: SectionLink;
  /** True in the text of a section. */
  readonly isEmbedded?: boolean;
}

/**
 * An exercise's task, program and result, side by side. On small screens, they are tabs.
 * Without JavaScript, they are stacked, and the program is in a plain form.
 */
export default function Workspace(props: WorkspaceProps) {
  return (
    <IdPrefix.Provider value={props.isEmbedded ? `exercise-${props.exercise.slug}-` : ""}>
      <FramedPanes {...props} />
    </IdPrefix.Provider>
  );
}

function FramedPanes({ exercise, taskHtml, section, isEmbedded = false }: WorkspaceProps) {
  const frame = useFrame(isEmbedded);
  const hasPassed = exercise.attempts.some(({ standing }) => standing === "passed");
  const panes = usePanes(isEmbedded && hasPassed ? "result" : "task");
  const hasWindow = !isEmbedded || frame.isOpen;
  const [hadFocus, setHadFocus] = useState(false);
  // An exercise with stages is too long for the box in the text.
  const begin = () => exercise.stages.length > 0 && frame.open();
  const workspace = useWorkspace(exercise, {
    open(tab) {
      begin();
      panes.open(tab);
    },
    escape: () => panes.maximized ? panes.toggleMaximized(panes.maximized) : frame.close(),
    isInUse: hasWindow || hadFocus,
    keyScope: hasWindow ? undefined : frame.element,
  });
  const taskTabs = {
    task: <Task workspace={workspace} html={taskHtml} />,
    hints: (
      <div class="px-5 py-4">
        <Hints workspace={workspace} />
      </div>
    ),
  };
  const resultTabs = {
    result: <Results workspace={workspace} />,
    attempts: <Attempts workspace={workspace} panes={panes} />,
  };
  return (
    <div
      ref={frame.element}
      id={frame.id}
      tabindex={-1}
      onFocusIn={() => setHadFocus(true)}
      class="workspace-frame"
    >
      <div
        ref={panes.root}
        class="workspace"
        data-full={panes.maximized}
        data-task-pinned={panes.isTaskPinned || undefined}
      >
        <WorkspaceHead workspace={workspace} frame={frame} section={section}>
          <SideTabs panes={panes} />
        </WorkspaceHead>
        <PaneTabs panes={panes} layout="one" tabs={WORKSPACE_TABS} />
        <Code workspace={workspace} panes={panes} onClick={begin} />
        <PaneEdge panes={panes} layout="two" edge="code" />
        <PaneGroup panes={panes} group="task" contents={taskTabs} />
        <PaneEdge panes={panes} layout="three" edge="task" />
        <PaneEdge panes={panes} layout="three" edge="result" />
        <PaneGroup panes={panes} group="result" contents={resultTabs} />
        <SubmitReminder workspace={workspace} />
      </div>
    </div>
  );
}

function SideTabs({ panes }: { panes: Panes }) {
  return (
    <PaneTabs panes={panes} layout="two" tabs={SIDE_TABS}>
      {panes.canPinTask && (
        <label class="ml-auto flex items-center gap-1.5 truncate text-sm text-muted">
          <input type="checkbox" checked={panes.isTaskPinned} onChange={panes.toggleTaskPin} />
          {panes.isOpen("task") ? "Show task" : "Show hints"}
        </label>
      )}
      <MaximizeButton panes={panes} group={findTabGroup(panes.findLastOpened(SIDE_TABS))} />
    </PaneTabs>
  );
}

function Code({ workspace, panes, onClick }: {
  workspace: WorkspaceState;
  panes: Panes;
  onClick: () => void;
}) {
  return (
    <section
      id={panes.idOf("code")}
      aria-label="Code"
      data-group="code"
      data-in={panes.layoutsOf("code")}
      // A narrow window shows only the tab that was opened last. So open the code when the learner
      // starts to use it.
      onFocusIn={() => panes.findLastOpened(WORKSPACE_TABS) !== "code" && panes.open("code")}
      onClick={onClick}
      class="flex min-h-0 min-w-0 flex-col bg-sunken"
    >
      <CodePane workspace={workspace}>
        <MaximizeButton panes={panes} group="code" />
      </CodePane>
      <div class="border-t border-line bg-panel px-3 py-1 empty:hidden sm:hidden">
        <LanguageSwitch languages={workspace.exercise.languages} />
      </div>
    </section>
  );
}

function Task({ workspace, html }: { workspace: WorkspaceState; html: string }) {
  const { slug, nextStop } = workspace.exercise;
  const module = useModule(
    workspace.program.hasEditor,
    () => import("./workspace/after_editor.ts"),
  );
  return (
    <>
      <StageBar workspace={workspace} />
      {module && <module.TaskExtras workspace={workspace} />}
      <div ref={workspace.task} class="px-5 pb-5">
        <Html html={html} />
        <div class="border-t border-line pt-5">
          <Continue after={`exercise/${slug}`} rendered={nextStop} isSkip={!workspace.hasPassed} />
        </div>
      </div>
    </>
  );
}

/** The learner's submissions and saved tests. */
function Attempts({ workspace, panes }: { workspace: WorkspaceState; panes: Panes }) {
  const { attempts, language, exercise: { slug, showsPoints } } = workspace;
  const module = useModule(panes.isOpen("attempts"), () => import("./workspace/SavedTestList.tsx"));
  const openInResult = (attempt: AttemptSummary, click: MouseEvent) => {
    // Only the submission's page has its comments.
    if (attempt.comments > 0 || getLanguage(attempt.language).name !== language) return;
    click.preventDefault();
    workspace.showAttempt(attempt.id);
    panes.open("result");
    requestAnimationFrame(() => document.getElementById(panes.idOf("result"))!.focus());
  };
  return (
    <div class="px-5 py-5">
      <AttemptList attempts={attempts} showsPoints={showsPoints} onOpen={openInResult} />
      {module && <module.SavedTestList slug={slug} language={language} />}
    </div>
  );
}
