import type { Context, Node, NodeId } from "@/engine/types.ts";
import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Log } from "./kit/scene/Log.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { Pill } from "./kit/scene/Pill.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "Did you pay?",
  inWords:
    "You pay for one coffee after another. Each request goes to the bank, which charges you and answers. The reader taps a message on its way, and it is lost. If it was the request, the bank has charged nothing. If it was the answer, the bank has charged you. You see the same in both cases: no answer. So your phone tries again, and after a lost answer you pay twice for one coffee. When the bank checks for repeats, it finds the coffee's number on its list. It charges nothing, and sends its first answer again.",
};

const CUSTOMER_ID = "You";
const BANK_ID = "Bank";

/** A payment for a coffee. The coffee's number is the same in every attempt. */
interface PaymentMessage {
  readonly type: "pay" | "paid";
  readonly coffee: number;
}

/** Time that a customer waits for an answer. */
const TIMEOUT_MS = 100;
const PAUSE_BETWEEN_PAYMENTS_MS = 45;

/**
 * A customer who pays for one coffee after the other. Without an answer, they send the same request
 * again.
 */
class CustomerNode implements Node {
  coffee = 0;
  isWaiting = false;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("order", PAUSE_BETWEEN_PAYMENTS_MS);
  }

  onTimer(name: string): void {
    if (name === "order") this.coffee++;
    this.isWaiting = true;
    this.context.send(BANK_ID, { type: "pay", coffee: this.coffee });
    this.context.setTimer("timeout", TIMEOUT_MS);
  }

  onMessage(_from: NodeId, { coffee }: PaymentMessage): void {
    if (!this.isWaiting || coffee !== this.coffee) return;
    this.isWaiting = false;
    this.context.clearTimer("timeout");
    this.context.setTimer("order", PAUSE_BETWEEN_PAYMENTS_MS);
  }
}

/**
 * A bank that charges for every request. Once it checks for repeats, it answers a repeated request
 * without charging again.
 */
class BankNode implements Node {
  /** Numbers of the coffees that were charged. */
  charges: readonly number[] = [];
  checksForRepeats = false;
  /** Number of the last coffee whose request was repeated but not charged again. */
  repeated: number | undefined;

  constructor(private readonly context: Context) {}

  onCommand(): void {
    this.checksForRepeats = true;
  }

  onMessage(from: NodeId, { coffee }: PaymentMessage): void {
    if (this.checksForRepeats && this.charges.includes(coffee)) this.repeated = coffee;
    else this.charges = [...this.charges, coffee];
    this.context.send(from, { type: "paid", coffee });
  }
}

function spawn(context: Context): Node {
  return context.id === BANK_ID ? new BankNode(context) : new CustomerNode(context);
}

const SCENE_SETUP: SceneSetup = {
  nodes: [CUSTOMER_ID, BANK_ID],
  spawn,
  seed: 1,
  faults: { delayMs: [34, 36] },
  commandBody: () => "check",
  startMs: 275,
  pace: 28,
  places: [{ x: 82, y: 50 }, { x: 278, y: 50 }],
  isAboutTiming: true,
  goals: [
    {
      text: "Pay twice for one coffee: tap the bank's answer while it travels.",
      isReached: ({ world }) => findDoubleCharge(world) !== undefined,
    },
    {
      text: "Paid twice! Let the bank check for repeats, and tap its answer again.",
      isReached: ({ world }) => findBank(world).repeated !== undefined,
    },
    { text: "Paid once. The bank knew the request." },
  ],
  describe: describeScene,
};

const findBank = (world: World) => findProgram<BankNode>(world, BANK_ID)!;
const findCustomer = (world: World) => findProgram<CustomerNode>(world, CUSTOMER_ID)!;

/** Returns the last coffee if it was charged twice. */
function findDoubleCharge(world: World): number | undefined {
  const { charges } = findBank(world);
  const lastCharge = charges.at(-1);
  return charges.indexOf(lastCharge!) < charges.length - 1 ? lastCharge : undefined;
}

function describeScene(simulation: Simulation): string {
  const { world } = simulation;
  const { coffee, isWaiting } = findCustomer(world);
  const isMessageInFlight = simulation.messages().length > 0;
  if (isWaiting && !isMessageInFlight) {
    return `No answer. Did you pay for coffee ${coffee}? You cannot know, so you will try again.`;
  }
  if (findDoubleCharge(world) === coffee) {
    return `You paid twice for coffee ${coffee}. The bank took the second request for a new one.`;
  }
  if (findBank(world).repeated === coffee) {
    return `Coffee ${coffee} is already on the bank's list. It charges nothing, and answers again.`;
  }
  return isWaiting
    ? `You pay for coffee ${coffee}, and wait for the answer.`
    : `The bank has answered: you paid for coffee ${coffee}.`;
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const { type, coffee } = payload as PaymentMessage;
  return { name: `${type} ${coffee}`, tone: type === "pay" ? "accent" : "good", canLose: true };
}

/** Figure: what a client knows without an answer, and how it can retry safely. */
export default function UnknownOutcome() {
  const scene = useScene(SCENE_SETUP);
  const { simulation: { world, goalIndex }, places: [you, bank], act } = scene;
  const { coffee, isWaiting } = findCustomer(world);
  const { charges, checksForRepeats } = findBank(world);
  const coffeeEntries = Array.from({ length: coffee }, (_, index) => ({
    text: `${index + 1}`,
    isCommitted: index + 1 < coffee || !isWaiting,
  }));
  return (
    <SceneFrame id="figure-unknown-outcome" about={about} scene={scene} height={176}>
      <Links scene={scene} />
      <NodeDisk
        scene={scene}
        node={0}
        state={isWaiting ? "waiting for an answer" : "drinking coffee"}
        note={isWaiting ? "paid?" : "paid"}
        isSquare
        action={null}
      />
      <NodeDisk
        scene={scene}
        node={1}
        state={checksForRepeats ? "checks for repeats" : "charges for every request"}
        note={checksForRepeats ? "checks" : ""}
        tone={checksForRepeats ? "good" : "ink"}
        action={null}
      />
      {goalIndex > 0 && !checksForRepeats && (
        <Pill
          at={{ x: 180, y: 94 }}
          text="Check for repeats"
          label="Check for repeats in the bank"
          width={120}
          tone="accent"
          isFilled
          onPress={() => act({ kind: "command", node: 1 })}
        />
      )}
      <Log
        scene={scene}
        name={CUSTOMER_ID}
        entries={coffeeEntries}
        at={{ x: you.x, y: 126 }}
        label={`You know that you paid for coffee ${isWaiting ? coffee - 1 : coffee}`}
      />
      <text class="text-[11px] scene-aside" x={you.x} y={156}>what you know</text>
      <Log
        scene={scene}
        name={BANK_ID}
        entries={charges.map((each, index) => ({
          text: `${each}`,
          isCommitted: true,
          isWrong: charges.indexOf(each) < index,
        }))}
        at={{ x: bank.x, y: 126 }}
        label={`The bank charged for coffee ${charges.slice(-4).join(", ")}`}
      />
      <text class="text-[11px] scene-aside" x={bank.x} y={156}>what you paid</text>
      <Messages scene={scene} look={styleMessage} />
    </SceneFrame>
  );
}
