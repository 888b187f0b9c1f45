import type { NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import {
  BIDDER,
  findOtherServer,
  NODES,
  readClient,
  READER,
  readServer,
  readService,
  SERVERS,
  spawnAuctionNode,
  VIEW_SERVICE,
} from "./auction.ts";

const [BERLIN, MADRID] = SERVERS;

export const AUCTION_SCENE: SceneSetup = {
  nodes: NODES,
  spawn: spawnAuctionNode,
  seed: 1,
  faults: { delayMs: [26, 26] },
  pace: 55,
  places: [
    { x: 180, y: 44 },
    { x: 56, y: 160 },
    { x: 304, y: 160 },
    { x: 56, y: 286 },
    { x: 304, y: 286 },
  ],
  opening: [{
    atMs: 20,
    action: {
      kind: "command",
      node: NODES.indexOf(BIDDER),
      body: { type: "bid", primary: BERLIN },
    },
  }],
  goals: [
    {
      text: "Get Madrid promoted behind Berlin's back.",
      isReached: ({ world }) => isDeposed(world, BERLIN),
      isStuck: hasBerlinHeard,
    },
    {
      text: "Berlin hasn't heard. Make it tell Ana an outdated bid.",
      isReached: ({ world }) => readClient(world, READER).answer?.isStale === true,
      isUndone: hasBerlinHeard,
    },
    {
      text: "A stale read! Make reads ask the backup, and try again.",
      isReached: ({ world }) => readClient(world, READER).answer?.isChecked === true,
      isUndone: hasBerlinHeard,
    },
    {
      text: "No OK, no answer. Now reconnect Berlin, and keep both running.",
      isReached: ({ world }) => {
        const { view, isAcknowledged } = readService(world);
        return view.backup === BERLIN && isAcknowledged;
      },
    },
    { text: "Berlin is the backup now, with a full copy of Madrid's state." },
  ],
  describe: ({ world }) => describeClients(world) ?? describeView(world),
};

/** True if a server still acts as the primary, and can't learn that it has been replaced. */
function isDeposed(world: World, server: NodeId): boolean {
  return readServer(world, server).view.primary === server &&
    readService(world).view.primary !== server && isRunning(world, server) &&
    isCut(world, server, VIEW_SERVICE);
}

function hasBerlinHeard({ world }: Simulation): boolean {
  return readServer(world, BERLIN).view.primary === MADRID;
}

function describeClients(world: World): string | undefined {
  const { answer } = readClient(world, READER);
  for (const client of [READER, BIDDER]) {
    const { request, server } = readClient(world, client);
    if (request === undefined) continue;
    const { view } = readServer(world, server);
    const waiting = request.type === "bid"
      ? `${client} sends a bid of €${request.bid} to ${server}`
      : `${client} asks ${server} for the highest bid`;
    const asksBackup = isRunning(world, server) && view.primary === server &&
      view.backup !== null && (request.type === "bid" || request.isChecked);
    return asksBackup ? `${waiting}. ${server} needs an OK from ${view.backup}.` : `${waiting}.`;
  }
  if (answer?.isStale && isDeposed(world, answer.server)) {
    const { bid } = readClient(world, BIDDER).answer!;
    return `${answer.server} told Ana €${answer.bid}, but Ben's bid of €${bid} is confirmed.`;
  }
}

function describeView(world: World): string {
  const { view: { number, primary, backup }, isAcknowledged } = readService(world);
  const other = findOtherServer(primary);
  const isSilent = (id: NodeId) => !isRunning(world, id) || isCut(world, id, VIEW_SERVICE);
  if (!isRunning(world, VIEW_SERVICE)) {
    return "The view service is down. The servers keep their roles, and nobody can be promoted.";
  }
  if (isDeposed(world, other)) {
    return `${primary} is the primary of view ${number}. ${other} still believes that it's the primary.`;
  }
  if (backup === null) {
    return isSilent(primary)
      ? `${primary} is silent, but ${other} isn't its backup and may lack bids. Nobody can take over.`
      : `${primary} is the primary of view ${number}, and works without a backup.`;
  }
  if (!isAcknowledged) {
    return `${backup} can't be promoted until ${primary} has sent it a full copy and acknowledged view ${number}.`;
  }
  const silentServers = SERVERS.filter(isSilent);
  if (silentServers.length > 0) {
    return `The view service gets no more pings from ${silentServers.join(" or ")}.`;
  }
  return isCut(world, primary, backup)
    ? `${primary} can't reach its backup, so it can't confirm bids. The view service sees nothing wrong.`
    : `${primary} is the primary, and ${backup} is its backup. Both ping the view service.`;
}

function isRunning(world: World, id: NodeId): boolean {
  return world.isRunning(world.indexOf(id));
}

function isCut(world: World, one: NodeId, other: NodeId): boolean {
  return world.isCut(world.indexOf(one), world.indexOf(other));
}
