import { HttpError } from "fresh";
import type { Exports, Guest } from "@/engine/world/guest.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import { listRaftMistakes } from "./mistakes.ts";
import type { RaftMistake } from "./raft_mistake.ts";

const DAY_MS = 86_400_000;
/** Number of days for which a task stays open. */
const DAYS_OPEN = 7;

/** A task of the day: a Raft program with a mistake, the same for everybody. */
export interface DailyTask extends RaftMistake {
  /** Day in UTC: `2026-12-22`. */
  readonly date: string;
  /**
   * Name under which results are stored. It contains the date, so the record starts again when the
   * same program returns.
   */
  readonly name: string;
}

/** Formats a day in UTC: `2026-12-22`. Default: today. */
export function formatUtcDate(atMs: number = Date.now()): string {
  return new Date(atMs).toISOString().slice(0, 10);
}

/** Formats a day for readers: "December 22". */
export function formatDay(date: string): string {
  const format = { timeZone: "UTC", month: "long", day: "numeric" } as const;
  return new Date(`${date}T00:00Z`).toLocaleDateString("en", format);
}

/**
 * Returns the task of a day. Returns undefined if the day is in the future or more than a week ago,
 * or if the site has no tasks: those who run a site can replace the exercises.
 */
export async function findDailyTask(
  date: string,
  nowMs: number = Date.now(),
): Promise<DailyTask | undefined> {
  const today = Math.floor(nowMs / DAY_MS);
  const days = Array.from({ length: DAYS_OPEN }, (_, age) => today - age);
  const day = days.find((each) => formatUtcDate(each * DAY_MS) === date);
  const tasks = await listRaftMistakes();
  if (day === undefined || tasks.length === 0) return undefined;
  const task = chooseDailyTask(tasks, day);
  return { ...task, date, name: `day/${date}/${task.id}` };
}

/** False on a site whose exercises provide no task of the day. */
export async function hasDailyTasks(): Promise<boolean> {
  return (await listRaftMistakes()).length > 0;
}

/**
 * Chooses the task of a day. Each round goes through all tasks in the order of the list. A new task
 * waits for the next round, so the tasks of this week stay the same.
 *
 * @param day Number of days since 1970.
 */
export function chooseDailyTask<Task extends Pick<RaftMistake, "since">>(
  tasks: readonly Task[],
  day: number,
): Task {
  for (let roundStart = 0; roundStart <= day;) {
    const roundStartDate = formatUtcDate(roundStart * DAY_MS);
    const roundTasks = tasks.filter(({ since = "" }) => since < roundStartDate);
    if (day < roundStart + roundTasks.length) return roundTasks[day - roundStart];
    roundStart += Math.max(1, roundTasks.length);
  }
  // No task is older than this day, so every round was empty.
  return tasks[day % tasks.length];
}

/**
 * Returns the task of a day.
 *
 * @throws HttpError 404 if there is no task for this day.
 */
export async function loadDailyTask(date: string): Promise<DailyTask> {
  const task = await findDailyTask(date);
  if (task !== undefined) return task;
  throw new HttpError(404, "There is no task for this day. Tasks stay open for a week.");
}

/**
 * Loads a task's program for the simulator. It runs without a sandbox, since it is part of this
 * project.
 */
export function loadTaskProgram({ code }: Pick<RaftMistake, "code">): Guest {
  return trustedGuest(new Function(`${code}\nreturn { RaftNode };`) as () => Exports);
}
