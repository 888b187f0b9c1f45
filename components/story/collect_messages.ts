import type { DataTypes, NodeId, Trace, TraceEvent } from "@/engine/types.ts";

/**
 * The path of a message in the diagram, from the row of its send to the row of its delivery or
 * loss.
 */
export interface MessagePath {
  /** Id of the message in the trace: `n1>n2#3`. */
  readonly name: string;
  readonly from: NodeId;
  readonly to: NodeId;
  /** Index of the event that sent it; -1 if it was sent before the first event. */
  readonly sentRow: number;
  /** Index of the event that delivered or dropped it; undefined while it is in flight. */
  readonly endRow: number | undefined;
  readonly fate: "delivered" | "lost" | "under way";
  readonly payload: unknown;
  readonly types?: DataTypes;
}

/** Returns a trace's messages in the order in which they were sent. */
export function collectMessages(trace: Trace): MessagePath[] {
  const rowByStep = new Map(trace.events.map(({ step }, row) => [step, row]));
  const inFlight = new Map<string, MessagePath>();
  const endedMessages: MessagePath[] = [];
  trace.events.forEach((event, row) => {
    if (event.message !== undefined && event.kind === "duplicate") {
      const original = inFlight.get(event.message) ?? createPathWithoutSend(event, rowByStep);
      const name = createDuplicateId(original, [...endedMessages, ...inFlight.values()]);
      inFlight.set(name, { ...original, name });
    }
    if (event.message !== undefined && (event.kind === "deliver" || event.kind === "drop")) {
      const path = inFlight.get(event.message) ?? createPathWithoutSend(event, rowByStep);
      inFlight.delete(event.message);
      const fate = event.kind === "deliver" ? "delivered" : "lost";
      endedMessages.push({ ...path, endRow: row, fate });
    }
    for (const { kind, message, to, payload, types } of event.effects) {
      if (kind !== "send" || typeof message !== "string" || event.node === null) continue;
      const sentMessage = {
        name: message,
        from: event.node,
        to: to!,
        sentRow: row,
        payload,
        ...types && { types },
      };
      inFlight.set(message, { ...sentMessage, endRow: undefined, fate: "under way" });
    }
  });
  return [...endedMessages, ...inFlight.values()].sort((one, other) => one.sentRow - other.sentRow);
}

/** Returns the id of a duplicate. The network numbers it like the next message on the same link. */
function createDuplicateId({ name }: MessagePath, sent: readonly MessagePath[]): string {
  const link = name.slice(0, name.lastIndexOf("#") + 1);
  const numbers = [name, ...sent.map((path) => path.name)]
    .filter((other) => other.startsWith(link))
    .map((other) => Number(other.slice(link.length)));
  return `${link}${Math.max(...numbers) + 1}`;
}

/** Returns the path of a message that was sent before the trace begins. */
function createPathWithoutSend(
  event: TraceEvent,
  rowByStep: ReadonlyMap<number, number>,
): MessagePath {
  const { message = "", from = "", payload, types, node, causes } = event;
  // A delivery has two causes: the receiver's previous event and the send.
  const isDelivery = event.kind === "deliver";
  const sentStep = isDelivery ? causes.at(-1) : causes[0];
  const isSent = sentStep !== undefined && (!isDelivery || causes.length > 1);
  return {
    name: message,
    from,
    to: node ?? message.slice(message.indexOf(">") + 1, message.lastIndexOf("#")),
    sentRow: isSent ? rowByStep.get(sentStep) ?? -1 : -1,
    endRow: undefined,
    fate: "under way",
    payload,
    ...types && { types },
  };
}
