import type { Outline, Probe, ProbedValue } from "@/languages/probe.ts";
import {
  buildTree,
  type Code,
  findChild,
  isCallOf,
  isSameName,
  isSelf,
  listAroundInFunction,
} from "./code_tree.ts";
import type { PartWatcher } from "./part_watcher.ts";
import type { Frame, Report, Request, Turn } from "./recording.ts";

/** Maximum number of reports in a recording. They take about 80 MB. */
export const REPORTS_MAX = 400_000;
/** Maximum length of all values in a recording. */
const TEXT_LENGTH_MAX = 20_000_000;

/** Maximum number of parts of collections in the step of a question, and in all steps before it. */
const PARTS_MAX = 300_000;

const NO_VALUE: ProbedValue = { brief: "" };

/** The probe of a program. It sorts the reports into turns and frames. */
export class ReportLog implements Probe {
  wants: Probe["wants"] = "nothing";
  #outline: Outline | undefined;
  #tree: readonly Code[] | undefined;
  #askedStep = -1;
  #editingSites = new Set<number>();
  #partCount = 0;
  #frame: Frame | undefined;
  #callee: Frame | undefined;
  #watcher: PartWatcher | undefined;
  /** Requests of the call that is running. */
  #requests: Request[] = [];
  #countsByStep: number[] = [];
  #count = 0;
  #textLength = 0;

  /** Read it only after a first replay, when the outline has its constants. */
  get tree(): readonly Code[] {
    return this.#outline ? this.#tree ??= buildTree(this.#outline) : [];
  }

  /** True if reports are being dropped. */
  get isFull(): boolean {
    return this.#count >= REPORTS_MAX || this.#textLength >= TEXT_LENGTH_MAX;
  }

  /** Prepares for another replay. Up to `askedStep`, it follows the parts of collections. */
  reset(askedStep = -1): void {
    this.#askedStep = askedStep;
    this.#editingSites = new Set(this.tree.filter(mayBeEdited).map(({ id }) => id));
    this.wants = "nothing";
    this.#countsByStep = [];
    this.#count = this.#textLength = this.#partCount = 0;
  }

  /** Adds the next reports to a turn. */
  listen(turn: Turn, wants: Probe["wants"], watcher?: PartWatcher): void {
    this.#watcher = watcher;
    this.wants = this.isFull ? "nothing" : wants;
    this.#frame = { turn, callerPlace: 0, reports: [] };
    this.#callee = undefined;
    this.#requests = [];
  }

  /** Links a request to the program's call that is running, if there is one. */
  onRequest(request: Request): void {
    this.#requests.push(request);
  }

  onOutline(outline: Outline): void {
    this.#outline ??= outline;
  }

  wantsParts(site: number): boolean {
    const step = this.#frame?.turn.step ?? Infinity;
    if (step === this.#askedStep) return this.#partCount < 2 * PARTS_MAX;
    return step < this.#askedStep && this.#partCount < PARTS_MAX && this.#editingSites.has(site);
  }

  wantsReader(site: number): boolean {
    if (this.#watcher === undefined) return false;
    const code = this.tree[site];
    return isSelf(code) || (code.parent?.kind === "exit" && code.parent.name === "return");
  }

  onEnter(site: number): void {
    const caller = this.#openFrame;
    if (caller === undefined) return;
    const { turn, reports } = caller;
    this.#frame = { code: this.tree[site], turn, caller, callerPlace: reports.length, reports: [] };
    this.#add("enter", site);
  }

  onLeave(): void {
    if (this.#openFrame?.caller === undefined) return;
    this.#callee = this.#openFrame;
    this.#frame = this.#openFrame.caller;
  }

  onStatement(site: number): void {
    this.#add("statement", site);
  }

  onValue(site: number, value: ProbedValue): void {
    this.#add("value", site, value);
  }

  onWrite(site: number, value: ProbedValue): void {
    this.#add("write", site, value);
  }

  onChange(site: number, collection: ProbedValue): void {
    this.#add("change", site, collection);
  }

  get #openFrame(): Frame | undefined {
    return this.wants === "nothing" ? undefined : this.#frame;
  }

  #add(kind: Report["kind"], site: number, value = NO_VALUE): void {
    const frame = this.#openFrame;
    if (frame === undefined) return;
    const { turn, reports } = frame;
    const id = this.#countsByStep[turn.step] ?? 0;
    const code = this.tree[site];
    const [place, order, callee] = [reports.length, this.#count++, this.#callee];
    const report: Report = { kind, code, frame, place, id, order, value, callee };
    reports.push(report);
    turn.reports.push(report);
    this.#countsByStep[turn.step] = id + 1;
    this.#textLength += value.brief.length + (value.full?.length ?? 0);
    this.#partCount += value.parts?.length ?? 0;
    this.#callee = undefined;
    if (this.isFull) this.wants = "nothing";
    if (this.#watcher !== undefined) this.#showToWatcher(report);
    if (this.#requests.length === 0) return;
    for (const request of this.#requests.splice(0)) {
      // A wrapper may set timers of its own during a call such as `append`.
      const isForeign = request.kind.endsWith("Timer") && !isSameName(code.name, request.kind);
      if (code.kind === "call" && !isForeign) request.call = report;
    }
  }

  /** Reading the state may run a getter, which is no part of the recording. */
  #showToWatcher(report: Report): void {
    const { wants } = this;
    this.wants = "nothing";
    this.#watcher!.onReport(report);
    this.wants = wants;
  }
}

/** Returns whether code may name a collection just before or after a change, also as in `a = a + b`. */
function mayBeEdited(code: Code): boolean {
  const { role, parent, text } = code;
  const isChanged = parent?.role === "target" ||
    (parent?.role === "callee" && isCallOf(parent.parent, "changingMethods"));
  const assignment = listAroundInFunction(code).find(({ kind }) => kind === "assignment");
  return (role === "object" && isChanged) || findChild(assignment, "target")?.text === text;
}
