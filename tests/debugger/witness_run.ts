/** Replays a run without the debugger: plainly, with the line listener, and with a bare probe. */
import { isDeepStrictEqual } from "node:util";
import type { debugRun } from "@/debugger/debug_run.ts";
import { findPlan } from "@/engine/counterexamples/find_plan.ts";
import { replay } from "@/engine/counterexamples/replay.ts";
import { createWorld } from "@/engine/schedulers/run_scenario.ts";
import { scenarioOfRun } from "@/engine/suite.ts";
import type { Counterexample, Monitor, TraceEvent, Violation } from "@/engine/types.ts";
import { Recorder } from "@/engine/world/recorder.ts";
import type { ProgramListeners } from "@/languages/language.ts";
import type { Outline, Probe, ProbedValue } from "@/languages/probe.ts";
import { type Fact, Facts } from "@/tools/gate/explanations/facts.ts";

export type DebugOptions = Parameters<typeof debugRun>[1];

/** What the program did at one node in one step, or in all calls by the check. */
export interface Turn {
  readonly node: string;
  readonly step: number;
  readonly lines: Set<number>;
  /** For each site that ran: its value each time. */
  readonly values: Map<number, string[]>;
  /** All reports in order. After step 0, the index is the id in a question. */
  readonly reports: { site: number; text: string }[];
}

interface Run {
  readonly events: readonly TraceEvent[];
  readonly facts: Facts;
  readonly violation?: Violation;
}

export class Witness {
  readonly run: Run;
  readonly isChangedByProbe: boolean;
  readonly turns = new Map<string, Turn>();
  readonly checkTurn = this.findTurn("the check", 0);
  outline: Pick<Outline, "code" | "sites"> = { code: "", sites: [] };
  #turn = this.checkTurn;

  constructor(readonly claim: Counterexample, readonly options: DebugOptions) {
    const add = (site: number, value?: ProbedValue) => {
      if (!this.#turn.values.has(site)) this.#turn.values.set(site, []);
      this.#turn.values.get(site)!.push(value?.brief ?? "");
      this.#turn.reports.push({ site, text: value?.brief ?? "" });
    };
    const probe: Probe = {
      wants: "contents",
      onOutline: (outline) => this.outline = outline,
      onEnter: add,
      onLeave() {},
      onStatement: add,
      onValue: add,
      onWrite: add,
      onChange: add,
    };
    this.run = this.#replay({});
    this.isChangedByProbe = !isDeepStrictEqual(this.#replay({ probe }), this.run);
    this.#replay({ onLine: (line) => void this.#turn.lines.add(line) });
  }

  findTurn(node: string, step: number): Turn {
    const key = `${node} ${step}`;
    if (!this.turns.has(key)) {
      this.turns.set(key, { node, step, lines: new Set(), values: new Map(), reports: [] });
    }
    return this.turns.get(key)!;
  }

  /** Returns the turns whose values a step shows. The check's calls belong to the failing step. */
  listShownTurns(node: string, step: number): Turn[] {
    return [this.findTurn(node, step), ...step === this.claim.culprit ? [this.checkTurn] : []];
  }

  #replay(listeners: ProgramListeners): Run {
    const { claim, options: { suite, seed, load } } = this;
    const { check, plan } = findPlan(suite, claim)!;
    const stats = { schedules: 0, events: 0, states: 0 };
    const runContext = { guest: load(listeners), seed, slug: suite.slug, stats };
    const scenario = scenarioOfRun(plan, claim.seed);
    const original = check.monitor?.(runContext, scenario);
    const facts: Fact[] = [];
    let violation: Violation | undefined;
    const monitor: Monitor = {
      observe: (moment, seen) => {
        this.#turn = this.checkTurn;
        violation ??= original?.observe(moment, seen);
        this.#turn = this.findTurn(moment.node, moment.step);
        // The reader's trace may go on after the violation.
        return moment.step < claim.trace.events.length ? undefined : violation;
      },
    };
    const recorder = new Recorder(runContext.guest);
    const observer: Monitor = {
      observe: (moment, seen) => void facts.push({ ...moment, ...seen }),
    };
    const watchers = { monitors: [monitor], observer, recorder };
    const world = createWorld({ runContext, scenario, seed: claim.seed, ...watchers });
    replay(world, claim.schedule);
    this.#turn = this.checkTurn;
    violation ??= world.exception ?? original?.finish?.();
    return { events: recorder.events, facts: new Facts(facts, world.nodes), violation };
  }
}
