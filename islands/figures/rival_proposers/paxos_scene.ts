import type { NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import {
  ACCEPTORS,
  listChosenValues,
  MESSAGE_DELAY_MS,
  PROPOSERS,
  readAcceptor,
  readProposer,
  RETRY_DELAY_MS,
  spawnPaxosNode,
} from "./lamp_paxos.ts";

const CLUSTER: Omit<SceneSetup, "goals"> = {
  nodes: [...PROPOSERS, ...ACCEPTORS],
  spawn: spawnPaxosNode,
  seed: 1,
  faults: { delayMs: [MESSAGE_DELAY_MS, MESSAGE_DELAY_MS] },
  places: [
    { x: 34, y: 150 },
    { x: 326, y: 150 },
    { x: 180, y: 50 },
    { x: 180, y: 150 },
    { x: 180, y: 250 },
  ],
  describe: ({ world }) => describePaxos(world),
};

/** Berlin proposes alone, and Madrid only after it has finished. */
export const CALM_SCENE: SceneSetup = {
  ...CLUSTER,
  pace: 18,
  opening: [{ atMs: 0, action: { kind: "command", node: 0, body: "propose" } }],
  goals: [
    {
      text: "Watch Berlin's ballot go through both phases.",
      isReached: ({ world }) => readProposer(world, "Berlin").learnedValue !== undefined,
    },
    {
      text: "Ana is chosen. Now click Madrid. Can Ben still win?",
      isReached: ({ world }) => readProposer(world, "Madrid").learnedValue !== undefined,
      nodeToClick: findIdleLoser,
    },
    { text: "Madrid's ballot succeeded too, but with Ana. The choice stands." },
  ],
};

/** Both shops propose, and each one's prepare arrives just before the other's accept. */
export const DUEL_SCENE: SceneSetup = {
  ...CLUSTER,
  pace: 32,
  opening: PROPOSERS.map((_, node) => ({
    atMs: node * RETRY_DELAY_MS / 2,
    action: { kind: "command", node, body: "propose" },
  })),
  goals: [
    {
      text: "Watch the ballots climb. Then get a buyer chosen.",
      isReached: ({ world }) => listChosenValues(world).length > 0,
    },
    {
      text: "Now turn “Adopt values” off, and let the losing shop propose.",
      isReached: ({ world }) => listChosenValues(world).length > 1,
      nodeToClick: (world) =>
        readProposer(world, "Berlin").adoptsValues ? undefined : findIdleLoser(world),
    },
    { text: "One lamp, two buyers. Majorities alone don't protect a choice." },
  ],
};

function findIdleLoser(world: World): number | undefined {
  const [chosen] = listChosenValues(world);
  const node = PROPOSERS.findIndex((id) => {
    const { phase, ownValue } = readProposer(world, id);
    return phase === "idle" && ownValue !== chosen;
  });
  return node < 0 ? undefined : node;
}

function describePaxos(world: World): string {
  const [chosen, secondChosen] = listChosenValues(world);
  if (secondChosen !== undefined) {
    return `One majority accepted ${chosen}, and a later one accepted ${secondChosen}. Both were chosen.`;
  }
  const [id, rivalId] = PROPOSERS.filter((each) => readProposer(world, each).phase !== "idle");
  if (id === undefined) {
    return chosen === undefined
      ? "Nothing is chosen, and nobody is proposing. Click a shop."
      : `${chosen} is chosen: a majority has accepted that value in the same ballot.`;
  }
  return rivalId === undefined ? describeBallot(world, id) : describeDuel(world);
}

function describeDuel(world: World): string {
  const promised = Math.max(...ACCEPTORS.map((id) => readAcceptor(world, id).promised));
  const [ahead, behind] = PROPOSERS.toSorted((one, other) =>
    readProposer(world, other).ballot - readProposer(world, one).ballot
  );
  const { ballot } = readProposer(world, ahead);
  return ballot > promised
    ? `${ahead} hasn't succeeded yet, and asks for promises for ballot ${ballot}.`
    : `${ahead} has a promise for ballot ${ballot}, which shuts out ${behind}'s lower ballot.`;
}

function describeBallot(world: World, id: NodeId): string {
  const { phase, ballot, value, adopted, adoptsValues, hasPromises } = readProposer(world, id);
  const from = world.indexOf(id);
  const reachable = ACCEPTORS.map((each) => world.indexOf(each))
    .filter((node) => world.isRunning(node) && !world.isCut(from, node));
  if (reachable.length <= ACCEPTORS.length / 2) {
    return `${id} can't reach a majority of the acceptors, and keeps trying.`;
  }
  if (phase === "prepare") {
    return hasPromises
      ? `Phase 1 is done: a majority has promised to accept no ballot below ${ballot}.`
      : `Phase 1: ${id} asks for promises for ballot ${ballot}.`;
  }
  if (adopted !== undefined) {
    return `Phase 2: a promise reported ${value} from ballot ${adopted.ballot}, so ${id} must propose ${value}.`;
  }
  return adoptsValues
    ? `Phase 2: no promise reported a value, so ${id} is free to propose ${value}.`
    : `Phase 2: ${id} ignores what the promises reported, and proposes ${value}.`;
}
