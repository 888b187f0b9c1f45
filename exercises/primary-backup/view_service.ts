import { type Context, markProvided, type Node, type NodeId } from "@/engine/mod.ts";
import type { View } from "./api.ts";

export const VIEW_SERVICE_ID = "n1";

/** Time without a ping after which a server counts as failed. */
const SILENCE_MS = 300;

/** A server's sign of life. Its incarnation is the number of times that it has started. */
export interface Ping {
  readonly type: "ping";
  readonly incarnation: number;
  /** Numbers of the last views that the server has learned of and acknowledged; 0 for none. */
  readonly known: number;
  readonly acknowledged: number;
}

/** Tells one incarnation of a server about a view. */
export interface Announcement {
  readonly type: "view";
  readonly view: View;
  readonly incarnation: number;
}

/** The state that the view service keeps on its disk. */
export interface ViewRecord {
  readonly view: View;
  readonly isAcknowledged: boolean;
  /** By server: its incarnation when the view began. A role belongs to that incarnation alone. */
  readonly incarnations: Readonly<Record<NodeId, number>>;
}

export function createFirstRecord(servers: readonly NodeId[]): ViewRecord {
  return {
    view: { number: 1, primary: servers[0], backup: servers[1] ?? null },
    isAcknowledged: false,
    incarnations: Object.fromEntries(servers.map((server) => [server, 1])),
  };
}

/** Returns the name of the view service's timer that fires if a server stops pinging. */
export function nameSilenceTimer(server: NodeId): string {
  return `silent:${server}`;
}

/**
 * Chooses the primary and the backup. Unlike the view service of MIT 6.824's lab, it replaces a
 * backup without an acknowledgment, since a primary could wait forever for a backup that has crashed.
 */
export class ViewService implements Node {
  record: ViewRecord;
  /** By server: the latest incarnation that has pinged. */
  readonly incarnations: Record<NodeId, number>;
  readonly silent = new Set<NodeId>();
  readonly #skippedViews: number;

  constructor(private readonly context: Context, skippedViews = 0) {
    markProvided(this);
    this.#skippedViews = skippedViews;
    this.record = context.load("view") as ViewRecord ?? createFirstRecord(context.peers);
    this.incarnations = { ...this.record.incarnations };
  }

  onStart(): void {
    for (const server of this.context.peers) this.awaitPing(server);
  }

  onMessage(server: NodeId, { incarnation, known, acknowledged }: Ping): void {
    if (incarnation < this.incarnations[server]) return;
    this.incarnations[server] = incarnation;
    this.awaitPing(server);
    const { view, isAcknowledged } = this.record;
    if (acknowledged === view.number && !isAcknowledged) {
      this.save({ ...this.record, isAcknowledged: true });
    }
    this.replaceFailed();
    if (this.record.view === view && known < view.number) this.announce(server);
  }

  onTimer(name: string): void {
    this.silent.add(this.context.peers.find((server) => nameSilenceTimer(server) === name)!);
    this.replaceFailed();
  }

  private awaitPing(server: NodeId): void {
    this.silent.delete(server);
    this.context.setTimer(nameSilenceTimer(server), SILENCE_MS);
  }

  private replaceFailed(): void {
    const { view: { primary, backup }, isAcknowledged } = this.record;
    const hasBackup = backup !== null && !this.hasFailed(backup);
    if (this.hasFailed(primary)) {
      if (hasBackup && isAcknowledged) this.beginView(backup);
    } else if (!hasBackup && (backup !== null || this.findBackup(primary) !== null)) {
      this.beginView(primary);
    }
  }

  private hasFailed(server: NodeId): boolean {
    return this.silent.has(server) || this.incarnations[server] > this.record.incarnations[server];
  }

  private findBackup(primary: NodeId): NodeId | null {
    return this.context.peers.find((peer) => peer !== primary && !this.silent.has(peer)) ?? null;
  }

  private beginView(primary: NodeId): void {
    const number = Math.max(this.record.view.number, 1 + this.#skippedViews) + 1;
    const view = { number, primary, backup: this.findBackup(primary) };
    this.save({ view, isAcknowledged: false, incarnations: { ...this.incarnations } });
    for (const server of this.context.peers) if (!this.silent.has(server)) this.announce(server);
  }

  private save(record: ViewRecord): void {
    this.record = record;
    this.context.save("view", record);
  }

  private announce(server: NodeId): void {
    const { view, incarnations } = this.record;
    const incarnation = this.incarnations[server];
    const hasRole = server === view.primary || server === view.backup;
    if (hasRole && incarnation !== incarnations[server]) return;
    this.context.send(server, { type: "view", view, incarnation } satisfies Announcement);
  }
}
