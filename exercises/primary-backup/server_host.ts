import {
  type Command as EngineCommand,
  type Context,
  type Data,
  markProvided,
  type Node,
  type NodeId,
} from "@/engine/mod.ts";
import type { Context as ServerContext, ServerNode, View } from "./api.ts";
import { type Announcement, type Ping, VIEW_SERVICE_ID } from "./view_service.ts";

export const PING_TIMER = "view-service:ping";
const PING_INTERVAL_MS = 100;
export const WRAPPER = {
  field: "server",
  timers: [PING_TIMER],
  keys: ["incarnation"],
  peer: VIEW_SERVICE_ID,
};

export type ServerClass = new (context: ServerContext) => ServerNode<Data>;

/** A node that runs the learner's server, and talks to the view service for it. */
export class ServerHost implements Node {
  readonly server: ServerNode<Data>;
  readonly incarnation: number;
  view: View | undefined;
  /** Number of the last view that the server has acknowledged. */
  acknowledged = 0;
  readonly #firstView: View;

  constructor(
    private readonly context: Context,
    Server: ServerClass,
    firstView: View,
  ) {
    markProvided(this, WRAPPER);
    this.#firstView = firstView;
    this.incarnation = (context.load("incarnation") as number ?? 0) + 1;
    context.save("incarnation", this.incarnation);
    this.server = new Server(createServerContext(context, (number) => this.acknowledge(number)));
  }

  onStart(): void {
    this.server.onStart?.();
    if (this.incarnation > 1) return this.ping();
    this.context.setTimer(PING_TIMER, PING_INTERVAL_MS);
    this.learn(this.#firstView);
  }

  onCommand({ body }: EngineCommand): void {
    this.server.onCommand(body);
  }

  onMessage(from: NodeId, message: Data): void {
    if (from !== VIEW_SERVICE_ID) return this.server.onMessage?.(from, message);
    const { view, incarnation } = message as Announcement;
    if (incarnation === this.incarnation && view.number > (this.view?.number ?? 0)) {
      this.learn(view);
    }
  }

  onTimer(name: string): void {
    if (name === PING_TIMER) this.ping();
    else this.server.onTimer?.(name);
  }

  private learn(view: View): void {
    this.view = view;
    this.server.onView({ ...view });
  }

  private acknowledge(number: number): void {
    const isCurrent = this.view?.primary === this.context.id && this.view.number === number;
    if (!isCurrent || this.acknowledged === number) return;
    this.acknowledged = number;
    this.ping();
  }

  private ping(): void {
    const { incarnation, acknowledged } = this;
    const ping: Ping = { type: "ping", acknowledged, known: this.view?.number ?? 0, incarnation };
    this.context.send(VIEW_SERVICE_ID, ping);
    this.context.setTimer(PING_TIMER, PING_INTERVAL_MS);
  }
}

function createServerContext(
  context: Context,
  acknowledge: ServerContext["acknowledge"],
): ServerContext {
  const { id, peers, reply, now, random, note } = context;
  return Object.freeze<ServerContext>({
    id,
    peers: Object.freeze(peers.filter((peer) => peer !== VIEW_SERVICE_ID)),
    acknowledge(viewNumber) {
      if (typeof viewNumber === "number") return acknowledge(viewNumber);
      throw new TypeError("Cannot acknowledge a view without its number: pass view.number");
    },
    send(to, message) {
      if (to !== VIEW_SERVICE_ID) return context.send(to, message);
      throw new TypeError(`Cannot send to ${to}, the view service: use context.acknowledge`);
    },
    reply,
    setTimer(name, delayMs) {
      if (name === PING_TIMER) throw new TypeError(`Choose another name than "${name}"`);
      context.setTimer(name, delayMs);
    },
    clearTimer(name) {
      if (name !== PING_TIMER) context.clearTimer(name);
    },
    now,
    random,
    note,
  });
}
