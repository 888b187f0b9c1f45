import type { World } from "@/engine/world/world.ts";
import {
  createRaftClusterSetup,
  findLeaders,
  findLostWrite,
  findUncopiedWrite,
  isAnyLinkCut,
  isCutOff,
  listReachableServers,
  nameWrite,
  readLogEntries,
  styleRaftMessage,
  willWriteBeLost,
} from "@/lib/raft_lab/raft_cluster.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Log } from "./kit/scene/Log.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { RaftServer } from "./kit/scene/RaftServer.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "A write that is lost",
  inWords:
    "Three servers have the same committed entries, and n1 leads. The reader cuts both links of n1 and sends it a write. n1 stores the write in its own log, but cannot commit it: no other server confirms it. The other two elect a new leader, which takes another write for the same place in the log and commits it. When the links are mended, n1 follows the new leader, and its own write is replaced. No client had been told that this write was saved.",
};

/** Returns the old leader, which is cut off from the others. */
const findOldLeader = (world: World) => findLeaders(world).find((node) => isCutOff(world, node));
/** Returns the new leader, which the other servers follow. */
const findNewLeader = (world: World) =>
  findLeaders(world).findLast((node) => !isCutOff(world, node));
const readLastEntry = (world: World, node: number | undefined) =>
  node === undefined ? undefined : readLogEntries(world, world.nodes[node]).at(-1);

/** Times of the two writes before the figure begins. */
const FIRST_WRITE_TIMES_MS = [230, 235];

const SCENE_SETUP: SceneSetup = {
  ...createRaftClusterSetup(3),
  seed: 7,
  opening: FIRST_WRITE_TIMES_MS.map((atMs) => ({ atMs, action: { kind: "command", node: 0 } })),
  startMs: 340,
  commandBody: nameWrite,
  places: [{ x: 180, y: 62 }, { x: 285, y: 212 }, { x: 75, y: 212 }],
  goals: [
    {
      text: "Make the cluster forget a write. First cut the leader off.",
      isReached: ({ world }) => findOldLeader(world) !== undefined,
    },
    {
      text: "Write to the leader that is cut off.",
      isReached: ({ world }) => findUncopiedWrite(world, findOldLeader(world)) !== undefined,
      isUndone: ({ world }) => findOldLeader(world) === undefined,
      nodeToClick: findOldLeader,
    },
    {
      text: "Wait for a new leader, and write to that one too.",
      isReached: willWriteBeLost,
      isUndone: ({ world }) =>
        world.nodes.every((_, node) => findUncopiedWrite(world, node) === undefined),
      nodeToClick: findNewLeader,
    },
    {
      text: "Mend the links, and watch the old leader's log.",
      isReached: (simulation) => findLostWrite(simulation) !== undefined,
    },
    { text: "The write is lost. But no client was told that it was saved." },
  ],
  describe: describeScene,
};

function describeScene(simulation: Simulation): string {
  const { world } = simulation;
  const lostWrite = findLostWrite(simulation);
  if (lostWrite !== undefined) {
    return `${lostWrite} was in one log only. The new leader's entry took its place.`;
  }
  const [oldLeader, newLeader] = [findOldLeader(world), findNewLeader(world)];
  const nameOf = (node: number) => world.nodes[node];
  if (oldLeader === undefined) {
    return newLeader === undefined
      ? "Nobody leads at the moment."
      : describeOneLeader(simulation, newLeader);
  }
  const oldLeaderEntry = readLastEntry(world, oldLeader);
  if (oldLeaderEntry?.isCommitted !== false) {
    return `${nameOf(oldLeader)} is cut off, and still believes that it leads.`;
  }
  const [one, two] = world.nodes.filter((_, node) => node !== oldLeader);
  if (world.isCut(world.indexOf(one), world.indexOf(two))) {
    return `${one} and ${two} cannot reach each other, so neither has a majority. Mend their link.`;
  }
  const commitProblem = `${
    nameOf(oldLeader)
  } cannot commit ${oldLeaderEntry.text}: no other server confirms it.`;
  if (newLeader === undefined) return commitProblem;
  const newLeaderEntry = readLastEntry(world, newLeader)!;
  return newLeaderEntry.text > oldLeaderEntry.text && newLeaderEntry.isCommitted
    ? `${nameOf(newLeader)} has committed ${newLeaderEntry.text}. ${commitProblem}`
    : `${nameOf(newLeader)} leads the other two. ${commitProblem}`;
}

/** Describes a cluster with a single leader, which reaches other servers. */
function describeOneLeader(simulation: Simulation, leader: number): string {
  const { world, goalIndex } = simulation;
  const name = world.nodes[leader];
  const reachedServers = listReachableServers(world, leader);
  const serverWithUncopiedWrite = world.nodes.find((_, node) =>
    node !== leader && findUncopiedWrite(world, node)
  );
  if (serverWithUncopiedWrite !== undefined) {
    const uncopiedWrite = findUncopiedWrite(world, world.indexOf(serverWithUncopiedWrite));
    if (!willWriteBeLost(simulation)) {
      return `${uncopiedWrite} stays in ${serverWithUncopiedWrite}'s log until ${name} gets a write.`;
    }
    if (!reachedServers.includes(serverWithUncopiedWrite)) {
      return `${name} cannot correct ${serverWithUncopiedWrite}'s log: mend their link.`;
    }
  }
  if (goalIndex === 0 && isAnyLinkCut(world)) {
    return reachedServers.length === 1
      ? `${name} still reaches ${
        reachedServers[0]
      }, and two of three can commit a write. Cut that link too.`
      : `${name} leads, and still reaches both others. Cut the links of the leader.`;
  }
  const lastEntry = readLastEntry(world, leader);
  return goalIndex === 0 && simulation.commandCount > FIRST_WRITE_TIMES_MS.length &&
      lastEntry?.isCommitted
    ? `${lastEntry.text} is committed, so it cannot be lost. First cut ${name} off, then write.`
    : `${name} leads. A solid cell is committed: it is in most of the logs.`;
}

/** Figure: how an uncommitted entry is replaced by another one. */
export default function LostWrite() {
  const scene = useScene(SCENE_SETUP);
  const { simulation: { world }, places, act } = scene;
  return (
    <SceneFrame id="figure-lost-write" about={about} scene={scene} height={293}>
      <Links scene={scene} canCut />
      {world.nodes.map((id, node) => {
        const isLeader = findLeaders(world).includes(node);
        const { x, y } = places[node];
        return (
          <g key={id}>
            <RaftServer
              scene={scene}
              node={node}
              note={isLeader ? "Write" : undefined}
              action={isLeader
                ? { verb: "Write", onPress: () => act({ kind: "command", node }) }
                : null}
            />
            <Log
              scene={scene}
              name={id}
              entries={readLogEntries(world, id)}
              at={node === 0 ? { x: x + 105, y } : { x, y: y + 60 }}
              hasIndices
            />
          </g>
        );
      })}
      <Messages scene={scene} look={styleRaftMessage} />
    </SceneFrame>
  );
}
