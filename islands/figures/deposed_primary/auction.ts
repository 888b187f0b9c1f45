/**
 * An auction on two servers under a view service. It is only good enough for its figure: it relies
 * on messages that arrive in order, and its whole state is one number on disk that never shrinks.
 */
import type { Command, Context, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";

export const VIEW_SERVICE = "Views";
export const SERVERS = ["Berlin", "Madrid"] as const;
export const READER = "Ana";
export const BIDDER = "Ben";
export const NODES = [VIEW_SERVICE, ...SERVERS, READER, BIDDER];

export type View = {
  readonly number: number;
  readonly primary: NodeId;
  readonly backup: NodeId | null;
};

type Request =
  | { readonly type: "bid"; readonly bid: number }
  | { readonly type: "read"; readonly isChecked: boolean };

/** A request on its way between the servers. `view` is the primary's. */
type Forward = { readonly view: View; readonly client: NodeId; readonly request: Request };

export type AuctionMessage =
  | Request
  | { readonly type: "ping"; readonly viewNumber: number }
  | { readonly type: "view" | "copied"; readonly view: View }
  | { readonly type: "copy"; readonly view: View; readonly bid: number }
  | Forward & { readonly type: "forward" | "ok" | "veto" }
  | { readonly type: "answer"; readonly bid: number }
  | { readonly type: "refusal" };

/** A click on a client, or on the switch for checked reads. */
export type ClientCommand =
  | { readonly type: "switch" }
  /** `confirmedBid` is Ben's at the time of the click. A lower answer is stale. */
  | { readonly type: "read"; readonly confirmedBid: number }
  /** `primary` stands for a lookup in the view service. */
  | { readonly type: "bid"; readonly primary: NodeId };

type ServiceState = { readonly view: View; readonly isAcknowledged: boolean };
type ServerState = { readonly view: View; readonly bid: number; readonly acknowledged: number };

const FIRST_VIEW: View = { number: 1, primary: SERVERS[0], backup: SERVERS[1] };
const BID_STEP = 10;
const PING_INTERVAL_MS = 60;
const SILENCE_MS_MAX = 150;
const RETRY_DELAY_MS = 150;

class ViewServiceNode implements Node {
  private readonly silentServers = new Set<NodeId>();
  private state: ServiceState;

  constructor(private readonly context: Context) {
    this.state = context.load("state") as ServiceState ??
      { view: FIRST_VIEW, isAcknowledged: true };
  }

  onStart(): void {
    this.store(this.state);
    for (const server of SERVERS) this.context.setTimer(server, SILENCE_MS_MAX);
  }

  onTimer(server: NodeId): void {
    this.silentServers.add(server);
  }

  onMessage(from: NodeId, { viewNumber }: { viewNumber: number }): void {
    this.silentServers.delete(from);
    this.context.setTimer(from, SILENCE_MS_MAX);
    const { view } = this.state;
    if (from === view.primary && viewNumber === view.number) {
      this.store({ view, isAcknowledged: true });
    }
    const backup = this.silentServers.has(findOtherServer(from)) ? null : findOtherServer(from);
    const isChange = from === view.primary
      ? backup !== view.backup
      : from === view.backup && backup === null && this.state.isAcknowledged;
    if (isChange) {
      const nextView = { number: view.number + 1, primary: from, backup };
      this.store({ view: nextView, isAcknowledged: false });
    }
    this.context.send(from, { type: "view", view: this.state.view });
  }

  private store(state: ServiceState): void {
    this.state = state;
    this.context.save("state", state);
  }
}

class ServerNode implements Node {
  private state: ServerState;

  constructor(private readonly context: Context) {
    this.state = context.load("state") as ServerState ??
      { view: FIRST_VIEW, bid: 0, acknowledged: FIRST_VIEW.number };
  }

  onStart(): void {
    this.store({});
    this.onTimer();
  }

  onTimer(): void {
    const { view, bid, acknowledged } = this.state;
    this.context.send(VIEW_SERVICE, { type: "ping", viewNumber: acknowledged });
    if (view.primary === this.context.id && view.backup !== null && acknowledged < view.number) {
      this.context.send(view.backup, { type: "copy", view, bid });
    }
    this.context.setTimer("ping", PING_INTERVAL_MS);
  }

  onMessage(from: NodeId, message: AuctionMessage): void {
    if ("view" in message && message.view.number > this.state.view.number) {
      this.store({ view: message.view });
      if (message.view.backup === null) this.store({ acknowledged: message.view.number });
    }
    const { view } = this.state;
    const isCurrent = "view" in message && message.view.number === view.number;
    if (message.type === "bid" || message.type === "read") this.serve(from, message);
    else if (message.type === "forward") {
      if (isCurrent) this.apply(message.request);
      this.context.send(from, { ...message, type: isCurrent ? "ok" : "veto" });
    } else if (message.type === "ok" && isCurrent) this.answer(message.client, message.request);
    else if (message.type === "veto") this.context.send(message.client, { type: "refusal" });
    else if (message.type === "copy" && isCurrent) {
      this.store({ bid: message.bid });
      this.context.send(from, { type: "copied", view });
    } else if (message.type === "copied" && isCurrent) this.store({ acknowledged: view.number });
  }

  private serve(client: NodeId, request: Request): void {
    const { view, acknowledged } = this.state;
    if (view.primary !== this.context.id) this.context.send(client, { type: "refusal" });
    else if (acknowledged < view.number) return;
    else if (view.backup === null || (request.type === "read" && !request.isChecked)) {
      this.answer(client, request);
    } else this.context.send(view.backup, { type: "forward", view, client, request });
  }

  private answer(client: NodeId, request: Request): void {
    this.apply(request);
    this.context.send(client, { type: "answer", bid: this.state.bid });
  }

  private apply(request: Request): void {
    if (request.type === "bid") this.store({ bid: Math.max(this.state.bid, request.bid) });
  }

  private store(change: Partial<ServerState>): void {
    this.state = { ...this.state, ...change };
    this.context.save("state", this.state);
  }
}

/** Ana or Ben. After a refusal or a timeout, a client tries the other server. */
class ClientNode implements Node {
  checksReads = false;
  request: Request | undefined;
  server: NodeId = SERVERS[0];
  answer: { bid: number; server: NodeId; isStale: boolean; isChecked: boolean } | undefined;
  private confirmedBid = 0;

  constructor(private readonly context: Context) {}

  onCommand({ body }: Command): void {
    const command = body as ClientCommand;
    if (command.type === "switch") this.checksReads = !this.checksReads;
    else if (command.type === "read") {
      this.confirmedBid = command.confirmedBid;
      this.request = { type: "read", isChecked: this.checksReads };
      this.sendTo(SERVERS[0]);
    } else {
      this.request = { type: "bid", bid: (this.answer?.bid ?? 0) + BID_STEP };
      this.sendTo(command.primary);
    }
  }

  onTimer(): void {
    this.sendTo(findOtherServer(this.server));
  }

  onMessage(server: NodeId, message: AuctionMessage): void {
    if (this.request === undefined) return;
    if (message.type !== "answer") return this.sendTo(findOtherServer(server));
    const { bid } = message;
    const isChecked = this.request.type === "bid" || this.request.isChecked;
    this.answer = { bid, server, isStale: bid < this.confirmedBid, isChecked };
    this.request = undefined;
    this.context.clearTimer("retry");
  }

  private sendTo(server: NodeId): void {
    this.server = server;
    this.context.send(server, this.request!);
    this.context.setTimer("retry", RETRY_DELAY_MS);
  }
}

export function spawnAuctionNode(context: Context): Node {
  if (context.id === VIEW_SERVICE) return new ViewServiceNode(context);
  return [READER, BIDDER].includes(context.id) ? new ClientNode(context) : new ServerNode(context);
}

export function findOtherServer(server: NodeId): NodeId {
  return SERVERS.find((id) => id !== server)!;
}

export function readService(world: World): ServiceState {
  return world.states[world.indexOf(VIEW_SERVICE)].process.read("state") as ServiceState;
}

export function readServer(world: World, server: NodeId): ServerState {
  return world.states[world.indexOf(server)].process.read("state") as ServerState;
}

export function readClient(world: World, client: NodeId): ClientNode {
  return findProgram<ClientNode>(world, client)!;
}

/** Returns the command for a click on Ana or Ben. */
export function createClientCommand(world: World, client: NodeId): ClientCommand {
  return client === READER
    ? { type: "read", confirmedBid: readClient(world, BIDDER).answer?.bid ?? 0 }
    : { type: "bid", primary: readService(world).view.primary };
}
