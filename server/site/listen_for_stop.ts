/**
 * Calls `stop` on Ctrl-C and on SIGTERM, until the result is disposed of.
 *
 * With its first listener, Deno stops ignoring a hang-up, which `nohup` had asked for. So a process
 * without a terminal ignores it again.
 */
export function listenForStop(stop: () => void): Disposable {
  const listeners: [Deno.Signal, () => void][] = [["SIGINT", stop], ["SIGTERM", stop]];
  const hasTerminal = [Deno.stdin, Deno.stdout, Deno.stderr].some((stream) => stream.isTerminal());
  if (!hasTerminal) listeners.unshift(["SIGHUP", () => {}]);
  for (const listener of listeners) Deno.addSignalListener(...listener);
  return {
    [Symbol.dispose]() {
      for (const listener of listeners) Deno.removeSignalListener(...listener);
    },
  };
}
