import type { Fault } from "@/engine/declared_world.ts";
import { createWorld } from "@/engine/schedulers/run_scenario.ts";
import type { MonitorFactory, RunContext, Scenario } from "@/engine/suite.ts";
import type { Command, NodeId, Observation } from "@/engine/types.ts";
import type { Recorder } from "@/engine/world/recorder.ts";
import type { PendingEvent, World } from "@/engine/world/world.ts";

/** A cluster and its few commands. */
export interface Workload {
  readonly scenario: Scenario;
  readonly seed: number;
  /** Time of the first command. The others follow as soon as they may. */
  readonly startMs: number;
  readonly commands: readonly WorkloadCommand[];
  /** Duration of the fair part at the end, if the exercise has one. */
  readonly settleMs?: number;
}

export interface WorkloadCommand {
  readonly node: NodeId;
  readonly command: Command;
  /** Number of commands that must have been answered, since its client may wait for them. */
  readonly answersBefore: number;
}

/**
 * A fault at one handler of a run. "hold", "late copy" and "isolate" last until the faults end. A
 * node that crashes restarts at once, unless the faults end then.
 */
export interface PlacedFault {
  /** Number of the handler, from the first command on. Timers that only set timers do not count. */
  readonly place: number;
  readonly kind: "drop" | "hold" | "copy" | "late copy" | "crash" | "tear" | "isolate";
  /** For "tear": number of the handler's effects before the crash. */
  readonly torn?: number;
}

export interface CalmRunOptions {
  readonly runContext: RunContext;
  readonly workload: Workload;
  readonly allowed: readonly Fault[];
  readonly monitor: MonitorFactory;
  /** In the order of their places. */
  readonly faults: readonly PlacedFault[];
  /** True: the faults end right after the last one, if all commands are sent. */
  readonly endsEarly: boolean;
  readonly recorder?: Recorder;
}

/** A short run ends after this many handlers, or this long after its first command. */
const PLACES_MAX = 30;
const DURATION_MS_MAX = 1_000;
/** Maximum number of steps, including those before the first command and idle ones. */
const STEPS_MAX = 20_000;
const EFFECTS_BEFORE_CRASH_MAX = 4;

/** A short run in which everything happens in order of time, except for the given faults. */
export class CalmRun {
  readonly world: World;
  /** All faults that could follow the given ones. */
  readonly nextFaults: PlacedFault[] = [];
  readonly #options: CalmRunOptions;
  readonly #held: PendingEvent[] = [];
  readonly #answeredIds = new Set<string>();
  #place = 0;
  #sentCount = 0;
  #effectCount = 0;

  constructor(options: CalmRunOptions) {
    const { runContext, workload: { scenario, seed, settleMs }, monitor, recorder } = options;
    this.#options = options;
    const monitors = [monitor(runContext, scenario)];
    const observer = { observe: (_: unknown, seen: Observation) => this.#observe(seen) };
    const world = createWorld({ runContext, scenario, seed, monitors, recorder, observer });
    this.world = world;
    while (!world.isOver && world.step < STEPS_MAX && !this.#isAtEnd() && this.#advance());
    for (const message of this.#held) world.queue.push(message);
    if (!world.isOver) world.settle(settleMs ?? DURATION_MS_MAX / 10);
    // Without a recovery, the exercise promises no progress that the end of a run could show.
    if (settleMs !== undefined) world.finish();
  }

  #observe(observation: Observation): undefined {
    this.#effectCount++;
    if (observation.kind === "reply") this.#answeredIds.add(observation.id);
  }

  #isAtEnd(): boolean {
    const { faults, endsEarly, workload } = this.#options;
    const isDone = this.#sentCount === workload.commands.length &&
      faults.every(({ place }) => place < this.#place);
    return this.#place >= PLACES_MAX || (endsEarly && isDone);
  }

  /** Handles the next command or event. Returns false if there is none. */
  #advance(): boolean {
    const { world } = this;
    const { commands, startMs } = this.#options.workload;
    world.nodes.forEach((_, node) => world.isRunning(node) || world.restart(node));
    if (world.isOver) return false;
    const event = world.queue.peek();
    const next = commands[this.#sentCount];
    const isCommandDue = next !== undefined && next.answersBefore <= this.#answeredIds.size &&
      (this.#sentCount > 0 || (event?.atMs ?? Infinity) >= startMs);
    if (isCommandDue) {
      const node = world.indexOf(next.node);
      this.#sentCount++;
      world.advanceTo(startMs);
      this.#runHandler(node, (torn) => world.command(node, next.command, torn));
    } else if (event === undefined || event.atMs > startMs + DURATION_MS_MAX) return false;
    else if (!world.queue.pop()!.isGone) this.#handleEvent(event);
    return true;
  }

  #handleEvent(event: PendingEvent): void {
    const { world } = this;
    world.advanceTo(event.atMs);
    if (event.kind === "timer") {
      return this.#runHandler(event.node, (torn) => world.fire(event, torn));
    }
    if (world.isCut(event.from, event.node)) return world.drop(event);
    const isDelayed = this.#allows("delay");
    this.#offer("drop", this.#allows("loss"));
    this.#offer("hold", isDelayed);
    this.#offer(isDelayed ? "late copy" : "copy", this.#allows("duplication"));
    const kind = this.#currentFault()?.kind;
    if (kind === "drop") world.drop(event);
    else if (kind === "copy" || kind === "late copy") world.duplicate(event);
    if (kind === "hold" || kind === "late copy") this.#held.push(event);
    if (kind === "drop" || kind === "hold" || kind === "late copy") this.#place++;
    else this.#runHandler(event.node, (torn) => world.deliver(event, torn));
  }

  #runHandler(node: number, handle: (torn?: number) => void): void {
    const { world } = this;
    const { idleSteps } = world;
    const fault = this.#currentFault();
    // The event itself is observed, too.
    this.#effectCount = -1;
    handle(fault?.torn);
    if (world.isOver || !this.#hasBegun()) return;
    if (world.idleSteps > idleSteps && fault?.kind !== "tear") return;
    for (let torn = 0; torn < Math.min(this.#effectCount, EFFECTS_BEFORE_CRASH_MAX); torn++) {
      this.#offer("tear", this.#allows("torn crash"), torn);
    }
    this.#offer("crash", this.#allows("crash"));
    // The messages on its cut links are lost.
    this.#offer("isolate", this.#allows("partition") && this.#allows("loss"));
    if (fault?.kind === "crash") world.crash(node, this.#allows("power failure"));
    else if (fault?.kind === "isolate") {
      const others = world.nodes.map((_, other) => other).filter((other) => other !== node);
      world.cut([node], others);
      world.cut(others, [node]);
    }
    this.#place++;
  }

  #hasBegun(): boolean {
    return this.#sentCount > 0 || this.#options.workload.commands.length === 0;
  }

  #currentFault(): PlacedFault | undefined {
    if (!this.#hasBegun()) return undefined;
    return this.#options.faults.find(({ place }) => place === this.#place);
  }

  #offer(kind: PlacedFault["kind"], isAllowed: boolean, torn?: number): void {
    const place = this.#place;
    const isLater = this.#options.faults.every((fault) => fault.place < place);
    if (isAllowed && isLater && this.#hasBegun()) this.nextFaults.push({ place, kind, torn });
  }

  #allows(fault: Fault): boolean {
    return this.#options.allowed.includes(fault);
  }
}
