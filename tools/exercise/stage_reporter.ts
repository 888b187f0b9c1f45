import {
  describeOpening,
  type Opening,
  OPENING_LEAD,
} from "@/explanations/results/choose_opening.ts";
import {
  describeChallenge,
  describeHeadStart,
  findStageState,
  NO_PROGRESS,
  type StageProgress,
  viewStages,
} from "@/explanations/stages/stage_progress.ts";
import { tellGist } from "@/explanations/story/tell_gist.ts";
import type { StagesResult, Staging } from "@/islands/run/protocol.ts";
import type { WrittenStage } from "@/server/exercises/parse_stages.ts";
import type { ReportFormat, ReportPart } from "../terminal/fit_report.ts";
import { removeBoldMarkup } from "../terminal/format_failure.ts";
import { formatRows } from "../terminal/format_rows.ts";
import { createStoryPart } from "../terminal/format_story.ts";
import { createPaint } from "../terminal/paint.ts";
import { countLines, type Screen, wrapText } from "../terminal/wrap_text.ts";

const STATE_COLORS = {
  passed: "green",
  broken: "red",
  "not reached": "dim",
  "not yet": "dim",
} as const;

/** Says whether the learner has changed a program, or else where it comes from. */
export type ProgramOrigin = "edited" | "starter" | "earlier part";

/** Follows a learner through an exercise's stages in the terminal, from one save to the next. */
export class StageReporter {
  /** Undefined before the first run. */
  #progress: StageProgress | undefined;

  constructor(readonly stages: readonly WrittenStage[]) {}

  /** For the next run. Undefined for an exercise without stages. */
  get staging(): Staging | undefined {
    const { stages } = this;
    return stages.length === 0 ? undefined : { stages, current: this.#findCurrentStage() };
  }

  /**
   * Records a run, and describes it: all stages and, if the learner has reached a new one, its task
   * and the run that opens it.
   */
  report(
    { passedCount, demo, opening }: StagesResult,
    format: ReportFormat,
    origin: ProgramOrigin = "edited",
  ): { headline: string; parts: ReportPart[]; isChallenge: boolean } {
    const current = this.#findCurrentStage();
    const isNew = passedCount > (this.#progress?.bestCount ?? -1);
    const next = this.stages.at(passedCount);
    const isUntouched = origin === "earlier part";
    // A learner who has not begun cannot have failed.
    const isTry = origin === "edited" || !isNew || next === undefined;
    const run = { passedCount, current, isUntouched, attemptCount: 0 };
    const { progress, headline } = viewStages(this.stages, this.#progress ?? NO_PROGRESS, { run });
    this.#progress = progress;
    const isChallenge = next !== undefined && (!isTry || passedCount >= current);
    const opensStage = isChallenge && opening !== undefined;
    // A report has room for one run.
    const demoParts = isNew && demo && (!opensStage || format.isUnfolded)
      ? [wrapText(demo.about, format), createStoryPart(demo.run, { message: demo.about }, format)]
      : [];
    const headStart = isUntouched ? wrapText(describeHeadStart(progress), format) : "";
    const task = isNew && next ? createTaskPart(next, format) : "";
    const passedStages = isNew ? this.stages.slice(current - 1, passedCount) : [];
    return {
      isChallenge,
      headline: isTry ? headline! : describeChallenge(this.stages, passedCount + 1),
      parts: [
        ...passedStages.map(({ knownAs = "" }) => wrapText(removeBoldMarkup(knownAs), format)),
        ...demoParts,
        headStart,
        this.#formatList(progress, format),
        task,
        ...opensStage ? listOpeningParts(opening, format) : [],
      ],
    };
  }

  /** The first run may be of any program, so it shows the first stage that fails. */
  #findCurrentStage(): number {
    const { stages } = this;
    return this.#progress ? viewStages(stages, this.#progress, {}).current : stages.length;
  }

  #formatList(progress: StageProgress, { hasColor }: Screen): string {
    const width = Math.max(...this.stages.map(({ title }) => title.length));
    return this.stages.map(({ number, title }) => {
      const state = findStageState(progress, number);
      const stateText = createPaint(hasColor)(state, STATE_COLORS[state]);
      return `  Stage ${number}  ${title.padEnd(width)}  ${stateText}`;
    }).join("\n");
  }
}

function listOpeningParts(opening: Opening, format: ReportFormat): ReportPart[] {
  const { counterexample, message } = opening;
  return [
    wrapText(`${OPENING_LEAD} ${describeOpening(opening)}`, format),
    format.isUnfolded
      ? createStoryPart(counterexample, { message }, format)
      : formatRows(tellGist(counterexample), {}, format),
  ];
}

/** Half a task would mislead, so one that does not fit is left to the README. */
function createTaskPart(
  { number, title, minutes, text }: WrittenStage,
  screen: Screen,
): ReportPart {
  const name = createPaint(screen.hasColor)(`Stage ${number}: ${title}`, "bold");
  const heading = `${name} (about ${minutes} minutes)`;
  const paragraphs = joinWrappedLines(text).split("\n").map((line) => {
    const [marker = ""] = line.match(/^ *(?:[-*]|\d+\.) /) ?? [];
    return wrapText(line.slice(marker.length), screen, { head: `  ${marker}` });
  });
  const task = [heading, ...paragraphs].join("\n");
  return (linesMax) =>
    countLines(task, screen) <= linesMax ? task : `${heading}\n  Read its task in README.md.`;
}

/** Puts each paragraph and list item of a Markdown text on one line. Keeps code blocks and tables. */
function joinWrappedLines(markdown: string): string {
  return markdown.replace(
    /(```[^]*?```)|(?<=\S)\n {0,3}(?![-*|] |\d+\. |```)(?=\S)/g,
    (_, code?: string) => code ?? " ",
  );
}
