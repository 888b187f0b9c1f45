import type { DeclaredWorld } from "../../declared_world.ts";
import type { PendingEvent } from "../../world/pending_event.ts";
import type { Random } from "../../world/random.ts";

/** A long fault that affects the messages of one shape: see `Shapes`. */
export interface MessageFault {
  readonly shape: number;
  readonly fate: "lost" | "held" | "repeated";
  /** Index of the only sender, or the only receiver, that is affected. Default: all are. */
  readonly from?: number;
  readonly to?: number;
}

/** The fate of a stream's messages, and how long it lasts. */
export interface Stream {
  readonly fate: "delivered" | MessageFault["fate"];
  readonly untilMs: number;
}

const FATES = { loss: "lost", delay: "held", duplication: "repeated" } as const;

/** Returns what the world allows to happen to a message. */
export function listFates({ faults }: DeclaredWorld): MessageFault["fate"][] {
  return faults.flatMap((fault) => FATES[fault as keyof typeof FATES] ?? []);
}

/**
 * Draws two faults. Some mistakes show only if part of a protocol keeps working while two other
 * parts fail, such as heartbeats that arrive while entries and snapshots do not.
 */
export function drawFaultPair(
  world: DeclaredWorld,
  { shapes, nodeCount }: { readonly shapes: readonly number[]; readonly nodeCount: number },
  random: Random,
): MessageFault[] {
  return Array.from({ length: shapes.length > 0 ? 2 : 0 }, () => {
    const node = random.between(0, nodeCount - 1);
    const scope = random.pick([{}, { from: node }, { to: node }]);
    return { shape: random.pick(shapes), fate: random.pick(listFates(world)), ...scope };
  });
}

/** Returns the first of the faults that affects a message of this shape. */
export function findFault(
  faults: readonly MessageFault[],
  { from, node }: PendingEvent,
  shape: number,
): MessageFault | undefined {
  return faults.find((fault) =>
    fault.shape === shape && (fault.from ?? from) === from && (fault.to ?? node) === node
  );
}
