import { AttemptList } from "@/components/AttemptList.tsx";
import { Html } from "@/components/Html.tsx";
import Continue from "./Continue.tsx";
import { CodePane } from "./workspace/CodePane.tsx";
import { LanguageSwitch } from "./workspace/LanguageSwitch.tsx";
import { MaximizeButton } from "./workspace/MaximizeButton.tsx";
import { Hints } from "./workspace/Hints.tsx";
import { PaneEdge } from "./workspace/PaneEdge.tsx";
import { PaneGroup } from "./workspace/PaneGroup.tsx";
import { PaneTabs } from "./workspace/PaneTabs.tsx";
import { Results, RunAndSubmitHelp } from "./workspace/Results.tsx";
import { StageBar } from "./workspace/StageBar.tsx";
import { useModule } from "./workspace/use_module.ts";
import { findTabGroup, SIDE_TABS, usePanes, WORKSPACE_TABS } from "./workspace/use_panes.ts";
import { isRunKey } from "./workspace/use_shortcuts.ts";
import {
  type ExerciseWork,
  useWorkspace,
  type Workspace as WorkspaceState,
} from "./workspace/use_workspace.ts";
import { type SectionLink, WorkspaceHead } from "./workspace/WorkspaceHead.tsx";

export interface WorkspaceProps {
  readonly exercise: ExerciseWork;
  /** The instructions, as HTML. */
  readonly taskHtml: string;
  /** Undefined for an exercise that no section has. */
  readonly section: SectionLink | undefined;
}

/**
 * The exercise page, with task, program and result side by side. On small screens, they are tabs.
 * Without JavaScript, they are stacked, and the program is in a plain form.
 */
export default function Workspace({ exercise, taskHtml, section }: WorkspaceProps) {
  const panes = usePanes();
  const workspace = useWorkspace(exercise, { open: panes.open, isInUse: true });
  const { language, showNewestAttempt } = workspace;
  const taskTabs = {
    task: <Task workspace={workspace} html={taskHtml} />,
    hints: (
      <div class="px-5 py-4">
        <Hints {...exercise.hints} />
      </div>
    ),
  };
  const resultTabs = {
    result: (
      <Results workspace={workspace}>
        <RunAndSubmitHelp key={language} onVisible={showNewestAttempt} />
      </Results>
    ),
    attempts: <Attempts workspace={workspace} isOpen={panes.isOpen("attempts")} />,
  };
  return (
    <div
      ref={panes.root}
      class="workspace task-scope"
      data-full={panes.maximized}
      onKeyDown={(event) => isRunKey(event) && workspace.run()}
    >
      <WorkspaceHead workspace={workspace} section={section} />
      <PaneTabs panes={panes} layout="one" tabs={WORKSPACE_TABS} />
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
        <CodePane workspace={workspace}>
          <MaximizeButton panes={panes} group="code" />
        </CodePane>
        <div class="border-t border-line bg-panel px-3 py-1 empty:hidden sm:hidden">
          <LanguageSwitch languages={exercise.languages} />
        </div>
      </section>
      <PaneEdge panes={panes} layout="two" edge="code" />
      <PaneTabs panes={panes} layout="two" tabs={SIDE_TABS}>
        <MaximizeButton panes={panes} group={findTabGroup(panes.findLastOpened(SIDE_TABS))} />
      </PaneTabs>
      <PaneGroup panes={panes} group="task" contents={taskTabs} />
      <PaneEdge panes={panes} layout="three" edge="task" />
      <PaneEdge panes={panes} layout="three" edge="result" />
      <PaneGroup panes={panes} group="result" contents={resultTabs} />
    </div>
  );
}

function Task({ workspace, html }: { workspace: WorkspaceState; html: string }) {
  const { slug, nextStop } = workspace.exercise;
  return (
    <>
      <StageBar workspace={workspace} class="sticky top-0 z-10 border-b border-line" />
      <div class="px-5 py-5">
        <Html html={html} />
        <div class="border-t border-line pt-5">
          <Continue after={`exercise/${slug}`} rendered={nextStop} isSkip={!workspace.hasPassed} />
        </div>
      </div>
    </>
  );
}

/** The learner's submissions and saved tests. */
function Attempts({ workspace, isOpen }: { workspace: WorkspaceState; isOpen: boolean }) {
  const { attempts, language, exercise: { slug, showsPoints } } = workspace;
  const module = useModule(isOpen, () => import("./workspace/SavedTestList.tsx"));
  return (
    <div class="px-5 py-5">
      <AttemptList attempts={attempts} showsPoints={showsPoints} />
      {module && <module.SavedTestList slug={slug} language={language} />}
    </div>
  );
}
