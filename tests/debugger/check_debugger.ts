/** Questions the debugger about a failing run, and compares its replies with a witness. */
import { isDeepStrictEqual } from "node:util";
import { debugRun } from "@/debugger/debug_run.ts";
import type {
  DebugQuestion,
  DebugReply,
  Link,
  Note,
  ShownValue,
  StepValues,
} from "@/debugger/protocol.ts";
import type { Counterexample } from "@/engine/types.ts";
import { Random } from "@/engine/world/random.ts";
import { listKeys } from "@/engine/world/to_json.ts";
import { formatSentence } from "@/explanations/sentence.ts";
import { DEBUG_REPLY } from "@/sandbox/debug_shapes.ts";
import { parseShape } from "@/sandbox/parse_shape.ts";
import { drawCollectionReads } from "./collection_reads.ts";
import { LinkReader } from "./link_phrases.ts";
import { type DebugOptions, type Turn, Witness } from "./witness_run.ts";

/** Only a run with more values than this may be too large to record. */
const HUGE_RUN_VALUES = 300_000;
const STATEMENT_KINDS = ["if", "loop", "switch", "try", "exit", "statement"];
const SIMPLE_VALUE = /^(-?\d[\d.e+-]*n?|"[^…]*"|true|false|null|undefined|NaN|-?Infinity|None)$/i;

export interface Failure extends DebugOptions {
  readonly claim: Counterexample;
}

export interface Findings {
  readonly complaints: Set<string>;
  /** The notes that compute a result from simple values. They still need to be evaluated. */
  readonly formulas: Set<string>;
  readonly links: Set<string>;
  /** Number of questions about collections. */
  collectionCount: number;
}

export function checkDebugger(failure: Failure, debug = debugRun): Findings {
  const interview = new Interview(failure, debug);
  interview.checkProbe();
  interview.askAll();
  return interview.findings;
}

class Interview {
  readonly findings: Findings = {
    complaints: new Set(),
    formulas: new Set(),
    links: new Set(),
    collectionCount: 0,
  };
  readonly #witness: Witness;
  readonly #random: Random;

  constructor(readonly failure: Failure, readonly debug: typeof debugRun) {
    this.#witness = new Witness(failure.claim, failure);
    this.#random = new Random(failure.claim.seed, this.#witness.outline.code);
  }

  /** The other checks rely on the probe, so it must agree with the line listener. */
  checkProbe(): void {
    const { isChangedByProbe, outline: { code, sites }, turns, checkTurn } = this.#witness;
    this.#expect(!isChangedByProbe, "the probe changes the trace");
    for (const [site, { kind, line, start, parent }] of sites.entries()) {
      // The listener misses an arrow function's body, and in Python a line that only opens a bracket.
      const isHeard = /[^>\s]\s*\n\s*$/.test(code.slice(Math.max(0, start - 200), start)) &&
        !/^(\w+ (not )?\(|\S+ = \{)\n/.test(code.slice(start));
      if (!STATEMENT_KINDS.includes(kind) || parent === undefined || !isHeard) continue;
      const turn = turns.values().find((turn) =>
        turn !== checkTurn && turn.lines.has(line) !== turn.values.has(site)
      );
      this.#expect(!turn, `probe and line listener differ: line ${line}, step ${turn?.step}`);
    }
  }

  askAll(): void {
    const { culprit, stall, trace } = this.failure.claim;
    const { steps, statements, notice } = this.#ask({ kind: "values", step: culprit });
    const hasValues = steps.some(({ step }) => step === culprit);
    this.#expect(hasValues || !!notice, "no values at the failing step");
    if (stall?.harmStep) {
      this.#expect(!this.#ask({ kind: "stall" }).answer, "a question despite a guilty step");
    } else if (stall || this.#witness.run.violation?.awaited) this.#exploreStall();
    for (const read of drawCollectionReads(this.#witness, this.#random)) {
      const complaint = read.check(
        this.#explore({ kind: "value", step: read.step, id: read.id }, 0),
      );
      this.findings.collectionCount++;
      this.#expect(!complaint, `${complaint} (step ${read.step}, value ${read.id})`);
    }
    this.#exploreFields();
    // A reader can only ask about the steps of the story.
    const busySteps = steps.filter(({ step, notes }) =>
      step <= trace.events.length && notes.length > 0
    );
    for (const { step, node, ran } of this.#draw(busySteps, 2)) {
      for (const { site } of this.#draw(statements.filter(({ site }) => !ran.includes(site)))) {
        this.#explore({ kind: "not run", site, nodes: [node], step }, 1);
      }
    }
    this.#exploreValue(
      busySteps.flatMap(({ step, node, notes }) => notes.map((note) => ({ step, node, note }))),
      1,
    );
  }

  #exploreStall(): void {
    const { run: { violation, events }, claim: { trace } } = this.#witness;
    const request = events[(violation?.awaited?.sinceStep ?? 0) - 1];
    this.#expect(
      request?.kind !== "command" || request.step <= trace.events.length,
      "the story lacks the request",
    );
    const links = this.#explore({ kind: "stall" }, 2);
    this.#expect(links.filter(({ isDetail }) => !isDetail).length <= 3, "more than three facts");
  }

  /** A line that sets a changed field must have written the value that the trace has. */
  #exploreFields(): void {
    const { events, provided = {} } = this.failure.claim.trace;
    const questions = events.flatMap(({ node, step, changes }) => {
      const code = provided[node ?? ""];
      // A shared object's changes include those of other nodes' steps.
      if (node === null || code?.isShared) return [];
      const own = changes.filter((each) => !code || listKeys(each)[0] === code.field);
      return own.map((change) => {
        const path = listKeys(change).slice(code && !code.isData ? 1 : 0);
        return { question: { kind: "field", node, step, path } as const, after: change.after };
      });
    });
    for (const { question, after } of this.#draw(questions, 2)) {
      const [link] = this.#explore(question, 0);
      const written = listValues(link?.note).at(-1)?.brief ?? "";
      const isOfField = link &&
        formatSentence(link.sentence).includes(`.${question.path.at(-1)}\``);
      // A long trace leaves out values.
      const isOther = isOfField && after !== "…" && /^-?\d+$/.test(written) &&
        written !== String(after);
      const isElsewhere = link && (link.step !== question.step || link.node !== question.node);
      this.#expect(!isOther && !isElsewhere, `not the change: ${JSON.stringify(question)}`);
    }
  }

  /** Asks a question, one of its follow-ups, and about values to some depth. */
  #explore(question: DebugQuestion, depth: number): readonly Link[] {
    const { answer, notice } = this.#ask(question);
    const { links = [], followUps = [] } = answer ?? {};
    const mayBeEmpty = !!notice || question.kind === "field";
    this.#expect(links.length > 0 || mayBeEmpty, `no answer: ${JSON.stringify(question)}`);
    const reader = new LinkReader(this.#witness);
    for (const link of links) {
      const text = `${link.line ?? ""} ${formatSentence(link.sentence)}`;
      const complaint = reader.check(link);
      this.findings.links.add(text);
      this.#expect(!complaint, `${complaint}: ${text} ${JSON.stringify(question)}`);
      if (link.note) this.#checkNote(link.note, [reader.turn]);
    }
    if (depth === 0) return links;
    for (const followUp of this.#draw(followUps)) this.#explore(followUp.question, 0);
    this.#exploreValue(links, depth - 1);
    return links;
  }

  #exploreValue(places: readonly Omit<Link, "sentence">[], depth: number): void {
    const all = places.flatMap((place) =>
      listValues(place.note).map((value) => ({ ...place, value }))
    );
    for (const { node, step = 0, note, value } of this.#draw(all)) {
      const [link] = this.#explore({ kind: "value", step, id: value.id }, depth);
      const isRead = value.id !== note!.id && SIMPLE_VALUE.test(value.brief);
      if (!isRead || !link || !formatSentence(link.sentence).startsWith(`set \`${value.code}\``)) {
        continue;
      }
      const owner = this.failure.claim.trace.provided?.[node!]?.field;
      const field = /^(?:this|self)\.(.*)/.exec(value.code)?.[1];
      const isOutdated = this.#witness.run.events.slice(link.step, Math.max(0, step - 1)).some((
        event,
      ) =>
        event.node === node &&
        event.changes.some(({ path }) => path === (owner ? `${owner}.${field}` : field))
      );
      this.#expect(
        !isOutdated && link.step! <= step && listValues(link.note).at(-1)?.brief === value.brief,
        `not the last write: ${formatSentence(link.sentence)} Read at step ${step}`,
      );
    }
  }

  #ask(question: DebugQuestion): DebugReply {
    const { claim } = this.failure;
    const reply = this.debug(
      { claim, stepCount: claim.trace.events.length, question },
      this.failure,
    )!;
    const copy = (value: unknown) => JSON.parse(JSON.stringify(value));
    this.#expect(
      isDeepStrictEqual(copy(parseShape(DEBUG_REPLY, copy(reply))), copy(reply)),
      "the server's reader changes the reply",
    );
    if (reply.notice !== undefined) {
      const count = this.#witness.turns.values().flatMap(({ values }) => values.values()).reduce(
        (sum, { length }) => sum + length,
        0,
      );
      this.#expect(count > HUGE_RUN_VALUES, `notice for ${count} values: ${reply.notice}`);
    }
    for (const values of reply.steps) this.#checkStep(values, reply);
    return reply;
  }

  #checkStep({ node, step, ran, notes }: StepValues, { statements }: DebugReply): void {
    const turns = this.#witness.listShownTurns(node, step);
    const wrong = statements.find(({ site }) =>
      ran.includes(site) ? !turns.some(({ values }) => values.has(site)) : turns[0].values.has(site)
    );
    this.#expect(!wrong || node === "", `wrong mark: line ${wrong?.line}, step ${step}`);
    for (const note of notes) this.#checkNote(note, turns);
  }

  #checkNote(note: Note, turns: readonly Turn[]): void {
    const [{ step }] = turns;
    const text = note.parts.map((part) => typeof part === "string" ? part : part.brief).join("");
    const place = `${text} (line ${note.line}, step ${step})`;
    const shown = listValues(note);
    const simple = shown.filter(({ brief }) => SIMPLE_VALUE.test(brief));
    const isFormula = text.includes(" → ") && shown.length > 1 && !/\b(this|self)\b/.test(text);
    if (isFormula && simple.length === shown.length) this.findings.formulas.add(text);
    const result = simple.find(({ id }) => id === note.id);
    const isSeen = turns.flatMap(({ values }) => values.get(note.site) ?? []).some((brief) =>
      !result || brief === result.brief
    );
    this.#expect(isSeen, `value that the line did not have: ${place}`);
    const isPrevented = !!this.#witness.run.events[step - 1]?.prevented?.length;
    this.#expect(isPrevented || !note.remark?.includes("prevented"), `not prevented: ${place}`);
  }

  #draw<Item>(items: readonly Item[], count = 1): Item[] {
    return this.#random.shuffle(items).slice(0, count);
  }

  #expect(isTrue: boolean, complaint: string): void {
    if (!isTrue) this.findings.complaints.add(complaint);
  }
}

function listValues(note: Note | undefined): ShownValue[] {
  return note?.parts.filter((part) => typeof part !== "string") ?? [];
}
