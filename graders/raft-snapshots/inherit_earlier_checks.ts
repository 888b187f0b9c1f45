// hidden: truthlab-hidden-7f3a
import {
  type Check,
  filterPlans,
  type MonitorFactory,
  type Plan,
  type Scenario,
} from "@/engine/mod.ts";
import { inheritChecks, type ScriptedRun } from "@/engine/raft/mod.ts";
import { withStateMachine } from "@/exercises/raft-snapshots/state_machine.ts";
import {
  UntilDeletedEntries,
  WithoutSnapshots,
} from "@/exercises/raft-snapshots/without_snapshots.ts";
import { WORLD } from "@/exercises/raft-snapshots/world.ts";
import {
  inheritElectionChecks,
  spawnAmongPeers,
} from "@/graders/raft-election/inherit_election_checks.ts";
import { PERSISTENCE_CHECKS } from "@/graders/raft-persistence/grader.ts";
import { REPLICATION_CHECKS } from "@/graders/raft-replication/grader.ts";
import { RECOVERY_PLANS, SNAPSHOT_TERM_PLANS } from "./clusters.ts";
import { LATE_MESSAGE_PLANS } from "./late_messages.ts";
import { SPEAKER, TERM_EDGE_PLANS, TORN_CUT_PLANS, TORN_ELECTION_PLANS } from "./one_node.ts";

/** Checks that compare a follower's answers with a log from which nothing is deleted. */
const NEED_WHOLE_LOG = [
  "consistency-check",
  "keeps-what-agrees",
  "cuts-conflicts",
  "rejects-old-leaders",
  "commits-what-it-knows",
  "keeps-its-log",
  "rebuilds-what-is-committed",
];

/** The inherited checks that watch the swarm, too. */
const CHECKS_OF_SWARM = ["term-monotone", "answered-stays", "answers-clients"];

/** The checks that watch the swarm as a backstop. Timing checks are left out, to save CPU time. */
export const BACKSTOPS_OF_SWARM = [
  "leader-authority",
  "leader-append-only",
  "apply-what-was-asked",
  "answer-after-apply",
  "old-terms-refused",
];

/** By inherited check: the plans that this exercise adds to it. */
const ADDED_PLANS: Readonly<Record<string, readonly Plan[]>> = {
  "term-monotone": [...SNAPSHOT_TERM_PLANS, ...TORN_ELECTION_PLANS, ...TERM_EDGE_PLANS],
  "stands-in-silence": LATE_MESSAGE_PLANS,
  "waits-for-leader": SNAPSHOT_TERM_PLANS,
  "answers-clients": RECOVERY_PLANS.filter(({ kind }) => kind === "script"),
};

/** After a snapshot, a follower rightly accepts entries that follow one it never had. */
const NOT_INHERITED = "log-continuity";

/** Returns this exercise's checks together with those of the three Raft exercises before it. */
export function inheritEarlierChecks(own: readonly Check[], swarm: Plan): Check[] {
  const heir = { world: WORLD, swarm, adapt: adaptRun, adaptMonitor: hideSnapshots };
  const persistence = {
    slug: "raft-persistence",
    checks: PERSISTENCE_CHECKS.map(adaptPersistenceCheck),
  };
  const replication = { slug: "raft-replication", checks: REPLICATION_CHECKS };
  const logChecks = inheritChecks(inheritChecks(own, persistence, heir), replication, heir);
  return inheritElectionChecks(logChecks, { ...heir, ...SPEAKER })
    .filter(({ name }) => name !== NOT_INHERITED).map((check) =>
      choosePlans(check, own.some(({ name }) => name === check.name))
    );
}

function adaptPersistenceCheck(check: Check): Check {
  if (check.name === "goes-on") return { ...check, name: "catches-up" };
  if (check.name !== "keeps-its-log") return check;
  // Searches are not inherited, so these scripts take their place.
  return { ...check, plans: [...check.plans, ...TORN_CUT_PLANS] };
}

/** Gives the nodes state machines, and scripted candidates the fields that the program adds. */
function adaptRun({ scenario, script }: ScriptedRun): ScriptedRun {
  if (script.includes('"RequestVote"')) {
    return { script, scenario: { ...scenario, spawn: spawnAmongPeers(SPEAKER) } };
  }
  const spawn: Scenario["spawn"] = (context, program) =>
    scenario.spawn(withStateMachine(context), program);
  return { script, scenario: { ...scenario, spawn } };
}

function hideSnapshots(create: MonitorFactory, checkName: string): MonitorFactory {
  return (runContext, scenario) => {
    const monitor = new WithoutSnapshots(create(runContext, scenario));
    return NEED_WHOLE_LOG.includes(checkName) ? new UntilDeletedEntries(monitor) : monitor;
  };
}

function choosePlans(check: Check, isOwn: boolean): Check {
  const watchesSwarm = isOwn || CHECKS_OF_SWARM.includes(check.name);
  const { plans } = filterPlans(check, ({ kind }) => kind !== "swarm" || watchesSwarm);
  return { ...check, plans: [...plans, ...ADDED_PLANS[check.name] ?? []] };
}
