import assert from "node:assert/strict";
import { SHORT_CPU_LIMITS } from "./limits.ts";
import { detectOsSandbox } from "./os_sandbox.ts";
import { type OsSandbox, THREADS_MAX, wrapCommand } from "./wrap_command.ts";

const localSandbox = await detectOsSandbox();
const hasMainLayers = localSandbox.hasLimits && localSandbox.hasNamespaces;

async function run(program: string[], osSandbox: OsSandbox, niceness = 0): Promise<string> {
  const fileArgs = ["--setenv", "DENO_DIR", "/cache"];
  const options = { limits: SHORT_CPU_LIMITS, niceness, fileArgs };
  const wrapped = wrapCommand(program, osSandbox, options);
  // Where prlimit exists, tests may not start `nice` directly.
  const [command, ...args] = localSandbox.hasLimits ? ["prlimit", "--core=0", ...wrapped] : wrapped;
  const { success, stdout, stderr } = await new Deno.Command(command, { args }).output();
  assert.ok(success, new TextDecoder().decode(stderr));
  return new TextDecoder().decode(stdout).trim();
}

/** Runs a script with all of Deno's permissions. It can call the C library with `call`. */
function runEscaped(script: string, osSandbox: OsSandbox): Promise<string> {
  const prelude = `const call = (name, ...args) => {
    const parameters = args.map((arg) => typeof arg === "number" ? "isize" : "pointer");
    return Deno.dlopen("libc.so.6", { [name]: { parameters, result: "i32" } }).symbols[name](...args);
  };`;
  // Without /proc, the parser of `deno eval` panics at an `if`. So leave the parsing to V8.
  const code = `eval(${JSON.stringify(prelude + script)})`;
  return run([Deno.execPath(), "eval", "--no-config", code], osSandbox);
}

Deno.test({
  name: "the filter refuses sockets, processes and leaving the session, even with all permissions",
  // Not by `filtersSystemCalls`: a broken filter must fail this test.
  ignore: !hasMainLayers,
  async fn() {
    const attempts = [
      `Deno.listen({ hostname: "127.0.0.1", port: 0 })`,
      `new Deno.Command(${JSON.stringify(Deno.execPath())}, { args: ["-V"] }).spawn()`,
      `call("fork") || call("_exit", 0)`,
      `call("setsid")`,
      `call("setpgid", 0, 0)`,
      // PR_SET_PDEATHSIG
      `call("prctl", 1, 0)`,
    ];
    for (const attempt of attempts) {
      const script = `try { if ((${attempt}) !== -1) console.log("done"); } catch {} Deno.exit();`;
      const unfiltered = { ...localSandbox, filtersSystemCalls: false };

      assert.match(await runEscaped(script, unfiltered), /done/, attempt);
      assert.equal(await runEscaped(script, localSandbox), "", attempt);
    }
  },
});

Deno.test({
  name: "the thread limit holds exactly if it is reported as active",
  ignore: !hasMainLayers,
  async fn() {
    const script = `
      const { sleep } = Deno.dlopen("libc.so.6", { sleep: { type: "pointer" } }).symbols;
      const buffers = [new Uint8Array(8), new Uint8Array(64)];
      const [thread, attributes] = buffers.map((buffer) => Deno.UnsafePointer.of(buffer));
      call("pthread_attr_init", attributes);
      // With the default stacks, the data limit would come first.
      call("pthread_attr_setstacksize", attributes, 256 * 1024);
      let count = 0;
      while (count < ${THREADS_MAX} && call("pthread_create", thread, attributes, sleep, 600) === 0) count++;
      Deno.stdout.writeSync(new TextEncoder().encode(count));
      Deno.exit();`;

    const count = Number(await runEscaped(script, localSandbox));

    assert.ok(count > THREADS_MAX / 2, String(count));
    assert.equal(count < THREADS_MAX, localSandbox.limitsThreads);
  },
});

Deno.test({
  name: "without prlimit, a child process still has its CPU limits and a lower priority",
  ignore: !localSandbox.hasCpuLimit,
  async fn() {
    const osSandbox = { hasLimits: false, hasNamespaces: false, hasCpuLimit: true };
    // On macOS, `nice` does not print the niceness.
    const script = "echo $(ulimit -S -t; ulimit -H -t; nice || ps -o nice= -p $$)";

    assert.equal(await run(["sh", "-c", script], osSandbox, 19), "20 21 19");
  },
});
