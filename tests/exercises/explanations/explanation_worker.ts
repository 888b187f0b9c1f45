/** A worker that judges programs, and checks the explanation of each failure. */
import "@/sandbox/inner/lockdown.ts";
import { findPlan } from "@/engine/counterexamples/find_plan.ts";
import { replayFailure } from "@/engine/counterexamples/replay_failure.ts";
import { listNamedNodes, splitPlainSentence } from "@/engine/counterexamples/split_sentence.ts";
import { scenarioOfRun } from "@/engine/suite.ts";
import { chooseHint } from "@/components/choose_hint.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import type { TestProgram } from "@/tools/check/grade_programs.ts";
import { type FailedProgram, judgeProgram } from "@/tools/check/judge_program.ts";
import { checkExplanation } from "./check_explanation.ts";
import { findTypeScriptInFailure } from "./find_typescript.ts";
import { presentFailure } from "./present_failure.ts";
import { readTask } from "./read_task.ts";

const workerScope = self as unknown as {
  onmessage: (event: MessageEvent<TestProgram>) => void;
  postMessage(complaints: string[]): void;
};

workerScope.onmessage = async ({ data: program }) => {
  const { slug, kind, path } = program;
  const { checkHints } = (await import(`@/exercises/${slug}/exercise.ts`)).default;
  const source = await Deno.readTextFile(`solutions/${slug}/solution.ts`);
  const complaints = await judgeProgram(program, (failed) => {
    if (kind !== "wrong") return [];
    const { suite, check } = failed;
    const solution = createGuest(source, suite.exports);
    const shown = presentFailure(failed);
    const hint = chooseHint(checkHints, check) ?? "";
    const hasCrash = check.counterexample!.trace.events.some((e) => e.kind === "crash" || e.torn);
    return Object.entries({
      ...checkExplanation({ ...failed, shown, solution, readme: readTask(slug) }),
      "has a hint about crashes": !hasCrash && /crash|power fail/.test(hint) ? [hint] : [],
      "shows TypeScript": program.language === "python" ? findTypeScriptInFailure(failed) : [],
      "has no lane for": findNodesWithoutLane(failed),
    }).flatMap(([rule, cases]) => cases.length === 0 ? [] : `${path} ${rule}: ${cases.join("; ")}`);
  });
  workerScope.postMessage(complaints);
};

/** A violation must list its nodes, so that it does not need the fallback for plain sentences. */
function findNodesWithoutLane({ suite, guest, check }: FailedProgram): string[] {
  const { seed, schedule, trace, exception } = check.counterexample!;
  if (exception !== undefined) return [];
  const { check: { monitor }, plan } = findPlan(suite, check.counterexample!)!;
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest, seed, slug: suite.slug, stats };
  const scenario = scenarioOfRun(plan, seed);
  const { violation, world } = replayFailure({ runContext, scenario, seed, schedule, monitor });
  const { message, nodes, label } = violation!;
  // A false alarm quotes the learner's monitor and a correct one, which return only text.
  if (label === "false alarm") return [];
  if (nodes === undefined) return [`any node, since "${message}" has no list of them`];
  const unquoted = splitPlainSentence(message, world.nodes)
    .filter((part) => typeof part === "string" || !("isQuoted" in part));
  return listNamedNodes(unquoted).filter((node) => !trace.nodes.includes(node));
}
