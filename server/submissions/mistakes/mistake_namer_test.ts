import assert from "node:assert/strict";
import { setImmediate } from "node:timers/promises";
import type { Edit } from "@/engine/exercise_files.ts";
import { ROOT } from "@/files/root.ts";
import { detectOsSandbox } from "@/sandbox/os_sandbox.ts";
import { readStages } from "@/server/exercises/read_stages.ts";
import { writeUpToStage } from "@/tests/exercises/stages/write_up_to_stage.ts";
import { applyEdits } from "../../exercises/apply_edits.ts";
import { GradingAbortedError, openGrader } from "../grader/grader.ts";
import { readFamilies } from "./families.ts";
import { MistakeNamer } from "./mistake_namer.ts";
import { readMutants } from "./read_mutants.ts";

const KV = "raft-kv";

/** At the lowest priority, naming would wait for an idle machine. */
const OPTIONS = { root: ROOT, backgroundNiceness: 0 };
const grader = await openGrader(OPTIONS);
Deno.test.afterAll(() => grader.close());

function edit(path: string, ...edits: Edit[]): string {
  return applyEdits(Deno.readTextFileSync(path), edits);
}

Deno.test("a mistake gets its name in a program that is unlike the solution", async () => {
  const source = edit("solutions/raft-election/variants/ticks_and_ledger.ts", [
    " && this.isUpToDate(message)",
    "",
  ]);

  assert.equal(await grader.nameMistake("raft-election", source), "votes_for_outdated_log");
});

Deno.test("a mistake gets its name in Python", async () => {
  const source = edit(`solutions/${KV}/python/solution.py`, [
    "if command.id not in self.done:",
    "if True:",
  ]);

  assert.equal(await grader.nameMistake(KV, source, "python"), "executes_retries");
});

Deno.test("the starter, and programs that loop, throw or do not load, get no name", async () => {
  const addToApply = (code: string) =>
    edit(`solutions/${KV}/solution.ts`, ["this.appliedTerm = term;", code]);
  const sources = [
    edit(`exercises/${KV}/starter.ts`),
    addToApply("for (;;);"),
    addToApply("throw new Error();"),
    "export class {",
  ];

  for (const source of sources) assert.equal(await grader.nameMistake(KV, source), undefined);
});

Deno.test("a program stands at the first stage that it fails, in each language", async () => {
  const slug = "raft-election";
  const stages = await readStages(ROOT, slug);
  const programs = [
    [1, "python", edit(`exercises/${slug}/python/starter.py`)],
    [3, "typescript", writeUpToStage(2)],
    [6, "typescript", writeUpToStage(5)],
    [undefined, "typescript", "export class {"],
  ] as const;

  for (const [stage, language, source] of programs) {
    assert.equal(await grader.findStage({ slug, source, language }, stages), stage);
  }
});

Deno.test("an exercise without families starts no child process", async () => {
  const { started } = grader.childCounts();

  assert.equal(await grader.nameMistake("paxos", ""), undefined);
  assert.equal(await grader.nameMistake("../solutions/raft-kv", ""), undefined);
  assert.equal(grader.childCounts().started, started);
});

Deno.test({
  name: "naming runs with the lowest priority",
  ignore: !(await detectOsSandbox()).hasLimits,
  async fn() {
    const usual = await openGrader({ root: ROOT, slugs: [KV] });
    const { Command } = Deno;
    const commands: string[] = [];
    Deno.Command = class extends Command {
      constructor(command: string | URL, options?: Deno.CommandOptions) {
        // Only the command line matters, so nothing has to run at that priority.
        super(command, { ...options, args: ["false"] });
        commands.push(options?.args?.join(" ") ?? "");
      }
    };

    await assert.rejects(usual.nameMistake(KV, "").finally(() => Deno.Command = Command));
    await usual.close();

    assert.deepEqual(commands.map((command) => command.includes(" nice -n 19 ")), [true]);
  },
});

Deno.test("naming gives way when the last worker begins to grade, and goes on afterward", async () => {
  const slug = "gcounter";
  const single = await openGrader({ ...OPTIONS, slugs: [slug], workerCount: 1 });
  const source = (await readMutants(ROOT, slug, {})).get("merge_adds")!;
  try {
    const running = assert.rejects(single.nameMistake(slug, source), { kind: "abandoned" });
    while (single.childCounts().started === 0) await setImmediate();

    const grading = single.grade(slug, source);

    await assert.rejects(single.nameMistake(slug, source), { kind: "abandoned" });
    await Promise.all([running, grading]);
    assert.notEqual(await single.nameMistake(slug, source), undefined);
  } finally {
    await single.close();
  }
});

Deno.test("a closed grader aborts the naming", async () => {
  const closed = await openGrader({ ...OPTIONS, slugs: [KV] });
  await closed.close();

  await assert.rejects(closed.nameMistake(KV, ""), GradingAbortedError);
});

Deno.test("a mutant that fails differently than stored gives no name, and the log says why", async () => {
  const stored = (await readFamilies(KV))!.signatures.byMutant.get("executes_every_copy")!;
  const lines: unknown[] = [];
  const name = (ofMutant: typeof stored) =>
    new MistakeNamer({
      root: ROOT,
      readSignature: ({ source }) => Promise.resolve(source === "learner" ? stored : ofMutant),
      log: ({ reason }) => lines.push(reason),
    }).name(KV, "learner", "typescript");

  assert.equal(await name([...stored, { script: "a new one", check: "once" }]), "executes_retries");
  assert.equal(await name(stored.slice(1)), undefined);
  assert.match(lines.join(), /^[^,]*out of date: run deno task mutant raft-kv --signatures$/);
});
