import { HttpError, page } from "fresh";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { PageHead } from "@/components/Page.tsx";
import BreakLab from "@/islands/BreakLab.tsx";
import SolvedMark from "@/islands/SolvedMark.tsx";
import { BREAK_TASKS, isBreakTaskName } from "@/lib/raft_lab/break_tasks.ts";
import { listSections } from "@/server/chapter/sections.ts";
import { listStops } from "@/server/path/stops.ts";
import { define } from "@/server/site/define.ts";
import { hasDailyTasks } from "@/server/practice/daily_task.ts";
import { DailyTaskLink } from "@/server/practice/DailyTaskLink.tsx";
import { BREAK_SOLUTIONS } from "@/server/practice/solutions.ts";
import { readEarlierTaskResults } from "@/server/practice/earlier_task_results.ts";
import { TaskIntro } from "@/server/practice/TaskIntro.tsx";

export const handler = define.handlers({
  async GET(ctx) {
    const { task } = ctx.params;
    if (!isBreakTaskName(task)) throw new HttpError(404, "There is no such task.");
    // The place of a task on the path does not depend on the site's exercises.
    const stop = (await listStops([])).find(({ id }) => id === `break/${task}`)!;
    const section = (await listSections()).find(({ slug }) => slug === stop.section);
    const earlierResults = await readEarlierTaskResults(ctx.state, {
      name: task,
      ...BREAK_SOLUTIONS[task],
    });
    const hasDailyTask = !ctx.state.isStranger && await hasDailyTasks();
    return page({ task, section, hasDailyTask, ...earlierResults, query: ctx.url.search });
  },
});

export default define.page<typeof handler>(({ data }) => {
  const { task, section, hasWrites, hasDailyTask, query } = data;
  const { title, about } = BREAK_TASKS[task];
  return (
    <div class="lab">
      <PageHead title={`Break: ${title}`} about={`${about} The program has a mistake.`} />
      <header class="lab-task-header">
        <Breadcrumbs trail={[{ href: "/break", label: "Break a cluster" }]} />
        <h1>
          {title} <SolvedMark id={`break/${task}`} isSaved={data.isSolved} />
        </h1>
      </header>
      <BreakLab task={task} isAboutElections={!hasWrites} query={query} />
      <p class="lab-rules">
        <TaskIntro {...data} />
      </p>
      {section !== undefined && (
        <p class="lab-rules">
          In the course:{" "}
          <a
            href={`/chapter/${section.slug}`}
            class="underline underline-offset-4 hover:text-accent"
          >
            {section.title}
          </a>.
        </p>
      )}
      {hasDailyTask && (
        <p class="lab-rules">
          <DailyTaskLink />
        </p>
      )}
    </div>
  );
});
