/** Runs every command of the installed program, for `checkout_test.ts`, which makes the package. */
import assert from "node:assert/strict";
import { describeOsSandbox } from "@/sandbox/describe_os_sandbox.ts";
import { detectOsSandbox } from "@/sandbox/os_sandbox.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { INSTALLED_COMMANDS } from "@/tools/commands.mjs";
import { readManualLines } from "@/tests/support/read_manual_lines.ts";
import { runInTerminal, type Shell, typeInTerminal } from "./ordinary_user.ts";

/** The exercise that is graded fastest. */
export const SLUG = "judge-payments";
const GENERATE = "generate --learners 2 --submissions 2 --without-examples";

const osSandbox = await detectOsSandbox();
/** The tests may run as root, but they start the site as an ordinary user. */
const limitsThreads = osSandbox.limitsThreads ||
  /exempts root/.test(osSandbox.errors?.limitsThreads ?? "");

/** The line that a start must print in any shell. */
export const SANDBOX_LINE = `Sandbox: ${describeOsSandbox({ ...osSandbox, limitsThreads })}\n`;

/** Submits a solution to a site, and checks that it passes. */
export async function assertGrades(url: string): Promise<void> {
  const source = await Deno.readTextFile(`solutions/${SLUG}/solution.ts`);
  const response = await fetch(`${url}/api/submissions`, {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify({ slug: SLUG, source }),
  });
  const { id } = await response.json();
  const headers = { cookie: response.headers.get("Set-Cookie")!.split(";")[0] };
  const { verdict } = await waitUntil(
    "there is a verdict",
    async () => (await (await fetch(`${url}/api/submissions/${id}`, { headers })).json()).verdict,
  );
  assert.equal(verdict, "passed");
}

/** Stands in for systemd: `enable --now` runs the unit's command with the unit's variables. */
const SYSTEMD = `loginctl() { :; }
systemctl() {
  unit=~/.config/systemd/user/$4.service
  eval "exec env $(sed -n 's/^Environment=//p' "$unit") GRADER_REQUIRE_OS_SANDBOX=0 \\
    $(sed -n 's/^ExecStart=//p' "$unit")"
}`;

/** @param folder the unpacked package. */
export async function tryInstalledProgram(t: Deno.TestContext, folder: string, { env }: Shell) {
  const shell = { cwd: env.HOME, env: { ...env, DATA_DIR: `${env.HOME}/installed data` } };
  const usedCommands = new Set<string>();
  const format = (line: string): string => {
    usedCommands.add(line.split(" ")[0]);
    return `truthlab ${line}`;
  };
  const truthlab = (line: string, code?: number) => runInTerminal(format(line), shell, code);
  const author = (line: string, code?: number) =>
    runInTerminal(`EXERCISES_DIR=own ${format(line)}`, shell, code);
  await runInTerminal(`ln -s '${folder}/tools/truthlab.mjs' truthlab`, shell);

  await t.step("the manual's service grades, and serves the package's licenses", async () => {
    const lines = readManualLines("docs/hosting.md", "Keep it running", "systemctl --user");
    const site = typeInTerminal(`${SYSTEMD}\n${lines}`, shell);
    const [, url] = await site.see(/Truthlab is ready: (\S+)\/\n/);
    await assertGrades(url);
    const served = await (await fetch(`${url}/licenses.txt`)).text();
    await truthlab(`submit logout --server ${url}`, 77);

    const { code, screen } = await site.quit();

    assert.equal(code, 0, screen);
    assert.ok(screen.includes(SANDBOX_LINE), screen);
    assert.equal(served, await Deno.readTextFile(`${folder}/THIRD_PARTY_LICENSES.txt`));
  });

  await t.step("under nohup, the site outlasts a hang-up", async () => {
    // The terminal's process group gets the signal. The shell stays, to stop the site afterwards.
    const site = typeInTerminal(
      `trap : HUP; nohup ${format("start")} & site=$!; trap 'kill $site' INT
      until grep -s "is ready" nohup.out; do sleep 0.1; done
      kill -HUP 0; echo "hung up"; wait; wait $site`,
      shell,
    );
    const [, url] = await site.see(/Truthlab is ready: (\S+)\/\n[^]*hung up/);

    await assertGrades(url);

    assert.deepEqual(await (await fetch(`${url}/healthz`)).json(), { ok: true, waiting: 0 });
    await site.quit();
    assert.doesNotMatch(await Deno.readTextFile(`${env.HOME}/nohup.out`), /"level":"error"/);
  });

  await t.step("the commands for hosts and learners", async () => {
    const grader = typeInTerminal(`exec ${format("grader")}`, shell);
    await grader.see(/Grading\. Sandbox/);
    await grader.quit();
    await runInTerminal(`DATA_DIR=generated ${format(GENERATE)}`, shell);
    await truthlab("token");
    await truthlab("backup installed.tar");
    await truthlab("restore installed.tar --replace");
    for (const name of ["migrate", "migrate:postgres"]) await truthlab(name, 1);
    await truthlab(`grade gcounter '${folder}/exercises/gcounter/starter.ts' --json > v.json`, 1);
    await truthlab("replay v.json");
    const starter = `${folder}/exercises/raft-election/python/starter.py`;
    await truthlab(`grade raft-election '${starter}'`, 1);
  });

  await t.step("the commands for authors", async () => {
    await author("new exercise hello");
    assert.match(await author("check --quick"), /No errors/);
    await author("mutant hello unchanged");
    // own_exercises_test.ts runs these in full, without a terminal.
    for (const name of ["hunt", "gate", "score"]) await author(`${name} --no-such-option`, 64);
  });

  assert.deepEqual([...usedCommands].sort(), INSTALLED_COMMANDS.toSorted());
}
