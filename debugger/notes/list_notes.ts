/** Chooses the reports that get a note beside their line. */
import type { Note, StepValues } from "../protocol.ts";
import { type Code, findChild, isSelf, listAroundInFunction } from "../recording/code_tree.ts";
import {
  findReport,
  type Frame,
  isAbsent,
  isSetterCall,
  type Report,
  type Turn,
} from "../recording/recording.ts";
import { isClutter } from "./clutter.ts";
import { findStore } from "./find_store.ts";
import {
  isCondition,
  isRecord,
  joinTexts,
  spellAssignment,
  spellCall,
  spellNamedValue,
  spellValue,
} from "./spell_note.ts";

/** Maximum number of notes of a step. */
export const NOTES_MAX = 400;

/** Returns what the program did in the turns of one step and node. */
export function describeStep(
  turns: readonly Turn[],
  distances?: ReadonlyMap<Report, number>,
): StepValues {
  const reports = turns.flatMap(({ reports }) => reports);
  const noted = reports.filter(hasNote);
  const kept = new Set(thinOut(noted));
  const store = findStore(turns[0], (report) => kept.has(report));
  const rounds = new Rounds();
  const notes = reports.flatMap((report) => {
    rounds.follow(report);
    if (!kept.has(report)) return [];
    const distance = distances?.get(report);
    return {
      ...createNote(report),
      within: rounds.listAround(report),
      ...distance !== undefined && { distance },
      ...report === store && { storesMessage: true as const },
    };
  });
  const ran = reports.filter(({ kind }) => kind === "statement").map(({ code }) => code.id);
  const omittedCount = noted.length - notes.length;
  const [{ step, node }] = turns;
  return { step, node, ran: [...new Set(ran)], notes, ...omittedCount > 0 && { omittedCount } };
}

/** @param isAlone true for a note in an answer, where no other notes and no code are beside it. */
export function createNote(report: Report, isAlone = false): Note {
  const isWrite = report.kind === "write" || report.kind === "change";
  const kind = chooseKind(report) ?? (isWrite ? "assignment" : "result");
  const { id, code } = report;
  const remark = findRemark(report);
  const parts = joinTexts(spell(report, kind, isAlone));
  const marks = { ...remark && { remark }, ...isDispatch(code) && { isDispatch: true as const } };
  return { kind, id, site: code.id, line: code.line, within: [], parts, ...marks };
}

/** Recognizes a switch, and a test for a name or a class, unless it is about the node's own state. */
function isDispatch({ kind, name, parent, children, text, dialect }: Code): boolean {
  const isForName = kind === "comparison" && !!name && children.some(({ constant }) => constant);
  return (isForName || parent?.kind === "switch") && !text.includes(`${dialect.selfName}.`);
}

/** Returns whether a report is the value of a test, an assignment, a call or a result. */
export function hasValue(report: Report): boolean {
  return chooseKind(report) !== undefined;
}

function hasNote(report: Report): boolean {
  return hasValue(report) &&
    (isLastBeforeException(report) || isPrevented(report) || !isClutter(report));
}

function spell(report: Report, kind: Note["kind"], isAlone: boolean): Note["parts"] {
  if (report.kind !== "value") return spellAssignment(report);
  if (kind === "call") return spellCall(report, isAlone);
  const isReturned = report.code.parent?.kind === "exit" && report.code.parent.name === "return";
  return isReturned ? ["returns ", ...spellValue(report)] : spellNamedValue(report);
}

function chooseKind(report: Report): Note["kind"] | undefined {
  const { kind, code } = report;
  if (kind === "enter" || kind === "statement" || isSelf(code) || isSetterCall(report)) {
    return undefined;
  }
  if (kind !== "value") return code.role === "parameter" ? "parameters" : "assignment";
  if (isLastBeforeException(report)) return "result";
  const { parent, role } = code;
  if (parent === undefined || code.kind === "literal" || code.kind === "assignment") {
    return undefined;
  }
  if (role === "test" || role === "guard" || role === "subject") return "test";
  if (code.kind === "call" && isCalledForEffect(report)) {
    const hasChanged = report.frame.reports[report.place - 1]?.kind === "change";
    const isTelling = report.callee === undefined && !hasChanged &&
      findChild(code, "argument")?.kind !== "function";
    return isTelling ? "call" : undefined;
  }
  if (parent.kind === "exit") return "result";
  if (isRecord(parent) && role !== "key" && code.line > parent.line) return "assignment";
  // A condition inside another one, or in an assignment, is part of that note.
  const isShownAround = parent.kind === "logic" || parent.kind === "assignment";
  return isCondition(code) && !isShownAround ? "test" : undefined;
}

function isCalledForEffect(report: Report): boolean {
  const { code: { parent }, frame } = report;
  return parent?.kind === "statement" ||
    (parent?.kind === "exit" && report.callee !== undefined &&
      isAbsent(report)) ||
    frame.turn.requests.some(({ call, kind }) => call === report && kind !== "load");
}

function isLastBeforeException(report: Report): boolean {
  const last = report.frame.turn.beforeException;
  if (last === undefined) return false;
  // For an index that is out of range, the list matters too.
  return (last === report ||
    (last.code.role === "key" &&
      findReport(findChild(last.code.parent, "object"), last) === report));
}

function findRemark(report: Report): string | undefined {
  if (report.frame.turn.input.kind === "check") {
    return report.frame.caller?.code === undefined && report === report.frame.reports.find(hasNote)
      ? "called by the check"
      : undefined;
  }
  if (isLastBeforeException(report)) return "just before the exception";
  return isPrevented(report) ? "the crash prevented this" : undefined;
}

export function isPrevented(report: Report): boolean {
  const { requests, hasThrown } = report.frame.turn;
  const own = requests.filter(({ call, kind }) => call === report && kind !== "load");
  return !hasThrown && own.length > 0 && own.every(({ effect }) => effect === undefined);
}

/** Keeps the first and the last reports of each site, as many as fit. */
function thinOut(reports: readonly Report[]): readonly Report[] {
  if (reports.length <= NOTES_MAX) return reports;
  const bySite = new Map(reports.map(({ code }): [Code, Report[]] => [code, []]));
  for (const report of reports) bySite.get(report.code)!.push(report);
  return [...bySite.values()]
    .flatMap((all) =>
      all.map((report, index) => ({ report, depth: Math.min(index + 0.5, all.length - 1 - index) }))
    )
    .sort((one, other) => one.depth - other.depth).slice(0, NOTES_MAX).map(({ report }) => report);
}

/** Maximum number of calls and rounds that a note names. Deeper ones count as one. */
const DEPTH_MAX = 16;

/** Follows the calls, and the rounds of loops. Each has the id of its first report. */
class Rounds {
  readonly #frames = new Map<Frame, { around: number[]; rounds: Map<Code, number> }>();

  follow({ kind, code, frame, id }: Report): void {
    if (kind === "enter") {
      const before = frame.caller?.reports[frame.callerPlace - 1];
      const around = [...before ? this.listAround(before) : [], id];
      this.#frames.set(frame, { around, rounds: new Map() });
    }
    const rounds = this.#frames.get(frame)?.rounds;
    const { parent } = code;
    if (code.kind === "loop") rounds?.delete(code);
    if (parent?.kind !== "loop" && parent?.kind !== "expression") return;
    const head = parent.children.find(({ role }) => role === "target" || role === "test");
    if (code === head) rounds?.set(parent, id);
  }

  listAround({ code, frame }: Report): number[] {
    const { around = [], rounds } = this.#frames.get(frame) ?? {};
    const ownRounds = listAroundInFunction(code).reverse().flatMap((each) =>
      rounds?.get(each) ?? []
    );
    return [...around, ...ownRounds].slice(0, DEPTH_MAX);
  }
}
