import type { Context, Node, NodeId } from "@/engine/types.ts";
import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { formatTimeOfDay, NodeClock } from "./kit/scene/NodeClock.tsx";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { NodeDisk } from "./kit/scene/NodeDisk.tsx";
import { Pill } from "./kit/scene/Pill.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { type Scene, useScene } from "./kit/scene/use_scene.ts";

export const about: FigureDescription = {
  title: "The answer that comes first",
  inWords:
    "Ana asks Ben a question, and Ben answers. The chat sorts both messages by their timestamps, so the question comes first. When the reader sets Ben's clock back, or Ana's forward, the answer gets an earlier timestamp than the question, and the chat shows it first. Each message also has a number. Ben's phone continues counting from the question that it has received, so the answer always has the larger number. Sorted by number, the chat is right again, whatever the clocks say.",
};

const PHONES = ["Ana", "Ben"];

/** A chat message, with its time by the author's clock and by the author's Lamport clock. */
interface ChatMessage {
  readonly author: NodeId;
  readonly text: string;
  /** Time on the author's clock. */
  readonly atMs: number;
  /** The author's Lamport clock. */
  readonly count: number;
}

const QUESTIONS = [["Tea?", "Yes!"], ["Sugar?", "No!"], ["Cake?", "Of course!"]];
const PAUSE_BETWEEN_QUESTIONS_MS = 230;
const ANSWER_DELAY_MS = 20;

/** A phone in a chat: Ana asks, and Ben answers. */
class PhoneNode implements Node {
  /** The last question, and its answer. */
  messages: readonly ChatMessage[] = [];
  /** True if messages are sorted by the Lamport clock instead of their time. */
  sortsByCount = false;
  /** Lamport clock: it is larger than that of every message seen so far. */
  private lamportClock = 0;
  private questionCount = 0;

  constructor(private readonly context: Context) {}

  onStart(): void {
    if (this.context.id === PHONES[0]) this.context.setTimer("ask", 1);
  }

  onCommand(): void {
    this.sortsByCount = !this.sortsByCount;
  }

  onTimer(name: string): void {
    if (name === "ask") {
      this.messages = [];
      this.write(QUESTIONS[this.questionCount++ % QUESTIONS.length][0]);
      this.context.setTimer("ask", PAUSE_BETWEEN_QUESTIONS_MS);
    } else this.write(QUESTIONS.find(([question]) => question === this.messages[0].text)![1]);
  }

  onMessage(from: NodeId, message: ChatMessage): void {
    this.lamportClock = Math.max(this.lamportClock, message.count);
    const isQuestion = from === PHONES[0];
    this.messages = isQuestion ? [message] : [...this.messages, message];
    if (isQuestion) this.context.setTimer("answer", ANSWER_DELAY_MS);
  }

  private write(text: string): void {
    const { id, peers } = this.context;
    const message = { author: id, text, atMs: this.context.now(), count: ++this.lamportClock };
    this.messages = [...this.messages, message];
    for (const peer of peers) this.context.send(peer, message);
  }
}

/** Returns a phone's messages in the order in which it shows them. */
function sortChat({ messages, sortsByCount }: PhoneNode): ChatMessage[] {
  const sortKey = sortsByCount ? "count" : "atMs";
  return [...messages].sort((one, other) => one[sortKey] - other[sortKey]);
}

const SCENE_SETUP: SceneSetup = {
  nodes: PHONES,
  spawn: (context) => new PhoneNode(context),
  seed: 1,
  faults: { delayMs: [24, 24] },
  startMs: 232,
  pace: 36,
  places: [{ x: 62, y: 108 }, { x: 298, y: 108 }],
  goals: [
    {
      text: "Get an answer before its question. You can drag the clocks.",
      isReached: ({ world }) => isAnswerAboveQuestion(world),
    },
    {
      text: "That makes no sense. Sort by the messages' numbers instead.",
      isReached: ({ world }) => {
        const [question, answer] = sortChat(findAnasPhone(world));
        return findAnasPhone(world).sortsByCount && answer !== undefined &&
          answer.atMs < question.atMs;
      },
    },
    { text: "Right again, and the clocks are as wrong as before." },
  ],
  describe: ({ world }) => describeScene(world),
};

/** Returns Ana's phone, whose chat the figure shows. */
const findAnasPhone = (world: World) => findProgram<PhoneNode>(world, PHONES[0])!;

function isAnswerAboveQuestion(world: World): boolean {
  const messages = sortChat(findAnasPhone(world));
  return messages.length > 1 && messages[0].author === PHONES[1];
}

function describeScene(world: World): string {
  const chat = findAnasPhone(world);
  const [first, second] = sortChat(chat);
  if (second === undefined) return "Ana asks, and Ben will answer as soon as he reads it.";
  const [one, other] = [first, second].map(({ atMs }) => formatTimeOfDay(atMs));
  if (isAnswerAboveQuestion(world)) {
    return `By the clocks, Ben answered at ${one}, and Ana asked at ${other}.`;
  }
  return chat.sortsByCount
    ? `The question has number ${first.count}. Ben's phone saw it, and went on to ${second.count}.`
    : `Ana asked at ${one}, and Ben answered at ${other}.`;
}

function styleMessage({ payload }: PendingEvent): MessageLook {
  const { text, author } = payload as unknown as ChatMessage;
  return { name: text, tone: author === PHONES[0] ? "accent" : "good" };
}

/**
 * Figure: if a clock is wrong, a chat sorted by time shows an answer above its question. Sorted by
 * Lamport clocks, it does not.
 */
export default function AnswerFirst() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-answer-first" about={about} scene={scene} height={262}>
      <Links scene={scene} />
      {PHONES.map((name, node) => (
        <g key={name}>
          <NodeDisk scene={scene} node={node} state="chats" isSquare action={null} />
          <NodeClock scene={scene} node={node} at={{ x: SCENE_SETUP.places[node].x, y: 34 }} />
        </g>
      ))}
      <Messages scene={scene} look={styleMessage} />
      <Chat scene={scene} />
    </SceneFrame>
  );
}

const CHAT_WIDTH = 250;
const MESSAGE_HEIGHT = 32;

/** The chat, and the button that changes how it is sorted. */
function Chat({ scene: { simulation: { world, goalIndex }, act } }: { scene: Scene }) {
  const chat = findAnasPhone(world);
  const isWrong = isAnswerAboveQuestion(world);
  const otherOrder = chat.sortsByCount ? "time" : "number";
  return (
    <g transform={`translate(${180 - CHAT_WIDTH / 2} 152)`} class="scene-list">
      <rect class="card" width={CHAT_WIDTH} height={104} rx={12} />
      {goalIndex === 0
        ? <text x={CHAT_WIDTH / 2} y={20} class="text-[11px] scene-aside">sorted by time</text>
        : (
          <Pill
            at={{ x: CHAT_WIDTH / 2, y: 18 }}
            text={`Sort by ${otherOrder}`}
            label={`Sort by ${otherOrder}`}
            width={116}
            onPress={() => act({ kind: "command", node: 0 })}
          />
        )}
      <g
        role="img"
        aria-label={`Chat: ${
          sortChat(chat).map(({ author, text }) => `${author}: ${text}`).join(" ")
        }`}
      >
        {sortChat(chat).map(({ author, text, atMs, count }, row) => (
          <g
            key={text}
            transform={`translate(0 ${36 + row * MESSAGE_HEIGHT})`}
          >
            <text x={78} y={18} class={`text-[13px] ${isWrong ? "scene-bad" : ""}`}>
              {author}: {text}
            </text>
            <text x={196} y={18} class="text-[11px] scene-aside">
              {formatTimeOfDay(atMs)}
              {goalIndex > 0 && `, no. ${count}`}
            </text>
          </g>
        ))}
      </g>
    </g>
  );
}
