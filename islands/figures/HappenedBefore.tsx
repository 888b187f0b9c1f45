import { useMemo } from "preact/hooks";
import type { World } from "@/engine/world/world.ts";
import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { Goal } from "@/lib/scene/simulation.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { formatShortData, type Notation, translateText } from "../run/format_call.ts";
import type { Program } from "../warm_ups/program.ts";
import { useProgramScene } from "../warm_ups/use_program_scene.ts";
import { useWarmUp } from "../warm_ups/use_warm_up.ts";
import { WarmUpFrame } from "../warm_ups/WarmUpFrame.tsx";
import { judgeEvents, type Verdict } from "./happened_before/judge_events.ts";
import { HAPPENED_BEFORE_WARM_UP } from "./happened_before/warm_up.ts";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { FriendButtons } from "./who_knew/FriendButtons.tsx";
import {
  createFriendsSetup,
  describeRelation,
  findChain,
  type FriendEvent,
  FRIENDS,
  listEvents,
  listPicks,
  STORY,
  STORY_MS,
} from "./who_knew/friends.ts";
import { type EventLook, FriendsDiagram } from "./who_knew/FriendsDiagram.tsx";

export const about: FigureDescription = {
  title: "Your code against the messages",
  inWords:
    "The events of Ana, Ben and Cem are on three lines, with arrows for messages and a vector clock below each event. The reader selects an event, and all paths that lead to it light up. The reader's function sees only the clocks. It says for each event whether it happened before the selected one, and answers that contradict the paths turn red. The starter code compares only Ana's counts, and gets many wrong. A path exists exactly if no count of the earlier event is larger, and at least one is smaller.",
};

/** The reader can add events until the diagram reaches this column. */
const COLUMN_MAX = 7;
/** Number of events that make a fair attack on a whole program. */
const ATTACK_EVENT_COUNT = 8;

/**
 * Returns the verdicts about the selected event. Until the reader selects one, the learner's code
 * shows its first mistake, or else the last event.
 */
function listShownVerdicts(program: Program, world: World): Verdict[] {
  const events = listEvents(world);
  const verdicts = judgeEvents(program, events);
  const suggestion = verdicts.find(({ isWrong }) => isWrong)?.other ?? events.at(-1);
  const selected = listPicks(world).at(-1) ?? (program.kind === "starter" ? undefined : suggestion);
  return verdicts.filter(({ other }) => other === selected);
}

function listGoals(program: Program, isRight: boolean): Goal[] {
  if (program.kind === "exercise") {
    return [
      {
        text: "Your whole clock is running. Add events and messages, and try to fool it.",
        isReached: ({ world }) =>
          listEvents(world).length >= ATTACK_EVENT_COUNT &&
          judgeEvents(program, listEvents(world))
            .every(({ answer, isWrong }) => answer !== undefined && !isWrong),
      },
      { text: "Your clock orders every pair of these events just as the messages do." },
    ];
  }
  if (isRight) {
    return [
      {
        text: "Your function is running. Select three events, and look for a mistake.",
        isReached: ({ world }) => new Set(listPicks(world)).size >= 3,
      },
      { text: "Your function finds every path, without seeing a single message." },
    ];
  }
  return [
    {
      text: "Select an event, and catch the code giving a wrong answer.",
      isReached: ({ world }) => listShownVerdicts(program, world).some(({ isWrong }) => isWrong),
    },
    { text: "The answers with a ✕ contradict the messages. Can you fix the code?" },
  ];
}

function describeScene(program: Program, world: World): string {
  const verdicts = listShownVerdicts(program, world);
  if (verdicts.length === 0) return "Each event has its clock: the counts for Ana, Ben and Cem.";
  const mistake = verdicts.find(({ isWrong }) => isWrong);
  if (mistake !== undefined) {
    const { one, other, answer } = mistake;
    const word = formatAnswer(answer, program.code);
    return `For ${one.name}, the code says ${word}. ${describeRelation(one, other)}`;
  }
  return verdicts.some(({ answer }) => answer === undefined)
    ? "Some answers of your code are missing."
    : `All ${verdicts.length} answers about ${verdicts[0].other.name} agree with the messages.`;
}

function createSetup(program: Program, isRight: boolean): SceneSetup {
  const startsMs = { starter: 130, function: STORY_MS, exercise: 30 };
  return {
    ...createFriendsSetup(),
    opening: program.kind === "exercise" ? STORY.slice(0, 1) : STORY,
    startMs: startsMs[program.kind],
    goals: listGoals(program, isRight),
    describe: ({ world }) => describeScene(program, world),
  };
}

function formatAnswer(answer: Verdict["answer"], notation: Notation): string | undefined {
  return typeof answer === "boolean" ? formatShortData(answer, notation) : answer;
}

function styleVerdict({ one, other, answer, isWrong }: Verdict, notation: Notation): EventLook {
  const isBefore = answer === true || answer === "before";
  const text = formatAnswer(answer, notation);
  const word = answer === "concurrent" ? "conc." : text ?? "?";
  return {
    tone: isWrong ? "bad" : one === other ? "ink" : isBefore ? "accent" : "muted",
    isFilled: isBefore || one === other,
    note: isWrong ? `✕ ${word}` : word,
    label: `${one === other ? "Selected. " : ""}The code says ${text ?? "nothing"}${
      isWrong ? ", which is wrong" : ""
    }.`,
  };
}

/** Adds an event's clock to its look. Counts that are larger than the selected event's stand out. */
function addClock(look: EventLook, { clock }: FriendEvent, selected?: FriendEvent): EventLook {
  return {
    ...look,
    counts: clock.map((count, friend) => ({
      count,
      isStressed: selected !== undefined && count > selected.clock[friend],
    })),
    label: `Clock ${clock.join(", ")}. ${look.label ?? ""}`.trim(),
  };
}

/** Figure and warm-up: the learner's code compares clocks, and the messages say if it is right. */
export default function HappenedBefore() {
  const state = useWarmUp(HAPPENED_BEFORE_WARM_UP);
  const { program, isRight } = state;
  const scene = useProgramScene(program, () => createSetup(program, isRight));
  const { simulation } = scene;
  const { world } = simulation;
  const events = listEvents(world);
  const verdicts = useMemo(
    () => listShownVerdicts(program, world),
    [world, events.length, listPicks(world).length],
  );
  const selected = verdicts[0]?.other;
  const isExercise = program.kind === "exercise";
  const hasRoom = events.every(({ column }) => column + simulation.messages().length < COLUMN_MAX);
  const question = isExercise ? "compare" : HAPPENED_BEFORE_WARM_UP.function.name;
  return (
    <WarmUpFrame state={state}>
      <SceneFrame
        id="figure-happened-before"
        about={about}
        scene={scene}
        height={isExercise ? 306 : 240}
        notice={isExercise && !hasRoom ? `${simulation.caption} The diagram is full.` : undefined}
      >
        <text x={180} y={14} class="font-mono text-[11px]">
          {selected && `${translateText(question, program.code)}(each event, ${selected.name})`}
        </text>
        <g transform="translate(0 22)">
          <FriendsDiagram
            scene={scene}
            chains={verdicts.map(({ one, other }) => findChain(one, other))
              .filter((chain) => chain !== undefined)}
            look={(event) => {
              const verdict = verdicts.find(({ one }) => one === event);
              const look: EventLook = verdict
                ? styleVerdict(verdict, program.code)
                : { tone: "ink", isFilled: false };
              // A whole program has clocks of its own, in a form that only it knows.
              return isExercise ? look : addClock(look, event, selected);
            }}
          />
        </g>
        {isExercise &&
          FRIENDS.map((name, friend) => (
            <FriendButtons key={name} scene={scene} friend={friend} y={248} isEnabled={hasRoom} />
          ))}
      </SceneFrame>
    </WarmUpFrame>
  );
}
