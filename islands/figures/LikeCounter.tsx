import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { type MessageLook, Messages } from "./kit/scene/Messages.tsx";
import { Pill } from "./kit/scene/Pill.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type SceneSetup, useScene } from "./kit/scene/use_scene.ts";
import { formatLikeCount, Phone } from "./like_counter/Phone.tsx";
import {
  type LikesMessage,
  listPhones,
  PhoneNode,
  PHONES,
  sumLikes,
} from "./like_counter/phone.ts";

export const about: FigureDescription = {
  title: "One like too many",
  inWords:
    "Three phones show the same photo. Each has a number of likes, and keeps telling it to the others, which add it to their own. The reader likes the photo once. Soon the phones show two likes, then four, then thousands, because they keep adding a like that they have already counted. Then the reader gives each phone a slot of its own. A phone changes only its own slot, and keeps the larger number of the others. Now all phones show the right number, however often they tell each other.",
};

const SCENE_SETUP: SceneSetup = {
  nodes: PHONES,
  spawn: (context) => new PhoneNode(context),
  seed: 1,
  faults: { delayMs: [26, 44] },
  places: [{ x: 58, y: 62 }, { x: 302, y: 62 }, { x: 180, y: 184 }],
  goals: [
    {
      text: "Like the photo on one phone. Only once!",
      isReached: ({ world }) =>
        listPhones(world).every(({ total }) => total > countGivenLikes(world)),
    },
    {
      text: "They add the same like again and again. Give each phone a slot.",
      isReached: ({ world }) => listPhones(world).every(({ rule }) => rule === "slots"),
    },
    {
      text: "Now like the photo on all three phones.",
      isReached: ({ world }) =>
        listPhones(world).every(({ givenLikes }) => givenLikes > 0) && areTotalsCorrect(world),
    },
    { text: "Every like counts once, however often the phones repeat it." },
  ],
  describe: ({ world }) => describeScene(world),
};

const countGivenLikes = (world: World) =>
  listPhones(world).reduce((sum, { givenLikes }) => sum + givenLikes, 0);
const areTotalsCorrect = (world: World) =>
  listPhones(world).every(({ total }) => total === countGivenLikes(world));

function describeScene(world: World): string {
  const givenLikeCount = countGivenLikes(world);
  const givenLikesText = `${givenLikeCount} ${givenLikeCount === 1 ? "like" : "likes"}`;
  const totals = listPhones(world).map(({ total }) => formatLikeCount(total));
  const totalsText = `${totals[0]}, ${totals[1]} and ${totals[2]}`;
  if (listPhones(world)[0].rule === "slots") {
    return areTotalsCorrect(world)
      ? `You gave ${givenLikesText}, and every phone shows ${givenLikeCount}.`
      : `You gave ${givenLikesText}. The news is still on its way: the phones show ${totalsText}.`;
  }
  return givenLikeCount === 0
    ? "The phones tell each other how many likes they have, and add what they hear."
    : `You gave ${givenLikesText}. The phones show ${totalsText}.`;
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const { rule, counts } = payload as LikesMessage;
  const total = sumLikes(counts);
  if (total === 0) return { tone: "muted" };
  return rule === "sum"
    ? { name: `+${formatLikeCount(total)}`, tone: "bad" }
    : { name: PHONES.map((id) => counts[id] ?? 0).join(" "), tone: "accent" };
}

/**
 * Figure: phones that add up each other's counts count the same like again and again. A slot for
 * each phone (a G-Counter) prevents that.
 */
export default function LikeCounter() {
  const scene = useScene(SCENE_SETUP);
  const { simulation: { goalIndex }, act } = scene;
  return (
    <SceneFrame id="figure-like-counter" about={about} scene={scene} height={242}>
      <Links scene={scene} />
      <Messages scene={scene} look={styleMessage} />
      {PHONES.map((id, node) => <Phone key={id} scene={scene} node={node} />)}
      {goalIndex === 1 && (
        <Pill
          at={{ x: 296, y: 200 }}
          text="One slot each"
          label="Give each phone a slot of its own"
          width={104}
          tone="accent"
          isFilled
          onPress={() => PHONES.forEach((_, node) => act({ kind: "command", node, body: "slots" }))}
        />
      )}
    </SceneFrame>
  );
}
