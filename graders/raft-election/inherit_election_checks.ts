// hidden: truthlab-hidden-7f3a
import {
  type Check,
  filterPlans,
  type Moment,
  type Monitor,
  type MonitorFactory,
  type NodeId,
  type Observation,
  type Progress,
  type Scenario,
  scriptPeerMessage,
  selectKinds,
  type Violation,
  withStandIns,
} from "@/engine/mod.ts";
import { type Heir, inheritChecks, type ScriptedRun } from "@/engine/raft/mod.ts";
import { cluster, type ElectionScenario, readMessage } from "@/exercises/raft-election/cluster.ts";
import { Dialect } from "@/exercises/raft-election/dialect.ts";
import { ElectionPeer } from "@/exercises/raft-election/election_peer.ts";
import { ELECTION_PROGRESS } from "@/exercises/raft-election/election_progress.ts";
import { ELECTION_RESTRICTION } from "@/exercises/raft-election/election_restriction.ts";
import type { RequestType } from "@/exercises/raft-election/stand_in_cluster.ts";
import { ACCURATE_VOTE_REQUESTS } from "./accurate_vote_requests.ts";
import { suite } from "./grader.ts";
import { LEADER_COMPLETENESS } from "./leader_completeness.ts";

/**
 * Checks that do not watch the heir's swarm. Two must know the nodes' logs, which only scripts
 * decide, and the heir has a stronger check of progress.
 */
const SCRIPTS_ONLY = [ELECTION_RESTRICTION, ACCURATE_VOTE_REQUESTS, ELECTION_PROGRESS].map((
  { name },
) => name);

/** A later Raft exercise. Its `swarm` must not make clocks drift or jump. */
export interface ElectionHeir extends Omit<Heir, "adapt"> {
  /** Creates a node from the learner's program. */
  readonly spawn: Scenario["spawn"];
  /** The requests that a node must understand without added fields. Default: both. */
  readonly plainTypes?: readonly RequestType[];
}

/** Returns the checks of a later Raft exercise together with those of this one. */
export function inheritElectionChecks(own: readonly Check[], heir: ElectionHeir): Check[] {
  // Later exercises check Leader Completeness themselves, for logs that grow.
  const checks = suite.checks.filter(({ name }) => name !== LEADER_COMPLETENESS.name)
    .map((check) =>
      filterPlans(check, ({ kind }) => kind === "script" || !SCRIPTS_ONLY.includes(check.name))
    );
  const { adaptMonitor = (monitor) => monitor } = heir;
  return inheritChecks(
    own,
    { slug: suite.slug, checks },
    {
      ...heir,
      adapt: (run) => adaptRun(run, heir),
      adaptMonitor: (monitor, checkName) => adaptMonitor(adaptToInitialLog(monitor), checkName),
    },
  );
}

/**
 * Returns the `spawn` of a later exercise's cluster in which n1 runs the program. Unlike
 * `ScriptedPeer`, its peers send the fields that the program adds to messages.
 */
export function spawnAmongPeers(heir: Speaker): Scenario["spawn"] {
  return withStandIns(heir, (id) => id !== "n1", spawnPeer(heir)).spawn;
}

type Speaker = Pick<ElectionHeir, "spawn" | "plainTypes">;

function spawnPeer(heir: Speaker): Scenario["spawn"] {
  const { spawn, plainTypes = ["RequestVote", "AppendEntries"] } = heir;
  return (context, program) =>
    new ElectionPeer(context, new Dialect(context, { program, spawn }, plainTypes));
}

function adaptToInitialLog(create: MonitorFactory): MonitorFactory {
  return (runContext, heirScenario) => {
    // The heir's swarm has neither initial logs nor scripted peers.
    const scenario = { ...cluster(heirScenario.nodes.length), ...heirScenario };
    const monitor = create(runContext, scenario);
    return scenario.logs.get("n1")!.length > 0 ? new AfterInitialLog(monitor) : monitor;
  };
}

/**
 * Later nodes start with empty logs, so a scripted leader first sends n1 its initial log. That
 * cannot be done in a cluster without scripted peers.
 */
function adaptRun(run: ScriptedRun, heir: ElectionHeir): ScriptedRun | undefined {
  const { logs, scriptedPeers } = run.scenario as ElectionScenario;
  const heirScenario = { ...run.scenario, spawn: heir.spawn };
  const scenario = withStandIns(heirScenario, scriptedPeers, spawnPeer(heir));
  if ([...logs.values()].every((log) => log.length === 0)) return { ...run, scenario };
  if (!scriptedPeers.includes("n2")) return undefined;
  return { scenario, script: scriptInitialLog("n2", logs.get("n1")!) + run.script };
}

function scriptInitialLog(leaderId: NodeId, terms: readonly number[]): string {
  const entries = terms.map((term, index) => ({
    term,
    command: { id: `e${index + 1}`, client: "client", body: `entry ${index + 1}` },
  }));
  const log = { prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit: 0 };
  const message = { type: "AppendEntries", term: terms.at(-1), leaderId, ...log };
  return scriptPeerMessage(leaderId, "n1", message);
}

/**
 * Shows a monitor the message with n1's initial log as a heartbeat, since the monitor takes that
 * log for granted. Reports nothing unless n1 has accepted the log first: shrinking may remove it.
 */
class AfterInitialLog implements Monitor {
  readonly observedKinds: number;
  phase: "empty" | "received" | "accepted" | "missed" = "empty";

  constructor(readonly monitor: Monitor) {
    this.observedKinds = selectKinds("send", "deliver", monitor);
  }

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const isMessage = observation.kind === "send" || observation.kind === "deliver";
    const message = isMessage && moment.node === "n1"
      ? readMessage(observation.message)
      : undefined;
    if (message === undefined || this.phase === "accepted") {
      return this.report(this.monitor.observe(moment, observation));
    }
    const hasEntries = message.kind === "append" && message.entries.length > 0;
    if (this.phase === "empty" && observation.kind === "deliver" && hasEntries) {
      this.phase = "received";
      const heartbeat = { ...observation.message as object, entries: [] };
      return this.report(this.monitor.observe(moment, { ...observation, message: heartbeat }));
    }
    const isAccepted = this.phase === "received" && message.kind === "append reply" &&
      message.success;
    this.phase = isAccepted ? "accepted" : "missed";
    return this.report(this.monitor.observe(moment, observation));
  }

  finish(): Violation | undefined {
    return this.report(this.monitor.finish?.());
  }

  hasJudged(): boolean | undefined {
    return this.phase === "accepted" && this.monitor.hasJudged?.();
  }

  describeProgress(): Progress | undefined {
    return this.monitor.describeProgress?.();
  }

  private report(violation: Violation | undefined): Violation | undefined {
    return this.phase === "accepted" ? violation : undefined;
  }
}
