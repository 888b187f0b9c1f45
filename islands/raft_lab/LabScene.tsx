import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { World } from "@/engine/world/world.ts";
import { Links } from "../figures/kit/scene/Links.tsx";
import { Messages } from "../figures/kit/scene/Messages.tsx";
import { styleRaftMessage } from "../figures/kit/scene/raft_cluster.ts";
import { SceneFrame } from "../figures/kit/scene/SceneFrame.tsx";
import type { Simulation, TimedAction } from "../figures/kit/scene/simulation.ts";
import type { Scene } from "../figures/kit/scene/use_scene.ts";
import { Pill } from "../figures/kit/scene/Pill.tsx";
import { adaptPreset, canChangeClocks, LAB_HEIGHT } from "./lab.ts";
import { LabServer } from "./LabServer.tsx";
import { LAB_PROPERTIES } from "./properties.ts";
import { ServerLogs } from "./ServerLogs.tsx";
import type { Tool } from "./presets.ts";
import { CopyMoment, LossChoice, SpeedChoice, ToolChoice } from "./LabControls.tsx";
import type { DisplayedLab } from "./use_lab.ts";
import { useLabScene } from "./use_lab_scene.ts";

const LAB_TITLE = "A Raft cluster in your hands";

/** The cluster, its logs and properties, and everything that changes them. */
export function LabScene(
  { lab, recordedProgram, renderProgress, renderHelp, children }: Pick<DisplayedLab, "lab"> & {
    /** Recording of a program that runs in a worker or on the server. The lab repeats it. */
    recordedProgram?: Pick<NonNullable<DisplayedLab["recordedProgram"]>, "recording">;
    /** Renders the number of steps or, once a property is broken, the result. */
    renderProgress?: (simulation: Simulation, isBroken: boolean) => ComponentChildren;
    /** Renders help for the reader, which can play a run in the figure. */
    renderHelp?: (play: (run: readonly TimedAction[]) => void) => ComponentChildren;
    /** Further controls below the figure. */
    children?: ComponentChildren;
  },
) {
  const recording = recordedProgram?.recording;
  const preset = adaptPreset(lab);
  const [speed, setSpeed] = useState(1);
  const { setup, scene, isBroken, notice, play } = useLabScene(lab, recording, speed);
  const [tool, setTool] = useState<Tool>(preset.tool ?? "crash");
  useEffect(() => setTool(preset.tool ?? "crash"), [setup]);
  return (
    <>
      {recording !== undefined && <p role="alert" class="lab-note">{recording.failure}</p>}
      <SceneFrame
        id="figure-raft-lab"
        about={{ title: LAB_TITLE, inWords: preset.inWords }}
        scene={scene}
        height={LAB_HEIGHT}
        progress={renderProgress?.(scene.simulation, isBroken)}
        sidebar={
          <>
            <ToolChoice
              isLive={scene.isHydrated}
              hasClocks={canChangeClocks(lab)}
              tool={tool}
              setTool={setTool}
            />
            <ServerLogs key={setup} scene={scene} ignoresWrites={lab.ignoresWrites} />
            <p>
              An entry is green once its server knows that it is committed, and dashed until then.
            </p>
          </>
        }
        timeControl={!scene.prefersReducedMotion && (
          <SpeedChoice isLive={scene.isHydrated} speed={speed} setSpeed={setSpeed} />
        )}
        belowSidebar={<PropertyList world={scene.simulation.world} />}
        notice={notice}
      >
        <Links scene={scene} canCut />
        {setup.nodes.map((id, node) => (
          <LabServer
            key={id}
            scene={scene}
            node={node}
            tool={tool}
          />
        ))}
        <Messages scene={scene} look={styleRaftMessage} hasLinkButtons />
        <MendAll scene={scene} />
      </SceneFrame>
      <fieldset class="lab-tools" disabled={!scene.isHydrated}>
        {children}
        <CopyMoment lab={lab} simulation={scene.simulation} />
        <LossChoice scene={scene} />
        {renderHelp?.(play)}
      </fieldset>
    </>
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

/** Raft's properties, which are checked after every event. */
function PropertyList({ world }: { world: World }) {
  return (
    <ul aria-label="Properties" class="lab-properties">
      {LAB_PROPERTIES.map(({ title, promise, consequence }, index) => {
        const isBroken = world.violations[index] !== undefined;
        return (
          <li key={title} class={isBroken ? "lab-broken" : ""}>
            <span aria-hidden="true">{isBroken ? "✗" : "✓"}</span>
            <p>
              <strong>{title}</strong> {isBroken ? `is broken. ${consequence}` : promise}
            </p>
          </li>
        );
      })}
    </ul>
  );
}
