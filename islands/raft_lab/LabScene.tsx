import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { World } from "@/engine/world/world.ts";
import {
  adaptPreset,
  canChangeClocks,
  findOnlyTool,
  LAB_HEIGHT,
  type LabState,
} from "@/lib/raft_lab/lab.ts";
import type { Tool } from "@/lib/raft_lab/presets.ts";
import { LAB_PROPERTIES } from "@/lib/raft_lab/properties.ts";
import { styleRaftMessage } from "@/lib/raft_lab/raft_cluster.ts";
import type { Simulation, TimedAction } from "@/lib/scene/simulation.ts";
import { usePageClicker } from "../clicker.ts";
import { Links } from "../figures/kit/scene/Links.tsx";
import { Messages } from "../figures/kit/scene/Messages.tsx";
import { SceneFrame } from "../figures/kit/scene/SceneFrame.tsx";
import type { Scene } from "../figures/kit/scene/use_scene.ts";
import { Pill } from "../figures/kit/scene/Pill.tsx";
import type { Inspected } from "./inspect.ts";
import { InspectedRing, Inspector, MessageButtons } from "./Inspector.tsx";
import { LabServer } from "./LabServer.tsx";
import { ServerLogs } from "./ServerLogs.tsx";
import { CopyMoment, LossChoice, OnlyTool, SpeedChoice, ToolChoice } from "./LabControls.tsx";
import type { DisplayedLab } from "./use_lab.ts";
import { useLabScene } from "./use_lab_scene.ts";

const LAB_TITLE = "A Raft cluster in your hands";
const INVALID_LINK_MESSAGE =
  "This link is incomplete or invalid, so this is not the run that was " +
  "shared. Ask for a new link, and copy all of it.";

interface LabSceneProps extends Pick<DisplayedLab, "lab"> {
  /** Recording of a program that runs in a worker or on the server. The lab repeats it. */
  readonly recordedProgram?: Pick<NonNullable<DisplayedLab["recordedProgram"]>, "recording">;
  /** True to show votes instead of the logs and their properties, unless the run has writes. */
  readonly isAboutElections?: boolean;
  /** True to follow a clicker even if the lab does not have the focus. */
  readonly takesPageKeys?: boolean;
  /** Renders the number of steps or, once a property is broken, the result. */
  readonly renderProgress?: (scene: Scene, isBroken: boolean) => ComponentChildren;
  /** Renders help for the reader, which can play a run in the figure. */
  readonly renderHelp?: (
    scene: Scene,
    play: (run: readonly TimedAction[]) => void,
  ) => ComponentChildren;
  /** Further settings. */
  readonly children?: ComponentChildren;
}

/** The cluster, its logs and properties, and everything that changes them. */
export function LabScene(props: LabSceneProps) {
  const { lab, recordedProgram, isAboutElections, renderProgress, renderHelp, children } = props;
  const recording = recordedProgram?.recording;
  const preset = adaptPreset(lab);
  const [speed, setSpeed] = useState(1);
  const { setup, scene, isBroken, notice, play } = useLabScene(lab, recording, speed);
  const { simulation, isHydrated } = scene;
  usePageClicker(scene.stepBy, props.takesPageKeys);
  const onlyTool = findOnlyTool(lab);
  const hasAllControls = onlyTool === undefined;
  const firstTool = onlyTool ?? preset.tool ?? "crash";
  const [tool, setTool] = useState<Tool>(firstTool);
  useEffect(() => setTool(firstTool), [setup]);
  const [inspected, setInspected] = useInspected(simulation);
  const hasLogs = !isAboutElections || simulation.commandCount > 0;
  return (
    <>
      {lab.isLinkInvalid && <p role="alert" class="lab-note">{INVALID_LINK_MESSAGE}</p>}
      {recording !== undefined && <p role="alert" class="lab-note">{recording.failure}</p>}
      <SceneFrame
        id="figure-raft-lab"
        about={{ title: LAB_TITLE, inWords: preset.inWords }}
        scene={scene}
        height={LAB_HEIGHT}
        progress={renderProgress?.(scene, isBroken)}
        sidebar={!hasAllControls ? <OnlyTool tool={tool} /> : (
          <ToolChoice
            isLive={isHydrated}
            hasClocks={canChangeClocks(lab)}
            tool={tool}
            setTool={setTool}
          />
        )}
        timeControl={hasAllControls && !scene.prefersReducedMotion && (
          <SpeedChoice isLive={isHydrated} speed={speed} setSpeed={setSpeed} />
        )}
        belowSidebar={
          <>
            {inspected !== undefined && (
              <Inspector
                scene={scene}
                inspected={inspected}
                language={recording?.options.language}
                close={() => setInspected()}
              />
            )}
            <LogsAndProperties key={setup} lab={lab} scene={scene} hasLogs={hasLogs} />
            {renderHelp && <fieldset disabled={!isHydrated}>{renderHelp(scene, play)}</fieldset>}
            {hasAllControls && <Settings lab={lab} scene={scene}>{children}</Settings>}
          </>
        }
        notice={notice}
      >
        <Cluster scene={scene} tool={tool} showsVotes={!hasLogs} onInspect={setInspected} />
        {hasAllControls && <MendAll scene={scene} />}
        {inspected !== undefined && <InspectedRing scene={scene} inspected={inspected} />}
        {scene.isPaused && !isBroken && <text class="lab-paused" x={320} y={42}>Paused</text>}
      </SceneFrame>
    </>
  );
}

/** Keeps what the reader inspects. Forgets it in another simulation, which may have fewer servers. */
function useInspected(simulation: Simulation) {
  const [choice, setChoice] = useState<{ simulation: Simulation; inspected?: Inspected }>();
  return [
    choice?.simulation === simulation ? choice.inspected : undefined,
    (inspected?: Inspected) => setChoice({ simulation, inspected }),
  ] as const;
}

/** The controls that apply to the whole run. */
function Settings(
  { lab, scene, children }: Pick<LabSceneProps, "lab" | "children"> & { scene: Scene },
) {
  return (
    <fieldset class="lab-tools" disabled={!scene.isHydrated}>
      <LossChoice scene={scene} />
      <CopyMoment lab={lab} simulation={scene.simulation} />
      {children}
    </fieldset>
  );
}

/** The servers, links and messages. */
function Cluster({ scene, tool, showsVotes, onInspect }: {
  scene: Scene;
  tool: Tool;
  showsVotes: boolean;
  onInspect: (inspected: Inspected) => void;
}) {
  return (
    <g class={tool === "inspect" ? "lab-inspecting" : ""}>
      <Links scene={scene} canCut />
      {scene.simulation.world.nodes.map((id, node) => (
        <LabServer
          key={id}
          scene={scene}
          node={node}
          tool={tool}
          showsVote={showsVotes}
          onInspect={onInspect}
        />
      ))}
      <Messages scene={scene} look={styleRaftMessage} />
      {tool === "inspect" && <MessageButtons scene={scene} onInspect={onInspect} />}
    </g>
  );
}

/** Button that mends all links at once. Only shown while a link is cut. */
function MendAll({ scene: { simulation: { world }, act } }: { scene: Scene }) {
  const nodes = world.nodes.map((_, node) => node);
  const cutLinks = nodes.flatMap((from) =>
    nodes.slice(from + 1).filter((to) => world.isCut(from, to)).map((to) => ({ from, to }))
  );
  if (cutLinks.length === 0) return null;
  const mend = () => cutLinks.forEach((link) => act({ kind: "heal", ...link }));
  const text = "Mend all links";
  return <Pill at={{ x: 50, y: 18 }} text={text} label={text} width={92} onPress={mend} />;
}

function LogsAndProperties(
  { lab, scene, hasLogs }: { lab: LabState; scene: Scene; hasLogs: boolean },
) {
  return (
    <div class="lab-state">
      {hasLogs && <ServerLogs scene={scene} ignoresWrites={lab.ignoresWrites} />}
      <PropertyList world={scene.simulation.world} hasLogs={hasLogs} />
    </div>
  );
}

/** Raft's properties, which are checked after every event. Only the first is not about logs. */
function PropertyList({ world, hasLogs }: { world: World; hasLogs: boolean }) {
  return (
    <ul aria-label="Properties" class="lab-properties">
      {LAB_PROPERTIES.slice(0, hasLogs ? undefined : 1).map(
        ({ title, promise, consequence }, index) => {
          const isBroken = world.violations[index] !== undefined;
          return (
            <li key={title} class={isBroken ? "lab-broken" : ""}>
              <span aria-hidden="true">{isBroken ? "✗" : "✓"}</span>
              <p>
                <strong>{title}</strong> {isBroken ? `is broken. ${consequence}` : promise}
              </p>
            </li>
          );
        },
      )}
    </ul>
  );
}
