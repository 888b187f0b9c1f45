import { useEffect, useMemo, useState } from "preact/hooks";
import { chooseFirstView } from "@/debugger/choose_first_view.ts";
import type { DebugQuestion, Link } from "@/debugger/protocol.ts";
import type { Origin } from "@/explanations/board/board.ts";
import { ANSWER_PANEL, type Panels, RULE_PANEL } from "../trace_viewer/use_panels.ts";
import type { Replayer } from "../trace_viewer/use_replayer.ts";
import type { StepSelection } from "../trace_viewer/use_steps.ts";
import type { CodeDisplay, Target } from "./shown_step.ts";
import {
  canDebug,
  type DebuggedRun,
  type Recording,
  type Reply,
  useRecording,
} from "./use_recording.ts";

/** A question, and its reply once that has arrived. */
export interface Inquiry {
  readonly question: DebugQuestion;
  readonly reply?: Reply;
}

/** A step, a line or both. */
export type Place = Omit<Link, "sentence">;

export interface Debugger {
  /** The questions that led to the open one, which is the last. */
  readonly inquiries: readonly Inquiry[];
  /** The facts of the open answer that are in view. */
  readonly links: readonly Link[];
  /** The step that the code shows. */
  readonly step: number;
  /** The link that the code shows. */
  readonly chosen: Place | undefined;
  ask(question: DebugQuestion): void;
  /** Goes to the step that last changed a value of the board, and to its line if that is known. */
  showOrigin(origin: Origin): void;
  showAllLinks(): void;
  back(): void;
  /** Shows a place in the story and in the code. */
  choose(place: Place): void;
}

interface DebuggerOptions {
  readonly run: DebuggedRun;
  readonly replayer: Replayer;
  readonly display: CodeDisplay;
  /** Absent for a run that fails while its nodes start. */
  readonly steps?: StepSelection;
  readonly panels: Panels;
}

/** Shows the selected step's values in the code, and stores the reader's questions. */
export function useDebugger({ run, replayer, display, steps, panels }: DebuggerOptions): Debugger {
  const { step, node, target, chosen, choose } = usePlace(run, steps);
  const recording = useRecording(run, replayer, step);
  const { inquiries, inquire, back, stall } = useInquiries(run, recording);
  const ask = (question: DebugQuestion): void => {
    steps?.pause();
    display.open("result");
    panels.open(ANSWER_PANEL, "focus");
    inquire(question);
  };
  const showOrigin = useOrigin(run, { chosen, choose }, (origin) => {
    panels.open(ANSWER_PANEL, "none");
    inquire({ kind: "field", ...origin });
  });
  useEffect(() => {
    if (stall && [undefined, RULE_PANEL].includes(panels.current)) {
      panels.open(ANSWER_PANEL, "none");
    }
  }, [stall]);

  const answer = inquiries.at(-1)?.reply?.answer;
  // An answer that arrives late must not take the reader away from a step that they have selected.
  const countAtQuestion = useMemo(() => steps?.selectionCount, [
    inquiries.findLast(({ question }) => question.kind !== "stall")?.question,
  ]);
  useEffect(() => {
    if (answer === undefined || steps?.selectionCount !== countAtQuestion) return;
    if (answer !== stall?.answer) choose(answer.links[answer.focus]);
    else if (run.startRow === undefined) {
      const { place } = chooseFirstView(run.counterexample, answer);
      choose(place.note?.isDispatch ? { ...place, line: undefined } : place);
    }
  }, [answer]);

  const [showsAll, setShowsAll] = useState(false);
  const links = useMemo(() => answer?.links.filter(({ isDetail }) => showsAll || !isDetail) ?? [], [
    answer,
    showsAll,
  ]);
  const { statements, notice, retry } = recording;
  const values = recording.values.find((each) => each.node === node) ?? recording.values.at(0);
  const isAnswerOpen = panels.current === ANSWER_PANEL;
  useEffect(() => {
    const shown = { source: run.source, step, statements, values, notice, retry, target, ask };
    display.show({ ...shown, links: isAnswerOpen ? links : [] });
  }, [values, notice, links, isAnswerOpen, target]);
  useEffect(() => () => display.show(undefined), []);
  return {
    inquiries,
    links,
    step,
    showOrigin,
    showAllLinks() {
      setShowsAll(true);
      panels.open(ANSWER_PANEL);
    },
    chosen,
    ask,
    back() {
      back();
      panels.open(ANSWER_PANEL, "focus");
    },
    choose(place) {
      choose(place);
      if (place.line !== undefined) display.open("code");
    },
  };
}

/**
 * Returns a function that goes to the step of an origin at once. It asks for the line once the run has
 * loaded, unless the reader has moved on by then.
 */
function useOrigin(
  run: DebuggedRun,
  { chosen, choose }: Pick<Debugger, "chosen" | "choose">,
  askForLine: (origin: Origin) => void,
): Debugger["showOrigin"] {
  const [origin, setOrigin] = useState<Origin>();
  const isDue = origin !== undefined && origin === chosen && canDebug(run);
  useEffect(() => {
    if (isDue) askForLine(origin);
  }, [isDue, origin]);
  return (next) => {
    setOrigin(next);
    choose(next);
  };
}

/** Stores the questions and their replies. It asks the first one about a stall by itself. */
function useInquiries(run: DebuggedRun, recording: Recording) {
  const [inquiries, setInquiries] = useState<readonly Inquiry[]>([]);
  const [stall, setStall] = useState<Reply>();
  useEffect(() => {
    const { counterexample } = run;
    if (counterexample.culprit === 0 || counterexample.isEndless || !canDebug(run)) return;
    const question = { kind: "stall" } as const;
    recording.request(question).then((reply) => {
      const { answer } = chooseFirstView(counterexample, reply.answer);
      // Most failures are no stalls, and have no answer. A stall says why it has none.
      if (!answer && (reply.answer || !reply.notice || !counterexample.stall)) return;
      setInquiries((all) => [{ question, reply }, ...all]);
      setStall(reply);
    });
  }, [canDebug(run)]);
  const inquire = async (question: DebugQuestion): Promise<void> => {
    const asked: Inquiry = { question };
    setInquiries((all) => [...all.filter(({ reply }) => reply?.answer), asked]);
    const reply = await recording.request(question);
    setInquiries((all) => all.map((each) => each === asked ? { question, reply } : each));
  };
  return { inquiries, inquire, stall, back: () => setInquiries(inquiries.slice(0, -1)) };
}

/**
 * Returns the place that the code shows: a chosen link, until the reader selects a step in the story.
 * A link can also lead to step 0, which has no event.
 */
function usePlace({ counterexample }: DebuggedRun, steps: StepSelection | undefined) {
  const { culprit, exception, position } = counterexample;
  const [choice, setChoice] = useState<{ place: Place; step: number; selectionCount?: number }>();
  const current = choice?.selectionCount === steps?.selectionCount ? choice : undefined;
  const step = current?.step ?? (steps === undefined ? 0 : steps.row + 1);
  const thrownAt: Place = step === culprit ? { node: exception?.node, line: position?.line } : {};
  const { node, line, note } = current?.place ?? thrownAt;
  const isOpening = current === undefined && !steps?.hasMoved;
  const target = useMemo((): Target => ({ line, note, isOpening }), [
    current,
    step,
    steps?.selectionCount,
  ]);
  const choose = (place: Place): void => {
    const to = place.step ?? step;
    steps?.go(to - 1);
    setChoice({ place, step: to, selectionCount: steps && steps.selectionCount + 1 });
  };
  return { step, node, target, chosen: current?.place, choose };
}
