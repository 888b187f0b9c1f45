import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import {
  type AccountMessage,
  type Atm,
  type Bank,
  type Customer,
  DEPOSIT,
  FIRST_BALANCE,
  type Outcome,
  spawn,
} from "./cut_off_atm/account.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NODE_RADIUS, NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { Pill } from "./kit/scene/Pill.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "Answer or refuse?",
  inWords:
    "Ana asks an ATM for her balance. It checks with the bank, and shows €100. The reader cuts the link between the two, and deposits €50 at the bank. When Ana asks again, the ATM hears nothing from the bank. If it answers from its own copy, Ana sees a stale €100: the system is available, but not consistent. If it refuses, she sees nothing wrong, but the system is not available. Once the link is mended, she gets the right balance.",
};

const [ANA, ATM, BANK] = [0, 1, 2];
const BUTTON_Y = 138;

const SETUP: SceneSetup = {
  nodes: ["Ana", "ATM", "Bank"],
  spawn,
  seed: 1,
  faults: { delayMs: [24, 26] },
  places: [{ x: 40, y: 62 }, { x: 158, y: 62 }, { x: 306, y: 62 }],
  opening: [{ atMs: 0, action: { kind: "command", node: ANA, body: FIRST_BALANCE } }],
  goals: [
    {
      text: "Cut the link between the ATM and the bank.",
      isReached: ({ world }) => world.isCut(ATM, BANK),
    },
    {
      text: "Show Ana a stale balance: deposit, let her ask, and answer.",
      isReached: ({ world }) => countOutcomes(world, "stale") > 0,
      isUndone: ({ world }) => !world.isCut(ATM, BANK),
    },
    {
      text: "That cost consistency. Let her ask again, and refuse.",
      isReached: ({ world }) => countOutcomes(world, "refused") > 0,
      isUndone: ({ world }) => !world.isCut(ATM, BANK),
    },
    {
      text: "Refusing costs availability. Mend the link, and ask again.",
      isReached: ({ world }) => findPrograms(world).ana.outcomes.at(-1) === "checked",
    },
    { text: "You have both again. Only a partition forces the choice." },
  ],
  describe: ({ world }) => describeScene(world),
};

/** Figure: a node that is cut off gives up either consistency or availability. */
export default function CutOffAtm() {
  const scene = useScene(SETUP);
  const { simulation: { world }, act, places } = scene;
  const { atm, bank } = findPrograms(world);
  return (
    <SceneFrame id="figure-cut-off-atm" about={about} scene={scene} height={184}>
      <Links scene={scene} pairs={[[ANA, ATM]]} />
      <CustomerDisk scene={scene} />
      <Links scene={scene} pairs={[[ATM, BANK]]} canCut />
      <Balance scene={scene} node={ATM} euros={atm.balance} />
      <Balance scene={scene} node={BANK} euros={bank.balance} />
      <Choice scene={scene} x={places[ATM].x - 40} verb="Answer" cost="stale" />
      <Choice scene={scene} x={places[ATM].x + 40} verb="Refuse" cost="refused" />
      <Pill
        at={{ x: places[BANK].x, y: BUTTON_Y }}
        width={90}
        text={`Deposit €${DEPOSIT}`}
        label={`Deposit €${DEPOSIT} at the bank`}
        tone="accent"
        onPress={() => act({ kind: "command", node: BANK, body: null })}
      />
      <Messages scene={scene} look={styleMessage} />
    </SceneFrame>
  );
}

function Balance({ scene, node, euros }: { scene: Scene; node: number; euros: number }) {
  const { x, y } = scene.places[node];
  return (
    <>
      {/* Keeps a tap on the disk from reaching the link below it. */}
      <circle cx={x} cy={y} r={NODE_RADIUS} fill="transparent" />
      <NodeDisk scene={scene} node={node} state={`€${euros}`} note={`€${euros}`} action={null} />
    </>
  );
}

function CustomerDisk({ scene }: { scene: Scene }) {
  const { ana: { isWaiting, outcomes, shownBalance }, bank } = findPrograms(scene.simulation.world);
  const onPress = () => scene.act({ kind: "command", node: ANA, body: bank.balance });
  const isStale = outcomes.at(-1) === "stale";
  const isRefused = outcomes.at(-1) === "refused";
  return (
    <>
      <NodeDisk
        scene={scene}
        node={ANA}
        state={isWaiting ? "waiting" : "customer"}
        note={isWaiting ? "waiting" : "Ask"}
        tone={isWaiting ? "warn" : "accent"}
        isFilled={!isWaiting}
        isSquare
        action={isWaiting ? null : { verb: "Ask", label: "Ask for the balance", onPress }}
      />
      {!isWaiting && (
        <text x={40} y={28} class={`text-[12px] ${isStale || isRefused ? "scene-bad" : ""}`}>
          {isRefused ? "refused" : `${isStale ? "stale" : "sees"} €${shownBalance}`}
        </text>
      )}
    </>
  );
}

/** One of the ATM's options after a timeout, and what it has cost so far. */
function Choice(
  { scene, x, verb, cost }: { scene: Scene; x: number; verb: string; cost: Outcome },
) {
  const { world } = scene.simulation;
  const { hasTimedOut } = findPrograms(world).atm;
  const count = countOutcomes(world, cost);
  const choose = () => scene.act({ kind: "command", node: ATM, body: verb });
  return (
    <>
      <g opacity={hasTimedOut ? 1 : 0.45}>
        <Pill
          at={{ x, y: BUTTON_Y }}
          text={verb}
          label={hasTimedOut ? `${verb} Ana's request` : `${verb}: only after a timeout`}
          tone={hasTimedOut ? "accent" : "muted"}
          isFilled={hasTimedOut}
          onPress={hasTimedOut ? choose : undefined}
        />
      </g>
      {count > 0 && (
        <text x={x} y={BUTTON_Y + 32} class="scene-bad text-[12px]">{count} {cost}</text>
      )}
    </>
  );
}

function describeScene(world: World): string {
  const { ana, atm, bank } = findPrograms(world);
  if (atm.hasTimedOut) return "The bank is silent. Should the ATM answer from its copy, or refuse?";
  if (ana.isWaiting) return "Ana has asked for her balance, and is waiting for the ATM.";
  if (ana.outcomes.at(-1) === "checked" && bank.balance > atm.balance) {
    return `The account now holds €${bank.balance}, but the ATM's copy says €${atm.balance}.`;
  }
  const result = `Ana saw €${ana.shownBalance}`;
  switch (ana.outcomes.at(-1)) {
    case "refused":
      return "“Please try again later.” Ana saw nothing wrong, but a working ATM turned her away.";
    case "stale":
      return `${result}, but she already had €${ana.balanceWhenAsked} when she asked.`;
    case "lucky":
      return `${result}, which was right when she asked. That was luck: the ATM couldn't know. Ask again.`;
    default:
      return `${result}, after the ATM had checked with the bank.`;
  }
}

function findPrograms(world: World): { ana: Customer; atm: Atm; bank: Bank } {
  return {
    ana: findProgram<Customer>(world, "Ana")!,
    atm: findProgram<Atm>(world, "ATM")!,
    bank: findProgram<Bank>(world, "Bank")!,
  };
}

function countOutcomes(world: World, outcome: Outcome): number {
  return findPrograms(world).ana.outcomes.filter((each) => each === outcome).length;
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const message = payload as AccountMessage;
  if (message.type === "ask") return { name: "balance?", tone: "warn" };
  if (message.type === "refused") return { name: "sorry", tone: "bad" };
  return { name: `€${message.balance}`, tone: "accent" };
}
