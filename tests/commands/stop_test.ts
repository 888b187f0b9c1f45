/** Signals to the process that a user has started, with the real npx. */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { DATABASE_FILE } from "@/server/data_files.ts";
import { collectOutput } from "@/tests/server/start_site.ts";
import { readManualLines } from "@/tests/support/read_manual_lines.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { assertGrades } from "./try_installed_program.ts";

const [NPX] = readManualLines("README.md", "Start", "task start").match(/.* task start/)!;
const READY = /Truthlab is ready: (\S+)\/|Grading\. Sandbox/;

/** Starts a command as the leader of a new process group, without a terminal. */
async function start(line: string) {
  const DATA_DIR = await Deno.makeTempDir();
  const PATH = `${dirname(Deno.execPath())}:${Deno.env.get("PATH")}`;
  const child = new Deno.Command("sh", {
    args: ["-c", `exec setsid ${line}`],
    env: { DATA_DIR, PATH, PORT: "0", DEEP_CHECK: "0" },
    stdin: "null",
    stdout: "piped",
    stderr: "piped",
  }).spawn();
  const output = collectOutput(child);
  const signalGroup = (name: string) =>
    new Deno.Command("sh", { args: ["-c", `kill -${name} -${child.pid}`] }).output();
  return {
    child,
    output,
    signalGroup,
    /** SQLite deletes its log only when it is closed properly. */
    hasOpenDatabase: () => existsSync(`${DATA_DIR}/${DATABASE_FILE}-wal`),
    async [Symbol.asyncDispose]() {
      if (!output.hasEnded()) await signalGroup("KILL");
      await Promise.all([child.status, output.ended]);
    },
  };
}

const SIGNALS: Readonly<Record<string, readonly Deno.Signal[]>> = {
  [NPX]: ["SIGTERM", "SIGINT", "SIGHUP", "SIGQUIT", "SIGKILL"],
  "deno task start": ["SIGQUIT", "SIGKILL"],
  "deno task grader": ["SIGQUIT", "SIGKILL"],
};

for (const [line, signals] of Object.entries(SIGNALS)) {
  for (const signal of signals) {
    Deno.test(`${signal} to "${line}" ends all its processes, and closes the database`, async () => {
      await using command = await start(line);
      await command.output.find(READY);
      assert.ok(command.hasOpenDatabase());

      command.child.kill(signal);

      // Each of the processes keeps the output open.
      await waitUntil("the output ends", command.output.hasEnded);
      assert.ok(!command.hasOpenDatabase());
    });
  }
}

Deno.test("under nohup, the README's command outlasts the terminal", async () => {
  await using command = await start(`nohup ${NPX}`);
  const [, url] = await command.output.find(READY);

  await command.signalGroup("HUP");

  await command.child.status;
  // Together, these take longer than the site would need to notice that npx is gone.
  for (const _round of [1, 2, 3]) await assertGrades(url);
  assert.equal((await (await fetch(`${url}/healthz`)).json()).ok, true);
});
