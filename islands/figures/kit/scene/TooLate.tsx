import { useEffect, useState } from "preact/hooks";
import type { Simulation } from "@/lib/scene/simulation.ts";
import { findMissedMoment, type MissedMoment, PATIENCE_MS } from "./find_missed_moment.ts";
import type { Scene } from "./use_scene.ts";

/** Time that the search may take of each frame. */
const SEARCH_MS_PER_FRAME = 8;

/** Says when the reader's last actions came too late, and offers to go back to where they work. */
export function TooLate({ scene: { simulation, load, pause } }: { scene: Scene }) {
  const missed = useMissedMoment(simulation);
  const [revisited, setRevisited] = useState<Pick<Simulation, "world" | "nowMs">>();
  const isBack = revisited?.world === simulation.world && revisited.nowMs === simulation.nowMs;
  const goBack = (moment: MissedMoment) => {
    pause(true);
    load(moment.kept, moment.atMs);
    setRevisited({ world: simulation.world, nowMs: simulation.nowMs });
  };
  return (
    <div class="scene-too-late">
      <p aria-live="polite">
        {missed !== undefined && `Too late: ${missed.reason}.`}
        {isBack && "You're back at the right moment. Try the same again, then let time run."}
      </p>
      {missed !== undefined && (
        <button type="button" onClick={() => goBack(missed)}>
          Go back
        </button>
      )}
    </div>
  );
}

function useMissedMoment(simulation: Simulation): MissedMoment | undefined {
  const [missed, setMissed] = useState<MissedMoment>();
  const lastAction = simulation.actions.at(-1);
  const hasWaited = lastAction !== undefined && simulation.nowMs >= lastAction.atMs + PATIENCE_MS;
  useEffect(() => {
    setMissed(undefined);
    if (!hasWaited) return;
    const search = findMissedMoment(simulation);
    let frameRequest = 0;
    const continueSearch = () => {
      const deadlineMs = performance.now() + SEARCH_MS_PER_FRAME;
      let result = search.next();
      while (!result.done && performance.now() < deadlineMs) result = search.next();
      if (result.done) setMissed(result.value);
      else frameRequest = requestAnimationFrame(continueSearch);
    };
    continueSearch();
    return () => cancelAnimationFrame(frameRequest);
  }, [lastAction, hasWaited, simulation.goalIndex]);
  return hasWaited ? missed : undefined;
}
