import { useEffect, useRef } from "preact/hooks";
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
  const enqueue = (task: () => Promise<void>) => queue.current = queue.current.then(task);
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
  return {
    ...scene,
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
