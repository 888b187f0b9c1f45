import { page } from "fresh";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { PageHead } from "@/components/Page.tsx";
import DailyLab from "@/islands/DailyLab.tsx";
import SolvedMark from "@/islands/SolvedMark.tsx";
import { define } from "@/server/site/define.ts";
import { formatDay, formatUtcDate, loadDailyTask } from "@/server/practice/daily_task.ts";
import { readEarlierTaskResults } from "@/server/practice/earlier_task_results.ts";
import { TaskIntro } from "@/server/practice/TaskIntro.tsx";

export const handler = define.handlers({
  async GET(ctx) {
    // Pages link here, since a link with a date expires after a week.
    if (ctx.params.date === "today") return ctx.redirect(`/break/day/${formatUtcDate()}`);
    const task = await loadDailyTask(ctx.params.date);
    const { date, servers } = task;
    const earlierResults = await readEarlierTaskResults(ctx.state, task);
    return page({ date, servers, ...earlierResults, query: ctx.url.search });
  },
});

export default define.page<typeof handler>(({ data: { date, servers, query, ...data } }) => (
  <div class="lab">
    <PageHead
      title={`Break: ${formatDay(date)}`}
      about="A Raft with a new mistake every day, the same for everybody."
    />
    <header class="lab-task-header">
      <Breadcrumbs trail={[{ href: "/break", label: "Break a cluster" }]} />
      <h1>
        Task of the day: {formatDay(date)}{" "}
        <SolvedMark id={`break/day/${date}`} isSaved={data.isSolved} />
      </h1>
    </header>
    <DailyLab date={date} servers={servers} query={query} />
    <p class="lab-rules">
      <TaskIntro {...data} />
    </p>
  </div>
));
