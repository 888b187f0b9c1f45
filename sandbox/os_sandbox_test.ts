import assert from "node:assert/strict";
import { describeMissingSandbox, describeOsSandbox } from "./describe_os_sandbox.ts";
import { type OsSandbox, requireOsSandbox } from "./os_sandbox.ts";
import { probeOsSandbox, probeTool } from "./probe_os_sandbox.ts";

/** Detects the sandbox of a machine on which every command with `word` fails with `error`. */
function detectWithFailing(word: string, error?: string): Promise<OsSandbox> {
  return probeOsSandbox((command) =>
    Promise.resolve(command.includes(word) ? { works: false, error } : { works: true })
  );
}

Deno.test("probeTool() returns a tool's error message as one line", async () => {
  const script = `console.error("tool: refused\\nby the kernel"); Deno.exit(1);`;

  assert.deepEqual(await probeTool([Deno.execPath(), "eval", "--no-config", script]), {
    works: false,
    error: "tool: refused by the kernel",
  });
  assert.deepEqual(await probeTool(["/nowhere/bwrap"]), { works: false });
});

Deno.test("a refused bubblewrap is reported with its message and the step that allows it", async () => {
  // The messages are bubblewrap's own. See its issues 632 and 505 for their causes.
  const steps = {
    "bwrap: setting up uid map: Permission denied": "apparmor_parser -r",
    "bwrap: loopback: Failed RTM_NEWADDR: Operation not permitted": "apparmor_parser -r",
    "bwrap: Failed to make / slave: Permission denied": "apparmor=unconfined",
    "bwrap: No permissions to create a new namespace, likely because": "deploy/seccomp.json",
    "bwrap: Can't mount devpts on /newroot/dev/pts: Permission denied": "container_engine_t",
    "bwrap: Creating new namespace failed: nesting depth or /proc/sys/user/max_*_namespaces exceeded (ENOSPC)":
      "user.max_user_namespaces",
    "bwrap: pivot_root: Invalid argument": "docs/hosting.md",
  };
  for (const [error, step] of Object.entries(steps)) {
    const advice = describeMissingSandbox(await detectWithFailing("bwrap", error), "linux") ?? "";

    assert.ok(advice.includes(error) && advice.includes(step), advice);
    assert.doesNotMatch(advice, /install bubblewrap/);
  }
});

Deno.test("the list of layers names each layer that is not active, with the reason", async () => {
  const error = "unshare: mount /proc failed: Operation not permitted";

  const osSandbox = await detectWithFailing("unshare", error);

  const [active, inactive] = describeOsSandbox(osSandbox).split(". Not active: ");
  assert.match(active, /, namespaces, no nested namespaces, system call filter, thread limit$/);
  assert.equal(inactive, `cleanup after a crash (${error})`);
  assert.equal(describeMissingSandbox(osSandbox, "linux"), undefined);
  assert.doesNotMatch(describeOsSandbox(await detectWithFailing("nothing")), /Not active/);
});

Deno.test("if Deno fails under the filter or the thread limit, the site starts with the other", async () => {
  const layers = { "--seccomp": "system call filter", "/usr/bin/prlimit": "thread limit" };
  for (const [word, layer] of Object.entries(layers)) {
    const osSandbox = await detectWithFailing(word, "refused");

    assert.equal(describeOsSandbox(osSandbox).split("Not active: ")[1], `${layer} (refused)`);
    assert.doesNotThrow(() => requireOsSandbox(osSandbox, true));
  }
});

Deno.test("a machine without prlimit has a CPU limit, but no memory limit", async () => {
  const layers = describeOsSandbox(await detectWithFailing("prlimit"));

  assert.match(layers, /, CPU limit, .*Not active: memory limit/);
});

Deno.test("macOS is not told to install packages of Linux", async () => {
  const advice = describeMissingSandbox(await detectWithFailing("bwrap"), "darwin");

  assert.match(advice ?? "", /^move the site to Linux/);
});

Deno.test("requireOsSandbox() reports in one line that the required sandbox is missing", () => {
  const noSandbox = { hasLimits: false, hasNamespaces: false };

  assert.throws(() => requireOsSandbox(noSandbox, true), {
    name: "OsSandboxError",
    message: /missing: run as root `apt-get install bubblewrap util-linux`; or unset/,
  });
  assert.doesNotThrow(() => requireOsSandbox(noSandbox, false));
  assert.doesNotThrow(() => requireOsSandbox({ hasLimits: true, hasNamespaces: true }, true));
});
