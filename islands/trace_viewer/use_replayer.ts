import { createContext } from "preact";
import { useContext, useEffect, useMemo, useRef } from "preact/hooks";
import type { DebugRequest } from "@/debugger/protocol.ts";
import type { ReplayRequest } from "@/engine/counterexamples/replay_request.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { getReplayQueue } from "../run/replay_queue.ts";
import type { ClientDebugOutcome, ClientReplayOutcome } from "../run/run_client.ts";
import { ApiError } from "../request/api_error.ts";
import { replayOnServer } from "../workspace/api_client.ts";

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

/** The short link that a page shows, if it has a program. */
export const SharedProgram = createContext<{ id: string; source: string } | undefined>(undefined);

/**
 * Returns a replayer that uses a worker for public checks. It uses the server for a submission, whose
 * plans are hidden, and for a shared program, which must not run in a visitor's browser.
 */
export function useReplayer(
  slug: string,
  language: LanguageName,
  submission: string | undefined,
): Replayer {
  const replays = useMemo(() => getReplayQueue(slug, language).open(), [slug, language]);
  useEffect(() => () => replays.close(), [replays]);
  const link = useContext(SharedProgram);
  const lastReplay = useRef<Promise<unknown>>(Promise.resolve());
  const isLocal = (source: string) => submission === undefined && source !== link?.source;
  const askServer = <Outcome>(
    source: string,
    { check, schedule }: ReplayRequest["claim"],
    fields: object,
  ) => {
    const request = { check, schedule, ...source !== "" && { source }, ...fields };
    const send = () => replayOnServer<Outcome>(link?.id ?? submission!, request, link && "shares");
    // Send one request after another, since the server limits the number of concurrent replays.
    const replay = lastReplay.current.then(send).catch(
      toFault,
    );
    lastReplay.current = replay;
    return replay;
  };
  return {
    canPlay: (source) => source !== "" || submission !== undefined,
    play(source, request) {
      const { claim, ...fields } = request;
      return isLocal(source) ? replays.play(source, request) : askServer(source, claim, fields);
    },
    debug(source, request) {
      const { claim, ...debug } = request;
      return isLocal(source) ? replays.debug(source, request) : askServer(source, claim, { debug });
    },
  };
}

function toFault(error: unknown): { kind: "our fault"; reason: string } {
  return { kind: "our fault", reason: error instanceof ApiError ? error.message : String(error) };
}
