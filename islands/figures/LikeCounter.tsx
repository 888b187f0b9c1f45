import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";
import { abbreviateNumber, formatLikes, PHONES } from "./like_counter/counts.ts";
import { Phone } from "./like_counter/Phone.tsx";
import {
  type Counter,
  countGivenLikes,
  createPhonesSetup,
  type LikesMessage,
  listPhones,
} from "./like_counter/phone.ts";

export const about: FigureDescription = {
  title: "One like too many",
  inWords:
    "Three phones show the same photo. Each has a number of likes, and keeps telling it to the others, which add it to their own. The reader likes the photo once. Soon the phones show two likes, then four, then thousands, because they keep adding a like that they have already counted.",
};

/** Keeps one number, and adds those that arrive. */
class SumCounter implements Counter {
  total = 0;

  get state(): number {
    return this.total;
  }

  like(): void {
    this.total++;
  }

  merge(theirs: number): void {
    this.total += theirs;
  }
}

const SCENE_SETUP: SceneSetup = {
  ...createPhonesSetup(() => new SumCounter()),
  goals: [
    {
      text: "Like the photo on one phone. Only once!",
      isReached: ({ world }) => listPhones(world).every(({ isWrong }) => isWrong),
    },
    { text: "The phones count the same like again and again." },
  ],
  describe: ({ world }) => describeScene(world),
};

function describeScene(world: World): string {
  const givenCount = countGivenLikes(world);
  const [first, second, third] = listPhones(world).map(({ counter }) =>
    abbreviateNumber(counter.total)
  );
  return givenCount === 0
    ? "The phones tell each other how many likes they have, and add what they hear."
    : `You gave ${formatLikes(givenCount)}. The phones show ${first}, ${second} and ${third}.`;
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const { total } = payload as LikesMessage;
  return total === 0 ? { tone: "muted" } : { name: `+${abbreviateNumber(total)}`, tone: "bad" };
}

/** Figure: phones that add up each other's counts count the same like again and again. */
export default function LikeCounter() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-like-counter" about={about} scene={scene} height={272}>
      <Links scene={scene} />
      <Messages scene={scene} look={styleMessage} />
      {PHONES.map((id, node) => <Phone key={id} scene={scene} node={node} />)}
    </SceneFrame>
  );
}
