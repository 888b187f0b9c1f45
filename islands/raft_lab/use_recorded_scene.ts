import { useEffect, useReducer, useRef } from "preact/hooks";
import type { TimedAction } from "@/lib/scene/simulation.ts";
import type { Scene } from "../figures/kit/scene/use_scene.ts";
import type { Recording } from "./recording.ts";

/**
 * Returns a scene whose actions wait until the worker has recorded what follows them. Without a
 * recording, returns the scene itself.
 */
export function useRecordedScene(scene: Scene, recording: Recording | undefined): Scene {
  const { simulation } = scene;
  const queue = useRef(Promise.resolve());
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  // A paused scene would not show that a task has failed.
  const enqueue = (task: () => Promise<void>) =>
    queue.current = queue.current.then(task).then(redraw);
  const mustExtend = recording?.mustExtendAt(simulation.nowMs) === true;
  useEffect(() => {
    if (mustExtend) enqueue(() => recording!.record(simulation.actions, simulation.nowMs));
  }, [mustExtend, recording]);
  if (recording === undefined) return scene;
  /** Records a run with other actions. Shows it as soon as it is recorded. */
  const recordAndShow = (
    listActions: () => readonly TimedAction[],
    show: () => void,
    untilMs = 0,
  ) =>
    enqueue(async () => {
      recording.stopAt(simulation.nowMs);
      await recording.record(listActions(), Math.max(untilMs, simulation.nowMs));
      if (recording.failure === "") show();
    });
  /** After a failure, the reader tries again by letting time pass. */
  const withRetry =
    <Args extends unknown[]>(advance: (...args: Args) => void) => (...args: Args) => {
      recording.failure = "";
      advance(...args);
    };
  return {
    ...scene,
    pause: (isPaused) => isPaused ? scene.pause(true) : withRetry(scene.pause)(false),
    step: withRetry(scene.step),
    stepToMessage: withRetry(scene.stepToMessage),
    act(action) {
      const appendAction = () => {
        const { pastActions, nowMs } = simulation;
        return [...pastActions, { atMs: Math.floor(nowMs), action }];
      };
      recordAndShow(appendAction, () => scene.act(action));
    },
    restart: () => recordAndShow(() => [], scene.restart),
    load: (actions, timeMs) =>
      recordAndShow(() => actions, () => scene.load(actions, timeMs), timeMs),
  };
}
