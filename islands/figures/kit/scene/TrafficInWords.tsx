import type { PendingEvent } from "@/engine/world/world.ts";
import type { Scene } from "./use_scene.ts";

/**
 * Messages and timers for screen readers, in the order in which they are due. While time stands
 * still, it also says when that is, and announces what has happened at this very moment.
 */
export function TrafficInWords({ scene, nameOf }: {
  scene: Scene;
  /** Returns a message's label in the picture, if it has one. */
  nameOf: (message: PendingEvent) => string | undefined;
}) {
  const { simulation, isPaused, prefersReducedMotion } = scene;
  const standsStill = isPaused || prefersReducedMotion;
  const { world, nowMs, events, lostMessages } = simulation;
  const describe = (item: PendingEvent): string => {
    const node = world.nodes[item.node];
    if (item.kind === "timer") return `${node}'s timer “${item.name}”`;
    const name = nameOf(item);
    return `${name ? `“${name}”` : "A message"} from ${world.nodes[item.from]} to ${node}`;
  };
  const listNews = (): string[] => [
    ...events.filter(({ cause }) => cause.atMs === nowMs).flatMap(({ cause, sent }) => [
      `${describe(cause)} has ${cause.kind === "timer" ? "run out" : "arrived"}.`,
      ...sent.map((message) => `${describe(message)} was sent.`),
    ]),
    ...lostMessages.filter(({ lostMs }) => lostMs === nowMs)
      .map(({ message }) => `${describe(message)} is lost.`),
  ];
  const timers = world.states.flatMap((state) => [...state.timers.values()]);
  const pending = [...simulation.messages(), ...timers].sort((one, other) => one.atMs - other.atMs);
  return (
    <foreignObject width={1} height={1}>
      <p class="sr-only" aria-live="polite">
        {standsStill && listNews().join(" ")}
      </p>
      <ol class="sr-only" aria-label="Messages and timers">
        {pending.map((item) => (
          <li key={item}>
            {describe(item)}
            {standsStill && `, due in ${Math.ceil(item.atMs - nowMs)} ms`}
            {item.kind === "message" && world.isCut(item.from, item.node) && ", on a cut link"}
          </li>
        ))}
      </ol>
    </foreignObject>
  );
}
