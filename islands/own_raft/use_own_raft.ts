import { useEffect, useState } from "preact/hooks";
import type { LanguageName } from "@/languages/languages.ts";
import { nameDraft } from "@/lib/draft_name.ts";
import { readDraftText } from "../drafts/page_draft.ts";
import { Recording } from "../raft_lab/recording.ts";
import { RunClient } from "../run/run_client.ts";
import { startWorker } from "../run/start_worker.ts";
import { readLanguage } from "../use_language.ts";
import { findPassedAttempt, readAttempt } from "../workspace/api_client.ts";
import { IDLE_SETUP } from "./own_raft_setup.ts";

/** A submission that has passed. */
export interface PassedProgram {
  readonly id: string;
  readonly language: LanguageName;
  readonly source: string;
  /** True if this browser's draft is another program. */
  readonly hasOtherDraft: boolean;
}

/** How far the learner's Raft has been started. Fields are added as they become known. */
export interface OwnRaftState {
  /** null if the learner has no program that has passed. */
  readonly program?: PassedProgram | null;
  readonly recording?: Recording;
  /** Reason why the program could not be fetched. */
  readonly failure?: string;
}

/** Fetches the learner's passing Raft from the server, and starts it in a worker. */
export function useOwnRaft(slug: string): OwnRaftState {
  const [state, setState] = useState<OwnRaftState>({});
  useEffect(() => {
    let client: RunClient | undefined;
    let isClosed = false;
    const start = async () => {
      const program = await fetchPassedProgram(slug);
      if (isClosed) return;
      setState({ program });
      if (program === null) return;
      client = new RunClient(() => startWorker(slug, program.language));
      const { source, language } = program;
      const recording = new Recording({ client, source, language, setup: IDLE_SETUP });
      await recording.record([], 0);
      setState({ program, recording });
    };
    start().catch(({ message }: Error) => setState({ failure: message }));
    return () => {
      isClosed = true;
      client?.close();
    };
  }, []);
  return state;
}

async function fetchPassedProgram(slug: string): Promise<PassedProgram | null> {
  const attempt = await findPassedAttempt(slug, readLanguage());
  if (attempt === undefined) return null;
  const { id, language } = attempt;
  const source = await readAttempt(id);
  const draft = readDraftText(nameDraft(slug, language)) ?? source;
  return { id, language, source, hasOtherDraft: draft !== source };
}
