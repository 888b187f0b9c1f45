import { Fragment } from "preact";
import type { Tone } from "@/lib/scene/looks.ts";
import { interpolatePlaces, type Place, roundCoordinate } from "@/lib/scene/places.ts";
import { createSvgButtonProps } from "../kit/scene/button_props.ts";
import type { Scene } from "../kit/scene/use_scene.ts";
import { findLastEvent, type FriendEvent, FRIENDS, listEvents, select } from "./friends.ts";

const FIRST_COLUMN_X = 62;
const LAST_COLUMN_X = 316;
/** With more columns than this, they move closer together. */
const ROOMY_COLUMN_COUNT = 6;
const EVENT_RADIUS = 13;
const LABEL_SHIFT = 11;

const friendY = (friend: number) => 34 + 74 * friend;

/** Appearance of an event. */
export interface EventLook {
  readonly tone: Tone;
  readonly isFilled: boolean;
  /** A word above the event. */
  readonly note?: string;
  /** Counts to show below the event. */
  readonly counts?: readonly { readonly count: number; readonly isStressed: boolean }[];
  /** Says the same for screen readers. */
  readonly label?: string;
}

/** A line for each friend, from left to right, with the events and messages up to now. */
export function FriendsDiagram({ scene, chains, look }: {
  scene: Scene;
  /** Chains of events to light up. */
  chains: readonly (readonly FriendEvent[])[];
  look: (event: FriendEvent) => EventLook;
}) {
  const { simulation } = scene;
  const events = listEvents(simulation.world);
  const lastColumn = Math.max(ROOMY_COLUMN_COUNT - 1, ...events.map(({ column }) => column));
  const placeOf = ({ friend, column }: Pick<FriendEvent, "friend" | "column">) => ({
    x: roundCoordinate(FIRST_COLUMN_X + (LAST_COLUMN_X - FIRST_COLUMN_X) * column / lastColumn),
    y: friendY(friend),
  });
  return (
    <g class="scene-story">
      {FRIENDS.map((name, friend) => (
        <g key={name}>
          <text x={22} y={friendY(friend) + 5} class="text-[13px]">{name}</text>
          <path class="scene-line" d={`M42 ${friendY(friend)}H350`} />
        </g>
      ))}
      {chains.map((chain, index) => (
        <path key={index} class="friends-chain" d={drawLine(chain.map(placeOf))} />
      ))}
      {events.map((event) =>
        event.sending && (
          <Arrow key={event.name} from={placeOf(event.sending)} to={placeOf(event)} />
        )
      )}
      {simulation.messages().map((message) => {
        const sending = events.find(({ name }) => name === message.payload)!;
        const cause = Math.max(sending.column, findLastEvent(events, message.node)?.column ?? 0);
        const end = placeOf({ friend: message.node, column: Math.min(lastColumn, cause + 1) });
        const share = (simulation.nowMs - sending.atMs) / (message.atMs - sending.atMs);
        const dot = interpolatePlaces(placeOf(sending), end, share);
        return (
          <g key={sending.name}>
            <path class="message" d={drawLine([placeOf(sending), dot])} />
            <circle class="dot" cx={dot.x} cy={dot.y} r={5} />
          </g>
        );
      })}
      {events.map((event) => (
        <EventDisk
          key={event.name}
          scene={scene}
          event={event}
          at={placeOf(event)}
          {...look(event)}
        />
      ))}
    </g>
  );
}

const drawLine = (places: readonly Place[]) =>
  `M${places.map(({ x, y }) => `${x} ${y}`).join("L")}`;

/** A message that has arrived. */
function Arrow({ from, to }: { from: Place; to: Place }) {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const tip = interpolatePlaces(from, to, 1 - (EVENT_RADIUS + 2) / Math.hypot(dx, dy));
  const angle = Math.round(Math.atan2(dy, dx) * 180 / Math.PI);
  return (
    <g class="message">
      <path d={drawLine([from, to])} />
      <path d="M-8 -5L0 0L-8 5" transform={`translate(${tip.x} ${tip.y}) rotate(${angle})`} />
    </g>
  );
}

/** An event, as a button that selects it. */
function EventDisk(props: EventLook & { scene: Scene; event: FriendEvent; at: Place }) {
  const { scene, event, at, tone, isFilled, note, counts, label } = props;
  const description = [`${event.name}:`, event.text, label, "Select it"].filter(Boolean).join(" ");
  // Labels make room for a message that arrives from their side.
  const sender = event.sending?.friend ?? event.friend;
  const noteX = sender < event.friend ? LABEL_SHIFT : 0;
  const countsX = sender > event.friend ? LABEL_SHIFT + 4 : 0;
  return (
    <g transform={`translate(${at.x} ${at.y})`} class={`tone-${tone}`}>
      <g aria-hidden="true" class="friends-labels">
        {note !== undefined && <text class="note" x={noteX} y={-EVENT_RADIUS - 6}>{note}</text>}
        {counts !== undefined && (
          <text class="clock" x={countsX} y={EVENT_RADIUS + 15}>
            {counts.map(({ count, isStressed }, index) => (
              <Fragment key={index}>
                {index > 0 && ","}
                <tspan class={isStressed ? "larger" : ""} dx={index > 0 ? 2 : 0}>{count}</tspan>
              </Fragment>
            ))}
          </text>
        )}
      </g>
      <g
        {...createSvgButtonProps(description, () => scene.act(select(event)))}
        class={`scene-node ${isFilled ? "scene-filled" : ""}`}
      >
        <circle class="grip" r={23} />
        <circle class="disk" r={EVENT_RADIUS} />
        <text y={4.5}>{event.clock[event.friend]}</text>
      </g>
    </g>
  );
}
