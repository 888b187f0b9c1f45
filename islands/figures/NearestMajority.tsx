import type { World } from "@/engine/world/world.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";
import {
  computeMajoritySize,
  findLeaderNode,
  spawn,
  VOTERS_MIN,
} from "./nearest_majority/group.ts";
import { createLinkDelays, projectToMap, REGIONS } from "./nearest_majority/regions.ts";
import { Region, WorldMap } from "./nearest_majority/WorldMap.tsx";

export const about: FigureDescription = {
  title: "The nearest majority",
  inWords:
    "On a map of the world, a leader in Virginia sends each write to its voters. At first these are Tokyo and Sydney, and a write takes 145 milliseconds, the round trip to Tokyo. The reader adds and removes voters. With Ireland instead of Sydney, a write takes 67 milliseconds. Adding only Ireland does not help, since a majority of four voters is three. Then the reader makes a region fail. If it was a near one, the leader has to wait for a region that is farther away.",
};

const FAST_WRITE_MS = 100;

const SCENE_SETUP: SceneSetup = {
  nodes: REGIONS.map(({ name }) => name),
  spawn,
  seed: 1,
  faults: createLinkDelays(),
  pace: 80,
  places: REGIONS.map(({ latitude, longitude }) => projectToMap(latitude, longitude)),
  goals: [
    {
      text: "Get writes below 100 ms. You can add or remove voters.",
      isReached: ({ world }) =>
        (findLeaderNode(world).committed?.commitMs ?? FAST_WRITE_MS) < FAST_WRITE_MS,
    },
    {
      text: "Fast! Now let a region fail, so that writes become slow again.",
      isReached: ({ world }) => findLeaderNode(world).committed!.commitMs! >= FAST_WRITE_MS,
    },
    { text: "Slow again: the nearest majority is farther away now." },
  ],
  describe: ({ world }) => describeScene(world),
};

function describeScene(world: World): string {
  const { voters, committed, isRemovalRefused } = findLeaderNode(world);
  const runningVoters = voters.filter((voter) => world.isRunning(world.indexOf(voter)));
  if (runningVoters.length * 2 <= voters.length) {
    return `Only ${runningVoters.length} of ${voters.length} voters are left, so nothing can be committed.`;
  }
  if (isRemovalRefused) {
    return `Keep ${VOTERS_MIN} voters, so that one of them may fail. Add another one first.`;
  }
  if (committed === undefined) return "The leader in Virginia sends a write to the voters.";
  const crashedVoter = voters.find((voter) => !world.isRunning(world.indexOf(voter)));
  if (crashedVoter !== undefined && committed.commitMs! < FAST_WRITE_MS) {
    return committed.storedBy.includes(crashedVoter)
      ? `${crashedVoter} is down, so Virginia has to wait for another region.`
      : `${crashedVoter} is down, but the nearest majority does not need it. Writes stay fast.`;
  }
  const majoritySize = computeMajoritySize(committed);
  const awaitedRegions = committed.storedBy.slice(1, majoritySize).join(" and ");
  return `Virginia waited for ${awaitedRegions}. Then ${majoritySize} of ${committed.voters.length} voters had the write.`;
}

/** Figure: a write takes as long as the nearest majority of the voters needs. */
export default function NearestMajority() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-nearest-majority" about={about} scene={scene} height={196}>
      <WorldMap scene={scene} />
      {REGIONS.map(({ name }, node) => (
        <Region key={name} scene={scene} node={node} canFail={scene.simulation.goalIndex > 0} />
      ))}
      <Stopwatch scene={scene} />
    </SceneFrame>
  );
}

/** Time since the current write began, or until it was committed. */
function Stopwatch({ scene: { simulation: { world, nowMs } } }: { scene: Scene }) {
  const { write: { startMs, commitMs } } = findLeaderNode(world);
  return (
    <g transform="translate(180 150)" aria-hidden="true">
      <text class={`text-[22px] ${commitMs === undefined ? "scene-aside" : ""}`}>
        {commitMs ?? Math.floor(nowMs - startMs)} ms
      </text>
      <text y={16} class="text-[11px] scene-aside">
        {commitMs === undefined ? "waiting" : "committed"}
      </text>
    </g>
  );
}
