import assert from "node:assert/strict";
import { MEMORY_BYTES_MAX } from "@/languages/python/runtime/machine.ts";
import { listDescendants } from "@/tests/support/list_processes.ts";
import { PATIENCE_MS, waitUntil } from "@/tests/support/wait_until.ts";
import { type ChildHooks, ChildProcess, type CpuMeter, type JobOutcome } from "./child.ts";
import { DEFAULT_LIMITS, type ProcessLimits } from "./limits.ts";
import {
  createChildCommand,
  detectOsSandbox,
  findCodeCacheFolder,
  type OsSandbox,
} from "./os_sandbox.ts";

// These tests check each layer of the outer sandbox separately. The child processes run scripts
// that simulate a program which has escaped from the inner sandbox.

const localSandbox = await detectOsSandbox();
const noSandbox: OsSandbox = { hasLimits: false, hasNamespaces: false };
const limits: ProcessLimits = { ...DEFAULT_LIMITS, cpuSeconds: 2, heapMb: 64, wallMs: PATIENCE_MS };

const ACCEPT_JOB_SCRIPT = `
const chunks = [];
for await (const chunk of Deno.stdin.readable) { chunks.push(...chunk); if (chunk.includes(10)) break; }
const job = JSON.parse(new TextDecoder().decode(new Uint8Array(chunks)));
const print = (text) => Deno.stdout.writeSync(new TextEncoder().encode(text + "\\n"));
const say = (kind, rest) => print(JSON.stringify({ nonce: job.nonce, kind, ...rest }));
say("accepted", {});
`;

async function run(
  script: string,
  osSandbox: OsSandbox,
  customLimits: Partial<ProcessLimits> = {},
  hooks: ChildHooks = {},
): Promise<JobOutcome> {
  const bundle = await Deno.makeTempFile({ suffix: ".js" });
  await Deno.writeTextFile(bundle, ACCEPT_JOB_SCRIPT + script);
  try {
    const options = {
      osSandbox,
      deno: Deno.execPath(),
      bundle,
      limits: { ...limits, ...customLimits },
    };
    const job = { nonce: "n", slug: "x", source: "", seed: 1 };
    return await new ChildProcess(options).run(job, hooks);
  } finally {
    await Deno.remove(bundle);
  }
}

/** Runs each attempt inside the sandbox, and returns the names of those that succeeded. */
async function tryAll(attempts: Record<string, string>, osSandbox: OsSandbox): Promise<string[]> {
  const tries = Object.entries(attempts).map(([name, code]) =>
    `try { ${code}; done.push(${JSON.stringify(name)}); } catch {}`
  );
  const ending = await run(
    `const done = []; ${tries.join("\n")} say("not gradable", { reason: done.join() });`,
    osSandbox,
  );
  assert.equal(ending.kind, "not gradable");
  return (ending as { reason: string }).reason.split(",").filter((name) => name !== "");
}

Deno.test("a child process without a sandbox of the operating system has no permissions", async () => {
  const succeeded = await tryAll({
    read: `Deno.readTextFileSync("/etc/hostname")`,
    write: `Deno.writeTextFileSync("/tmp/x", "")`,
    net: `Deno.listen({ port: 0 })`,
    env: `Deno.env.get("PATH")`,
    run: `new Deno.Command("true").outputSync()`,
    sys: `Deno.hostname()`,
    ffi: `Deno.dlopen("libc.so.6", {})`,
    kill: `Deno.kill(1, "SIGTERM")`,
    prompt: `if (Deno.permissions.requestSync({ name: "read" }).state !== "granted") throw 1`,
    import: `await import("file:///etc/hostname")`,
  }, noSandbox);

  assert.deepEqual(succeeded, []);
});

Deno.test("a child process keeps Deno's cache beside its bundle, and needs no home folder", async () => {
  const folder = await Deno.makeTempDir();
  const bundle = `${folder}/child.js`;
  await Deno.writeTextFile(bundle, ACCEPT_JOB_SCRIPT);
  const child = new ChildProcess({ osSandbox: noSandbox, deno: Deno.execPath(), bundle });

  await child.run({ nonce: "n", slug: "x", source: "", seed: 1 });

  assert.ok((await Deno.stat(findCodeCacheFolder(bundle))).isDirectory);
  await Deno.remove(folder, { recursive: true });
});

Deno.test("the heap limit ends a child process that allocates without end", async () => {
  const ending = await run(
    `const all = []; for (;;) all.push(new Array(1000).fill(all));`,
    noSandbox,
  );

  assert.deepEqual([ending.kind, "limit" in ending && ending.limit], ["ran out", "memory"]);
});

const SLEEP_SCRIPT = `await new Promise(() => setTimeout(() => Deno.exit(), ${PATIENCE_MS}));`;

Deno.test("without a CPU limit, the time limit ends a child process, counted from its job", async () => {
  // No process starts within a millisecond.
  const ending = await run(SLEEP_SCRIPT, noSandbox, { wallMs: 1 });

  assert.deepEqual([ending.kind, "limit" in ending && ending.limit], ["ran out", "time"]);
});

Deno.test("a program with CPU time left is not blamed when its child process is late", async () => {
  // Sleeping looks like waiting for a core.
  const ending = await run(SLEEP_SCRIPT, { ...localSandbox, hasNamespaces: false }, { wallMs: 1 });

  assert.equal(ending.kind, localSandbox.hasLimits ? "died" : "ran out");
  assert.match((ending as { reason: string }).reason, /0.001 seconds/);
});

Deno.test("a child process cannot extend its time by accepting its job again", async () => {
  const script = `setInterval(() => say("accepted", {}), 10); ${SLEEP_SCRIPT}`;

  const ending = await run(script, noSandbox, { wallMs: 200 });

  assert.deepEqual([ending.kind, "limit" in ending && ending.limit], ["ran out", "time"]);
});

Deno.test("the output limit ends a child process that prints without end", async () => {
  const ending = await run(`for (;;) print("x".repeat(1e5));`, noSandbox, { outputBytes: 1e6 });

  assert.deepEqual([ending.kind, "limit" in ending && ending.limit], ["ran out", "output"]);
});

Deno.test("a replay may be longer than a verdict, but has a limit too", async () => {
  const bundle = await Deno.makeTempFile({ suffix: ".js" });
  const end = `say("not gradable", { reason: "" });`;
  const replayLimits = { ...limits, outputBytes: 1e5, playedBytes: 1e6 };
  const play = { claim: { check: "a", plan: "b", seed: 1, schedule: [] } };
  const endingOf = async (length: number, replay?: typeof play) => {
    await Deno.writeTextFile(bundle, `${ACCEPT_JOB_SCRIPT} print("x".repeat(${length})); ${end}`);
    const child = new ChildProcess({
      osSandbox: noSandbox,
      deno: Deno.execPath(),
      bundle,
      limits: replayLimits,
    });
    const ending = await child.run({ nonce: "n", slug: "x", source: "", seed: 1, play: replay });
    return ending.kind;
  };

  const kinds = [await endingOf(2e5), await endingOf(2e5, play), await endingOf(2e6, play)];

  await Deno.remove(bundle);
  assert.deepEqual(kinds, ["ran out", "not gradable", "ran out"]);
});

Deno.test("a child process's error output is shortened", async () => {
  const ending = await run(
    `Deno.stderr.writeSync(new Uint8Array(1e5).fill(65)); Deno.exit(3);`,
    noSandbox,
  );

  assert.equal(ending.kind, "died");
  assert.ok((ending as { reason: string }).reason.length < 1_000);
});

Deno.test("an answer without the nonce is ignored", async () => {
  const ending = await run(
    `print(JSON.stringify({ nonce: "x", kind: "done", verdict: "passed" })); print("{}"); print("");` +
      `print('{"kind":"done"'); Deno.exit(0);`,
    noSandbox,
  );

  assert.equal(ending.kind, "died");
});

Deno.test("a line that arrives in thousands of pieces does not hide the next one", async () => {
  const piece = "Deno.stdout.writeSync(new Uint8Array(4_000).fill(32))";
  const script = `for (let i = 0; i < 12_000; i++) ${piece}; print("");
    say("not gradable", { reason: "" });`;

  const ending = await run(script, noSandbox, { outputBytes: 1e8, cpuSeconds: 20 });

  assert.equal(ending.kind, "not gradable");
});

Deno.test("an answer that is too long counts as the program's fault", async () => {
  const name = "x".repeat(30_000);
  const check = { name, promise: "", verdict: "passed", message: "", counterexample: null };
  const text = JSON.stringify({ ...check, coverage: "" });

  const ending = await run(`say("check", { check: ${text} });`, noSandbox);

  assert.deepEqual([ending.kind, "limit" in ending && ending.limit], ["ran out", "output"]);
});

Deno.test("a child process that never started is not the program's fault", async () => {
  const bundle = "/nowhere/child.js";
  const child = new ChildProcess({ osSandbox: noSandbox, deno: Deno.execPath(), bundle, limits });

  const ending = await child.run({ nonce: "n", slug: "x", source: "", seed: 1 });

  assert.equal(ending.kind, "not started");
});

Deno.test({
  name: "the CPU limit ends a child process that loops",
  ignore: !localSandbox.hasLimits,
  fn: async () => {
    const ending = await run(`for (;;);`, { hasLimits: true, hasNamespaces: false });

    assert.deepEqual([ending.kind, "limit" in ending && ending.limit], ["ran out", "time"]);
  },
});

Deno.test({
  name: "the data limit ends a child process that allocates memory outside the heap",
  ignore: !localSandbox.hasLimits,
  fn: async () => {
    const ending = await run(
      `const all = []; for (;;) all.push(new Uint8Array(5e7).fill(1));`,
      { hasLimits: true, hasNamespaces: false },
      { cpuSeconds: 20 },
    );

    // If the allocation fails, V8 throws, and the program does not catch it.
    assert.ok(["ran out", "died"].includes(ending.kind), ending.kind);
  },
});

Deno.test({
  name: "namespaces alone hide files, processes and the network, and prevent all writes",
  ignore: !localSandbox.hasNamespaces,
  fn: async () => {
    // Give the inner process every Deno permission, so that only the namespaces can stop it.
    const bundle = await Deno.makeTempFile({ suffix: ".js" });
    // The folders above Deno and the bundle exist inside, though with nothing else in them.
    const hiddenPaths = ["/etc/passwd", "/home", "/root", "/var", "/proc/1/cmdline"]
      .filter((path) => ![Deno.execPath(), bundle].some((file) => file.startsWith(`${path}/`)))
      .concat(`${Deno.cwd()}/deno.json`);
    await Deno.writeTextFile(
      bundle,
      `const seen = [];
       for (const path of ${JSON.stringify(hiddenPaths)}) {
         try { Deno.statSync(path); seen.push(path); } catch {}
       }
       for (const path of ["/x", "/tmp/x", "/dev/x", "/dev/shm/x", "/cache/x"]) {
         try { Deno.writeFileSync(path, new Uint8Array(1)); seen.push(path); } catch {}
       }
       try { seen.push(...Deno.networkInterfaces().map((each) => each.name).filter((name) => name !== "lo")); } catch {}
       Deno.stdout.writeSync(new TextEncoder().encode(JSON.stringify(seen)));`,
    );
    const osSandbox = { hasLimits: false, hasNamespaces: true };
    const [command, args] = createChildCommand(osSandbox, limits, {
      deno: Deno.execPath(),
      bundle,
    });
    const output = await new Deno.Command(command, {
      args: args.flatMap((arg) => arg === "--no-prompt" ? ["-A"] : [arg]),
      clearEnv: true,
      stdin: "null",
    }).output();
    await Deno.remove(bundle);

    assert.deepEqual(JSON.parse(new TextDecoder().decode(output.stdout)), []);
  },
});

Deno.test({
  name: "a process inside the namespaces cannot create new ones",
  ignore: !localSandbox.blocksUserNamespaces,
  fn: async () => {
    // Runs a program that tries to create a user namespace, in the place of Deno. The sandbox makes
    // the program's folder visible.
    const tries = async (osSandbox: OsSandbox) => {
      const options = { deno: "/usr/bin/true", bundle: "/usr/bin/unshare" };
      const [command, args] = createChildCommand(osSandbox, limits, options);
      const inside = args.slice(0, args.lastIndexOf("/usr/bin/true"));
      const output = await new Deno.Command(command, {
        args: [...inside, "/usr/bin/unshare", "--user", "/usr/bin/true"],
        clearEnv: true,
        stdin: "null",
      }).output();
      return output.code;
    };

    assert.equal(await tries({ hasLimits: false, hasNamespaces: true }), 0);
    assert.notEqual(
      await tries({ hasLimits: false, hasNamespaces: true, blocksUserNamespaces: true }),
      0,
    );
  },
});

Deno.test("V8's flag for linear regular expressions prevents catastrophic backtracking", async () => {
  const ending = await run(
    `say("not gradable", { reason: String(/^(a+)+$/.test("a".repeat(60) + "b")) });`,
    noSandbox,
  );

  assert.deepEqual([ending.kind, "reason" in ending && ending.reason], ["not gradable", "false"]);
});

Deno.test({
  name: "the data limit restricts memory outside the heap",
  ignore: !localSandbox.hasLimits,
  fn: async () => {
    const take = (megabytes: number) =>
      run(
        `new Uint8Array(${megabytes} * 2 ** 20).fill(1); say("not gradable", { reason: "taken" });`,
        { hasLimits: true, hasNamespaces: false },
        { cpuSeconds: 20 },
      );

    assert.equal((await take(100)).kind, "not gradable");
    assert.notEqual((await take(limits.dataMb)).kind, "not gradable");
  },
});

Deno.test({
  name: "the data limit leaves room for a full heap and for Python's memory",
  ignore: !localSandbox.hasLimits,
  fn: async () => {
    // Arrays of 1 MB each. V8 keeps the rest of the heap for new objects.
    const arrayCount = 0.7 * DEFAULT_LIMITS.heapMb;
    const ending = await run(
      `const python = new Uint8Array(${MEMORY_BYTES_MAX}).fill(1);
       const arrays = Array.from({ length: ${arrayCount} }, () => Array(2 ** 17).fill(0.5));
       say("not gradable", { reason: python.length && arrays.length && "taken" });`,
      { hasLimits: true, hasNamespaces: false },
      DEFAULT_LIMITS,
    );

    assert.deepEqual([ending.kind, "reason" in ending && ending.reason], ["not gradable", "taken"]);
  },
});

Deno.test({
  name: "ending a child process ends all processes that it has started",
  ignore: !localSandbox.hasNamespaces,
  fn: async () => {
    // Simulates a compromised process that can start others.
    const bundle = await Deno.makeTempFile({ suffix: ".js" });
    await Deno.writeTextFile(
      bundle,
      `const sleep = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 60_000);
       if (Deno.args.length > 0) { sleep(); console.log("outlived"); Deno.exit(); }
       // Uses a fixed path, since there is no /proc in the sandbox.
       new Deno.Command(${JSON.stringify(Deno.execPath())}, {
         args: ["run", "-A", Deno.mainModule, "grandchild"], stdout: "inherit", stderr: "null",
       }).spawn();
       Deno.stdout.writeSync(new TextEncoder().encode("started"));
       sleep();`,
    );
    const osSandbox = { hasLimits: false, hasNamespaces: true };
    const [command, args] = createChildCommand(osSandbox, limits, {
      deno: Deno.execPath(),
      bundle,
    });
    const child = new Deno.Command(command, {
      args: args.flatMap((arg) => arg === "--no-prompt" ? ["-A"] : [arg]),
      clearEnv: true,
      stdin: "null",
      stdout: "piped",
      stderr: "null",
    }).spawn();
    const reader = child.stdout.getReader();
    assert.equal(new TextDecoder().decode((await reader.read()).value), "started");

    child.kill("SIGKILL");
    await child.status;

    // The stream ends when no process that could write to it is left.
    assert.equal((await reader.read()).done, true);
    await Deno.remove(bundle);
  },
});

Deno.test({
  name: "ending the parent ends a child process that is still starting, with all its own",
  ignore: !localSandbox.diesWithParent,
  fn: async () => {
    const [command, args] = createChildCommand(localSandbox, limits, {
      deno: "deno",
      bundle: "child.js",
    });
    // Simulates bubblewrap while it starts: its child process does not notice when it ends.
    const starting = ["sh", "-c", "(sleep 60; echo outlived) & echo started; wait"];
    const child = [command, ...args.slice(0, args.indexOf("bwrap")), ...starting];
    const us = new Deno.Command("prlimit", {
      args: ["--core=0", "sh", "-c", '"$@" & wait', "us", ...child],
      stdin: "null",
      stdout: "piped",
    }).spawn();
    const reader = us.stdout.getReader();
    assert.equal(new TextDecoder().decode((await reader.read()).value), "started\n");

    us.kill("SIGKILL");
    await us.status;

    // The stream ends when no process that could write to it is left.
    assert.equal(new TextDecoder().decode((await reader.read()).value), "");
  },
});

Deno.test("a child process has ended when its job has, whatever the result", async () => {
  const endings: [string, Partial<ProcessLimits>][] = [
    [`say("not gradable", { reason: "" }); for (;;);`, { wallMs: 200 }],
    [SLEEP_SCRIPT, { wallMs: 1 }],
    [`for (;;) print("x".repeat(1e5));`, { outputBytes: 1e6 }],
    ["Deno.exit(3);", {}],
  ];
  for (const [script, own] of endings) {
    const bundle = await Deno.makeTempFile({ suffix: ".js" });
    await Deno.writeTextFile(bundle, ACCEPT_JOB_SCRIPT + script);
    const options = {
      osSandbox: localSandbox,
      deno: Deno.execPath(),
      bundle,
      limits: { ...limits, ...own },
    };
    const child = new ChildProcess(options);
    let isGone = false;
    const gone = child.exitStatus.then(() => isGone = true);

    await child.run({ nonce: "n", slug: "x", source: "", seed: 1 });
    await Promise.resolve();

    assert.ok(isGone, script);
    await gone;
    await Deno.remove(bundle);
  }
});

Deno.test("a child exits by itself after its answer, so that its wrappers leave no orphans", async () => {
  const bundle = await Deno.makeTempFile({ suffix: ".js" });
  const script = `${ACCEPT_JOB_SCRIPT} say("not gradable", { reason: "" }); Deno.exit(0);`;
  await Deno.writeTextFile(bundle, script);
  const child = new ChildProcess({
    osSandbox: localSandbox,
    deno: Deno.execPath(),
    bundle,
    limits,
  });

  await child.run({ nonce: "n", slug: "x", source: "", seed: 1 });

  const { code, signal } = await child.exitStatus;
  await Deno.remove(bundle);
  assert.deepEqual([code, signal], [0, null]);
});

/** Runs a shell script in place of a child process, at the lowest priority, and returns its lines. */
async function runShellAsChild(script: string): Promise<string[]> {
  const deno = await Deno.makeTempFile();
  try {
    await Deno.writeTextFile(deno, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    const osSandbox = { hasLimits: true, hasNamespaces: false };
    const launch = { deno, bundle: "child.js", niceness: 19 };
    const [command, args] = createChildCommand(osSandbox, limits, launch);
    const { stdout } = await new Deno.Command(command, { args }).output();
    return new TextDecoder().decode(stdout).trim().split("\n");
  } finally {
    await Deno.remove(deno);
  }
}

Deno.test({
  name: "a child process has its CPU limits, a lower priority and a session of its own",
  ignore: !localSandbox.hasLimits,
  async fn() {
    const [soft, hard, niceness, pid, session] = await runShellAsChild(
      "ulimit -S -t; ulimit -H -t; nice; echo $$; cut -d ' ' -f 6 /proc/self/stat",
    );

    // SIGXCPU at the soft limit explains the reason, and SIGKILL at the hard limit ends the process.
    assert.deepEqual([soft, hard, niceness], ["2", "3", "19"]);
    assert.equal(session, pid);
  },
});

Deno.test({
  name: "a child's session has a lower priority, if the kernel has autogroups",
  ignore: !localSandbox.hasLimits,
  async fn() {
    // Linux limits the rate of these changes for the whole machine, and other tests make them too.
    await waitUntil("a child's session has the lowest priority", async () => {
      const [group] = await runShellAsChild("cat /proc/self/autogroup || echo none");
      return group === "none" || group.endsWith(" nice 19");
    });
  },
});

Deno.test({
  name: "a running child process can get the lowest priority, and then has longer to finish",
  ignore: !localSandbox.hasLimits,
  async fn() {
    const forever = "setInterval(() => {}, 1_000);";
    for (const osSandbox of [localSandbox, { ...noSandbox, hasCpuLimit: true }]) {
      const abandon = new AbortController();
      const signals = { lowerPriority: AbortSignal.abort(), abandon: abandon.signal };
      const late = await run(forever, osSandbox, { wallMs: 10 }, { signals });
      assert.match((late as { reason: string }).reason, /^No result after 0.24 seconds/);

      const outcome = run(forever, osSandbox, { heapMb: 77 }, { signals });
      await waitUntil("all its processes have the lowest priority", async () => {
        const own = (await listDescendants(Deno.pid)).filter(({ command }) =>
          command.includes("heap-size=77")
        );
        return own.length > 0 && own.every(({ niceness }) => niceness === 19);
      }).finally(() => abandon.abort());
      assert.equal((await outcome).kind, "abandoned");
    }
  },
});

Deno.test({
  name: "the CPU time of a silent child process is measured, without that of others",
  ignore: !localSandbox.hasLimits,
  async fn() {
    for (const osSandbox of [localSandbox, { ...noSandbox, hasCpuLimit: true }]) {
      const abandon = new AbortController();
      const signals = { lowerPriority: new AbortController().signal, abandon: abandon.signal };
      const meters: CpuMeter[] = [];
      const outcomes = ["setInterval(() => {}, 1_000);", "for (;;);"].map((script, index) =>
        run(script, osSandbox, { cpuSeconds: 60 }, { signals, onChild: (m) => meters[index] = m })
      );
      await waitUntil("the busy one has used 2 s", async () => (await meters[1]?.())! >= 2_000)
        .finally(() => meters[0]().finally(() => abandon.abort()));
      await Promise.all(outcomes);

      const [idleMs, busyMs] = await Promise.all(meters.map((measure) => measure()));
      assert.ok(idleMs! < 1_500 && busyMs! >= 2_000, `${idleMs} and ${busyMs} ms`);
    }
  },
});

Deno.test({
  name: "a paused child process cannot go on by itself, and its memory is measured from outside",
  ignore: !localSandbox.diesWithParent,
  async fn() {
    const abandon = new AbortController();
    const isStopped = async () =>
      (await listDescendants(Deno.pid)).some(({ command, state }) =>
        command.startsWith(`${Deno.execPath()} run`) && state.startsWith("T")
      );
    let pausedMb = 0;
    let pausing: Promise<void> | undefined;
    const script = `globalThis.kept = new Uint8Array(100 * 2 ** 20).fill(1);
      say("plan", { checksCpuMs: 0 }); for (;;);`;

    const outcome = await run(
      script,
      localSandbox,
      { cpuSeconds: 600 },
      {
        signals: { abandon: abandon.signal },
        onPlan: (_, pause) =>
          pausing = pause!(async (memoryMb) => {
            pausedMb = memoryMb;
            await waitUntil("it is stopped", isStopped);
          }).then(() => waitUntil("it runs again", async () => !await isStopped()))
            .finally(() => abandon.abort()),
      },
    );

    await pausing;
    assert.equal(outcome.kind, "abandoned");
    assert.ok(pausedMb > 100 && pausedMb < 200, `${pausedMb} MB`);
  },
});
