import type { World } from "@/engine/world/world.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import {
  BankNode,
  BANKS,
  CUSTOMER_ID,
  CustomerNode,
  findBank,
  isTooEarly,
  listPayments,
} from "./commit_wait/banks.ts";
import { PaymentTimeline } from "./commit_wait/PaymentTimeline.tsx";
import { Pill } from "./kit/scene/Pill.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "Wait until it is past",
  inWords:
    "Ana pays in Berlin, then in Madrid, then in Berlin again. Each bank has a clock with an error bar: the true time is somewhere inside. A payment gets the latest time of the bar. The reader can move the bars, but the true time always stays inside. With one clock fast and the other slow, a later payment gets an earlier time than the one before it. Then the banks start to wait: they confirm a payment only when its time has left the error bar. By then it is past for every clock, so the next payment always gets a later time.",
};

/**
 * Number of payments that must be confirmed in the right order before the figure tells the reader
 * that the order cannot be broken.
 */
const CORRECT_PAYMENTS_MIN = 3;

const SCENE_SETUP: SceneSetup = {
  nodes: [...BANKS, CUSTOMER_ID],
  spawn: (context) =>
    context.id === CUSTOMER_ID ? new CustomerNode(context) : new BankNode(context),
  seed: 1,
  faults: { delayMs: [3, 3] },
  commandBody: () => "wait",
  startMs: 75,
  pace: 24,
  places: [],
  goals: [
    {
      text: "Drag the clocks until a later payment gets an earlier time.",
      isReached: ({ world }) => {
        const payments = listPayments(world);
        return payments.some((each) => each.isConfirmed && isTooEarly(payments, each));
      },
    },
    {
      text: "Wrong order! Let the banks wait until a payment's time is past.",
      isReached: ({ world }) => BANKS.every((bank) => findBank(world, bank).waits),
    },
    {
      text: "Now try to break the order again.",
      isReached: ({ world }) => {
        const payments = listPayments(world);
        return payments.filter(({ isConfirmed }) => isConfirmed).length >= CORRECT_PAYMENTS_MIN &&
          !payments.some((each) => isTooEarly(payments, each));
      },
    },
    { text: "You cannot. When a payment is confirmed, its time is certainly past." },
  ],
  describe: ({ world }) => describeScene(world),
};

function describeScene(world: World): string {
  const payments = listPayments(world);
  const lastPayment = payments.at(-1);
  if (lastPayment === undefined) return "Ana pays in Berlin and Madrid in turn.";
  const { number, bank } = lastPayment;
  const { waits } = findBank(world, bank);
  // Without a wait, payments follow each other too quickly for a sentence about each.
  const recentPayments = payments.slice(waits ? -1 : -2);
  const earlyPayment = recentPayments.findLast((payment) => isTooEarly(payments, payment));
  if (earlyPayment !== undefined) {
    const { number } = earlyPayment;
    return `Ana made payment ${number} after payment ${number - 1}, but its time is earlier.`;
  }
  return waits
    ? `${bank} confirms payment ${number} only after its time has left the error bar.`
    : "Each payment gets the latest time that the clock of its bank allows.";
}

/**
 * Figure: Spanner's commit wait. Banks confirm a payment only when its timestamp is certainly past,
 * so the order of the timestamps is the real one.
 */
export default function CommitWait() {
  const scene = useScene(SCENE_SETUP);
  const { simulation: { goalIndex }, act } = scene;
  return (
    <SceneFrame id="figure-commit-wait" about={about} scene={scene} height={206}>
      <PaymentTimeline scene={scene} />
      {goalIndex === 1 && (
        <Pill
          at={{ x: 100, y: 16 }}
          text="Wait"
          label="Let the banks wait"
          width={70}
          tone="accent"
          isFilled
          onPress={() => BANKS.forEach((_, node) => act({ kind: "command", node }))}
        />
      )}
    </SceneFrame>
  );
}
