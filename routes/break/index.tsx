import { page } from "fresh";
import { Page } from "@/components/Page.tsx";
import SolvedMark from "@/islands/SolvedMark.tsx";
import { BREAK_TASKS, type BreakTaskName } from "@/lib/raft_lab/break_tasks.ts";
import { define } from "@/server/site/define.ts";
import { hasDailyTasks } from "@/server/practice/daily_task.ts";
import { DailyTaskLink } from "@/server/practice/DailyTaskLink.tsx";
import {
  BREAK_SOLUTIONS,
  DIFFICULTIES,
  findDifficulty,
  findFewestSteps,
} from "@/server/practice/solutions.ts";

interface TaskRow {
  readonly path: string;
  readonly title: string;
  readonly about: string;
  /** Steps of the learner's best run, if there is one. */
  readonly steps?: number;
  readonly fewest: number;
}

interface TaskGroup {
  readonly title: string;
  readonly about: string;
  readonly tasks: readonly TaskRow[];
}

export const handler = define.handlers({
  async GET(ctx) {
    const { learner, services: { taskRuns } } = ctx.state;
    const [records, ownResults] = await Promise.all([
      taskRuns.records(),
      learner === undefined ? [] : taskRuns.list(learner.id),
    ]);
    const findResults = (task: { readonly name: string; readonly run: string }) => ({
      steps: ownResults.find((result) => result.task === task.name)?.steps,
      fewest: findFewestSteps(task, records),
    });
    const names = Object.keys(BREAK_TASKS) as BreakTaskName[];
    const groups = DIFFICULTIES.map((difficulty): TaskGroup => ({
      title: difficulty.title,
      about: difficulty.about,
      tasks: names.filter((name) => findDifficulty(name) === difficulty).map((name) => ({
        path: name,
        title: BREAK_TASKS[name].title,
        about: BREAK_TASKS[name].about,
        ...findResults({ name, ...BREAK_SOLUTIONS[name] }),
      })),
    }));
    return page({ groups, hasDailyTask: !ctx.state.isStranger && await hasDailyTasks() });
  },
});

const CELL_CLASS = "border-b border-line py-3.5 pl-4 text-right tabular-nums";

function TaskRows({ title, about, tasks }: TaskGroup) {
  return (
    <tbody>
      <tr>
        <th scope="rowgroup" colSpan={3} class="border-b border-line pb-2 pt-8 text-left">
          <span class="mr-2 text-xl font-semibold">{title}</span>{" "}
          <span class="font-normal text-muted">{about}</span>
        </th>
      </tr>
      {tasks.map(({ path, title, about, steps, fewest }) => (
        <tr key={path}>
          <th scope="row" class="border-b border-line py-3.5 text-left font-normal">
            <a
              href={`/break/${path}`}
              class="font-semibold underline decoration-line underline-offset-4 hover:text-accent"
            >
              {title}
            </a>{" "}
            <SolvedMark id={`break/${path}`} isSaved={steps !== undefined} />
            <p class="text-muted">{about}</p>
          </th>
          <td class={CELL_CLASS}>{steps ?? "–"}</td>
          <td class={CELL_CLASS}>{fewest}</td>
        </tr>
      ))}
    </tbody>
  );
}

export default define.page<typeof handler>(({ data: { groups, hasDailyTask } }) => (
  <Page
    title="Break a cluster"
    about="Each task is a Raft with one mistake. Crash servers and cut links until a property breaks, with as few steps as you can."
    width="max-w-3xl"
  >
    <h1 class="text-4xl font-semibold tracking-[-0.03em]">Break a cluster</h1>
    <p class="mt-4 max-w-[56ch] font-serif text-lg leading-relaxed text-muted">
      Each of these clusters runs Raft with one mistake. Crash servers, cut links, send commands and
      let timers run out until one of Raft’s properties breaks. Each of these actions is a step. You
      can pause, and go back to try something else. “Fewest” is the shortest run that anybody has
      found.
    </p>
    {hasDailyTask && (
      <p class="mt-4 font-medium">
        <DailyTaskLink />
      </p>
    )}
    <table class="mt-8 w-full text-[0.9375rem]">
      <thead>
        <tr class="border-b-2 border-ink">
          <th scope="col" class="py-2 text-left">Task</th>
          <th scope="col" class="py-2 pl-4 text-right">Your steps</th>
          <th scope="col" class="py-2 pl-4 text-right">Fewest</th>
        </tr>
      </thead>
      {groups.map((group) => <TaskRows key={group.title} {...group} />)}
    </table>
  </Page>
));
