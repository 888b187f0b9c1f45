import type { Outline, Probe, ProbedValue } from "@/languages/probe.ts";
import { buildTree, type Code, isSameName } from "./code_tree.ts";
import type { Frame, Report, Request, Turn } from "./recording.ts";

/** Maximum number of reports in a recording. They take about 80 MB. */
export const REPORTS_MAX = 400_000;
/** Maximum length of all values in a recording. */
const TEXT_LENGTH_MAX = 20_000_000;

const NO_VALUE: ProbedValue = { brief: "" };

/** The probe of a program. It sorts the reports into turns and frames. */
export class ReportLog implements Probe {
  wants: Probe["wants"] = "nothing";
  tree: readonly Code[] = [];
  #frame: Frame | undefined;
  #callee: Frame | undefined;
  /** Requests of the call that is running. */
  #requests: Request[] = [];
  #countsByStep: number[] = [];
  #count = 0;
  #textLength = 0;

  /** True if reports are being dropped. */
  get isFull(): boolean {
    return this.#count >= REPORTS_MAX || this.#textLength >= TEXT_LENGTH_MAX;
  }

  /** Prepares for another replay. */
  reset(): void {
    this.wants = "nothing";
    this.#countsByStep = [];
    this.#count = this.#textLength = 0;
  }

  /** Adds the next reports to a turn. */
  listen(turn: Turn, wants: Probe["wants"]): void {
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
    if (this.tree.length === 0) this.tree = buildTree(outline);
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
    this.#callee = undefined;
    if (this.isFull) this.wants = "nothing";
    if (this.#requests.length === 0) return;
    for (const request of this.#requests.splice(0)) {
      // A wrapper may set timers of its own during a call such as `append`.
      const isForeign = request.kind.endsWith("Timer") && !isSameName(code.name, request.kind);
      if (code.kind === "call" && !isForeign) request.call = report;
    }
  }
}
