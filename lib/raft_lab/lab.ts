import { type Place, placeInCircle } from "../scene/places.ts";
import type { SceneSetup } from "../scene/scene_setup.ts";
import type { TimedAction } from "../scene/simulation.ts";
import { BREAK_TASKS, type BreakTask, type BreakTaskName, isBreakTaskName } from "./break_tasks.ts";
import { addPropertyBrokenGoal, BUG_GOALS } from "./bug_goals.ts";
import { describeCluster } from "./describe_cluster.ts";
import { isPresetName, LAB_PRESETS, type Preset, type PresetName, type Tool } from "./presets.ts";
import { isProgramName, LAB_PROGRAMS, type LabProgram } from "./programs.ts";
import { createCourseProgramMonitors, LAB_PROPERTIES } from "./properties.ts";
import { createRaftClusterSetup, nameWrite } from "./raft_cluster.ts";
import { decodeActions, encodeActions, LAB_ACTIONS_MAX, LAB_RUN_MS_MAX } from "./timed_actions.ts";

/** State of the Raft lab. All of it is in the page's URL. */
export interface LabState {
  readonly preset: PresetName;
  readonly servers: number;
  /**
   * A key of `LAB_PROGRAMS` or `BREAK_TASKS`, or of an `OwnProgram`. For the task of a day, its date.
   */
  readonly program: string;
  /** True if the program only elects leaders, as in the first Raft exercise. */
  readonly ignoresWrites?: boolean;
  /** Path of the lab's page. Default: `/lab`. */
  readonly path?: string;
  /** The reader's actions, and the moment that is shown. Undefined: the preset's start. */
  readonly moment?: { readonly actions: readonly TimedAction[]; readonly atMs: number };
  /** True if the page's link asks for something that the lab cannot show. */
  readonly isLinkInvalid?: boolean;
}

/** The program and path of a lab page on which the learner cannot choose another program. */
export type FixedProgram = Required<Pick<LabState, "program" | "path">>;

/** Value of the query parameter `program` that opens the learner's own program in the lab. */
export const OWN_PROGRAM_QUERY_VALUE = "own";

const LAB_PATH = "/lab";
/** Path of the list of tasks, "Break it". */
const TASKS_PATH = "/break";

/** Returns the lab's state for a task of "Break it". The URL's query can only contain a run. */
export function createTaskLabState(task: BreakTaskName, query = new URLSearchParams()): LabState {
  const { servers } = BREAK_TASKS[task];
  const path = `${TASKS_PATH}/${task}`;
  return { preset: "attack", program: task, path, servers, ...readMoment(query) };
}

/** Returns the lab's state for the task of a day, whose program only the server has. */
export function createDailyLabState(
  { date, servers }: { readonly date: string; readonly servers: number },
  query = new URLSearchParams(),
): LabState {
  const path = `${TASKS_PATH}/day/${date}`;
  return { preset: "attack", program: date, path, servers, ...readMoment(query) };
}

/** Returns whether the lab shows a task of "Break it", or the task of a day. */
export function isTaskLab({ path = "" }: LabState): boolean {
  return path.startsWith(TASKS_PATH);
}

/** Returns whether the lab offers to change clocks. The programs of most tasks do not read them. */
export function canChangeClocks(lab: LabState): boolean {
  return !isTaskLab(lab) || findBreakTask(lab)?.readsClock === true;
}

/**
 * Returns the tool of a task that needs no other controls. A link to a run opens all controls, since
 * the run may have used any of them.
 */
export function findOnlyTool(lab: LabState): Tool | undefined {
  return lab.moment === undefined ? findBreakTask(lab)?.onlyTool : undefined;
}

function findBreakTask({ program }: LabState): BreakTask | undefined {
  return isBreakTaskName(program) ? BREAK_TASKS[program] : undefined;
}

/** Numbers of servers that the lab offers. */
export const SERVER_COUNTS: readonly number[] = [3, 4, 5, 6, 7];

/** Reads the lab's URL. Replaces what is invalid, since anybody can edit a URL. */
export function parseLabQuery(query: URLSearchParams, fixedProgram?: FixedProgram): LabState {
  const preset = query.get("preset") ?? "";
  const program = query.get("program") ?? "";
  const lab = correctLab({
    preset: isPresetName(preset) ? preset : fixedProgram === undefined ? "calm" : "attack",
    program: isProgramName(program) ? program : "raft",
    ...fixedProgram,
    servers: Number(query.get("servers")),
    ...readMoment(query),
  });
  const isReplaced = (["preset", "program", "servers"] as const)
    .filter((name) => name !== "program" || program !== OWN_PROGRAM_QUERY_VALUE)
    .some((name) => query.has(name) && query.get(name) !== String(lab[name]));
  return isReplaced ? { ...lab, isLinkInvalid: true } : lab;
}

/**
 * Corrects a state that is not possible: some presets need a certain program or number of servers.
 */
export function correctLab(lab: LabState): LabState {
  const preset = correctPreset(lab);
  const { servers, hasFixedServerCount }: Preset = adaptPreset({ ...lab, preset });
  const isServerCountAllowed = SERVER_COUNTS.includes(lab.servers) && !hasFixedServerCount;
  return { ...lab, preset, servers: isServerCountAllowed ? lab.servers : servers };
}

function correctPreset(lab: LabState): PresetName {
  const preset = lab.preset === "bug" && findBugExample(lab) === undefined ? "calm" : lab.preset;
  // A link to a moment keeps its preset: its actions continue the preset's opening.
  return lab.moment !== undefined || hasTour(lab, preset) ? preset : "crash";
}

/** Returns whether the lab's program can finish a tour. */
export function hasTour({ ignoresWrites }: LabState, preset: PresetName): boolean {
  const { needsWrites }: Preset = LAB_PRESETS[preset];
  return !(ignoresWrites && needsWrites);
}

/**
 * Returns the lab's preset, adapted to its program. The preset `bug` starts with the example run of
 * the program's bug. The goals of a tour describe Raft without bugs, so each bug has its own goals.
 */
export function adaptPreset(lab: LabState): Preset {
  const { program } = lab;
  const preset: Preset = LAB_PRESETS[lab.preset];
  if (lab.preset === "bug") return { ...preset, ...findBugExample(lab) };
  if (isBreakTaskName(program)) {
    const { about } = BREAK_TASKS[program];
    const inWords = `All servers run Raft, and the program has a mistake. ${about}`;
    return { ...replaceFirstGoalText(preset, about), inWords };
  }
  if (lab.preset === "attack" && lab.ignoresWrites) {
    return replaceFirstGoalText(preset, ATTACK_ELECTIONS_TEXT);
  }
  if (preset.title === "") return preset;
  if (!isProgramName(program)) return { ...preset, goals: addPropertyBrokenGoal(preset.goals) };
  if (program === "raft") return preset;
  const goals = BUG_GOALS[program];
  const inWords = `All servers run Raft with a bug. ${LAB_PROGRAMS[program].about} ${
    goals[0].text
  }`;
  return { ...preset, goals, inWords };
}

const ATTACK_ELECTIONS_TEXT =
  "Make a property fail. Crash servers and cut links at the worst moment.";

/** Replaces the text of a preset's first goal. */
function replaceFirstGoalText(preset: Preset, text: string): Preset {
  const [task, ...others] = preset.goals;
  return { ...preset, goals: [{ ...task, text }, ...others] };
}

/**
 * Describes what the reader must know about the program: its bug, with the effect if the lab shows
 * an example of it, or that it ignores writes. Returns an empty text if there is nothing to know.
 */
export function describeProgram({ preset, program, ignoresWrites }: LabState): string {
  if (ignoresWrites) {
    return "This program only elects leaders. It ignores writes, so all logs stay empty.";
  }
  const { about, example } = getLabProgram(program);
  if (about === "") return "";
  const bug = `The bug: ${about}`;
  return preset === "bug" && example !== undefined ? `${bug} ${example.about}` : bug;
}

function findBugExample({ program }: LabState): LabProgram["example"] {
  return getLabProgram(program).example;
}

/**
 * Returns a program of the lab by its name. For the key of a learner's program, returns the program
 * without bugs.
 */
export function getLabProgram(name: string): LabProgram {
  if (isBreakTaskName(name)) return BREAK_TASKS[name];
  return LAB_PROGRAMS[isProgramName(name) ? name : "raft"];
}

function readMoment(query: URLSearchParams): Pick<LabState, "moment" | "isLinkInvalid"> {
  if (!query.has("at") && !query.has("actions")) return {};
  const at = query.get("at") ?? "";
  const actions = decodeActions(query.get("actions") ?? "");
  if (!/^\d{1,6}$/.test(at) || Number(at) > LAB_RUN_MS_MAX || actions === undefined) {
    return { isLinkInvalid: true };
  }
  return { moment: { actions, atMs: Number(at) } };
}

/** Explains why no link can open the lab's moment. Returns undefined if a link can. */
export function explainUnshareable(lab: LabState): string | undefined {
  const query = new URLSearchParams(createLabUrl(lab).split("?")[1]);
  if (!readMoment(query).isLinkInvalid) return undefined;
  return `This run is too long for a link, which holds ${LAB_ACTIONS_MAX} actions and ` +
    `${LAB_RUN_MS_MAX / 1000} seconds of simulated time. Go back in time, or start again.`;
}

/**
 * Returns the URL that opens the lab in this state. Links to a moment are made for other people, so
 * they never refer to the reader's own program.
 */
export function createLabUrl(lab: LabState): string {
  const { preset, servers, program, path = LAB_PATH, moment } = lab;
  const query = new URLSearchParams({ preset });
  if (servers !== adaptPreset(lab).servers) query.set("servers", String(servers));
  if (isProgramName(program)) {
    if (program !== "raft") query.set("program", program);
  } else if (path === LAB_PATH && moment === undefined) {
    query.set("program", OWN_PROGRAM_QUERY_VALUE);
  }
  if (moment !== undefined) {
    query.set("at", String(Math.floor(moment.atMs)));
    if (moment.actions.length > 0) query.set("actions", encodeActions(moment.actions));
  }
  return `${path}?${query}`;
}

const STUCK_HINT = "The tour cannot continue from here. Start again, or go back in time.";

/** Seed of all runs in the lab, so that links show the same run. */
export const LAB_SEED = 7;

/** Height of the picture in units of the SVG. Its width is 360. */
export const LAB_HEIGHT = 340;

function placeServers(count: number): Place[] {
  // With an even number, one server is at the very bottom, and its timer needs room too.
  const radius = count % 2 === 0 ? 124 : 130;
  return placeInCircle(count, { x: 180, y: 51 + radius }, radius);
}

export function createLabSetup(lab: LabState): SceneSetup {
  const { servers, program } = lab;
  const { opening = "", startMs, goals } = adaptPreset(lab);
  const { Program } = getLabProgram(program);
  const isCourseProgram = isProgramName(program) || isTaskLab(lab);
  return {
    ...createRaftClusterSetup(servers),
    spawn: (context) => new Program(context) as never,
    seed: LAB_SEED,
    monitors: () =>
      isCourseProgram
        ? createCourseProgramMonitors(servers)
        : LAB_PROPERTIES.map(({ watch }) => watch(servers)),
    commandBody: nameWrite,
    places: placeServers(servers),
    opening: decodeActions(opening)!,
    startMs,
    goals,
    isAboutTiming: true,
    describe: (simulation) => {
      const text = describeCluster(simulation.world, program === "raft");
      return simulation.goal.isStuck?.(simulation) ? `${text} ${STUCK_HINT}` : text;
    },
  };
}
