import {
  type Context as EngineContext,
  type Node,
  type Scenario,
  ScriptedPeer,
  withStandIns,
} from "@/engine/mod.ts";
import type { Context, Message, News, NodeId, Status } from "./api.ts";
import { STATUSES } from "./news.ts";

/** Label of the note that records a call of `report`. */
export const OPINION_LABEL = "opinion";

const NEWS_PER_MESSAGE_MAX = 100;

export interface Cluster extends Scenario {
  /** The nodes that don't run the learner's program. */
  readonly scriptedNodes: readonly NodeId[];
}

/** A scripted peer that answers pings, so that no probe of it fails. It never refutes anything. */
export class AckingPeer extends ScriptedPeer {
  onMessage(from: NodeId, { type, seq }: Message): void {
    const news = [{ node: this.context.id, status: "alive", incarnation: 0 }];
    if (type === "ping") this.context.send(from, { type: "ack", seq, news });
  }
}

/** Creates a cluster of the learner's nodes, and optionally of scripted peers. */
export function createCluster(
  members: readonly NodeId[],
  scriptedNodes: readonly NodeId[] = [],
  Peer = ScriptedPeer,
): Cluster {
  const cluster: Cluster = {
    nodes: [...members, ...scriptedNodes],
    scriptedNodes,
    stepsMax: 200,
    spawn: (context, { Member }) =>
      new (Member as new (context: Context) => Node)(createContext(context)),
  };
  return withStandIns(cluster, scriptedNodes, (context) => new Peer(context));
}

/** Creates the learner's context. It checks messages and reports, so monitors can rely on them. */
function createContext(context: EngineContext): Context {
  const { id, peers, setTimer, clearTimer, now, random } = context;
  const nodes = [id, ...peers];
  return Object.freeze(
    {
      id,
      peers,
      setTimer,
      clearTimer,
      now,
      random,
      send: (to, message) =>
        context.send(readChoice("The receiver", to, peers), readMessage(message, to, nodes)),
      report: (opinion) => context.note(OPINION_LABEL, readNews(opinion, nodes)),
      // The program's own notes must not pass for reports.
      note: (label, data) => context.note(label === OPINION_LABEL ? `my ${label}` : label, data),
    } satisfies Context,
  );
}

function readMessage(data: unknown, to: NodeId, nodes: readonly NodeId[]): Message {
  const fields = Object(data) as Record<string, unknown>;
  const type = readChoice("A message's type", fields.type, ["ping", "ping-req", "ack"] as const);
  const seq = readCount("A message's seq", fields.seq);
  const news = readNewsList(fields.news, nodes);
  if (type !== "ping-req") return { type, seq, news };
  const thirdNodes = nodes.slice(1).filter((node) => node !== to);
  if (thirdNodes.length === 0) throw new TypeError("A ping-req needs a third node as its target");
  return { type, seq, target: readChoice("A ping-req's target", fields.target, thirdNodes), news };
}

function readNewsList(data: unknown, nodes: readonly NodeId[]): News[] {
  if (!Array.isArray(data)) throw new TypeError("A message's news must be an array");
  const length = readCount("The length of the news", data.length);
  if (length > NEWS_PER_MESSAGE_MAX) {
    throw new RangeError(`A message may have at most ${NEWS_PER_MESSAGE_MAX} pieces of news`);
  }
  const list: News[] = [];
  for (let index = 0; index < length; index++) list.push(readNews(data[index], nodes));
  return list;
}

function readNews(data: unknown, nodes: readonly NodeId[]): News {
  const { node, status, incarnation } = Object(data) as Record<string, unknown>;
  return {
    node: readChoice("The node in a piece of news", node, nodes),
    status: readChoice<Status>("A status", status, STATUSES),
    incarnation: readCount("An incarnation", incarnation),
  };
}

function readChoice<Choice>(what: string, value: unknown, choices: readonly Choice[]): Choice {
  if (choices.includes(value as Choice)) return value as Choice;
  throw new TypeError(`${what} must be one of these: ${choices.join(", ")}`);
}

function readCount(what: string, value: unknown): number {
  if (Number.isSafeInteger(value) && (value as number) >= 0) return value as number;
  throw new TypeError(`${what} must be a whole number, 0 or more`);
}
