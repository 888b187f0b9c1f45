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
import { type Scene, useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "Two posts in opposite orders",
  inWords:
    "Ana and Ben post at almost the same time, and know nothing of each other's post. Cem and Dora read both. When the reader slows down a link, Cem sees Ana's post first, and Dora sees Ben's first. Causal consistency allows that. Then all posts go through one server, so that Cem and Dora always see them in the same order, as sequential consistency demands. But when Ben is cut off from the server, he has to wait before he can post.",
};

const WRITERS = ["Ana", "Ben"];
const READERS = ["Cem", "Dora"];
const SERVER_ID = "Server";

const ROUND_MS = 160;
const RETRY_DELAY_MS = 60;

/** A post. In each round, both writers publish one. */
interface Post {
  readonly author: NodeId;
  readonly round: number;
}

/**
 * A writer who publishes a post in every round: directly, or through the server once there is one.
 */
class WriterNode implements Node {
  hasServer = false;
  /** The last post, until the server has confirmed it. */
  pendingPost: Post | undefined;
  /** Number of times that the pending post was sent again. */
  retryCount = 0;
  private round = 0;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("post", 10 + 8 * WRITERS.indexOf(this.context.id));
  }

  /** Sends all posts through the server from now on, beginning with a new first round. */
  onCommand(): void {
    this.hasServer = true;
    this.round = 0;
    this.onStart();
  }

  onTimer(name: string): void {
    const { id, send, setTimer } = this.context;
    if (name === "retry") {
      this.retryCount++;
      return this.sendToServer();
    }
    setTimer("post", ROUND_MS);
    this.round++;
    const post = { author: id, round: this.round };
    if (!this.hasServer) { for (const reader of READERS) send(reader, post); }
    // If the server has not confirmed the last post, there is no new one in this round.
    else if (this.pendingPost === undefined) {
      this.pendingPost = post;
      this.sendToServer();
    }
  }

  onMessage(): void {
    this.pendingPost = undefined;
    this.retryCount = 0;
    this.context.clearTimer("retry");
  }

  private sendToServer(): void {
    this.context.send(SERVER_ID, this.pendingPost as never);
    this.context.setTimer("retry", RETRY_DELAY_MS);
  }
}

/** A reader who sees posts in the order in which they arrive. */
class ReaderNode implements Node {
  posts: readonly Post[] = [];
  /** Authors of the last complete round, in the order in which their posts arrived. */
  arrivalOrder: readonly NodeId[] = [];
  /** True if the posts in `arrivalOrder` came through the server, which decided their order. */
  isOrderedByServer = false;

  /** Removes the posts that arrived before there was a server. */
  onCommand(): void {
    this.posts = [];
    this.arrivalOrder = [];
  }

  onMessage(from: NodeId, post: Post): void {
    const isNewRound = this.posts.every(({ round }) => round < post.round);
    this.posts = isNewRound ? [post] : [...this.posts, post];
    if (this.posts.length < WRITERS.length) return;
    this.arrivalOrder = this.posts.map(({ author }) => author);
    this.isOrderedByServer = from === SERVER_ID;
  }
}

/** A server that sends all posts to the readers in the order in which it received them. */
class ServerNode implements Node {
  constructor(private readonly context: Context) {}

  onMessage(from: NodeId, post: Post): void {
    this.context.send(from, "received");
    for (const reader of READERS) this.context.send(reader, post as never);
  }
}

function spawn(context: Context): Node {
  if (context.id === SERVER_ID) return new ServerNode(context);
  return WRITERS.includes(context.id) ? new WriterNode(context) : new ReaderNode();
}

const findWriter = (world: World, id: NodeId) => findProgram<WriterNode>(world, id)!;
const findReader = (world: World, id: NodeId) => findProgram<ReaderNode>(world, id)!;

const SCENE_SETUP: SceneSetup = {
  nodes: [...WRITERS, ...READERS, SERVER_ID],
  spawn,
  seed: 1,
  faults: { delayMs: [24, 24] },
  commandBody: () => "use the server",
  places: [
    { x: 56, y: 40 },
    { x: 304, y: 40 },
    { x: 56, y: 180 },
    { x: 304, y: 180 },
    { x: 180, y: 110 },
  ],
  goals: [
    {
      text: "Let Cem and Dora see the posts in opposite orders. Slow down a link.",
      isReached: ({ world }) => haveOppositeOrders(world),
    },
    {
      text: "Causal consistency allows that. Now send all posts through a server.",
      isReached: ({ world }) => isOrderedByServer(world),
    },
    {
      text: "One order for everyone. Now cut Ben off from the server.",
      isReached: ({ world }) => findWaitingWriter(world) !== undefined,
    },
    { text: "A post has to wait for the server. That is the price of one order." },
  ],
  describe: describeScene,
};

const isOrderedByServer = (world: World) =>
  READERS.every((id) => findReader(world, id).isOrderedByServer);
/** Returns the writer whose post cannot reach the server, if any. */
const findWaitingWriter = (world: World) =>
  WRITERS.find((id) => findWriter(world, id).retryCount > 0);

function haveOppositeOrders(world: World): boolean {
  const [one, other] = READERS.map((id) => findReader(world, id).arrivalOrder[0]);
  return other !== undefined && one !== other;
}

function describeScene({ world, goalIndex }: Simulation): string {
  const waitingWriter = findWaitingWriter(world);
  if (waitingWriter !== undefined) {
    return `${waitingWriter}'s post has no place in the order until the server has received it.`;
  }
  const [cem, dora] = READERS.map((id) => findReader(world, id).arrivalOrder[0]);
  if (cem === undefined || dora === undefined) {
    return findWriter(world, WRITERS[0]).hasServer
      ? "Ana and Ben send their posts to the server."
      : "Ana and Ben post at almost the same time.";
  }
  if (cem !== dora) return `Cem sees ${cem}'s post first, and Dora sees ${dora}'s first.`;
  if (isOrderedByServer(world)) {
    const cutOffReader = READERS.find((id) =>
      world.isCut(world.indexOf(id), world.indexOf(SERVER_ID))
    );
    return cutOffReader === undefined
      ? `The server received ${cem}'s post first, so everyone sees it first.`
      : `${cutOffReader} gets no posts now, but Ben can still post. Cut Ben's link to the server.`;
  }
  return goalIndex === 0
    ? `Cem and Dora both see ${cem}'s post first. Make it late for one of them.`
    : `Cem and Dora both see ${cem}'s post first.`;
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const { author } = payload as unknown as Post;
  if (author === undefined) return { tone: "muted" };
  return { name: author, tone: author === WRITERS[0] ? "accent" : "warn" };
}

const DIRECT_LINKS = [[0, 2], [0, 3], [1, 2], [1, 3]] as const;
const SERVER_LINKS = [[0, 4], [1, 4], [2, 4], [3, 4]] as const;

/**
 * Figure: causal consistency lets readers see concurrent posts in opposite orders. A server can
 * decide on one order, but then everyone has to reach it.
 */
export default function OppositeOrders() {
  const scene = useScene(SCENE_SETUP);
  const { simulation: { world, goalIndex } } = scene;
  const { hasServer } = findWriter(world, WRITERS[0]);
  return (
    <SceneFrame id="figure-opposite-orders" about={about} scene={scene} height={242}>
      <Links
        key={`${hasServer}`}
        scene={scene}
        pairs={hasServer ? SERVER_LINKS : DIRECT_LINKS}
        canSlow={!hasServer}
        canCut={hasServer}
      />
      {WRITERS.map((id, node) => (
        <NodeDisk
          key={id}
          scene={scene}
          node={node}
          state={findWaitingWriter(world) === id ? "waits" : "posts"}
          note={findWaitingWriter(world) === id ? "waits" : ""}
          tone={node === 0 ? "accent" : "warn"}
          isSquare
          action={null}
        />
      ))}
      {READERS.map((id) => <Reader key={id} scene={scene} id={id} />)}
      {hasServer && <NodeDisk scene={scene} node={4} state="orders all posts" action={null} />}
      {goalIndex === 1 && !hasServer && (
        <Pill
          at={{ x: 180, y: 212 }}
          text="Add a server"
          label="Add a server that orders all posts"
          width={96}
          tone="accent"
          isFilled
          onPress={() => addServer(scene)}
        />
      )}
      <Messages scene={scene} look={styleMessage} />
    </SceneFrame>
  );
}

/** Starts again with a server. Posts that are on their way on the old links disappear. */
function addServer({ simulation, act }: Scene): void {
  for (const { from, node, ordinal } of simulation.messages()) {
    act({ kind: "drop", from, to: node, ordinal });
  }
  [...WRITERS, ...READERS].forEach((_, node) => act({ kind: "command", node }));
}

/** A reader, and the posts of the current round in the order in which they arrived. */
function Reader({ scene, id }: { scene: Scene; id: string }) {
  const { simulation: { world }, places } = scene;
  const node = world.indexOf(id);
  const { posts } = findReader(world, id);
  return (
    <>
      <NodeDisk scene={scene} node={node} state="reads" isSquare action={null} />
      <Log
        // Each round gets a new element. Otherwise, the last round's posts would dissolve as if
        // they were lost.
        key={posts[0]?.round}
        scene={scene}
        name={id}
        entries={posts.map(({ author }) => ({ text: author, isCommitted: true }))}
        at={{ x: places[node].x, y: 222 }}
        size={2}
        label={`${id} sees ${posts.map(({ author }) => author).join(", ")}`}
      />
    </>
  );
}
