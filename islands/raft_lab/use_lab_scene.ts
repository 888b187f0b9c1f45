import { useEffect, useMemo, useState } from "preact/hooks";
import type { World } from "@/engine/world/world.ts";
import { isAnyPropertyBroken } from "@/lib/raft_lab/bug_goals.ts";
import { createLabSetup, isTaskLab, type LabState } from "@/lib/raft_lab/lab.ts";
import { readRaftState } from "@/lib/raft_lab/raft_state.ts";
import type { SceneAction, Simulation, TimedAction } from "@/lib/scene/simulation.ts";
import { type Scene, useScene } from "../figures/kit/scene/use_scene.ts";
import { describeInPython } from "./raft_notation.ts";
import type { Recording } from "./recording.ts";
import { useRecordedScene } from "./use_recorded_scene.ts";

/** Time that is played before the first action of a run. */
const TIME_BEFORE_RUN_MS = 40;
/** Time for which the lab explains why an action had no effect. */
const NOTICE_DURATION_MS = 200;

/** Explains why an action had no effect. */
interface Notice {
  readonly text: string;
  /**
   * World of the simulation in which the action had no effect. The notice disappears when the
   * reader restarts or goes back, since that creates another world.
   */
  readonly world: World;
  readonly untilMs: number;
}

/**
 * Plays the cluster of a lab, from the moment in its link, and pauses when a property breaks. An
 * action without effect is explained, and not recorded. A task starts paused, so that the learner
 * can read it and prepare the first election.
 */
export function useLabScene(lab: LabState, recording: Recording | undefined, speed: number) {
  const setup = useMemo(() => {
    const setup = { ...createLabSetup(lab), ...recording?.setup };
    return recording?.options.language === "python" ? describeInPython(setup) : setup;
  }, [lab, recording]);
  const recordedScene = useRecordedScene(useScene(setup, speed), recording);
  const { simulation } = recordedScene;
  const { world, nowMs } = simulation;
  const [notice, setNotice] = useState<Notice>();
  const scene: Scene = {
    ...recordedScene,
    act(action) {
      const text = explainNoEffect(simulation, action);
      setNotice(
        text === undefined ? undefined : { text, world, untilMs: nowMs + NOTICE_DURATION_MS },
      );
      if (text === undefined) recordedScene.act(action);
    },
    restart() {
      recordedScene.restart();
      recordedScene.pause(isTaskLab(lab));
    },
  };
  useEffect(() => {
    const { moment } = lab;
    scene.pause(moment !== undefined || isTaskLab(lab));
    if (moment !== undefined) scene.load(moment.actions, moment.atMs);
  }, [setup]);
  const isBroken = isAnyPropertyBroken(simulation);
  useEffect(() => {
    if (isBroken) scene.pause(true);
  }, [isBroken]);
  const isWaiting = isTaskLab(lab) && nowMs === simulation.startMs;
  const startNotice = isWaiting ? describeStart(scene) : undefined;
  return {
    setup,
    scene,
    isBroken,
    /** Says how to start a task or, for a moment, why the reader's last action had no effect. */
    notice: notice?.world === world && nowMs < notice.untilMs ? notice.text : startNotice,
    /** Plays a run, and brings the figure into view. */
    play(run: readonly TimedAction[]) {
      scene.load(run, Math.max(0, (run[0]?.atMs ?? 0) - TIME_BEFORE_RUN_MS));
      scene.pause(false);
      scene.frame.current?.scrollIntoView({ block: "start" });
    },
  };
}

function describeStart({ prefersReducedMotion, simulation }: Scene): string {
  const button = prefersReducedMotion ? "Next step" : "Play";
  if (simulation.pastActions.length > 0) {
    return `Time stands still. Press ${button} to see what happens.`;
  }
  return `This Raft has a mistake. Cut links or click servers to expose it, and press ${button}.`;
}

/**
 * Explains why an action would have no effect, such as a timeout of a paused server. Returns
 * undefined if the action would work.
 *
 * The simulation does accept such an action, since links and stored runs may contain it.
 */
export function explainNoEffect(
  { world }: Pick<Simulation, "world">,
  action: SceneAction,
): string | undefined {
  if (action.kind !== "fire" && action.kind !== "command") return undefined;
  const { isPaused, timers } = world.states[action.node];
  const id = world.nodes[action.node];
  if (isPaused) {
    return action.kind === "fire"
      ? `${id} is frozen, so its timer cannot run out.`
      : `${id} is frozen, so you cannot write to it.`;
  }
  if (action.kind === "command") return undefined;
  // Without an election timer, only the timer for the next heartbeat is left.
  const isLeader = readRaftState(world, id)?.role === "leader";
  if (isLeader && !timers.has("election")) return `${id} leads, and has no election timer.`;
  return timers.size === 0 ? `${id} has no timer that could run out.` : undefined;
}
