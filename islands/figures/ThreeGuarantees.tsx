import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import {
  CHAT_ANSWER,
  CHAT_COPY_IDS,
  type ChatCopyMessage,
  CONSISTENCY_GUARANTEES,
  CopyNode,
  hasAllPosts,
  listPostsSeenByCem,
  PEOPLE,
} from "./chat_copies/copy.ts";
import { Phone } from "./chat_copies/Phone.tsx";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "Yes to what?",
  inWords:
    "Ana asks Ben and Cem: Tea? Ben answers: Yes! Cem's phone cannot reach Ana's. The same happens three times, with three guarantees, and the reader opens Cem's phone each time. With eventual consistency, he sees an answer without a question. With causal consistency, he sees nothing yet, because the answer is held back until the question arrives. With linearizability, his phone asks a majority of the copies, so he sees both. When the links are mended, all three phones show the same.",
};

const ROW_HEIGHT = 106;
/** For each row: the nodes of Ana's and of Cem's phone. The link between them is cut. */
const CUT_LINKS = CONSISTENCY_GUARANTEES.map((_, row) => [3 * row, 3 * row + 2] as const);
const UNCUT_LINKS = CONSISTENCY_GUARANTEES.flatMap((_, row) =>
  [0, 1].map((column) => [3 * row + column, 3 * row + column + 1] as const)
);

const SCENE_SETUP: SceneSetup = {
  nodes: CHAT_COPY_IDS,
  spawn: (context) => new CopyNode(context),
  seed: 1,
  faults: { delayMs: [24, 24] },
  commandBody: () => "look",
  opening: CUT_LINKS.map(([from, to]) => ({ atMs: 0, action: { kind: "cut", from, to } })),
  startMs: 180,
  pace: 32,
  places: CONSISTENCY_GUARANTEES.flatMap((_, row) =>
    [{ x: 40, y: 36 }, { x: 180, y: 78 }, { x: 320, y: 36 }]
      .map(({ x, y }) => ({ x, y: y + ROW_HEIGHT * row }))
  ),
  goals: [
    {
      text: "Open the phone on which Cem sees an answer without a question.",
      isReached: ({ world }) => listPostsSeenByCem(world, "eventual")?.join() === CHAT_ANSWER,
      isStuck: ({ world }) => hasCemAllPosts(world),
    },
    {
      text: "Yes to what? Open the other phones too.",
      isReached: ({ world }) =>
        CONSISTENCY_GUARANTEES.every((each) => listPostsSeenByCem(world, each) !== undefined),
    },
    {
      text: "Three guarantees, three answers. Now mend the links.",
      isReached: ({ world }) =>
        CONSISTENCY_GUARANTEES.every((each) => listPostsSeenByCem(world, each)?.length === 2),
    },
    { text: "In the end, all see the same. The guarantees differ only until then." },
  ],
  describe: describeScene,
};

/** True if the question has reached Cem, whose phone then shows no answer without it. */
function hasCemAllPosts(world: World): boolean {
  return findProgram<CopyNode>(world, "Cem, eventual")!.posts.length === 2;
}

function describeScene({ world, goalIndex }: Simulation): string {
  if (goalIndex === 0 && hasCemAllPosts(world)) {
    return "The question has reached Cem's phones. Start again, and open them before you mend links.";
  }
  const openedGuarantees = CONSISTENCY_GUARANTEES.filter((each) =>
    listPostsSeenByCem(world, each) !== undefined
  );
  if (openedGuarantees.length === 0) {
    return "Ana has asked, and Ben has answered. Cem cannot reach Ana.";
  }
  if (CONSISTENCY_GUARANTEES.every((each) => listPostsSeenByCem(world, each)?.length === 2)) {
    return "All copies have the question and the answer.";
  }
  return openedGuarantees.map((each) =>
    `${each[0].toUpperCase()}${each.slice(1)}: ${
      POSTS_SEEN_TEXTS[listPostsSeenByCem(world, each)!.length]
    }`
  ).join(". ") +
    ".";
}

/** Descriptions of what Cem sees, by the number of messages. */
const POSTS_SEEN_TEXTS = ["nothing yet", "only the answer", "both messages"];

function styleMessage({ payload, node }: PendingEvent, world: World): MessageLook {
  const { kind, posts } = payload as unknown as ChatCopyMessage;
  const hasNewPosts = kind === "update" &&
    !hasAllPosts(findProgram<CopyNode>(world, CHAT_COPY_IDS[node])!, posts);
  return hasNewPosts ? { name: posts[0].text, tone: "accent" } : { tone: "muted" };
}

/**
 * Figure: what a phone may show under eventual consistency, causal consistency and linearizability
 * while a link is cut.
 */
export default function ThreeGuarantees() {
  const scene = useScene(SCENE_SETUP);
  // Cut or mend the links of all rows with one click, so that the rows can be compared.
  const sceneWithCommonCuts: typeof scene = {
    ...scene,
    act: (action) => CUT_LINKS.forEach(([from, to]) => scene.act({ ...action, from, to } as never)),
  };
  return (
    <SceneFrame id="figure-three-guarantees" about={about} scene={scene} height={3 * ROW_HEIGHT}>
      <Links scene={scene} pairs={UNCUT_LINKS} />
      <Links scene={sceneWithCommonCuts} pairs={CUT_LINKS} canCut />
      <Messages scene={scene} look={styleMessage} />
      {CONSISTENCY_GUARANTEES.map((guarantee, row) => (
        <g key={guarantee}>
          <text x={180} y={16 + ROW_HEIGHT * row} class="text-[13px]">{guarantee}</text>
          {PEOPLE.map((name, column) => (
            <Phone
              key={name}
              scene={scene}
              name={name}
              guarantee={guarantee}
              node={3 * row + column}
            />
          ))}
        </g>
      ))}
    </SceneFrame>
  );
}
