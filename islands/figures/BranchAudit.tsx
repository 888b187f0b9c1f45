import type { PendingEvent } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { askBranch, type Audit, readAudit, sendMarkers } from "./branch_audit/audit.ts";
import { BANK, type BankMessage, BRANCHES, readBranch, TOTAL } from "./branch_audit/bank.ts";
import { Ledger } from "./branch_audit/Ledger.tsx";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { Pill } from "./kit/scene/Pill.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "Counting money in flight",
  inWords:
    "Three branches of a bank have €300 together, and keep sending each other money. The reader asks each branch for its balance, and the total is wrong, because some money is always on the links. Then Berlin records its balance and sends a marker to the other two. Each records its own balance when its first marker arrives, and sends markers too. After that, a branch records the money that arrives on a link until that link's marker does. The recorded balances and the money recorded on the links always add up to €300.",
};

const INITIATOR = BRANCHES.indexOf("Berlin");

const SCENE_SETUP: SceneSetup = {
  ...BANK,
  places: [{ x: 60, y: 176 }, { x: 180, y: 34 }, { x: 300, y: 176 }],
  pace: 24,
  goals: [
    {
      text: `Click each branch to count its money. Do you get €${TOTAL}?`,
      isReached: ({ world }) => readAudit(world).isComplete && readAudit(world).total !== TOTAL,
    },
    {
      text: "Asking gave the wrong total. Now let Berlin send markers.",
      isReached: ({ world }) => readAudit(world).isComplete && readAudit(world).usesMarkers,
    },
    { text: "Markers count every euro once, and nobody had to stop." },
  ],
  describe: ({ world }) => describeAudit(readAudit(world)),
};

function describeAudit(audit: Audit): string {
  const { number, usesMarkers, records, isComplete, inBranches, onLinks, total } = audit;
  if (number === 0) return "Three branches keep sending each other money.";
  const missing = BRANCHES.filter((_, node) => records[node] === undefined).join(" and ");
  if (usesMarkers) {
    if (isComplete) {
      return `The audit recorded €${inBranches} in the branches and €${onLinks} on the links. That makes €${total}.`;
    }
    return missing === ""
      ? "All balances are recorded. Each branch records what arrives on a link, until that link's marker does."
      : "Berlin has recorded its balance and sent a marker to each of the other branches.";
  }
  if (!isComplete) return `You've counted €${total} so far. Now ask ${missing}.`;
  if (total === TOTAL) return `You got €${total}, but only by luck. Ask the branches again.`;
  return total < TOTAL
    ? `You got €${total}, so you're €${TOTAL - total} short. You missed money that was in flight.`
    : `You got €${total}, which is €${total - TOTAL} too much. You counted some money twice.`;
}

/** Figure: balances alone don't add up, but a Chandy-Lamport snapshot does. */
export default function BranchAudit() {
  const scene = useScene(SCENE_SETUP);
  const { world, goalIndex } = scene.simulation;
  const audit = readAudit(world);
  const areMarkersOut = audit.usesMarkers && !audit.isComplete;
  return (
    <SceneFrame id="figure-branch-audit" about={about} scene={scene} height={294}>
      <Links scene={scene} />
      {BRANCHES.map((id, node) => {
        const balance = `€${readBranch(world, id).balance}`;
        const isRecorded = !audit.isComplete && audit.records[node] !== undefined;
        const onPress = () => scene.act(askBranch(audit, node));
        return (
          <NodeDisk
            key={id}
            scene={scene}
            node={node}
            state={isRecorded ? `${balance}, recorded` : balance}
            note={balance}
            tone={isRecorded ? "accent" : "ink"}
            isFilled={isRecorded}
            action={areMarkersOut || isRecorded ? null : { verb: "Ask", onPress }}
          />
        );
      })}
      {goalIndex > 0 && (
        <Pill
          at={{ x: 296, y: 30 }}
          text={areMarkersOut ? "Markers sent" : "Send markers"}
          label={areMarkersOut ? "The markers are on their way" : "Send markers from Berlin"}
          width={100}
          tone={areMarkersOut ? "muted" : "accent"}
          isFilled={!areMarkersOut}
          onPress={areMarkersOut ? undefined : () => scene.act(sendMarkers(audit, INITIATOR))}
        />
      )}
      <Ledger audit={audit} y={228} />
      <Messages scene={scene} look={styleMessage} />
    </SceneFrame>
  );
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const message = payload as BankMessage;
  return message.type === "marker"
    ? { name: "marker", tone: "accent" }
    : { name: `€${message.euros}`, tone: "ink" };
}
