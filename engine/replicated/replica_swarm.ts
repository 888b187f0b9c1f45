import type { DeclaredWorld } from "../declared_world.ts";
import { type ClientContext, planSwarm, type SwarmSetup } from "../schedulers/plan_swarm.ts";
import type { Plan } from "../suite.ts";
import type { Clients } from "../types.ts";
import type { DataType, ReplicaCommand } from "./data_type.ts";
import { createReceiverDrawer } from "./receiver_drawer.ts";
import { replicasOf } from "./replica.ts";

/** Called once for each run of a swarm. Returns a function that draws the run's updates. */
export type UpdateSource<Body> = (context: ClientContext<SwarmSetup>) => () => Body;

export interface ReplicaSwarmOptions<Body> {
  readonly name?: string;
  readonly world: DeclaredWorld;
  /** The budget: see `SwarmOptions`. */
  readonly work: number;
  readonly updates: UpdateSource<Body>;
}

/** Time in which all states arrive once the faults have ended. */
const ARRIVAL_MS = 50;

/** Creates a swarm of replicas that update and gossip. In the end, one of them gets all states. */
export function planReplicaSwarm<Body>(
  type: DataType<Body>,
  { world, updates, ...options }: ReplicaSwarmOptions<Body>,
): Plan {
  const spawn = replicasOf(type);
  return planSwarm(world, {
    ...options,
    setUp: (nodes) => ({ nodes, spawn }),
    createClients: (context) => createClients(context, updates(context), world),
    recovery: { forMs: ARRIVAL_MS },
  });
}

function createClients<Body>(
  context: ClientContext<SwarmSetup>,
  drawUpdate: () => Body,
  { commands }: DeclaredWorld,
): Clients {
  const { scenario: { nodes }, random, pickNode } = context;
  const drawReceivers = createReceiverDrawer(nodes, random);
  const gossipShare = random.pick([0.1, 0.3]);
  // The commands after the recovery count toward the limit, too.
  let countLeft = (commands?.countMax ?? 0) - (nodes.length - 1);
  return {
    next: () => {
      if (countLeft-- <= 0) return undefined;
      const node = pickNode();
      const to = drawReceivers(node);
      const update = to.length > 0 && random.chance(gossipShare) ? {} : { update: drawUpdate() };
      const body: ReplicaCommand<Body> = to.length > 0 ? { ...update, to } : update;
      return { node, body };
    },
    afterRecovery: () => {
      const [receiver, ...senders] = random.shuffle(nodes);
      return senders.map((node) => ({ node, body: { to: [receiver] } }));
    },
  };
}

/** Draws how often a client repeats an update: mostly once, sometimes up to two digits. */
export function drawRepetition({ random }: ClientContext<SwarmSetup>): { readonly times?: number } {
  return random.chance(0.08) ? { times: random.between(2, 12) } : {};
}
