import { useLayoutEffect, useMemo } from "preact/hooks";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import { type Scene, useScene } from "../figures/kit/scene/use_scene.ts";
import type { Program } from "./program.ts";
import { ProgramPlayback } from "./program_playback.ts";

/** Plays a scene whose nodes call a learner's program. Another program starts the scene again. */
export function useProgramScene(
  program: Program,
  createSetup: (program: Program) => SceneSetup,
): Scene {
  const { playback, setup } = useMemo(() => {
    const playback = new ProgramPlayback(program);
    return { playback, setup: { ...createSetup(program), knownUntilMs: playback.knownUntilMs } };
  }, [program]);
  const scene = useScene(setup);
  playback.simulation = scene.simulation;
  useLayoutEffect(() => {
    scene.pause(false);
    return program.subscribe(() => playback.replay());
  }, [program]);
  return scene;
}
