import { AttemptList, type AttemptSummary } from "@/components/AttemptList.tsx";
import { Html } from "@/components/Html.tsx";
import { CodePane } from "./workspace/CodePane.tsx";
import { MaximizeButton } from "./workspace/MaximizeButton.tsx";
import { Hints, type HintsProps } from "./workspace/Hints.tsx";
import { SavedTestList } from "./workspace/SavedTestList.tsx";
import { PaneEdge } from "./workspace/PaneEdge.tsx";
import { PaneGroup } from "./workspace/PaneGroup.tsx";
import { PaneTabs } from "./workspace/PaneTabs.tsx";
import { type ExerciseLink, Results } from "./workspace/Results.tsx";
import { findTabGroup, SIDE_TABS, WORKSPACE_TABS } from "./workspace/use_panes.ts";
import { isRunKey } from "./workspace/use_shortcuts.ts";
import { useWorkspace } from "./workspace/use_workspace.ts";
import { WorkspaceHead } from "./workspace/WorkspaceHead.tsx";

export interface WorkspaceProps {
  readonly slug: string;
  readonly title: string;
  /** The instructions, as HTML. */
  readonly taskHtml: string;
  readonly hints: HintsProps;
  /** Hints for learners whose program fails a check, by name of the check. */
  readonly checkHints: Readonly<Record<string, string>>;
  readonly starter: string;
  /** Text of the exercise's `api.ts`. */
  readonly apiSource: string;
  /** Initial program: that of the latest submission, or the starter. */
  readonly source: string;
  readonly attempts: readonly AttemptSummary[];
  /** False for learners without a class, who see only checks. */
  readonly showsPoints: boolean;
  /** The exercises before and after this one. */
  readonly previous: ExerciseLink | undefined;
  readonly next: ExerciseLink | undefined;
}

/**
 * The exercise page, with task, program and result side by side. On small screens, they are tabs.
 * Without JavaScript, they are stacked, and the program is in a plain form.
 */
export default function Workspace(props: WorkspaceProps) {
  const { slug, title, taskHtml, hints, checkHints, previous, next } = props;
  const workspace = useWorkspace(props);
  const { panes } = workspace;
  const taskTabs = {
    task: <Html html={taskHtml} class="px-5 py-5" />,
    hints: (
      <div class="px-5 py-4">
        <Hints {...hints} />
      </div>
    ),
  };
  const resultTabs = {
    result: <Results slug={slug} workspace={workspace} checkHints={checkHints} next={next} />,
    attempts: (
      <div class="px-5 py-5">
        <AttemptList attempts={workspace.attempts} showsPoints={props.showsPoints} />
        <SavedTestList slug={slug} />
      </div>
    ),
  };
  return (
    <div
      ref={panes.root}
      class="workspace"
      data-full={panes.maximized}
      onKeyDown={(event) => isRunKey(event) && workspace.run()}
    >
      <WorkspaceHead title={title} workspace={workspace} previous={previous} next={next} />
      <PaneTabs panes={panes} layout="one" tabs={WORKSPACE_TABS} />
      <CodePane {...props} workspace={workspace} />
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
