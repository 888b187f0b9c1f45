import { type Context, HttpError, page } from "fresh";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { PageHead } from "@/components/Page.tsx";
import { SectionLinks } from "@/components/SectionLinks.tsx";
import ChooseLanguage from "@/islands/ChooseLanguage.tsx";
import Continue from "@/islands/Continue.tsx";
import { DEFAULT_LANGUAGE, LANGUAGES } from "@/languages/languages.ts";
import { planNextStop } from "@/lib/next_stop.ts";
import { isInCore, type StopId } from "@/lib/path.ts";
import { listSections } from "@/server/chapter/sections.ts";
import { listLearnerStops } from "@/server/path/learner_stops.ts";
import { ensureLearner } from "@/server/accounts/ensure_learner.ts";
import {
  listMistakeGroupsForVisitor,
  type MistakeResult,
  mistakeResultName,
  readMistakeResults,
} from "@/server/practice/mistake_access.ts";
import type { MistakeGroup, MistakeTask } from "@/server/practice/mistake_task.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";
import { Calls } from "@/server/practice/Calls.tsx";
import { parseLineField } from "@/server/practice/CodeChoice.tsx";
import { MistakeAnswer } from "@/server/practice/MistakeAnswer.tsx";
import { MistakeForm, type WrongAnswer } from "@/server/practice/MistakeForm.tsx";
import { getProgram, ProgramVersions } from "@/server/practice/ProgramVersions.tsx";
import SolvedMark from "@/islands/SolvedMark.tsx";
import MarkStopDone from "@/islands/MarkStopDone.tsx";

export const handler = define.handlers({
  /** Shows the program, or the answer if the learner has found the mistake. */
  async GET(ctx) {
    const results = await readMistakeResults(ctx.state);
    const openedTask = await openTask(ctx, results);
    const { group, task } = openedTask;
    return await showTask(ctx, {
      ...openedTask,
      result: results.get(`${group.slug}/${task.mutant}`),
    });
  },

  /**
   * Checks an answer: a line, and the property that will break. The correct answer is only shown if
   * the line is right, or if the learner has asked for it with the field `reveal`.
   */
  async POST(ctx) {
    const openedTask = await openTask(ctx);
    const { group, task } = openedTask;
    const form = await readForm(ctx.req);
    // A closed site checks a stranger's answer, but does not store it.
    const visitor = ctx.state.isStranger ? undefined : await ensureLearner(ctx);
    const { taskRuns } = ctx.state.services;
    if (visitor !== undefined) await taskRuns.countRequest(visitor.learner.id);
    const { line, language } = parseLineField(decodeUtf8(form.get("line")));
    const predictedProperty = decodeUtf8(form.get("predicted"));
    const isFound = getProgram(task, language).lines.includes(line);
    if (!isFound && !form.has("reveal")) {
      return await showTask(
        ctx,
        { ...openedTask, wrong: { line, language, predictedProperty } },
        visitor?.headers,
      );
    }
    const result = isFound ? "found" : "shown";
    if (visitor === undefined) {
      return await showTask(ctx, { ...openedTask, result, predictedProperty });
    }
    const { learner, headers } = visitor;
    await taskRuns.add(learner, {
      task: mistakeResultName(group, task.mutant),
      steps: 1,
      actions: result,
    });
    headers.set(
      "Location",
      `${ctx.url.pathname}?${new URLSearchParams({ predicted: predictedProperty })}#answer`,
    );
    return new Response(null, { status: 303, headers });
  },
});

interface OpenedTask {
  readonly group: MistakeGroup;
  readonly task: MistakeTask;
  /** Path of the next task that is open and that the learner has not finished. */
  readonly nextPath: string | undefined;
}

/**
 * Returns the task in the URL.
 *
 * @param results the learner's results, by slug and mutant (the wrong program). Default: none.
 * @throws HttpError if there is no such task, or if it is not open yet.
 */
async function openTask(
  ctx: Context<State>,
  results: ReadonlyMap<string, MistakeResult> = new Map(),
): Promise<OpenedTask> {
  const groups = await listMistakeGroupsForVisitor(ctx.state);
  const group = groups.find(({ slug }) => slug === ctx.params.slug);
  const task = group?.tasks[Number(ctx.params.number) - 1];
  if (group === undefined || task === undefined) throw new HttpError(404, "There is no such task.");
  const { access } = group;
  if (access.isOpen) {
    const openTasks = groups.filter(({ access }) => access.isOpen).flatMap(({ slug, tasks }) =>
      tasks.map((each, index) => ({
        task: each,
        path: `/find/${slug}/${index + 1}`,
        isFinished: results.has(`${slug}/${each.mutant}`),
      }))
    );
    const index = openTasks.findIndex((each) => each.task === task);
    const otherTasks = [...openTasks.slice(index + 1), ...openTasks.slice(0, index)];
    return { group, task, nextPath: otherTasks.find(({ isFinished }) => !isFinished)?.path };
  }
  throw new HttpError(
    403,
    `This program is nearly the solution of the exercise, which is closed. ${access.reason}`,
  );
}

interface ShownTask extends OpenedTask {
  /** The learner's result, if they have finished the task. */
  readonly result?: MistakeResult;
  /** Default: the one in the URL. */
  readonly predictedProperty?: string;
  readonly wrong?: WrongAnswer;
}

async function showTask({ url, state }: Context<State>, shown: ShownTask, headers = new Headers()) {
  headers.set("Cache-Control", "no-store");
  const exercise = await state.services.grading.exercise(shown.group.slug);
  const predictedProperty = shown.predictedProperty ?? url.searchParams.get("predicted") ?? "";
  const place = await placeTask(state, shown);
  return page({ ...shown, ...place, apiSource: exercise?.api, predictedProperty }, { headers });
}

/** Returns the task's stop, the one after it, and the section that teaches its idea. */
async function placeTask(state: State, { group: { slug, kind, tasks }, task }: OpenedTask) {
  // A mistake in a solution is no stop, so it takes the place of its exercise.
  const stopId: StopId = kind === "exercise"
    ? `exercise/${slug}`
    : `find/${slug}/${tasks.indexOf(task) + 1}`;
  const stops = await listLearnerStops(state);
  const stop = stops.find(({ id }) => id === stopId);
  const section = (await listSections()).find((each) => each.slug === stop?.section);
  const isCoreTask = stop?.kind === "find" && isInCore(stop);
  return { stopId, next: planNextStop(stops, stopId), section, isCoreTask };
}

export default define.page<typeof handler>(({ data, state }) => {
  const { group, task, nextPath, apiSource, result, wrong, predictedProperty } = data;
  const { stopId, next, section, isCoreTask } = data;
  const { title, about, tasks } = group;
  const number = tasks.indexOf(task) + 1;
  // The stop is also done if the learner has asked for the answer, so a win has its own mark.
  const winId: StopId = `find/${group.slug}/${number}/found`;
  return (
    <div class="puzzle px-4 py-6 sm:px-8">
      <PageHead title={`Break: ${title}, mistake ${number}`} about={about} />
      <header>
        <Breadcrumbs trail={[{ href: "/find", label: "Break a program" }]} />
        <h1 class="mt-2 text-2xl font-semibold tracking-[-0.03em]">
          {isCoreTask ? title : `${title}, mistake ${number} of ${tasks.length}`}{" "}
          <SolvedMark id={winId} isSaved={result === "found"} />
        </h1>
        <p class="mt-3 max-w-[64ch] font-serif leading-relaxed text-muted">{about}</p>
        {section !== undefined && (
          <p class="mt-3 text-[0.9375rem] text-muted">
            In the course: <SectionLinks sections={[section]} />
          </p>
        )}
        <ProgramLanguage task={task} />
        {apiSource === undefined && result === undefined && (
          <ProgramVersions task={task}>
            {({ source }, language) => <Calls source={source} language={language} />}
          </ProgramVersions>
        )}
      </header>
      {result === undefined
        ? (
          <div>
            <MistakeForm group={group} task={task} apiSource={apiSource} wrong={wrong} />
            <p class="mt-6">
              <Continue after={stopId} rendered={next} isSkip />
            </p>
          </div>
        )
        : (
          <MistakeAnswer
            group={group}
            task={task}
            predictedProperty={predictedProperty}
            nextPath={nextPath}
            isFound={result === "found"}
          >
            {state.isStranger && group.kind !== "exercise" && <MarkStopDone id={stopId} />}
            {state.isStranger && result === "found" && <MarkStopDone id={winId} />}
            <Continue after={stopId} rendered={next} />
          </MistakeAnswer>
        )}
    </div>
  );
});

/** Offers the switch for a program in several languages, or says that the chosen one is missing. */
function ProgramLanguage({ task: { translations } }: { task: MistakeTask }) {
  const missing = LANGUAGES.filter((each) => each !== DEFAULT_LANGUAGE && !translations[each.name]);
  return (
    <div class="mt-4">
      {Object.keys(translations).length > 0 && <ChooseLanguage />}
      {missing.map(({ name, title }) => (
        <p key={name} data-for-language={name} class="text-[0.9375rem] text-muted">
          This program has no {title} version, so you read it in {DEFAULT_LANGUAGE.title}.
        </p>
      ))}
    </div>
  );
}
