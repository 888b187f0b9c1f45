import { page } from "fresh";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { PageHead } from "@/components/Page.tsx";
import DailyLab from "@/islands/DailyLab.tsx";
import { define } from "@/server/site/define.ts";
import { formatDay, loadDailyTask } from "@/server/practice/daily_task.ts";
import { readEarlierTaskResults } from "@/server/practice/earlier_task_results.ts";
import { TaskIntro } from "@/server/practice/TaskIntro.tsx";

export const handler = define.handlers({
  async GET(ctx) {
    const task = await loadDailyTask(ctx.params.date);
    const { date, servers } = task;
    const earlierResults = await readEarlierTaskResults(ctx.state, task);
    return page({ date, servers, ...earlierResults, query: ctx.url.search });
  },
});

export default define.page<typeof handler>(({ data: { date, servers, next, query, ...data } }) => (
  <div class="lab">
    <PageHead
      title={`Break it: ${formatDay(date)}`}
      about="A Raft with a new mistake every day, the same for everybody."
    />
    <Breadcrumbs trail={[{ href: "/break", label: "Break it" }]} />
    <header class="mb-3">
      <h1>Task of the day: {formatDay(date)}</h1>
      <p>
        <TaskIntro {...data} />
      </p>
    </header>
    <DailyLab date={date} servers={servers} next={next} query={query} />
  </div>
));
