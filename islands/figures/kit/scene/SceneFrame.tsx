import type { ComponentChildren, VNode } from "preact";
import { useMemo } from "preact/hooks";
import type { Simulation } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { handleClickerKey } from "../../../clicker.ts";
import { TextAlternative } from "../TextAlternative.tsx";
import { TaskLine } from "../TaskLine.tsx";
import { useFocusRestoration } from "../use_focus_restoration.ts";
import { useHasEntered } from "../use_has_entered.ts";
import { describeFault, tellHistory } from "./tell_history.ts";
import { Timeline } from "./Timeline.tsx";
import { TooLate } from "./TooLate.tsx";
import type { Scene } from "./use_scene.ts";

export interface SceneFrameProps {
  /** HTML id of the figure: `figure-` followed by its name. */
  readonly id: string;
  readonly about: FigureDescription;
  readonly scene: Scene;
  /** Height of the picture in units of the SVG; its width is 360. */
  readonly height: number;
  readonly children: ComponentChildren;
  /** Shown below the task, or next to it if there is space. */
  readonly progress?: ComponentChildren;
  /** Shown next to the picture, or below it on narrow screens. */
  readonly sidebar?: ComponentChildren;
  /** Shown in the row of the timeline. */
  readonly timeControl?: ComponentChildren;
  /** Shown below `sidebar`, or below the timeline on narrow screens. */
  readonly belowSidebar?: ComponentChildren;
  /** Shown instead of the caption, such as the reason why an action had no effect. */
  readonly notice?: string;
}

/** Frame of an interactive figure: the task, the picture, a caption and the timeline. */
export function SceneFrame(props: SceneFrameProps) {
  const {
    id,
    about,
    scene,
    height,
    children,
    progress,
    sidebar,
    timeControl,
    belowSidebar,
    notice,
  } = props;
  const { simulation, isHydrated } = scene;
  const focusProps = useFocusRestoration(scene.frame);
  const { captions, events, pastActions, setup } = simulation;
  // A program in a worker or on the server cannot be replayed with other actions.
  const findsMisses = setup.isAboutTiming && setup.knownUntilMs === undefined;
  const textAlternative = useMemo(
    () => <SceneDescription id={id} about={about} simulation={simulation} />,
    [captions, events.at(-1), pastActions.length],
  );
  return (
    <figure
      {...focusProps}
      id={id}
      // Browsers focus the target of a link, so a figure that is opened by its link gets the keys.
      tabindex={-1}
      onKeyDown={(event) => handleKey(event, scene)}
      aria-label={about.title}
      data-live={isHydrated}
      class={`scene ${sidebar === undefined ? "" : "scene-wide"}`}
    >
      <div class="scene-head">
        <TaskLine
          text={simulation.goal.text}
          isDone={simulation.isDone}
          isOutdated={simulation.isConclusionOutdated}
          allTexts={setup.goals.map(({ text }) => text)}
        />
        {progress}
      </div>
      <svg viewBox={`0 0 360 ${height}`} role="group" aria-label="Picture">
        {children}
      </svg>
      {sidebar !== undefined && <div class="scene-beside">{sidebar}</div>}
      <div class={`scene-captions ${simulation.isConclusionOutdated ? "scene-leading" : ""}`}>
        <Caption scene={scene} notice={notice} />
        <LaterActions scene={scene} />
        {findsMisses && <TooLate scene={scene} />}
      </div>
      <Timeline scene={scene}>{timeControl}</Timeline>
      {belowSidebar !== undefined && <div class="scene-further">{belowSidebar}</div>}
      {textAlternative}
    </figure>
  );
}

/** Follows a clicker, until the reader presses Escape or scrolls away from the figure. */
function handleKey(event: KeyboardEvent, { frame, stepBy }: Scene): void {
  if (event.key === "Escape") (event.target as HTMLElement).blur();
  const { top, bottom } = frame.current!.getBoundingClientRect();
  const middle = (top + bottom) / 2;
  if (0 < middle && middle < innerHeight) handleClickerKey(event, stepBy);
}

/** Says what is happening. Screen readers announce it only if the reader has caused it. */
function Caption({ scene, notice }: { scene: Scene; notice: string | undefined }): VNode {
  const { simulation, prefersReducedMotion, isPaused } = scene;
  const isCaused = useHasEntered(scene.frame) &&
    (prefersReducedMotion || isPaused || notice !== undefined || hasJustActed(simulation));
  const lastAction = simulation.pastActions.at(-1)?.action;
  return (
    <>
      {/* The caption can stay the same, as for a second cut link. */}
      <span aria-live="polite" aria-atomic class="sr-only">
        {lastAction && describeFault(lastAction, simulation.world.nodes)}
      </span>
      <p aria-live={isCaused ? "polite" : "off"} aria-atomic class="scene-caption">
        {notice ?? simulation.caption}
      </p>
    </>
  );
}

/** Explains what happens to the reader's later actions, if the reader has gone back in time. */
function LaterActions({ scene: { simulation, prefersReducedMotion, isPaused } }: { scene: Scene }) {
  const count = simulation.laterActionCount;
  const [actions, pronoun] = count === 1
    ? ["later action", "it"]
    : [`${count} later actions`, "them"];
  return (
    <p aria-live={prefersReducedMotion || isPaused ? "polite" : "off"} class="scene-later">
      {count > 0 &&
        `The run continues from here, with the ${actions}. A new action discards ${pronoun}.`}
    </p>
  );
}

/**
 * Period after the reader's last action in which new captions are announced to screen readers, in
 * virtual time.
 */
const ANNOUNCEMENT_PERIOD_MS = 350;

/**
 * True shortly after an action of the reader. Only then are captions announced, since a scene never
 * stops changing.
 */
function hasJustActed({ actionTimes, nowMs }: Simulation): boolean {
  return actionTimes.some((atMs) => atMs <= nowMs && nowMs < atMs + ANNOUNCEMENT_PERIOD_MS);
}

function SceneDescription(
  { id, about, simulation }: { id: string; about: FigureDescription; simulation: Simulation },
) {
  return (
    <TextAlternative id={id} about={about}>
      <p class="mt-2 font-medium text-ink">What has just happened</p>
      <ol class="mt-1 list-decimal space-y-1 pl-5">
        {tellHistory(simulation).map((text, index) => <li key={index}>{text}</li>)}
      </ol>
    </TextAlternative>
  );
}
