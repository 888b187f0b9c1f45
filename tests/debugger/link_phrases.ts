/** The phrases that make up links, and what each one claims about the run. */
import type { Link } from "@/debugger/protocol.ts";
import type { Observation } from "@/engine/types.ts";
import { toJson } from "@/engine/world/to_json.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import type { Site } from "@/languages/probe.ts";
import { below, between, matches, oneOf, type Pattern } from "@/tools/gate/explanations/facts.ts";
import type { Turn, Witness } from "./witness_run.ts";

/** What the words in capitals stand for. */
const PLACEHOLDERS: Readonly<Record<string, string>> = {
  CODE: "`(.*?)`",
  CALL: "`([^`]*)\\(\\)`",
  NAMES: "((?: (?:or )?`[^`]*`)*)",
  NODES: "(\\w+(?:(?:, \\w+)* or \\w+)?)",
  NODE: "(\\w+)",
  STEP: "step (\\d+)",
  TIMES: "(once|\\d+)(?: times)?",
  PERIOD:
    "(in this run|in the first \\d+ steps?|in the \\d+ steps after (?:the start|step \\d+)|(?:at|after|before|between) (?:the start|step \\d+)(?: and step \\d+)?)",
};

/** At each place in a sentence, the first phrase that matches counts. */
const PHRASES: Readonly<Record<string, (it: LinkReader, ...words: string[]) => boolean>> = {
  // Where and when.
  "on NODE at STEP": (it, node, step) => it.ranAt(node, +step),
  "on NODE later in the run": (it, node) =>
    it.countRuns(it.listTurns(node, `after step ${it.witness.claim.trace.events.length}`)).some(
      Boolean,
    ),
  "when NODE started": (it, node) => it.ranAt(node, 0),
  "when NODE restarted at STEP": (it, node, step) => it.ranAt(node, +step) && it.has("start"),
  "in a call by the check at STEP": (it) => it.countRuns([it.witness.checkTurn]).some(Boolean),
  "It ran there TIMES PERIOD": (it, times, period) =>
    it.countRuns(it.listTurns(it.node, period)).includes(+times),
  "as in (\\d+) other calls?": (it, times) =>
    it.countRuns([
      ...it.scope[0] ? it.listTurns(...it.scope) : it.witness.turns.values(),
      it.witness.checkTurn,
    ]).some((count) => count > +times),

  // What a line is for, and that it did not run.
  "calls CALL": (it, name) => it.selectSites(name, "call"),
  "can change CODE": (it, code) => it.selectSites(code),
  "makes the message CODE": (it, label) => it.selectSites(it.findSpelling(label)),
  "but did not do so for CODE on NODES PERIOD": (it, value, nodes, period) => {
    it.scope = [nodes, period];
    const { sites } = it.witness.outline;
    const first = sites.findIndex(({ parent, role }) =>
      parent === it.sites[0] && role === "argument"
    );
    const values = it.listTurns(nodes, period).flatMap(({ values }) => values.get(first) ?? []);
    return values.length > 0 && !values.includes(value);
  },
  "(?:(?:returns|returned|returned an equal value) from|ran last in) CALL": (it, name) =>
    it.isInFunction(name),
  "(has a part that |but that part )?(?:but )?did not run (?:either|on NODES PERIOD)": (
    it,
    part,
    nodes,
    period,
  ) => {
    if (nodes) it.scope = [nodes, period];
    const counts = it.countRuns(it.listTurns(...it.scope));
    return counts.includes(0) && (part !== undefined || !counts.some(Boolean));
  },
  "begins CALL, which (?:was not called either|no line of the program names)": (it, name) =>
    it.selectSites("", "function") && it.isInFunction(name) &&
    it.countRuns(it.listTurns(...it.scope)).includes(0),
  "skipped (?:that part|line \\d+)|ran without calling that function|was the closest line that ran":
    (it) => it.isLate || it.scope[0] === "" || matches(it, readScope(...it.scope)),
  "had nothing to loop over": (it) =>
    it.isLate ||
    it.sites.some((site) =>
      it.witness.outline.sites[site].role === "subject" &&
      it.turn.values.get(site)?.some((text) => /(\[\]|\{\}|\(\)|\{…\}|>)\)?$|^range/.test(text))
    ),
  "(?:led to|ran) an early CODE": (it, keyword) =>
    it.isLate || [...it.turn.values.keys()].some((site) => it.quote(site).startsWith(keyword)),
  "No new line ran PERIOD": (it, period) => {
    const { turns, run, checkTurn } = it.witness;
    const earlier = turns.values().filter((turn) => turn.step <= it.step && turn !== checkTurn);
    const known = new Set(earlier.flatMap(({ lines }) => lines));
    return it.listTurns(run.facts.nodes.join(", "), period).every(({ lines }) =>
      lines.isSubsetOf(known)
    );
  },

  "No line was found that calls CALL on NODES": (it, name, nodes) => {
    const { sites } = it.witness.outline;
    const findClass = (site?: Site) => site && (site.className ?? findClass(sites[site.parent]));
    const usedClasses = it.listTurns(nodes, "in this run")
      .flatMap(({ values }) => [...values.keys()].map((site) => findClass(sites[site])));
    return sites.filter((site) => site.kind === "call" && isNamed(`\`${name}\``)(site.name))
      .map(findClass).every((each) => each !== undefined && !usedClasses.includes(each));
  },
  "No line was found that sends CODE on NODES": (it, type, nodes) =>
    !it.witness.run.facts.list("send", { message: { type }, ...readScope(nodes, "in this run") })
      .some(({ node, step }) => it.witness.findTurn(node, step).values.size > 0),

  // Messages.
  "No messageNAMES with CODE reached NODES PERIOD": (it, names, subject, nodes, period) =>
    !it.has("deliver", {
      ...readScope(nodes, period),
      message: (data: unknown) =>
        [names, `\`${subject}\``].every((each) => listLabels(toJson(data)).some(isNamed(each))),
    }),
  "No messageNAMES reached NODES PERIOD": (it, names, nodes, period) =>
    !it.has("deliver", {
      ...readScope(nodes, period),
      message: (data: unknown) => names === "" || listLabels(toJson(data)).some(isNamed(names)),
    }) && !it.hasPassedTestFor(names, it.listTurns(nodes, period), "deliver"),
  "sent (?:one|a message) from NODE to NODE PERIOD": (it, from, to, period) =>
    matches(it, readScope(from, period)) && it.ranAt(from, it.step) && it.has("send", { to }),
  "sent the message": (it) => it.has("send"),
  "and it reached NODE at STEP": (it, node, step) =>
    it.isFateOfSend("deliver", +step) && it.has("deliver", { node, step: +step }),
  "but it was lost at STEP": (it, step) => it.isFateOfSend("drop", +step),
  "but it had not arrived by then": (it) => {
    const { events } = it.witness.run;
    const arrivals = events.filter(({ kind, step }) =>
      kind === "deliver" && readScope(...it.scope).step(step)
    );
    return it.step === 0 ||
      events[it.step - 1].effects.some(({ message }) =>
        message && !arrivals.some((each) => each.message === message)
      );
  },
  "got the message from NODE": (it, from) => it.has("deliver", { from }),

  // Timers.
  "No timerNAMES fired on NODES PERIOD": (it, names, nodes, period) =>
    !it.has("fire", { ...readScope(nodes, period), timer: isNamed(names) }) &&
    !it.hasPassedTestFor(names, it.listTurns(nodes, period), "fire"),
  "No timerNAMES was set on NODES PERIOD": (it, names, nodes, period) =>
    !it.has("setTimer", { ...readScope(nodes, period), name: isNamed(names) }) &&
    !it.hasPassedTestFor(names, it.listTurns(nodes, period), "fire"),
  "set the timer CODE": (it, name) => it.has("setTimer", { name: it.name = JSON.parse(name) }),
  "and TIMES before": (it, times) =>
    it.isLate
      ? it.count("setTimer", { name: it.name }) > (+times || 1)
      : it.count("setTimer", { name: it.name, step: between(0, it.step) }) - 1 === (+times || 1),
  "The timer CODE fired on NODE at STEP": (it, name, node, step) =>
    it.has("fire", { timer: JSON.parse(name), node, step: +step }),
  "cleared the timer CODE": (it, name) => it.has("clearTimer", { name: JSON.parse(name) }),

  // Crashes and the disk.
  "NODE crashed at STEP, which ended its timers": (it, node, step) =>
    it.has("crash", { node, step: +step }),
  "before the crash at STEP": (it, step) => it.step <= +step && it.has("crash", { step: +step }),
  "stored CODE": (it, key) =>
    it.has("save", { key: isKey(key) }) || it.has("write", { key: isKey(key) }),
  "tried to store CODE": (it, key) => Boolean(it.name = key),
  "but the crash at STEP prevented that": (it, step) =>
    it.step === +step &&
    (it.witness.run.events[+step - 1].prevented ?? []).some(({ name }) => isKey(it.name)(name)),
  "but the crash at STEP came before a sync": (it, step) =>
    it.has("write", { key: isKey(it.name) }) &&
    it.has("crash", { step: +step, losesUnsynced: true }) &&
    !it.has("sync", { step: between(it.step + 1, +step) }),
  "The disk had nothing under CODE": (it, key) =>
    !it.has("save", { key: isKey(key), step: below(it.step) }),
  "The disk had data from the test under CODE": (it, key) =>
    it.has("save", { key: isKey(key), step: between(0, it.step) }),

  // Values.
  "(?:set|changed) CODE(?: in memory)?": (it, code) => it.selectSites(code),
  "defines CODE at the top level": (it, name) => it.selectSites(name) && !it.isInFunction(),
  "passed it to CALL": (it, name) =>
    [...it.turn.values.keys()].some((site) => it.witness.outline.sites[site].name === name),

  // Only the rest of their sentences is checked.
  "(?:and )?ran|computed (?:it|one side)|filled in CODE|gave its last result|had this value": () =>
    true,
  "got it from outside your program|made the last decision before it": () => true,
  "made the change|copied fields into the object|Earlier changes of CODE are left out": () => true,
};

const PATTERNS = Object.entries(PHRASES).map(([phrase, isTrue]) => {
  const source = phrase.replace(/[A-Z]{4,}/g, (word) => PLACEHOLDERS[word]);
  return { pattern: new RegExp(`^(?:${source})[ ,.]+`), isTrue };
});

/** Reads the links of one answer in order, since a link may refer to earlier ones. */
export class LinkReader {
  node = "";
  step = NaN;
  /** True for a fact from a step after the story. */
  isLate = false;
  turn: Turn;
  /** The sites on the link's line that its sentence can mean. */
  sites: number[] = [];
  /** The words of the last "did not run". */
  scope: [nodes: string, period: string] = ["", ""];
  /** The timer or key that was named last. */
  name = "";

  constructor(readonly witness: Witness) {
    this.turn = witness.checkTurn;
  }

  /** Returns a complaint about the first phrase that is false or unknown. */
  check({ line, node = "", step = NaN, sentence }: Link): string | undefined {
    const { witness } = this;
    let rest = formatSentence(sentence);
    const [, lateNode] = /on (\w+) later in the run/.exec(rest) ?? [];
    [this.node, this.step, this.isLate] = [lateNode ?? node, step, lateNode !== undefined];
    const steps = [step, ...rest.replace(/`.*?`/g, "").match(/(?<=step )\d+/g) ?? []];
    if (steps.some((each) => +each > witness.claim.trace.events.length)) {
      return "step outside the story";
    }
    this.turn = rest.includes("by the check") ? witness.checkTurn : witness.findTurn(node, step);
    this.sites = witness.outline.sites.flatMap((site, index) =>
      site.line === line && site.role !== "callee" ? index : []
    );
    if (line !== undefined && this.sites.length === 0) return "no code on the line";
    while (rest !== "") {
      const known = PATTERNS.find(({ pattern }) => pattern.test(rest));
      if (known === undefined) return `unknown phrase "${rest}"`;
      const [phrase, ...words] = known.pattern.exec(rest)!;
      if (!known.isTrue(this, ...words)) return `false phrase "${phrase}"`;
      rest = rest.slice(phrase.length);
    }
  }

  /** Counts what the engine saw. Default: at the link's node and step. */
  count(kind: Observation["kind"], pattern?: Pattern): number {
    return this.witness.run.facts.list(kind, {
      node: this.node,
      step: this.isLate ? undefined : this.step,
      ...pattern,
    })
      .length;
  }

  has(kind: Observation["kind"], pattern?: Pattern): boolean {
    return this.count(kind, pattern) > 0;
  }

  isFateOfSend(kind: "deliver" | "drop", step: number): boolean {
    const event = this.witness.run.events[step - 1];
    return event?.kind === kind && event.from === this.node &&
      (this.step === 0 || event.causes.includes(this.step));
  }

  ranAt(node: string, step: number): boolean {
    return node === this.node && step === this.step &&
      (this.sites.length === 0 || this.countRuns([this.turn]).some(Boolean) || this.has("threw"));
  }

  listTurns(nodes: string, period: string): Turn[] {
    const scope = readScope(nodes, period);
    return [...this.witness.turns.values()].filter((
      { node, step },
    ) => (scope.node(node) && scope.step(step)));
  }

  /** Returns how often each of the sites ran. */
  countRuns(turns: readonly Turn[]): number[] {
    return this.sites.map((site) =>
      turns.reduce((sum, { values }) => sum + (values.get(site)?.length ?? 0), 0)
    );
  }

  /** Keeps the sites that contain some code, and returns whether there are any. */
  selectSites(code: string, kind?: string): boolean {
    this.sites = this.sites.filter((site) =>
      this.quote(site).includes(code.replace(/…$/, "")) &&
      (!kind || this.witness.outline.sites[site].kind === kind)
    );
    return this.sites.length > 0;
  }

  /** Returns the name on the link's line that the program defines as a label, or else the label. */
  findSpelling(label: string): string {
    const { code } = this.witness.outline;
    const value = label.replace(/.*: /, "");
    const texts = this.sites.map((site) => this.quote(site)).join(" ");
    const definitions = code.matchAll(
      new RegExp(`(\\w+)\\s*[=:]\\s*["']?${value.replace(/\W/g, ".")}\\b`, "g"),
    );
    return texts.includes(value)
      ? value
      : [...definitions].map(([, name]) => name).find((name) => texts.includes(name)) ?? label;
  }

  /** Returns whether an input was found equal to a constant that is only called like one of the names. */
  hasPassedTestFor(names: string, turns: readonly Turn[], kind: string): boolean {
    const { outline: { sites }, run: { events } } = this.witness;
    const isConstant = ({ kind, name }: Site) =>
      kind !== "literal" && names.includes(`\`${name}\``);
    return turns.filter(({ step }) => events[step - 1]?.kind === kind).some(({ values }) =>
      sites.filter(isConstant).some(({ parent = 0 }) =>
        sites[parent].kind === "case"
          ? sites.some((each, site) =>
            each.parent === parent && each.role === "body" && values.has(site)
          )
          : sites[parent].name === "equal" &&
            values.get(parent)?.some((text) => /^true$/i.test(text))
      )
    );
  }

  isInFunction(name?: string): boolean {
    const { sites } = this.witness.outline;
    const { line } = sites[this.sites[0]];
    return sites.some((site) =>
      site.kind === "function" && (!name || site.name === name) && site.line <= line &&
      line <= site.endLine
    );
  }

  quote(site: number): string {
    const { code, sites } = this.witness.outline;
    return code.slice(sites[site].start, sites[site].end).replace(/\s*\n\s*/g, " ");
  }
}

function readScope(nodes: string, period: string) {
  const [first, second] = period.replace("the start", "0").match(/\d+/g)?.map(Number) ?? [];
  const tests: Record<string, (step: number) => boolean> = {
    in: (step) => second === undefined ? !(step > first) : step > second && step <= second + first,
    at: (step) => step === first,
    after: (step) => step > first,
    before: (step) => step < first,
    between: (step) => step > first && step < second,
  };
  return {
    node: oneOf(nodes.split(/, | or /)),
    step: tests[period.split(" ")[0]] ?? (() => false),
  };
}

/** Returns all that could tell a message from others: each string, and each number with its key. */
function listLabels(data: unknown, key = ""): string[] {
  if (typeof data !== "object") return [String(data), `${key}: ${data}`];
  return Object.entries(data ?? {}).flatMap(([key, part]) => listLabels(part, key));
}

/** A list without names stands for all. Python's class `PutAck` has the type "put-ack". */
function isNamed(names: string): (name?: string) => boolean {
  const simplify = (text: string) => text.replace(/["_-]/g, "").toLowerCase();
  return (name) => names === "" || simplify(names).includes(simplify(`\`${name}\``));
}

/** An exercise may put a prefix before the program's keys. */
function isKey(quoted: string): (key?: string) => boolean {
  return (key = "") => key.endsWith(quoted.slice(1, -1));
}
