/** The real workspace in a fake browser. A program is a list of outcomes, one for each check. */
import { runSuite } from "@/engine/run_suite.ts";
import { scoreResults } from "@/engine/scoring/score_results.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import { runStages } from "@/islands/run/run_stages.ts";
import { createExercise } from "@/tests/support/create_exercise.ts";
import { runToEnd } from "@/tests/support/run_to_end.ts";
import { Browser, EventLoop, type Tab } from "./fake_browser.ts";

export const STARTER = "fails,fails,fails";
export const SOLUTION = "passes,passes,passes";
export const { stages: STAGES } = createExercise(STARTER.split(","));

const EXERCISE = {
  slug: "toy",
  starter: STARTER,
  languages: ["typescript", "python"],
  recipeNumbers: [],
  hints: { groups: [[1]], shownNumbers: [] },
  taskRules: {},
  checkHintsByLanguage: {},
  sourceByLanguage: {},
  afterPass: {},
  hasAccount: true,
};
const TASK_HTML = STAGES.map((_, index) =>
  `<div data-for-language="typescript python"><div data-stage="${index + 1}">` +
  '<div class="stage-note"></div></div></div>'
).join("");

const STAND_INS = {
  "islands/run/start_worker.ts": { startWorker },
  "islands/run/load_exercise_files.ts": {
    loadExerciseFiles: () => Promise.resolve({ starter: STARTER }),
  },
  "islands/workspace/code_editor.ts": {
    createEditor: () => new Proxy({}, { get: (_, name) => name === "then" ? undefined : () => "" }),
  },
  "islands/workspace/CheckRuns.tsx": {
    CheckRuns: ({ checks }) => checks.map(({ name, verdict }) => ` ${name} ${verdict}`),
  },
  "islands/trace_viewer/Demos.tsx": { Demos: () => null },
  "islands/workspace/LazyImageDownload.tsx": { LazyImageDownload: () => null },
  "islands/live/listen_to_events.ts": {
    listenToEvents: (_, { onRefused }) => {
      onRefused();
      return () => {};
    },
  },
  "islands/MistakeHint.tsx": { __esModule: true, default: () => null },
};

/** Returns a browser whose tabs show the exercise, on a site that grades at once. */
export function createBrowser(stages: typeof STAGES) {
  const submissions = [];
  const submit = ({ source, language }) => {
    const verdict = { verdict: source === SOLUTION ? "passed" : "failed", checks: [] };
    const id = `s${100 + submissions.length}`;
    const createdAt = "2027-01-01T00:00:00.000Z";
    submissions.unshift({ id, language, createdAt, state: "done", verdict, comments: 0 });
    return { id };
  };
  const browser = new Browser(new EventLoop(), (path, { body }) => {
    if (path === "/api/submissions") return Response.json(submit(JSON.parse(body)));
    if (path.endsWith("/attempts")) return Response.json(submissions);
    const submission = submissions.find(({ id }) => path.endsWith(id));
    return Response.json(submission ?? {}, { status: submission ? 200 : 404 });
  });
  const show = (tab: Tab) => {
    const { h, options, render } = tab.import("node_modules/preact/dist/preact.mjs");
    const attempts = submissions.map(tab.import("islands/workspace/use_attempts.ts").toAttempt);
    const props = { exercise: { ...EXERCISE, stages, attempts }, taskHtml: TASK_HTML };
    const language = browser.storage.getItem("truthlab-language") ?? "typescript";
    tab.document.documentElement.dataset.language = language;
    options.requestAnimationFrame = queueMicrotask;
    render(h(tab.import("islands/Workspace.tsx").default, props), tab.document.body);
  };
  browser.page = { show, standIns: STAND_INS };
  return Object.assign(browser, { submit });
}

/** The real worker would lock down the process that the tests share. */
function startWorker() {
  const worker = {
    terminate: () => worker.onmessage = null,
    postMessage({ id, source, staging }) {
      const { suite } = createExercise(source.split(","));
      const guest = trustedGuest(() => ({}));
      const result = staging
        ? runToEnd(runStages(suite, staging, { guest, now: () => 0, startMs: -Infinity })).result
        : runSuite(suite, guest, { seed: 1 });
      const { verdict } = scoreResults({}, result);
      const isStuck = verdict === "passed" && result.stages?.passedCount < staging?.current;
      const data = { ...result, kind: "done", id, verdict: isStuck ? "ran out" : verdict };
      queueMicrotask(() => worker.onmessage?.({ data }));
    },
  };
  return worker;
}
