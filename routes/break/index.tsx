import { page } from "fresh";
import { Page } from "@/components/Page.tsx";
import { BREAK_TASKS, type BreakTaskName } from "@/islands/raft_lab/break_tasks.ts";
import { define } from "@/server/site/define.ts";
import { findDailyTask, formatDay, formatUtcDate } from "@/server/practice/daily_task.ts";
import { BREAK_SOLUTIONS, findFewestSteps } from "@/server/practice/solutions.ts";

export const handler = define.handlers({
  async GET(ctx) {
    const { learner, services: { taskRuns } } = ctx.state;
    const [records, ownResults] = await Promise.all([
      taskRuns.records(),
      learner === undefined ? [] : taskRuns.list(learner.id),
    ]);
    const daily = await findDailyTask(formatUtcDate());
    const tasks = [
      ...daily === undefined ? [] : [{
        name: daily.name,
        path: `day/${daily.date}`,
        run: daily.run,
        title: `Task of the day: ${formatDay(daily.date)}`,
        about: "A Raft with a new mistake every day, the same for everybody.",
      }],
      ...Object.entries(BREAK_TASKS).map(([name, { title, about }]) => ({
        name,
        path: name,
        title,
        about,
        run: BREAK_SOLUTIONS[name as BreakTaskName].run,
      })),
    ];
    return page({
      tasks: tasks.map(({ run, ...each }) => ({
        ...each,
        steps: ownResults.find(({ task }) => task === each.name)?.steps,
        fewest: findFewestSteps({ name: each.name, run }, records),
      })),
    });
  },
});

const CELL_CLASS = "border-b border-line py-3.5 pl-4 text-right tabular-nums";

export default define.page<typeof handler>(({ data: { tasks } }) => (
  <Page
    title="Break it"
    about="Each task is a Raft with one mistake. Crash servers and cut links until a property breaks, with as few steps as you can."
    width="max-w-3xl"
  >
    <h1 class="text-4xl font-semibold tracking-[-0.03em]">Break it</h1>
    <p class="mt-4 max-w-[56ch] font-serif text-lg leading-relaxed text-muted">
      Each of these clusters runs Raft with one mistake. Crash servers, cut links, send commands and
      let timers run out until one of Raft’s properties breaks. Each of these actions is a step. You
      can pause, and go back to try something else. “Fewest” is the shortest run that anybody has
      found.
    </p>
    <table class="mt-8 w-full text-[0.9375rem]">
      <thead>
        <tr class="border-b-2 border-ink">
          <th scope="col" class="py-2 text-left">Task</th>
          <th scope="col" class="py-2 pl-4 text-right">Your steps</th>
          <th scope="col" class="py-2 pl-4 text-right">Fewest</th>
        </tr>
      </thead>
      <tbody>
        {tasks.map(({ name, path, title, about, steps, fewest }) => (
          <tr key={name}>
            <th scope="row" class="border-b border-line py-3.5 text-left font-normal">
              <a
                href={`/break/${path}`}
                class="font-semibold underline decoration-line underline-offset-4 hover:text-accent"
              >
                {title}
              </a>
              <p class="text-muted">{about}</p>
            </th>
            <td class={CELL_CLASS}>{steps ?? "–"}</td>
            <td class={CELL_CLASS}>{fewest}</td>
          </tr>
        ))}
      </tbody>
    </table>
    <p class="mt-10 max-w-[56ch] font-serif text-lg leading-relaxed text-muted">
      How does the site know that a property broke?{" "}
      <a
        href="/exercises#judge-it"
        class="text-ink underline decoration-line underline-offset-4 hover:text-accent"
      >
        Judge it
      </a>{" "}
      lets you write that test yourself.
    </p>
  </Page>
));
