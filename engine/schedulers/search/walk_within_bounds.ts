import { canReceive } from "../../counterexamples/replay.ts";
import type { Random } from "../../world/random.ts";
import type { CrashChooser, PendingEvent, World } from "../../world/world.ts";
import type { PlannedCommand } from "../walk.ts";
import type { SearchBounds } from "./space.ts";

/** Maximum lengths of a run. Most are short, since the bounds are soon used up. */
const STEPS_MAX_CHOICES = [50, 50, 50, 200, 1_000];
/** Shares of the steps that deliver no message although one is in flight. */
const DISTURBANCE_RATES = [0.03, 0.1, 0.4];

/**
 * Takes random steps of the kinds that a search with these bounds tries. It reaches depths that a
 * search does not, since it follows a single order of events.
 */
export function walkWithinBounds(
  world: World,
  random: Random,
  bounds: SearchBounds,
  commands: readonly PlannedCommand[] = [],
): void {
  const walk = new BoundedWalk(world, random, bounds, commands);
  const lastStep = world.step + random.pick(STEPS_MAX_CHOICES);
  const disturbanceRate = random.pick(DISTURBANCE_RATES);
  while (!world.isOver && world.step < lastStep) {
    if (!walk.step(disturbanceRate)) return;
  }
}

class BoundedWalk {
  #timeoutsLeft: number;
  #crashesLeft: number;
  #duplicatesLeft: number;
  #commandsSent = 0;

  constructor(
    readonly world: World,
    readonly random: Random,
    readonly bounds: SearchBounds,
    readonly commands: readonly PlannedCommand[],
  ) {
    this.#timeoutsLeft = bounds.timeouts;
    this.#crashesLeft = bounds.crashes ?? 0;
    this.#duplicatesLeft = bounds.duplicates ?? 0;
  }

  /** Returns false if no step is possible. */
  step(disturbanceRate: number): boolean {
    const { world, random, bounds: { isWithin } } = this;
    const messages = world.queue.items.filter((item) =>
      item.kind === "message" && !item.isGone && canReceive(world, item) &&
      (isWithin?.(item.payload!) ?? true)
    );
    const isDisturbed = messages.length === 0 || random.chance(disturbanceRate);
    const others = isDisturbed ? this.#listOtherSteps(messages) : [];
    if (others.length > 0) random.pick(others)();
    else if (messages.length > 0) world.deliver(random.pick(messages), this.#tear);
    return others.length + messages.length > 0;
  }

  #listOtherSteps(messages: readonly PendingEvent[]): (() => void)[] {
    const steps = this.world.nodes.flatMap((_, node) => this.#listStepsOf(node));
    if (this.#duplicatesLeft === 0 || messages.length === 0) return steps;
    return [...steps, () => {
      this.#duplicatesLeft--;
      this.world.duplicate(this.random.pick(messages));
    }];
  }

  #listStepsOf(node: number): (() => void)[] {
    const { world, random } = this;
    if (!world.isRunning(node)) return [() => world.restart(node, this.#tear)];
    const steps: (() => void)[] = [];
    const timers = [...world.states[node].timers.values()];
    if (this.#timeoutsLeft > 0 && timers.length > 0) {
      steps.push(() => {
        const timer = timers.reduce((first, other) => other.atMs < first.atMs ? other : first);
        this.#timeoutsLeft--;
        world.advanceTo(timer.atMs);
        world.fire(timer, this.#tear);
      });
    }
    if (this.#crashesLeft > 0) {
      steps.push(() => {
        this.#crashesLeft--;
        world.crash(node, random.chance(0.5));
      });
    }
    const next = this.commands.at(this.#commandsSent);
    if (next !== undefined && (next.node ?? world.nodes[node]) === world.nodes[node]) {
      steps.push(() => {
        this.#commandsSent++;
        world.command(node, next.command, this.#tear);
      });
    }
    return steps;
  }

  readonly #tear: CrashChooser = ({ length }) => {
    const mayTear = this.bounds.isTorn && this.#crashesLeft > 0 && length > 0;
    if (!mayTear || !this.random.chance(DISTURBANCE_RATES[1])) return undefined;
    this.#crashesLeft--;
    return this.random.between(0, length - 1);
  };
}
