import { useRef } from "preact/hooks";
import type { Command, Context, Node, NodeId } from "@/engine/types.ts";
import type { PendingEvent, World } from "@/engine/world/world.ts";
import {
  findLeader,
  findLeaders,
  isAnyLinkCut,
  listReachableServers,
  styleRaftMessage,
} from "@/lib/raft_lab/raft_cluster.ts";
import { RaftNode } from "@/lib/raft_lab/raft_node.ts";
import type { RaftState } from "@/lib/raft_lab/raft_state.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { Pill } from "./kit/scene/Pill.tsx";
import { RaftServer } from "./kit/scene/RaftServer.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "A leader that answers with an old value",
  inWords:
    "Three servers keep a counter x, which grows all the time. n1 leads, and Ben reads x from it again and again. When the reader cuts both links of n1, the other two elect a new leader, and x grows there. n1 still believes that it leads, and keeps answering Ben with the old value. With ReadIndex, a leader first asks the others whether it still leads. Nobody answers n1, so Ben gets no answer instead of an old one. When the links are mended, n1 follows the new leader and forwards Ben's reads, and he gets the newest value.",
};

const SERVERS = ["n1", "n2", "n3"];
const CLIENT_ID = "Ben";

type RaftMessage = Parameters<RaftNode["onMessage"]>[1];
type CounterMessage =
  | RaftMessage
  | { readonly type: "Read" }
  | { readonly type: "Value"; readonly x: number }
  /** A leader asks the other servers whether it still leads, and they confirm it. */
  | { readonly type: "StillLeader" | "Confirmed"; readonly term: number };

/** A Raft server with a counter x. The leader increments it regularly, and answers reads. */
class CounterNode extends RaftNode {
  /** True if a leader makes sure that it still leads before it answers a read (ReadIndex). */
  checksLeadership = false;
  private leader: NodeId | undefined;
  /** Nodes whose reads wait until another server has confirmed that this one still leads. */
  private readers: readonly NodeId[] = [];

  constructor(context: Context) {
    super({ ...context, peers: SERVERS.filter((server) => server !== context.id) });
  }

  get x(): number {
    const { log, commitIndex } = this.state;
    return commitIndex === 0 ? 0 : log[commitIndex - 1].command as number;
  }

  /** With each heartbeat, a leader increments x, unless the last entry is still on its way. */
  override onTimer(name: string): void {
    const { role, log, commitIndex, term } = this.state;
    const lastEntry = log.at(-1);
    const canIncrement = lastEntry?.term !== term || commitIndex === log.length;
    if (name !== "heartbeat" || role !== "leader" || !canIncrement) return super.onTimer(name);
    const newValue = (lastEntry?.command as number ?? 0) + 1;
    super.onCommand({ id: "", client: "", body: newValue as never });
  }

  override onCommand({ body }: Command): void {
    this.checksLeadership = body === true;
  }

  override onMessage(from: NodeId, message: CounterMessage): void {
    const { term } = this.state;
    switch (message.type) {
      case "Read":
        return this.onRead(from);
      case "Value":
        return this.context.send(CLIENT_ID, message);
      case "StillLeader":
        if (message.term === term) this.context.send(from, { type: "Confirmed", term });
        return;
      case "Confirmed":
        // One confirmation is enough: together with the leader, that is two of three servers.
        if (message.term === term) this.answerReaders();
        return;
      case "AppendEntries":
        if (message.term >= term) this.leader = from;
    }
    super.onMessage(from, message as RaftMessage);
  }

  /** Answers a read, or forwards it to the leader. */
  private onRead(from: NodeId): void {
    const { role, term } = this.state;
    if (role === "follower" && this.leader !== undefined) {
      this.context.send(this.leader, { type: "Read" });
    }
    if (role !== "leader") return;
    this.readers = [...this.readers, from];
    if (!this.checksLeadership) return this.answerReaders();
    for (const peer of this.context.peers) this.context.send(peer, { type: "StillLeader", term });
  }

  private answerReaders(): void {
    for (const reader of this.readers) this.context.send(reader, { type: "Value", x: this.x });
    this.readers = [];
  }

  private get state(): RaftState {
    return this as unknown as RaftState;
  }
}

const READ_INTERVAL_MS = 130;

/** A client that reads x from n1 again and again. */
class ClientNode implements Node {
  /** The last answer; undefined if the last read got none. */
  x: number | undefined;
  private isWaiting = false;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("read", READ_INTERVAL_MS);
  }

  onTimer(): void {
    if (this.isWaiting) this.x = undefined;
    this.isWaiting = true;
    this.context.send("n1", { type: "Read" });
    this.context.setTimer("read", READ_INTERVAL_MS);
  }

  onMessage(_from: NodeId, { x }: { x: number }): void {
    this.x = x;
    this.isWaiting = false;
  }
}

function spawn(context: Context): Node {
  return context.id === CLIENT_ID ? new ClientNode(context) : new CounterNode(context) as Node;
}

/** Returns the client's last answer; undefined if there was none. */
function readClientAnswer(world: World): number | undefined {
  return findProgram<ClientNode>(world, CLIENT_ID)!.x;
}

/** Returns the last committed value that a server knows. */
function readServerValue(world: World, server: NodeId): number {
  return findProgram<CounterNode>(world, server)!.x;
}

/** Returns whether leaders make sure that they still lead before they answer. */
function isLeadershipChecked(world: World): boolean {
  return findProgram<CounterNode>(world, "n1")!.checksLeadership;
}

/**
 * Returns whether n1's answer is outdated: n1 still believes that it leads, but another leader has
 * committed a newer value. That leader's last value does not count, since it may be later than the
 * read.
 */
function isStaleValue(world: World, x: number): boolean {
  const leaders = findLeaders(world);
  const newestLeader = leaders.at(-1);
  return newestLeader !== 0 && leaders.includes(0) &&
    readServerValue(world, world.nodes[newestLeader!]) > x + 1;
}

const isAnswerStale = (world: World) => {
  const x = readClientAnswer(world);
  return x !== undefined && isStaleValue(world, x);
};

const SCENE_SETUP: SceneSetup = {
  nodes: [...SERVERS, CLIENT_ID],
  spawn,
  seed: 19,
  pace: 50,
  faults: { delayMs: [18, 24] },
  opening: [{ atMs: 1, action: { kind: "fire", node: 0 } }],
  startMs: 190,
  places: [{ x: 180, y: 62 }, { x: 285, y: 212 }, { x: 75, y: 212 }, { x: 40, y: 62 }],
  goals: [
    {
      text: "x keeps growing. Make Ben read an old value. You can cut links.",
      isReached: ({ world }) => isAnswerStale(world),
      isStuck: hasFirstLeaderSteppedDown,
    },
    {
      text: "An old value! Now let leaders ask the others first.",
      isReached: ({ world }) => isLeadershipChecked(world) && readClientAnswer(world) === undefined,
      isStuck: hasFirstLeaderSteppedDown,
    },
    { text: "No answer, but no old value either. Mend the links to help Ben." },
  ],
  describe: describeScene,
};

/** Returns whether n1 has stepped down, after which it gives no old answers. */
function hasFirstLeaderSteppedDown({ world }: Simulation): boolean {
  return !findLeaders(world).includes(0);
}

/**
 * Speed of time while only one link of n1 is cut. The others would otherwise replace n1 after 4
 * seconds, which is too soon for most readers to cut the second link.
 */
const SLOW_SPEED = 1 / 3;

/** Returns whether n2 or n3 will start an election that n1 hears of. */
function willFirstLeaderStepDown(simulation: Simulation): boolean {
  const { world } = simulation;
  return !hasFirstLeaderSteppedDown(simulation) && !world.isCut(1, 2) &&
    world.isCut(0, 1) !== world.isCut(0, 2);
}

function describeScene(simulation: Simulation): string {
  const { world, isDone } = simulation;
  const leader = findLeader(world);
  if (!isDone && hasFirstLeaderSteppedDown(simulation)) {
    return "n1 knows that it does not lead. Start again, and cut both of its links.";
  }
  if (leader === undefined) return "Nobody leads at the moment.";
  const name = world.nodes[leader];
  if (isAnswerStale(world)) {
    return `${name} leads now, and x has grown. But n1 still answers as if it were the leader.`;
  }
  const isCutOff = world.isCut(0, 1) && world.isCut(0, 2);
  if (readClientAnswer(world) === undefined && isCutOff) {
    return "n1 asks whether it still leads. Nobody answers, so it cannot answer Ben.";
  }
  if (leader !== 0) {
    return isCutOff
      ? `${name} has been elected. n1 has not heard of it.`
      : `${name} leads. n1 forwards Ben's reads to it.`;
  }
  if (isCutOff && world.isCut(1, 2)) {
    return "n2 and n3 cannot vote for each other, so nobody replaces n1. Mend their link.";
  }
  if (isCutOff) return "n1 is cut off, and x cannot grow. The others will elect a new leader.";
  if (isDone || !isAnyLinkCut(world)) return "n1 leads. Ben reads x from it again and again.";
  const [reachedServer, ...others] = listReachableServers(world, 0);
  if (others.length > 0) return "n1 leads, and still reaches both others. Cut the links of n1.";
  return `${reachedServer} would tell n1 about a new leader, so cut that link too.` +
    (willFirstLeaderStepDown(simulation) ? " Until then, time runs slowly." : "");
}

function styleMessage(pending: PendingEvent, world: World): MessageLook {
  const message = pending.payload as CounterMessage;
  switch (message.type) {
    case "Read":
      return { name: "x?", tone: "ink" };
    case "Value":
      return { name: `x=${message.x}`, tone: isStaleValue(world, message.x) ? "bad" : "good" };
    case "StillLeader":
      return { name: "do I lead?", tone: "warn" };
    case "Confirmed":
      return { name: "yes", tone: "good" };
    case "AppendEntries":
      return message.entries.length === 0
        ? { tone: "accent" }
        : { name: `x=${message.entries.at(-1)!.command}`, tone: "accent" };
    default:
      return styleRaftMessage(pending);
  }
}

/** Figure: why a leader must make sure that it still leads before it answers a read. */
export default function StaleRead() {
  const speed = useRef(1);
  const scene = useScene(SCENE_SETUP, speed.current);
  const { simulation, act } = scene;
  speed.current = willFirstLeaderStepDown(simulation) ? SLOW_SPEED : 1;
  const { world } = simulation;
  const x = readClientAnswer(world);
  const checksLeadership = isLeadershipChecked(world);
  return (
    <SceneFrame id="figure-stale-read" about={about} scene={scene} height={250}>
      <Links scene={scene} pairs={[[0, 3]]} />
      <Links scene={scene} pairs={[[0, 1], [0, 2], [1, 2]]} canCut />
      {SERVERS.map((id, node) => (
        <RaftServer
          key={id}
          scene={scene}
          node={node}
          note={`x=${readServerValue(world, id)}`}
          size={SERVERS.length}
          action={null}
        />
      ))}
      <NodeDisk
        scene={scene}
        node={SERVERS.length}
        state={x === undefined ? "gets no answer" : `has read x=${x}`}
        note={`x=${x ?? "?"}`}
        tone={isAnswerStale(world) ? "bad" : "ink"}
        isSquare
        action={null}
      />
      {/* Asking first from the beginning would leave no old value to find. */}
      {simulation.goalIndex > 0 && (
        <Pill
          at={{ x: 290, y: 62 }}
          text="ask first"
          label={checksLeadership
            ? "Leaders ask first. Let them answer at once"
            : "Leaders answer at once. Let them ask first"}
          tone="accent"
          isFilled={checksLeadership}
          onPress={() =>
            SERVERS.forEach((_, node) => act({ kind: "command", node, body: !checksLeadership }))}
        />
      )}
      <Messages scene={scene} look={styleMessage} />
    </SceneFrame>
  );
}
