import { nameLink, type Simulation, type TimedAction } from "@/lib/scene/simulation.ts";

/**
 * Says what the late actions have missed.
 *
 * @param moved The same actions, at the times at which they would have worked.
 */
export function explainLateness(
  simulation: Simulation,
  late: readonly TimedAction[],
  moved: readonly TimedAction[],
): string {
  const reasons = late.map((timed, index) => explainAction(simulation, timed, moved[index].atMs));
  return reasons.find(Boolean) ??
    `that would have worked ${late[0].atMs - moved[0].atMs} ms earlier`;
}

/** Names the first thing that happened to an action's link or node after `inTimeMs`. */
function explainAction(
  simulation: Simulation,
  { action, atMs }: TimedAction,
  inTimeMs: number,
): string | undefined {
  const { world: { nodes }, events, lostMessages } = simulation;
  const arrivals = events.map(({ cause }) => cause).filter((cause) =>
    cause.kind === "message" && cause.atMs > inTimeMs && simulation.findStartMs(cause) <= atMs
  );
  if (action.kind === "cut") {
    const link = nameLink(action.from, action.to);
    const passed = arrivals.find(({ from, node }) => nameLink(from, node) === link);
    return passed && `${nodes[passed.from]}'s message to ${nodes[passed.node]} had already passed`;
  }
  if (action.kind === "restart") {
    const lost = lostMessages.find(({ message, lostMs }) =>
      message.node === action.node && lostMs === message.atMs && inTimeMs < lostMs && lostMs <= atMs
    );
    return lost &&
      `${nodes[action.node]} was still down when ${nodes[lost.message.from]}'s message came`;
  }
  if (!("node" in action)) return undefined;
  // A client's action takes effect where its request arrives.
  const request = arrivals.find((each) =>
    each.from === action.node && simulation.findStartMs(each) === atMs
  );
  return describeFirstEvent(simulation, action.node, [inTimeMs, atMs]) ??
    (request && describeFirstEvent(simulation, request.node, [inTimeMs, request.atMs - 1]));
}

function describeFirstEvent(
  { world: { nodes }, events }: Simulation,
  node: number,
  [afterMs, untilMs]: readonly [number, number],
): string | undefined {
  const event = events.find(({ cause }) => cause.node === node && cause.atMs > afterMs);
  if (event === undefined || event.cause.atMs > untilMs) return undefined;
  const { cause: { kind, from }, sent } = event;
  if (kind === "timer") {
    return `${nodes[node]} had already ${
      sent.length > 0 ? "sent its next message" : "stopped waiting"
    }`;
  }
  const hasAnswered = sent.length === 1 && sent[0].node === from;
  return `${nodes[node]} had already ${hasAnswered ? "answered" : "heard from"} ${nodes[from]}`;
}
