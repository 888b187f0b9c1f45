/** Finds what led to the decisive call or value of a step: its backward slice, by statements. */
import { type Code, isInside, isSelf, isStatement, listAround } from "../recording/code_tree.ts";
import { readField } from "../recording/operands.ts";
import type { Frame, Report, Turn } from "../recording/recording.ts";

/** Maximum number of reports before the decisive one that are searched. */
const REPORTS_MAX = 3_000;

/** The reports that follow each other in one statement, or in the head of a function. */
interface Unit {
  readonly code: Code;
  readonly reports: Report[];
  readonly causes: Set<Unit | undefined>;
}

/**
 * Returns, for each report that led to the decisive one, the number of statements on the way.
 *
 * @param focus Default: the call that broke the rule, or the last thing that the step did.
 */
export function measureDistances(turns: readonly Turn[], focus?: Report): Map<Report, number> {
  const all = turns.flatMap(({ reports }) => reports);
  const decisive = focus && all.includes(focus) ? focus : findDecisive(turns.at(-1)!);
  let end = all.findIndex((report) => report === decisive) + 1;
  // The note of a message belongs to the call around it.
  while (
    decisive && all[end]?.kind === "value" && all[end].code !== decisive.code &&
    isInside(decisive.code, all[end].code)
  ) end++;
  const last = linkUnits(all.slice(Math.max(0, end - REPORTS_MAX), end));
  const distances = new Map(last ? [[last, 0]] : []);
  // The map grows during the loop, so the search is breadth first.
  for (const [{ causes }, distance] of distances) {
    for (const cause of causes) {
      if (cause && !distances.has(cause)) distances.set(cause, distance + 1);
    }
  }
  return new Map(
    [...distances].flatMap(([{ reports }, distance]) =>
      reports.map((report) => [report, distance] as const)
    ),
  );
}

function findDecisive({ requests, reports, beforeException, hasThrown }: Turn): Report | undefined {
  if (hasThrown) return beforeException ?? reports.at(-1);
  const calls = requests.filter(({ call }) => call !== undefined);
  const request = calls.find(({ breaksRule }) => breaksRule) ??
    calls.findLast(({ kind }) => kind !== "load" && !kind.endsWith("Timer"));
  return request?.call ?? reports.at(-1);
}

/** Groups reports into units, links each to those that it depends on, and returns the last. */
function linkUnits(reports: readonly Report[]): Unit | undefined {
  const unitsByFrame = new Map<Frame | undefined, Unit[]>();
  const writers = new Map<string, Unit>();
  /** By name: the last `if` that could have assigned it. */
  const deciders = new Map<string | undefined, Unit>();
  let unit: Unit | undefined;
  for (const report of reports) {
    const { kind, frame, value } = report;
    const code = listAround(report.code).find((each) =>
      isStatement(each) || each.kind === "function"
    )!;
    const units = unitsByFrame.get(frame) ?? [];
    unitsByFrame.set(frame, units);
    const caller = unitsByFrame.get(frame.caller)?.at(-1);
    if (units.at(-1)?.code !== code || kind === "statement") {
      units.push({ code, reports: [], causes: new Set([findGuard(code, units) ?? caller]) });
    }
    unit = units.at(-1)!;
    unit.reports.push(report);
    if (kind === "statement" && code.kind === "if") {
      for (const name of listAssignedNames(code)) deciders.set(name, unit);
    }
    if (kind === "value" || report.code.path) unit.causes.add(deciders.get(report.code.name));
    // A caller depends on the result of each call, also on each value that a generator yields.
    if (report.code.parent?.kind === "exit" || report === frame.reports.at(-1)) {
      caller?.causes.add(unit);
    }
    const { object, key } = report.code.kind === "field" ? readField(report) : {};
    const place = object ? `${object.value.object} ${key}` : `variable ${report.code.variable}`;
    if (isSelf(report.code)) continue;
    if (kind === "value") unit.causes.add(writers.get(place)).add(writers.get(`${value.object}`));
    if (kind === "write" && (object || report.code.variable !== undefined)) {
      writers.set(place, unit);
    }
    const changed = kind === "change" ? value.object : kind === "write" && object?.value.object;
    if (changed) writers.set(`${changed}`, unit);
  }
  return unit;
}

function listAssignedNames({ role, name, children }: Code): string[] {
  return role === "target" && name !== undefined ? [name] : children.flatMap(listAssignedNames);
}

/** Returns the last test that could have kept a statement from running. */
function findGuard(statement: Code, earlier: readonly Unit[]): Unit | undefined {
  return earlier.findLast(({ code }) =>
    code !== statement && code.kind !== "function" &&
    (isInside(statement, code) ||
      (code.kind === "if" && code.id < statement.id &&
        code.children.some(({ kind }) => kind === "exit")))
  );
}
