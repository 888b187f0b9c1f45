import {
  callGuest,
  CalmPeriod,
  canonicalText,
  type Data,
  formatMs,
  type Moment,
  type Monitor,
  type MonitorFactory,
  type NodeId,
  type Observation,
  Process,
  type RunContext,
  type Violation,
} from "@/engine/mod.ts";
import { DONE_WITHIN_MS, judgeEachCalm } from "@/engine/raft/mod.ts";
import type { Message } from "./api.ts";
import type { Cluster } from "./state_machine.ts";

/**
 * Maximum number of applied commands in the log of an idle node. The README names the same number.
 */
export const APPLIED_COMMANDS_MAX = 3;

/** Checks that nodes delete applied commands from their disks and their fields. */
export const shortLogs: MonitorFactory = ({ guest, onSkip }, scenario) => {
  const { lastSpawned, lags } = scenario as Cluster;
  const monitor = new ShortLogs(
    (node) => callGuest(guest, () => findTexts({ guest, onSkip }, lastSpawned.get(node)!)),
    (node) => lags.get(node)!.commandCount,
  );
  return judgeEachCalm(monitor);
};

/** Record of a node since its last start. */
interface Life {
  /**
   * Commands that clients have sent to any node since then. A crash may have left older ones on the
   * disk, outside the log.
   */
  readonly sent: Set<string>;
  /** Commands that clients have sent to this node, which it may keep while it forwards them. */
  readonly received: Set<string>;
  readonly applied: Set<string>;
  hasLed: boolean;
  lastApplyStep: number;
}

class ShortLogs implements Monitor {
  readonly disks = new Map<NodeId, Process>();
  readonly lives = new Map<NodeId, Life>();
  calm = CalmPeriod.NONE;
  lastCommandMs = 0;

  constructor(
    readonly readTexts: (node: NodeId) => readonly string[],
    readonly countSinceSnapshot: (node: NodeId) => number,
  ) {}

  observe({ node, step, timeMs, calm }: Moment, observation: Observation): undefined {
    this.calm = calm;
    switch (observation.kind) {
      case "command":
        this.lastCommandMs = timeMs;
        for (const { sent } of this.lives.values()) sent.add(String(observation.command.body));
        this.lives.get(node)?.received.add(String(observation.command.body));
        return;
      case "start":
        this.lives.set(node, {
          sent: new Set(),
          received: new Set(),
          applied: new Set(),
          hasLed: false,
          lastApplyStep: 0,
        });
        return;
      case "apply":
        this.lives.get(node)!.lastApplyStep = step;
        for (const text of listCommands(observation.command)) {
          this.lives.get(node)!.applied.add(text);
        }
        return;
      case "send":
        if ((observation.message as Message)?.type === "AppendEntries") {
          this.lives.get(node)!.hasLed = true;
        }
        return;
      case "crash":
        this.diskOf(node).crash(observation.losesUnsynced);
        return;
      case "save":
      case "write":
      case "sync":
        this.diskOf(node).applyToDisk(observation);
    }
  }

  finish(): Violation | undefined {
    if (this.calm.countMs(this.lastCommandMs) < DONE_WITHIN_MS) return;
    for (const [node, { hasLed, sent, received }] of this.lives) {
      const { durable, unsynced } = this.diskOf(node);
      const isEntry = (text: string) => sent.has(text) && !received.has(text);
      // A leader has other reasons to remember entries, such as open messages and waiting clients.
      const violation =
        this.checkPlace(node, [...new Map([...durable, ...unsynced]).values()], "on its disk") ??
          (hasLed
            ? undefined
            : this.checkPlace(node, this.readTexts(node).filter(isEntry), "in memory"));
      if (violation !== undefined) return violation;
    }
  }

  /** A node has applied more commands than it may keep, and has had time to delete them. */
  hasJudged(): boolean {
    return this.calm.countMs(this.lastCommandMs) >= DONE_WITHIN_MS &&
      [...this.lives.values()].some(({ sent, applied }) =>
        applied.intersection(sent).size > APPLIED_COMMANDS_MAX
      );
  }

  private checkPlace(node: NodeId, content: Data, place: string): Violation | undefined {
    const { sent, applied, lastApplyStep } = this.lives.get(node)!;
    const commands = listCommands(content).filter((text) => sent.has(text) && applied.has(text));
    // Tolerate one more, since some programs keep the last entry that the snapshot includes.
    const spareCount = this.countSinceSnapshot(node) <= APPLIED_COMMANDS_MAX ? 1 : 0;
    if (commands.length <= APPLIED_COMMANDS_MAX + spareCount) return;
    const { startStep } = this.calm;
    const call = { what: "shorten its log enough", name: "snapshot" };
    return {
      message: `There were no faults after step ${startStep}. But ${formatMs(DONE_WITHIN_MS)} ` +
        `after the last command, ${node} still had ${commands.length} applied commands ${place}, ` +
        `such as "${commands[0]}".`,
      steps: [startStep],
      nodes: [node],
      label: "log stays long",
      idleNodes: [node],
      awaited: { ...call, nodes: [node], sinceStep: lastApplyStep },
    };
  }

  private diskOf(node: NodeId): Process {
    let disk = this.disks.get(node);
    if (disk === undefined) {
      this.disks.set(node, disk = new Process(node, [node], { unit: () => 0 }));
    }
    return disk;
  }
}

/**
 * Returns the different commands that occur in any data, such as "x = 5". The state of a state
 * machine contains names and values, but no commands.
 */
function listCommands(data: Data): string[] {
  return [...new Set(canonicalText(data).match(/\b\w+ = \d+/g))];
}

/** Maximum number of values that the search for entries looks at in one node. */
const INSPECTED_VALUES_MAX = 10_000;

/** Returns all strings in a node's fields and variables, in any layout, except for those in messages. */
function findTexts(
  { guest, onSkip }: Pick<RunContext, "guest" | "onSkip">,
  node: object,
): string[] {
  const seen = new Set<unknown>([node, guest.readVariables?.(node)]);
  for (const value of seen) {
    if (typeof value !== "object" || value === null || "prevLogIndex" in value) continue;
    const parts = value instanceof Map ? value.values() : Object.values(value);
    for (const part of [...parts, ...guest.readPrivateFields?.(value) ?? []]) {
      if (seen.size < INSPECTED_VALUES_MAX) seen.add(part);
    }
  }
  if (seen.size >= INSPECTED_VALUES_MAX) onSkip?.();
  return [...seen].filter((value) => typeof value === "string");
}
