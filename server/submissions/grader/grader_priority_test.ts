import assert from "node:assert/strict";
import { ROOT } from "@/files/root.ts";
import { detectOsSandbox } from "@/sandbox/os_sandbox.ts";
import { openGrader } from "./grader.ts";

Deno.test({
  name: "a grading has a low priority only while all workers grade",
  ignore: !(await detectOsSandbox()).hasLimits,
  async fn() {
    const grader = await openGrader({
      root: ROOT,
      slugs: ["gcounter"],
      workerCount: 2,
      niceness: 1,
    });
    const { Command } = Deno;
    const nicenesses: unknown[] = [];
    Deno.Command = class extends Command {
      constructor(command: string | URL, options?: Deno.CommandOptions) {
        // Only the command line matters, so nothing has to run at that priority.
        super(command, { ...options, args: ["false"] });
        nicenesses.push(options?.args?.join(" ").match(/nice -n (\d+)/)?.[1]);
      }
    };

    const grade = () => assert.rejects(grader.grade("gcounter", ""));
    await grade().then(() => Promise.all([grade(), grade()])).finally(() => Deno.Command = Command);
    await grader.close();

    assert.deepEqual(nicenesses, ["1", "10", "10"]);
  },
});
