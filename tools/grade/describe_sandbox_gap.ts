import type { Grader } from "@/server/submissions/grader/grader.ts";

/** Returns a warning about the sandbox's missing layers, or undefined if none is needed. */
export function describeSandboxGap(
  { sandboxLayers, sandboxAdvice }: Pick<Grader, "sandboxLayers" | "sandboxAdvice">,
  os: typeof Deno.build.os = Deno.build.os,
): string | undefined {
  const inactive = /Not active: .*/.exec(sandboxLayers)?.[0];
  // Autograders usually run as root, whose threads Linux never limits.
  if (inactive === undefined || /^Not active: thread limit \([^)]*\)$/.test(inactive)) {
    return undefined;
  }
  const consequence = sandboxAdvice === undefined
    ? 'The main layers work. To add the others, see "The sandbox" in docs/hosting.md.'
    : "Grading still works, but a malicious program that finds a bug in V8 or Deno could harm " +
      "this machine. Before you grade programs that you don't trust, " +
      // On other systems, the grader's advice is about hosting a site.
      `${os === "linux" ? sandboxAdvice : "switch to Linux"}.`;
  return `Warning: the sandbox is incomplete. ${inactive}.\n${consequence}`;
}
