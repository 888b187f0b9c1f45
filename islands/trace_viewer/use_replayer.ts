import { useEffect, useMemo, useRef } from "preact/hooks";
import type { DebugRequest } from "@/debugger/protocol.ts";
import type { ReplayRequest } from "@/engine/counterexamples/replay_request.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { getReplayQueue } from "../run/replay_queue.ts";
import type { ClientDebugOutcome, ClientReplayOutcome } from "../run/run_client.ts";
import { ApiError, replayOnServer } from "../workspace/api_client.ts";

/** Replays runs of a program, in a worker or on the server. */
export interface Replayer {
  /**
   * Returns whether a program can be run here. An empty `source` stands for a submission's program
   * that only the server has.
   */
  canPlay(source: string): boolean;
  play(source: string, request: ReplayRequest): Promise<ClientReplayOutcome>;
  /** Asks the debugger. Its reply is about the shown run only if `play` has returned that run. */
  debug(source: string, request: DebugRequest): Promise<ClientDebugOutcome>;
}

/**
 * Returns a replayer that uses a worker for public checks, and the server for checks of a
 * submission, because only the server knows hidden plans.
 */
export function useReplayer(
  slug: string,
  language: LanguageName,
  submission: string | undefined,
): Replayer {
  const replays = useMemo(() => getReplayQueue(slug, language).open(), [slug, language]);
  useEffect(() => () => replays.close(), [replays]);
  const lastReplay = useRef<Promise<unknown>>(Promise.resolve());
  return {
    canPlay: (source) => source !== "" || submission !== undefined,
    play(source, request) {
      if (submission === undefined) return replays.play(source, request);
      // Send one request after another, since the server limits the number of concurrent replays.
      const replay = lastReplay.current.then(() => replayWithServer(submission, source, request));
      lastReplay.current = replay;
      return replay;
    },
    debug: replays.debug,
  };
}

async function replayWithServer(
  submission: string,
  source: string,
  { claim, ...rest }: ReplayRequest,
): Promise<ClientReplayOutcome> {
  const { check, schedule } = claim;
  try {
    const program = source === "" ? {} : { source };
    return await replayOnServer(submission, { check, schedule, ...program, ...rest });
  } catch (error) {
    return { kind: "our fault", reason: error instanceof ApiError ? error.message : String(error) };
  }
}
