import { type RefObject } from "preact";
import { useEffect, useLayoutEffect, useMemo, useReducer, useRef, useState } from "preact/hooks";
import type { Place } from "@/lib/scene/places.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import { type SceneAction, Simulation, type TimedAction } from "@/lib/scene/simulation.ts";
import type { Step } from "../../../clicker.ts";
import { useHydration } from "../use_is_hydrated.ts";

/** A simulation with the state of its figure on the page. */
export interface Scene {
  readonly simulation: Simulation;
  readonly places: readonly Place[];
  /**
   * Places of the buttons on links, by `nameLink()`. It is new for each rendering: `Links` fills it,
   * and `Messages`, which comes later in the picture, keeps clear of them.
   */
  readonly linkButtons: Map<string, Place>;
  /** The element that must be in view for the scene to play. */
  readonly frame: RefObject<HTMLElement | null>;
  /** False until the script runs in the browser. Until then, controls must be disabled. */
  readonly isHydrated: boolean;
  readonly isPaused: boolean;
  /** True if the reader prefers reduced motion: the scene then advances in steps. */
  readonly prefersReducedMotion: boolean;
  readonly pause: (isPaused: boolean) => void;
  readonly act: (action: SceneAction) => void;
  readonly seek: (timeMs: number) => void;
  readonly step: () => void;
  /** Advances to the next message, and pauses there. */
  readonly stepToMessage: () => void;
  /** Pauses, and takes one step: from message to message if the scene is about timing. */
  readonly stepBy: Step;
  readonly restart: () => void;
  /** Replaces the reader's actions, and goes to a time. */
  readonly load: (actions: readonly TimedAction[], timeMs: number) => void;
}

const DEFAULT_PACE = 45;
/** Maximum time that passes between two frames, so that the scene does not jump after a delay. */
const FRAME_MS_MAX = 50;
/**
 * Maximum length of a step for readers who prefer reduced motion: one heartbeat interval of Raft.
 */
const STEP_MS = 50;
/** Maximum wait for the next message: the longest election timeout on a slow clock. */
const MESSAGE_WAIT_MS_MAX = 600;

/**
 * Plays a simulation while it is in view, and renders the figure for every frame. It does not
 * advance before the script runs in the browser. Another setup starts another simulation.
 *
 * @param speed Factor for the setup's pace.
 */
export function useScene(setup: SceneSetup, speed = 1): Scene {
  const simulation = useMemo(() => new Simulation(setup), [setup]);
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const [isPaused, pause] = useState(false);
  const frame = useRef<HTMLElement>(null);
  const isHydrated = useHydration();
  const prefersReducedMotion = usePrefersReducedMotion();
  const isInView = useIsInView(frame);
  const isRunning = isInView && !isPaused && !prefersReducedMotion;
  const pace = useRef(0);
  pace.current = (setup.pace ?? DEFAULT_PACE) * speed;
  // The cleanup of `useEffect` would come a frame after the figure has left the page.
  useLayoutEffect(() => {
    if (!isRunning) return;
    let lastMs = performance.now();
    let frameRequest = requestAnimationFrame(function draw(timeMs) {
      const elapsedMs = Math.min(FRAME_MS_MAX, Math.max(0, timeMs - lastMs));
      lastMs = timeMs;
      const virtualMsPerSecond = pace.current * speedWhileAiming(frame.current!, simulation);
      simulation.advanceTo(simulation.nowMs + elapsedMs * virtualMsPerSecond / 1_000);
      redraw(undefined);
      frameRequest = requestAnimationFrame(draw);
    });
    return () => cancelAnimationFrame(frameRequest);
  }, [isRunning, simulation]);
  const changeAndRedraw = (body: () => void) => {
    body();
    redraw(undefined);
  };
  return {
    simulation,
    places: setup.places,
    linkButtons: new Map(),
    frame,
    isHydrated,
    isPaused,
    prefersReducedMotion,
    pause,
    act: (action) => changeAndRedraw(() => simulation.act(action)),
    seek: (timeMs) => changeAndRedraw(() => simulation.seek(timeMs)),
    step: () => changeAndRedraw(() => simulation.step(STEP_MS)),
    stepToMessage() {
      pause(true);
      changeAndRedraw(() => simulation.stepToMessage(MESSAGE_WAIT_MS_MAX));
    },
    stepBy(by) {
      const step = () =>
        setup.isAboutTiming
          ? simulation.stepToMessage(MESSAGE_WAIT_MS_MAX)
          : simulation.step(STEP_MS);
      pause(true);
      changeAndRedraw(() => by === 1 ? step() : simulation.stepBack(step));
    },
    restart: () => changeAndRedraw(() => simulation.restart()),
    load: (actions, timeMs) => changeAndRedraw(() => simulation.load(actions, timeMs)),
  };
}

/**
 * Returns a factor for the speed of time, which helps the reader to hit a moving button: 0 while one
 * has the focus, and 0.2 while the pointer is on one. A finger cannot hover, so until the task is
 * done, time also slows down whenever there is a message to lose. Time also stops while the keyboard
 * is on its slider, since a screen reader speaks each new value.
 */
function speedWhileAiming(figure: HTMLElement, { isDone }: Simulation): number {
  if (figure.querySelector(".scene-catch:focus, .scene-time:focus-visible") !== null) return 0;
  if (figure.querySelector(".scene-catch:hover") !== null) return 0.2;
  return !isDone && figure.querySelector(".scene-message.scene-catch") !== null ? 0.3 : 1;
}

function usePrefersReducedMotion(): boolean {
  const [isReduced, setIsReduced] = useState(false);
  useEffect(() => {
    const motionQuery = matchMedia("(prefers-reduced-motion: reduce)");
    const update = () => setIsReduced(motionQuery.matches);
    update();
    motionQuery.addEventListener("change", update);
    return () => motionQuery.removeEventListener("change", update);
  }, []);
  return isReduced;
}

/**
 * True from when an element has passed the lowest quarter of the window, until it has almost left at
 * the top. A figure thus starts once it can be seen, and goes on above the editor that drives it.
 */
function useIsInView(element: RefObject<HTMLElement | null>): boolean {
  const [isInView, setIsInView] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (entries) => setIsInView(entries.at(-1)!.isIntersecting),
      { rootMargin: "-10% 0px -25%" },
    );
    observer.observe(element.current!);
    return () => observer.disconnect();
  }, []);
  return isInView;
}
