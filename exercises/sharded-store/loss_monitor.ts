import {
  callGuest,
  copyData,
  type Data,
  type Guest,
  GuestExceptionError,
  type Moment,
  type Monitor,
  type MonitorFactory,
  type Observation,
  Process,
  type Progress,
  Random,
  selectKinds,
  type Violation,
} from "@/engine/mod.ts";
import type { Command, GroupId } from "./api.ts";
import type { Cluster } from "./cluster.ts";
import { describeCommand, nameKey, readClientCommand, sortSteps } from "./commands.ts";
import { CONFIGS_KEY, CONTROLLER } from "./controller.ts";
import { type GroupClass, GroupServer, SHUT_DOWN } from "./group_server.ts";
import { type KeySearch, mayHoldKey } from "./may_hold_key.ts";
import { ownersAnswer } from "./progress_monitor.ts";

/** Maximum number of saves in a run that is judged. A group is searched after each of its entries. */
const SAVES_MAX = 200;
/** Maximum number of keys to look for. */
const KEYS_MAX = 4;
/** Number of the groups' last messages that may be under way. */
const MESSAGES_MAX = 20;
/** Time after which a message has arrived, in a run without faults. */
const ARRIVAL_MS = 100;

/**
 * Checks that no confirmed write is destroyed. A group without its shard gives no answers, so reads
 * cannot show that. When an owner fails to answer, this monitor looks for the data itself.
 */
export const noShardLost: MonitorFactory = (runContext, scenario) =>
  new LossMonitor(ownersAnswer(runContext, scenario), () => ({
    guest: runContext.guest,
    cluster: scenario as Cluster,
  }));

interface Setting {
  readonly guest: Guest;
  readonly cluster: Cluster;
}

interface Event<Value = Data> {
  readonly group: GroupId;
  readonly step: number;
  readonly value: Value;
}

interface Save extends Event {
  readonly key: string;
}

class LossMonitor implements Monitor {
  readonly observedKinds: number;
  readonly openCommands = new Map<string, Command>();
  /** By key: its first confirmed write. */
  readonly confirmed = new Map<string, Event<Command>>();
  /** Keys whose value may be 0, which a group need not store. */
  readonly maybeZero = new Set<string>();
  readonly saves: Save[] = [];
  readonly messages: { readonly timeMs: number; readonly message: Data }[] = [];
  nowMs = 0;
  isDone = false;

  constructor(readonly progress: Monitor, readonly readSetting: () => Setting) {
    this.observedKinds = selectKinds(progress, "send");
  }

  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (this.isDone) return;
    this.nowMs = moment.timeMs;
    // The deadline has passed before this step, so no handler is halfway through its effects.
    const stall = this.progress.observe(moment, observation);
    if (stall !== undefined) return this.findLoss();
    if (moment.node !== CONTROLLER) this.record(moment, observation);
  }

  finish(): Violation | undefined {
    const stall = this.isDone ? undefined : this.progress.finish!();
    return stall && this.findLoss();
  }

  hasJudged(): boolean | undefined {
    return !this.isDone && this.confirmed.size > 0 && this.progress.hasJudged?.();
  }

  describeProgress(): Progress | undefined {
    return this.progress.describeProgress?.();
  }

  private record({ node: group, step, timeMs }: Moment, observation: Observation): void {
    if (observation.kind === "send") {
      const { message } = observation;
      if (this.messages.push({ timeMs, message }) > MESSAGES_MAX) this.messages.shift();
    } else if (observation.kind === "save") {
      const { key, value } = observation;
      this.isDone = this.saves.push({ group, step, key, value }) > SAVES_MAX;
    } else if (observation.kind === "reply") {
      const value = this.openCommands.get(observation.id);
      this.openCommands.delete(observation.id);
      if (value === undefined || value.op === "get" || this.confirmed.has(value.key)) return;
      this.confirmed.set(value.key, { group, step, value });
    } else {
      const command = readClientCommand(observation);
      if (command === undefined) return;
      this.openCommands.set(command.id, command);
      if (command.op === "get") return;
      const number = command.op === "put" ? command.value : command.amount;
      if (number <= 0) this.maybeZero.add(command.key);
    }
  }

  private findLoss(): Violation | undefined {
    this.isDone = true;
    const { guest, cluster } = this.readSetting();
    const openIds = new Set(this.openCommands.keys());
    const underWay = this.messages.filter(({ timeMs }) => timeMs > this.nowMs - ARRIVAL_MS);
    if (underWay.length === MESSAGES_MAX) return;
    const holders = [underWay, cluster.groups.map((id) => cluster.lastSpawned.get(id)!.running)];
    const writes = [...this.confirmed.values()].filter(({ value }) =>
      !this.maybeZero.has(value.key)
    );
    try {
      for (const write of writes.slice(-KEYS_MAX)) {
        const search = { guest, key: write.value.key, openIds };
        if (callGuest(guest, () => mayHoldKey(holders, search))) continue;
        const removal = findLastRemoval(cluster, this.saves, search);
        if (removal !== undefined) return reportLoss(write, removal);
      }
    } catch (error) {
      // The search proves nothing then.
      if (!(error instanceof GuestExceptionError)) throw error;
    }
  }
}

/**
 * Replays all logs, and returns the last entry that removes a key from a group. Returns undefined if
 * a group ends up with the key, or if none ever shows it, as in a format of the program's own.
 */
function findLastRemoval(
  cluster: Cluster,
  saves: readonly Save[],
  search: KeySearch,
): Save | undefined {
  const { guest } = search;
  let last: Save | undefined;
  for (const id of cluster.groups) {
    const own = saves.filter(({ group }) => group === id);
    const process = new Process(id, cluster.nodes, new Random(0, id));
    process.durable.set(CONFIGS_KEY, own.findLast(({ key }) => key === CONFIGS_KEY)?.value);
    const Group = guest.instantiate(process.context.random).Group as GroupClass;
    const server = callGuest(
      guest,
      () => new GroupServer(process.context, cluster.firstConfig, Group),
    );
    let hasKey = false;
    for (const save of own.filter(({ key }) => key !== CONFIGS_KEY && key !== SHUT_DOWN.op)) {
      const hadKey = hasKey;
      const { entry } = copyData(save.value) as { entry: Data };
      process.effects = [];
      callGuest(guest, () => server.group!.onApply(entry));
      hasKey = callGuest(guest, () => mayHoldKey(server.group, search));
      if (hadKey && !hasKey && save.step > (last?.step ?? 0)) last = save;
    }
    if (hasKey) return undefined;
  }
  return last;
}

function reportLoss({ group, step, value: command }: Event<Command>, removal: Save): Violation {
  return {
    message: `At step ${step}, ${group} confirmed ${describeCommand(command)}. The entry that ` +
      `${removal.group} applied at step ${removal.step} deletes its copy of ${nameKey(command)}. ` +
      "In the end, no group has that key in its fields, or gets it back by replaying its log.",
    steps: sortSteps(step, removal.step),
    nodes: [group, removal.group],
    label: "data deleted",
    idleNodes: [],
    harmStep: removal.step,
  };
}
