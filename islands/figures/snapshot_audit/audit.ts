import type { Context, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";

export const REPLICAS = ["Berlin", "Madrid"];
/** The money in both accounts, at every timestamp. */
export const TOTAL = 100;
/** Number of versions that a replica keeps. */
export const VERSIONS_MAX = 6;
const BANK = "Bank";
const AUDITOR = "Audit";
/** Time between two timestamps. Each has one transfer. */
const TICK_MS = 100;
/** Time from a transfer to the start of an audit. Over fast links, no other transfer interferes. */
const AUDIT_OFFSET_MS = 20;
/** Balances of the first account, which repeat. The second account has the rest. */
const BALANCES = [50, 30, 60, 20, 70, 40, 80];

export interface Version {
  readonly timestamp: number;
  readonly balance: number;
}

/** Source of an answer: the newest version, an older one, or one that the replica waited for. */
type AnswerKind = "newest" | "older" | "waited";

interface Answer extends Version {
  readonly kind: AnswerKind;
}

/** A `read` without a timestamp asks for the newest version. */
export type AuditMessage =
  | { readonly type: "write"; readonly version: Version }
  | { readonly type: "read"; readonly timestamp?: number }
  | { readonly type: "answer"; readonly answer: Answer };

/** Stands for the leaders of both shards: commits transfers, and sends them to the replicas. */
class BankNode implements Node {
  timestamp = 0;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.onTimer();
  }

  onTimer(): void {
    const timestamp = ++this.timestamp;
    const first = BALANCES[timestamp % BALANCES.length];
    [first, TOTAL - first].forEach((balance, index) => {
      this.context.send(REPLICAS[index], { type: "write", version: { timestamp, balance } });
    });
    this.context.setTimer("transfer", TICK_MS);
  }
}

/** A replica of one account. Writes arrive in order, so its safe time is that of the newest one. */
class ReplicaNode implements Node {
  versions: readonly Version[] = [];
  /** Timestamp of a read that is ahead of the safe time. */
  waitingRead: number | undefined;

  constructor(private readonly context: Context) {}

  get safeTime(): number {
    return this.versions.at(-1)?.timestamp ?? 0;
  }

  onMessage(_from: NodeId, message: AuditMessage): void {
    if (message.type === "write") {
      this.versions = [...this.versions.slice(1 - VERSIONS_MAX), message.version];
      if (this.waitingRead === this.safeTime) this.answer(this.safeTime, "waited");
    } else if (message.type === "read") {
      const { timestamp = this.safeTime } = message;
      if (timestamp > this.safeTime) this.waitingRead = timestamp;
      else this.answer(timestamp, timestamp < this.safeTime ? "older" : "newest");
    }
  }

  private answer(timestamp: number, kind: AnswerKind): void {
    const version = this.versions.findLast((each) => each.timestamp <= timestamp)!;
    this.waitingRead = undefined;
    this.context.send(AUDITOR, { type: "answer", answer: { ...version, kind } });
  }
}

interface Audit {
  /** Absent if the audit asked for the newest versions. */
  readonly timestamp?: number;
  /** In the order of `REPLICAS`. */
  readonly answers: readonly Answer[];
  readonly total: number;
}

/** Adds up both accounts, again and again. After the reader's command, it reads at a timestamp. */
class AuditorNode implements Node {
  usesTimestamp = false;
  lastAudit: Audit | undefined;
  hasSeenWrongTotal = false;
  readonly seenKinds = new Set<AnswerKind>();
  /** The current time, counted in timestamps. */
  private clock = 0;
  private openAudit: { readonly timestamp?: number; answers: Map<NodeId, Answer> } | undefined;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("tick", AUDIT_OFFSET_MS);
  }

  onCommand(): void {
    this.usesTimestamp = true;
  }

  onTimer(): void {
    this.clock++;
    this.context.setTimer("tick", TICK_MS);
    if (this.openAudit !== undefined) return;
    const timestamp = this.usesTimestamp ? this.clock : undefined;
    this.openAudit = { timestamp, answers: new Map() };
    for (const id of REPLICAS) this.context.send(id, { type: "read", timestamp });
  }

  onMessage(from: NodeId, { answer }: { readonly answer: Answer }): void {
    const audit = this.openAudit!;
    if (audit.answers.set(from, answer).size < REPLICAS.length) return;
    const answers = REPLICAS.map((id) => audit.answers.get(id)!);
    const total = answers[0].balance + answers[1].balance;
    this.lastAudit = { timestamp: audit.timestamp, answers, total };
    this.openAudit = undefined;
    this.hasSeenWrongTotal ||= total !== TOTAL;
    for (const { kind } of answers) this.seenKinds.add(kind);
  }
}

/** Engine options of a bank, a replica of each of its two accounts, and an auditor. */
export const AUDITED_BANK = {
  nodes: [BANK, ...REPLICAS, AUDITOR],
  spawn: (context: Context): Node =>
    context.id === BANK
      ? new BankNode(context)
      : context.id === AUDITOR
      ? new AuditorNode(context)
      : new ReplicaNode(context),
  seed: 1,
  faults: { delayMs: [30, 30] as const },
  // By then, the replicas have all the versions that they keep.
  startMs: VERSIONS_MAX * TICK_MS - 10,
};

export const AUDIT_LINKS = [[0, 1], [0, 2], [1, 3], [2, 3]] as const;

export const readBank = (world: World) => findProgram<BankNode>(world, BANK)!;
export const readAuditor = (world: World) => findProgram<AuditorNode>(world, AUDITOR)!;
export const readReplica = (world: World, id: NodeId) => findProgram<ReplicaNode>(world, id)!;
