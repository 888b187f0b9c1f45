/**
 * The rules of the task, which the public and the hidden suite share. A monitor sees what nodes do,
 * never their fields. It keeps its own state in ordinary fields, without `#`.
 * See exercises.md and suites.md in Truthlab's docs.
 */
import { allDoneWithin, formatData } from "@/engine/mod.ts";
import type { Moment, Monitor, Observation, OpenTask, TaskLog, Violation } from "@/engine/mod.ts";
import type { Command } from "./api.ts";
import { WORLD } from "./world.ts";

/** Checks safety: it reports as soon as two commands have the same id. */
class UniqueIds implements Monitor {
  readonly counts = new Map<string, number>();
  readonly blocks: { id: string; first: number; end: number; node: string; step: number }[] = [];

  observe({ node, step }: Moment, seen: Observation): Violation | undefined {
    if (seen.kind === "command") {
      const { id, body } = seen.command as Command;
      this.counts.set(id, body.count);
    }
    if (seen.kind !== "reply") return;
    const { id, result: first } = seen;
    // A program can answer with anything, so check the type first.
    if (typeof first !== "number" || !Number.isSafeInteger(first)) {
      const message = `${node} answered ${id} with ${formatData(first)} at step ${step}.`;
      return { message, steps: [step], nodes: [node] };
    }
    const end = first + (this.counts.get(id) ?? 0);
    const other = this.blocks.find((each) =>
      each.id !== id && each.first < end && first < each.end
    );
    this.blocks.push({ id, first, end, node, step });
    if (other === undefined) return;
    // The message must name a node and a step. The last of `steps` is marked as the failing one.
    return {
      message: `${other.node} gave the id ${Math.max(first, other.first)} to ${other.id} at step ` +
        `${other.step}, and ${node} gave it to ${id} at step ${step}.`,
      steps: [other.step, step],
      nodes: [other.node, node],
    };
  }

  /** A check passes only if one of its runs has had the situation that it is about. */
  hasJudged(): boolean {
    return this.blocks.length > 0;
  }
}

class OneAnswer implements Monitor {
  readonly answerSteps = new Map<string, number>();

  observe({ node, step }: Moment, seen: Observation): Violation | undefined {
    if (seen.kind !== "reply") return;
    const earlierStep = this.answerSteps.get(seen.id);
    this.answerSteps.set(seen.id, step);
    if (earlierStep === undefined) return;
    return {
      message:
        `${node} answered ${seen.id} at step ${step}, after an answer at step ${earlierStep}.`,
      steps: [earlierStep, step],
      nodes: [node],
    };
  }

  hasJudged(): boolean {
    return this.answerSteps.size > 0;
  }
}

/** Lists the work that is left. `allDoneWithin` checks progress: it must be done after the faults. */
class OpenCommands implements TaskLog {
  readonly open = new Map<string, { node: string; step: number }>();

  observe({ node, step }: Moment, seen: Observation): void {
    if (seen.kind === "command") this.open.set(seen.command.id, { node, step });
    if (seen.kind === "reply") this.open.delete(seen.id);
    if (seen.kind !== "crash") return;
    // The README excuses the commands of a frontend that crashes.
    for (const [id, command] of this.open) {
      if (command.node === node) this.open.delete(id);
    }
  }

  findOpenTask(): OpenTask | undefined {
    for (const [id, { node, step }] of this.open) {
      const words = `${node} never answered ${id} (step ${step})`;
      const awaited = { what: `answer ${id}`, name: "reply", target: id };
      return { words, step, nodes: [node], node, awaited };
    }
  }
}

export const UNIQUE_IDS = {
  name: "unique-ids",
  promise: "Every answer is a whole number, and no two commands get the same id.",
  monitor: () => new UniqueIds(),
};

export const ONE_ANSWER = {
  name: "one-answer",
  promise: "No command is answered twice.",
  monitor: () => new OneAnswer(),
};

export const ANSWERED = {
  name: "answered",
  promise: "After the faults, every command is answered in time.",
  monitor: () => allDoneWithin(new OpenCommands(), WORLD.deadlines.answer.ms),
};
