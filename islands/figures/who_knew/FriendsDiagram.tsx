import { createSvgButtonProps } from "../kit/scene/button_props.ts";
import { interpolatePlaces, roundCoordinate } from "../kit/scene/places.ts";
import type { Scene } from "../kit/scene/use_scene.ts";
import {
  areConcurrent,
  findMessageChain,
  type FriendEvent,
  FRIENDS,
  listEvents,
  listPickedPairs,
  SCRIPTED_PART_MS,
} from "./friends.ts";

const START_X = 46;
const END_X = 346;
const EVENT_RADIUS = 13;

const timeX = (atMs: number) =>
  roundCoordinate(START_X + (END_X - START_X) * Math.min(1, atMs / SCRIPTED_PART_MS));
const friendY = (friend: number) => 34 + 74 * friend;
const eventTransform = ({ friend, atMs }: FriendEvent) => `${timeX(atMs)} ${friendY(friend)}`;

/** A line for each friend, from left to right, with the events and messages up to now. */
export function FriendsDiagram({ scene, hasClocks }: {
  scene: Scene;
  /** True to show the clock of each event instead of the messages. */
  hasClocks: boolean;
}) {
  const { simulation } = scene;
  const { world, nowMs } = simulation;
  const events = listEvents(world);
  const pair = listPickedPairs(world).at(-1) ?? [];
  const isPairConcurrent = areConcurrent(pair);
  const chain = pair.length === 2 && !isPairConcurrent
    ? findMessageChain(events, pair[0], pair[1])
    : [];
  return (
    <g class="scene-story">
      {FRIENDS.map((name, friend) => (
        <g key={name}>
          <text x={20} y={friendY(friend) + 5} class="text-[13px]">{name}</text>
          <path class="scene-line" d={`M${START_X} ${friendY(friend)}H${timeX(nowMs)}`} />
        </g>
      ))}
      {!hasClocks && events.map((event) => {
        const sendingEvent = events.find(({ name }) => name === event.sentIn);
        return sendingEvent && <Arrow key={event.name} from={sendingEvent} to={event} />;
      })}
      {!hasClocks && simulation.messages().map((message) => {
        const startMs = simulation.findStartMs(message);
        const share = (nowMs - startMs) / (message.atMs - startMs);
        const [from, to] = [message.from, message.node].map(friendY);
        const [x, y] = [timeX(nowMs), roundCoordinate(from + (to - from) * share)];
        return (
          <g key={`${message.from} ${startMs}`}>
            <path class="message" d={`M${timeX(startMs)} ${from}L${x} ${y}`} />
            <circle class="dot" cx={x} cy={y} r={5} />
          </g>
        );
      })}
      {chain.length > 0 && <path class="chain" d={`M${chain.map(eventTransform).join("L")}`} />}
      {events.map((event) => {
        const isPicked = pair.includes(event);
        return (
          <EventDisk
            key={event.name}
            scene={scene}
            event={event}
            hasClocks={hasClocks}
            other={isPicked ? pair.find((each) => each !== event) : undefined}
            look={!isPicked
              ? "tone-ink"
              : `scene-filled tone-${isPairConcurrent ? "good" : "accent"}`}
          />
        );
      })}
    </g>
  );
}

/** A message that has arrived. */
function Arrow({ from, to }: { from: FriendEvent; to: FriendEvent }) {
  const [start, end] = [from, to].map(({ friend, atMs }) => ({
    x: timeX(atMs),
    y: friendY(friend),
  }));
  const [dx, dy] = [end.x - start.x, end.y - start.y];
  const tip = interpolatePlaces(start, end, 1 - (EVENT_RADIUS + 2) / Math.hypot(dx, dy));
  const angle = Math.round(Math.atan2(dy, dx) * 180 / Math.PI);
  return (
    <g class="message">
      <path d={`M${eventTransform(from)}L${eventTransform(to)}`} />
      <path d="M-8 -5L0 0L-8 5" transform={`translate(${tip.x} ${tip.y}) rotate(${angle})`} />
    </g>
  );
}

/** An event, with its clock below. Counts that are larger than in the other event stand out. */
function EventDisk({ scene, event, other, hasClocks, look }: {
  scene: Scene;
  event: FriendEvent;
  /** The event to compare this one with. */
  other: FriendEvent | undefined;
  hasClocks: boolean;
  look: string;
}) {
  const { name, friend, atMs, clock, text } = event;
  const label = `${name}: ${text}${hasClocks ? ` Clock ${clock.join(", ")}.` : ""} Select it`;
  return (
    <g transform={`translate(${timeX(atMs)} ${friendY(friend)})`}>
      <g
        {...createSvgButtonProps(label, () =>
          scene.act({ kind: "command", node: FRIENDS.length, body: name }))}
        class={`scene-node ${look}`}
      >
        <circle class="grip" r={23} />
        <circle class="disk" r={EVENT_RADIUS} />
        <text y={4.5}>{clock[friend]}</text>
      </g>
      {hasClocks && clock.map((count, index) => (
        <text
          key={index}
          class={`clock ${other !== undefined && count > other.clock[index] ? "larger" : ""}`}
          x={11 * (index - 1)}
          y={EVENT_RADIUS + 15}
          aria-hidden="true"
        >
          {count}
        </text>
      ))}
    </g>
  );
}
