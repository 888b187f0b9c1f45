import type { Context, Node, NodeId } from "@/engine/types.ts";
import type { PendingEvent, World } from "@/engine/world/world.ts";
import {
  describeMissingMajority,
  findLeader,
  readLogEntries,
  styleRaftMessage,
} from "@/lib/raft_lab/raft_cluster.ts";
import { RaftNode } from "@/lib/raft_lab/raft_node.ts";
import { type RaftState, readRaftState } from "@/lib/raft_lab/raft_state.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { Links } from "./kit/scene/Links.tsx";
import { Log } from "./kit/scene/Log.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { RaftServer } from "./kit/scene/RaftServer.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "A command travels to three logs",
  inWords:
    "A client sends a command to the leader of three servers. The leader writes it to its log and sends it to both followers. As soon as two of the three logs contain the command, it is committed. The leader applies it and answers the client. The followers learn about this from the next heartbeat and apply the command too. The reader can tap a message from the leader on its way to lose it. The command is committed anyway, because one follower is enough for a majority, and the leader sends the command to the other one again.",
};

const CLIENT_ID = "client";
const SERVERS = ["n1", "n2", "n3"];

type RaftMessage = Parameters<RaftNode["onMessage"]>[1];
/** A message between client and server: a command, or the confirmation that it is committed. */
type ClientMessage = { readonly type: "Write" | "Done"; readonly command: string };
type ClusterMessage = RaftMessage | ClientMessage;

/** A Raft server that accepts commands from a client, and executes each only once. */
class ServerNode extends RaftNode {
  constructor(context: Context) {
    super({ ...context, peers: SERVERS.filter((server) => server !== context.id) });
  }

  override onMessage(from: NodeId, message: ClusterMessage): void {
    const state = this as unknown as RaftState;
    const { commitIndex } = state;
    if (message.type === "Write") this.write(state, message.command);
    else super.onMessage(from, message as RaftMessage);
    if (state.role !== "leader") return;
    for (const entry of state.log.slice(commitIndex, state.commitIndex)) this.answer(entry.command);
  }

  private write({ log, commitIndex }: RaftState, command: string): void {
    const index = log.findIndex((entry) => entry.command === command);
    if (index < 0) this.onCommand({ id: command, client: CLIENT_ID, body: command as never });
    else if (index < commitIndex) this.answer(command);
  }

  private answer(command: unknown): void {
    this.context.send(CLIENT_ID, { type: "Done", command });
  }
}

/** Time of the first command, after a leader has been elected. */
const FIRST_COMMAND_MS = 300;
const PAUSE_BETWEEN_COMMANDS_MS = 70;
const RETRY_DELAY_MS = 170;

/** Sends commands one after the other. If there is no answer, it retries with the next server. */
class ClientNode implements Node {
  command: string | undefined;
  private commandCount = 0;
  private retryCount = 0;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("next", FIRST_COMMAND_MS);
  }

  onTimer(name: string): void {
    if (name === "next") this.command = `x=${++this.commandCount}`;
    else this.retryCount++;
    this.context.send(SERVERS[Math.floor(this.retryCount / 2) % SERVERS.length], {
      type: "Write",
      command: this.command,
    });
    this.context.setTimer("retry", RETRY_DELAY_MS);
  }

  onMessage(_from: NodeId, { command }: ClientMessage): void {
    if (command !== this.command) return;
    this.context.clearTimer("retry");
    this.context.setTimer("next", PAUSE_BETWEEN_COMMANDS_MS);
  }
}

function spawn(context: Context): Node {
  return context.id === CLIENT_ID ? new ClientNode(context) : new ServerNode(context) as Node;
}

/** Progress of a client's command, from the first log to all servers. */
interface CommandProgress {
  readonly command: string | undefined;
  /** Number of servers whose logs contain the command. */
  readonly copyCount: number;
  /** Number of servers that have applied the command. */
  readonly appliedCount: number;
}

function findCommandProgress(
  world: World,
  command = findProgram<ClientNode>(world, CLIENT_ID)?.command,
): CommandProgress {
  const appliedFlags = SERVERS.flatMap((id) => {
    const state = readRaftState(world, id);
    const index = state?.log.findIndex((entry) => entry.command === command) ?? -1;
    return index < 0 ? [] : [index < state!.commitIndex];
  });
  return {
    command,
    copyCount: appliedFlags.length,
    appliedCount: appliedFlags.filter((isApplied) => isApplied).length,
  };
}

const SCENE_SETUP: SceneSetup = {
  nodes: [CLIENT_ID, ...SERVERS],
  spawn,
  seed: 7,
  faults: { delayMs: [18, 24] },
  startMs: 285,
  pace: 32,
  places: [{ x: 40, y: 70 }, { x: 180, y: 70 }, { x: 75, y: 232 }, { x: 285, y: 232 }],
  isAboutTiming: true,
  goals: [
    {
      text: "Follow the command from the client to all three logs.",
      isReached: ({ world }) => findCommandProgress(world, "x=1").appliedCount === SERVERS.length,
    },
    {
      text: "Now tap a command on its way to a follower, to lose it.",
      isReached: (simulation) => findLostCommand(simulation) !== undefined,
    },
    {
      text: "You have lost a message. Will the command still be committed?",
      isReached: (simulation) =>
        findCommandProgress(simulation.world, findLostCommand(simulation)).appliedCount > 0,
    },
    { text: "Committed anyway. Two of the three logs are enough." },
  ],
  describe: ({ world }) => describeScene(world),
};

/** Returns the command that was lost last on its way to a follower. */
function findLostCommand({ lostMessages }: Simulation): string | undefined {
  return lostMessages.map(({ message }) => findCommandInMessage(message)).findLast((each) =>
    each !== undefined
  );
}

/** Returns the command that a leader sends to a follower in this message, if any. */
function findCommandInMessage({ payload }: PendingEvent): string | undefined {
  const message = payload as ClusterMessage;
  return message.type === "AppendEntries"
    ? message.entries.at(-1)?.command as string | undefined
    : undefined;
}

/** Returns how to draw a message. Heartbeats and replies that bring no news have no label. */
function styleMessage(pending: PendingEvent, world: World): MessageLook {
  const message = pending.payload as ClusterMessage;
  const receiver = readRaftState(world, world.nodes[pending.node]);
  const sender = world.nodes[pending.from];
  switch (message.type) {
    case "Write":
      return { name: message.command, tone: "ink" };
    case "Done":
      return { name: "done", tone: "good" };
    case "AppendEntries":
      if (message.entries.length > 0) {
        return { name: findCommandInMessage(pending), tone: "accent", canLose: true };
      }
      return message.leaderCommit > (receiver?.commitIndex ?? Infinity)
        ? { name: "committed", tone: "good" }
        : { tone: "accent" };
    case "AppendEntriesReply":
      return message.matchIndex > (receiver?.matchIndex[sender] ?? Infinity)
        ? { name: "stored", tone: "warn" }
        : { tone: "muted" };
    default:
      return styleRaftMessage(pending);
  }
}

function describeScene(world: World): string {
  const missingMajorityText = describeMissingMajority(world, SERVERS);
  if (missingMajorityText !== undefined) return missingMajorityText;
  const leader = findLeader(world);
  if (leader === undefined) return "There is no leader, so the client has to wait for an election.";
  const { command, copyCount, appliedCount } = findCommandProgress(world);
  const name = world.nodes[leader];
  if (command === undefined) {
    return `${name} is the leader. The client is about to send it a command.`;
  }
  if (copyCount === 0) return `The client sends ${command} to the leader.`;
  if (appliedCount === SERVERS.length) return `All three servers have applied ${command}.`;
  if (appliedCount > 0) {
    return `${command} is in most of the logs, so it is committed. ${name} applies it and answers.`;
  }
  return `${name} has written ${command} to its log and is sending it to the followers.`;
}

/** Figure: how a command gets committed, and what happens if a message is lost. */
export default function CommandTravels() {
  const scene = useScene(SCENE_SETUP);
  const { world } = scene.simulation;
  return (
    <SceneFrame id="figure-command-travels" about={about} scene={scene} height={313}>
      <Links scene={scene} pairs={[[0, 1], [1, 2], [1, 3], [2, 3]]} />
      <NodeDisk scene={scene} node={0} state="sends commands" isSquare action={null} />
      {SERVERS.map((id, index) => {
        const entries = readLogEntries(world, id);
        const { x, y } = SCENE_SETUP.places[index + 1];
        const lastCommittedEntry = entries.findLast(({ isCommitted }) => isCommitted);
        return (
          <g key={id}>
            <RaftServer
              scene={scene}
              node={index + 1}
              note={lastCommittedEntry?.text ?? "x=0"}
              size={SERVERS.length}
            />
            <Log
              scene={scene}
              name={id}
              at={index === 0 ? { x: x + 105, y } : { x, y: y + 60 }}
              entries={entries}
              size={3}
              cellWidth={42}
              hasIndices
            />
          </g>
        );
      })}
      <Messages scene={scene} look={styleMessage} />
    </SceneFrame>
  );
}
