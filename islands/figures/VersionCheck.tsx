import type { Context, Data, Node, NodeId } from "@/engine/types.ts";
import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { Pill } from "./kit/scene/Pill.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "Two controllers, one object",
  inWords:
    "A store has an object that says how many copies of a program should run, and which build of it. One controller adds copies, and the other one sets the build. Each reads the object, changes its own field, and writes the whole object back. They take turns, until the reader starts one while the other is working. Then both have read the same object, and the second write undoes the first one's change. When the store compares versions, it refuses the second write, because the object has changed since. The controller reads it again and retries, and both changes are there.",
};

const STORE_ID = "store";
const CONTROLLERS = ["Scaler", "Builder"];

/**
 * The object that both controllers change: a deployed program, with the number of its copies and
 * its build.
 */
interface StoredObject {
  readonly copies: number;
  readonly build: number;
  /** Resource version, which changes with every write. */
  readonly version: number;
}

type Field = "copies" | "build";
const FIELD_OF_CONTROLLER: Readonly<Record<NodeId, Field>> = { Scaler: "copies", Builder: "build" };

type StoreMessage =
  | { readonly type: "read" | "done" | "conflict" }
  | { readonly type: "object" | "write"; readonly object: StoredObject };

/** A change that a later write has undone. */
interface LostChange {
  readonly field: Field;
  readonly lostValue: number;
  readonly overwrittenBy: NodeId;
}

/**
 * A store with one object. If `comparesVersions` is true, it refuses writes that are based on an
 * old version.
 */
class StoreNode implements Node {
  object: StoredObject = { copies: 3, build: 1, version: 41 };
  comparesVersions = false;
  /** The change that the last write has undone. */
  loss: LostChange | undefined;
  /** The last controller whose write was refused. */
  refusedController: NodeId | undefined;
  /** True if a refused controller has tried again, and succeeded. */
  hasRetried = false;

  constructor(private readonly context: Context) {}

  onCommand(): void {
    this.comparesVersions = true;
    this.loss = undefined;
  }

  onMessage(from: NodeId, message: StoreMessage): void {
    const reply = (answer: StoreMessage) => this.context.send(from, answer as unknown as Data);
    if (message.type === "read") reply({ type: "object", object: this.object });
    if (message.type !== "write") return;
    const { object } = message;
    if (this.comparesVersions && object.version !== this.object.version) {
      this.refusedController = from;
      this.hasRetried = false;
      return reply({ type: "conflict" });
    }
    // Both fields only ever grow, so a smaller value undoes a change.
    const field = Object.values(FIELD_OF_CONTROLLER).find((each) =>
      object[each] < this.object[each]
    );
    this.loss = field && { field, lostValue: this.object[field], overwrittenBy: from };
    this.object = { ...object, version: this.object.version + 1 };
    if (this.refusedController === from) this.hasRetried = true;
    reply({ type: "done" });
  }
}

/** Interval between two changes that a controller makes without the reader. */
const CHANGE_INTERVAL_MS = 300;

/** A controller that reads the object, changes one field, and writes the whole object back. */
class ControllerNode implements Node {
  isWorking = false;

  constructor(private readonly context: Context) {}

  onStart(): void {
    // The controllers take turns, so that they are not in each other's way.
    this.context.setTimer(
      "work",
      10 + CONTROLLERS.indexOf(this.context.id) * CHANGE_INTERVAL_MS / 2,
    );
  }

  onTimer(): void {
    this.context.setTimer("work", CHANGE_INTERVAL_MS);
    this.onCommand();
  }

  onCommand(): void {
    if (!this.isWorking) this.read();
  }

  onMessage(_from: NodeId, message: StoreMessage): void {
    const { id, send } = this.context;
    if (message.type === "done") this.isWorking = false;
    if (message.type === "conflict") this.read();
    if (message.type !== "object") return;
    const field = FIELD_OF_CONTROLLER[id];
    const object = { ...message.object, [field]: message.object[field] + 1 };
    send(STORE_ID, { type: "write", object });
  }

  private read(): void {
    this.isWorking = true;
    this.context.send(STORE_ID, { type: "read" });
  }
}

const findStore = (world: World) => findProgram<StoreNode>(world, STORE_ID)!;
const findController = (world: World, id: NodeId) => findProgram<ControllerNode>(world, id)!;

const STORE_INDEX = CONTROLLERS.length;

const SCENE_SETUP: SceneSetup = {
  nodes: [...CONTROLLERS, STORE_ID],
  spawn: (context) =>
    context.id === STORE_ID ? new StoreNode(context) : new ControllerNode(context),
  seed: 1,
  faults: { delayMs: [26, 26] },
  commandBody: () => "change",
  pace: 32,
  places: [{ x: 34, y: 72 }, { x: 326, y: 72 }, { x: 180, y: 72 }],
  isAboutTiming: true,
  goals: [
    {
      text: "Start a controller while the other one is working.",
      isReached: ({ world }) => findStore(world).loss !== undefined,
    },
    {
      text: "A change is lost! Let the store compare versions.",
      isReached: ({ world }) => findStore(world).comparesVersions,
    },
    {
      text: "Now try to lose a change again.",
      isReached: ({ world }) => findStore(world).hasRetried,
    },
    { text: "Refused, read again, retried: both changes are there." },
  ],
  describe: ({ world }) => describeScene(world),
};

function describeScene(world: World): string {
  const { loss, refusedController, hasRetried, object, comparesVersions } = findStore(world);
  if (loss !== undefined) {
    const { overwrittenBy, field, lostValue } = loss;
    return `${overwrittenBy} wrote back the whole object as it had read it. So ${field} ${lostValue} became ${
      object[field]
    } again.`;
  }
  if (refusedController !== undefined && !hasRetried) {
    return `The object has changed since ${refusedController} read it. The store refuses the write.`;
  }
  const busyControllers = CONTROLLERS.filter((id) => findController(world, id).isWorking);
  if (busyControllers.length > 1) return "Both controllers are working on the same object.";
  if (busyControllers.length === 1) {
    return `${busyControllers[0]} reads the object, changes it, and writes it back.`;
  }
  return comparesVersions
    ? "Every write names the version that it is based on."
    : "Two controllers change the same object, one after the other.";
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const message = payload as StoreMessage;
  switch (message.type) {
    case "object":
      return { name: formatObject(message.object), tone: "ink" };
    case "write":
      return { name: formatObject(message.object), tone: "accent" };
    case "conflict":
      return { name: "409", tone: "bad" };
    default:
      return { name: message.type, tone: message.type === "done" ? "good" : "muted" };
  }
}

const formatObject = ({ copies, build }: { copies: number; build: number }) =>
  `${copies} · b${build}`;

/** Figure: concurrent writes of a whole object lose changes, unless the store compares versions. */
export default function VersionCheck() {
  const scene = useScene(SCENE_SETUP);
  const { simulation: { world, goalIndex }, act } = scene;
  return (
    <SceneFrame id="figure-version-check" about={about} scene={scene} height={172}>
      <Links scene={scene} pairs={CONTROLLERS.map((_, node) => [node, STORE_INDEX])} />
      <Messages scene={scene} look={styleMessage} />
      {CONTROLLERS.map((id, node) => {
        const { isWorking } = findController(world, id);
        return (
          <NodeDisk
            key={id}
            scene={scene}
            node={node}
            state={isWorking ? "is working" : "is waiting"}
            note={isWorking ? "working" : "Start"}
            tone={isWorking ? "muted" : "accent"}
            isFilled={!isWorking}
            action={isWorking
              ? null
              : { verb: "Start", onPress: () => act({ kind: "command", node }) }}
          />
        );
      })}
      <StoredObjectCard scene={scene} />
      {goalIndex === 1 && (
        <Pill
          at={{ x: 180, y: 148 }}
          text="Compare versions"
          label="Let the store compare versions"
          width={122}
          tone="accent"
          isFilled
          onPress={() => act({ kind: "command", node: STORE_INDEX })}
        />
      )}
    </SceneFrame>
  );
}

/** The store with the object's fields. A field whose change was lost is red. */
function StoredObjectCard({ scene: { simulation: { world }, places } }: { scene: Scene }) {
  const { object, loss, comparesVersions } = findStore(world);
  const { x, y } = places[STORE_INDEX];
  const fields = (["copies", "build"] as const).map((field) => ({
    text: `${field} ${object[field]}`,
    lost: loss?.field === field ? loss.lostValue : undefined,
  }));
  return (
    <g
      transform={`translate(${x} ${y})`}
      class="scene-list"
      role="img"
      aria-label={`Store: ${fields.map(({ text }) => text).join(", ")}, version ${object.version}`}
    >
      <rect class="card" x={-46} y={-52} width={92} height={104} rx={12} />
      <text y={-33} class="text-[13px]">{STORE_ID}</text>
      {fields.map(({ text, lost }, row) => (
        <g key={row} class={`field ${lost === undefined ? "" : "lost"}`}>
          <rect x={-40} y={-24 + 25 * row} width={80} height={22} rx={6} />
          <text y={-8.5 + 25 * row} class="text-[12.5px]">
            {text}
            {lost !== undefined && <tspan class="line-through" dx={5}>{lost}</tspan>}
          </text>
        </g>
      ))}
      <text
        y={42}
        class={`text-[11px] ${comparesVersions ? "scene-toned tone-good" : "scene-aside"}`}
      >
        version {object.version}
      </text>
    </g>
  );
}
