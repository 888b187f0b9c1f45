/**
 * Calls `stop` on any signal that asks a process to end, until the result is disposed of.
 *
 * With its first listener, Deno stops ignoring a hang-up, which `nohup` had asked for. So a process
 * without a terminal ignores it again.
 */
export function listenForStop(stop: () => void): Disposable {
  const hasTerminal = [Deno.stdin, Deno.stdout, Deno.stderr].some((stream) => stream.isTerminal());
  const listeners: [Deno.Signal, () => void][] = [
    ["SIGHUP", hasTerminal ? stop : () => {}],
    ["SIGINT", stop],
    ["SIGQUIT", stop],
    ["SIGTERM", stop],
  ];
  for (const listener of listeners) Deno.addSignalListener(...listener);
  return {
    [Symbol.dispose]() {
      for (const listener of listeners) Deno.removeSignalListener(...listener);
    },
  };
}
