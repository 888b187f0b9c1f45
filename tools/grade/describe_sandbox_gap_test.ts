import assert from "node:assert/strict";
import { describeMissingSandbox, describeOsSandbox } from "@/sandbox/describe_os_sandbox.ts";
import type { OsSandbox } from "@/sandbox/os_sandbox.ts";
import { describeSandboxGap } from "./describe_sandbox_gap.ts";

function describe(missing: Partial<OsSandbox>, os: typeof Deno.build.os = "linux") {
  const sandbox = {
    hasLimits: true,
    hasNamespaces: true,
    diesWithParent: true,
    blocksUserNamespaces: true,
    ...missing,
  };
  return describeSandboxGap({
    sandboxLayers: describeOsSandbox(sandbox),
    sandboxAdvice: describeMissingSandbox(sandbox, os),
  }, os);
}

Deno.test("a complete sandbox gets no warning", () => {
  assert.equal(describe({}), undefined);
});

Deno.test("the warning names a missing layer, the risk and the remedy", () => {
  assert.match(
    describe({ hasNamespaces: false })!,
    /Not active: namespaces\.\n.*could harm this machine.*apt-get install bubblewrap util-linux`\.$/,
  );
  assert.match(describe({ hasLimits: false }, "darwin")!, /don't trust, switch to Linux\.$/);
});

Deno.test("a missing optional layer gets a milder warning", () => {
  assert.match(
    describe({ blocksUserNamespaces: false })!,
    /Not active: no nested namespaces\.\nThe main layers work/,
  );
});
