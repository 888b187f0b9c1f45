/**
 * Kills the process group with the given id when standard input closes. That also happens when the
 * test runner dies, so no site or browser outlives it. This is a program of its own, since `Deno.kill`
 * needs the permission to run anything.
 */
await Deno.stdin.readable.pipeTo(new WritableStream());
try {
  Deno.kill(-Number(Deno.args[0]), "SIGKILL");
} catch (error) {
  // Usually, the group is empty by now.
  if (!(error instanceof Deno.errors.NotFound)) throw error;
}
