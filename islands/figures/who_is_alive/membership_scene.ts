import type { NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import {
  findMember,
  listBelievers,
  MEMBERS,
  MESSAGE_DELAY_MS,
  spawnMember,
} from "./member_node.ts";

export const MEMBERSHIP_SCENE: SceneSetup = {
  nodes: MEMBERS,
  spawn: spawnMember,
  seed: 1,
  faults: { delayMs: [MESSAGE_DELAY_MS, MESSAGE_DELAY_MS] },
  pace: 80,
  places: [{ x: 70, y: 84 }, { x: 290, y: 84 }, { x: 290, y: 254 }, { x: 70, y: 254 }],
  goals: [
    {
      text: "Cut one link. Does anybody get declared dead?",
      isReached: ({ world }) => MEMBERS.some((id) => findMember(world, id)?.detour !== undefined),
    },
    {
      text: "The ping took a detour. Now crash a node.",
      isReached: ({ world }) => MEMBERS.some((id) => isDoubted(world, id)),
    },
    {
      text: "It's under suspicion. Bring it back, and let it clear its name.",
      isReached: ({ world }) => MEMBERS.some((id) => hasRefuted(world, id)),
      nodeToClick: (world) => {
        const node = MEMBERS.findIndex((_, each) => !world.isRunning(each));
        return node < 0 ? undefined : node;
      },
    },
    {
      text: "Refuted! Now get two running nodes to call each other dead.",
      isReached: ({ world }) => findMutuallyDead(world) !== undefined,
    },
    { text: "Each side has written off the other. Nobody needed a majority." },
  ],
  describe: ({ world }) => describeDoubts(world) ?? describePings(world),
};

function isDoubted(world: World, id: NodeId): boolean {
  return (["suspect", "dead"] as const).some((status) =>
    listBelievers(world, id, status).length > 0
  );
}

/** True if a member has raised its incarnation number, and nobody doubts it any longer. */
function hasRefuted(world: World, id: NodeId): boolean {
  return (findMember(world, id)?.list[id].incarnation ?? 0) > 0 && !isDoubted(world, id);
}

function findMutuallyDead(world: World): [NodeId, NodeId] | undefined {
  for (const id of MEMBERS) {
    const other = listBelievers(world, id, "dead")
      .find((each) => listBelievers(world, each, "dead").includes(id));
    if (other !== undefined) return [id, other];
  }
}

function describeDoubts(world: World): string | undefined {
  const [one, other] = findMutuallyDead(world) ?? [];
  if (one !== undefined) {
    return `${one} lists ${other} as dead, and ${other} lists ${one} as dead. Both are running.`;
  }
  const id = MEMBERS.find((each) => isDoubted(world, each));
  if (id === undefined) return undefined;
  const status = listBelievers(world, id, "dead").length > 0 ? "dead" : "suspect";
  const believers = listBelievers(world, id, status);
  const names = new Intl.ListFormat("en").format(believers);
  const incarnation = findMember(world, id)?.list[id].incarnation ?? 0;
  if (believers.every((each) => findMember(world, each)!.list[id].incarnation < incarnation)) {
    return `${id} has raised its incarnation number to ${incarnation}. That news has yet to reach ${names}.`;
  }
  return status === "dead"
    ? `${id} didn't refute the suspicion in time, and is listed as dead by ${names}.`
    : `${id} missed a ping, and is suspected by ${names}. It has about ten seconds to refute that.`;
}

function describePings(world: World): string {
  for (const id of MEMBERS) {
    const member = findMember(world, id);
    if (member?.isAskingOthers) {
      return `${id} got no ack from ${member.target}, and asks the others to ping ${member.target}.`;
    }
  }
  const downId = MEMBERS.find((id) => findMember(world, id) === undefined);
  if (downId !== undefined) return `${downId} is down, and nobody has noticed yet.`;
  for (const id of MEMBERS) {
    const { detour } = findMember(world, id)!;
    if (detour !== undefined && world.isCut(world.indexOf(id), world.indexOf(detour.target))) {
      return `${id} can't reach ${detour.target}, but got its ack through ${detour.helper}. Nobody is suspected.`;
    }
  }
  return "In each period, every node pings one other node. All are listed as alive.";
}
