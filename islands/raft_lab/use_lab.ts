import { useEffect, useRef, useState } from "preact/hooks";
import type { LanguageName } from "@/languages/languages.ts";
import {
  correctLab,
  createLabSetup,
  createLabUrl,
  getLabProgram,
  type LabState,
  OWN_PROGRAM_QUERY_VALUE,
  parseLabQuery,
} from "@/lib/raft_lab/lab.ts";
import { readDraftText } from "../drafts/page_draft.ts";
import { RunClient } from "../run/run_client.ts";
import { startWithRuntime } from "../run/start_worker.ts";
import { readLanguage } from "../use_language.ts";
import { FrameWorker } from "./frame_worker.ts";
import {
  chooseOwnProgram,
  listOwnPrograms,
  type OwnProgram,
  type RaftExercise,
} from "./own_programs.ts";
import { Recording } from "./recording.ts";

/** The lab's state. If the lab shows a learner's program, also contains its recording. */
export interface DisplayedLab {
  readonly lab: LabState;
  /** Set for a learner's program, which runs in a worker. */
  readonly recordedProgram?: { readonly program: OwnProgram; readonly recording: Recording };
}

/** Key in the lab's state for a program that another learner shares. */
export const SHARED_PROGRAM_KEY = "shared";

/** A program that a learner shares. */
export interface SharedProgram {
  readonly slug: string;
  readonly title: string;
  readonly language: LanguageName;
  readonly source: string;
  readonly ignoresWrites: boolean;
}

/**
 * Manages the reader's choice of tour, program and cluster size. If a learner's program is chosen,
 * records its run.
 */
export function useLab(
  first: LabState,
  exercises: readonly RaftExercise[],
  shared: SharedProgram | undefined,
) {
  const [shown, setShown] = useState<DisplayedLab | undefined>(
    shared === undefined ? { lab: first } : undefined,
  );
  const [chosen, setChosen] = useState(first);
  const [notice, setNotice] = useState(shared === undefined ? "" : STARTING_MESSAGE);
  const [own, setOwn] = useState<readonly OwnProgram[]>([]);
  const choiceCount = useRef(0);
  const record = useRecorder();

  const choose = async (change: Partial<LabState>, programs = own) => {
    const choiceNumber = ++choiceCount.current;
    const requestedLab = { ...chosen, moment: undefined, isLinkInvalid: false, ...change };
    const program = programs.find(({ key }) => key === requestedLab.program);
    const lab = correctLab({ ...requestedLab, ignoresWrites: program?.ignoresWrites });
    setChosen(lab);
    history.replaceState(null, "", createLabUrl(lab));
    setNotice(program === undefined ? "" : STARTING_MESSAGE);
    if (program === undefined) return setShown({ lab });
    let failure: string;
    try {
      const recording = await record(program, lab);
      if (choiceNumber !== choiceCount.current) return;
      failure = recording.failure;
      if (failure === "") setShown({ lab, recordedProgram: { program, recording } });
    } catch (error) {
      failure = (error as Error).message;
    }
    if (choiceNumber !== choiceCount.current) return;
    if (failure === "") return setNotice("");
    if (shown === undefined) return setNotice(`The program does not run. ${failure}`);
    // Go back to the program that is still shown.
    const title = shown.recordedProgram?.program.label ?? getLabProgram(shown.lab.program).title;
    setNotice(`The program does not run, so the lab still runs “${title}”. ${failure}`);
    setChosen(shown.lab);
    history.replaceState(null, "", createLabUrl(shown.lab));
  };

  useEffect(() => {
    const programs = shared === undefined
      ? listOwnPrograms(exercises, readDraftText)
      : [createOwnProgram(shared)];
    setOwn(programs);
    const query = new URLSearchParams(location.search);
    if (shared !== undefined) choose(first, programs);
    else if (query.get("program") === OWN_PROGRAM_QUERY_VALUE) {
      const named = exercises.filter(({ slug }) => slug === query.get("exercise"));
      const program = chooseOwnProgram(
        named.length > 0 ? named : exercises,
        programs,
        readLanguage(),
      );
      if (program === undefined) setNotice(NO_PROGRAM_MESSAGE);
      else choose({ program: program.key }, programs);
    } else if (query.size > 0 && document.documentElement.hasAttribute("data-kept")) {
      // An offline copy was rendered without the query.
      choose(parseLabQuery(query), programs);
    }
  }, []);
  return { shown, chosen, notice, own, choose };
}

const STARTING_MESSAGE = "Starting the program";
const NO_PROGRAM_MESSAGE =
  "You have not written a Raft program yet, so the lab runs “Raft without bugs”.";

function createOwnProgram(shared: SharedProgram): OwnProgram {
  const { slug, title, language, source, ignoresWrites } = shared;
  return {
    key: SHARED_PROGRAM_KEY,
    label: title,
    slug,
    language,
    ignoresWrites,
    startWorker: () => startWithRuntime(() => new FrameWorker(language), slug, language),
    loadSource: () => Promise.resolve(source),
  };
}

/** Returns a function that runs a program in its worker, and records the run. */
function useRecorder() {
  const worker = useRef<{ readonly key: string; readonly client: RunClient } | undefined>(
    undefined,
  );
  useEffect(() => () => worker.current?.client.close(), []);
  return async (
    { slug, language, startWorker, loadSource }: OwnProgram,
    lab: LabState,
  ): Promise<Recording> => {
    const source = await loadSource();
    const key = `${slug} ${language}`;
    if (worker.current?.key !== key) {
      worker.current?.client.close();
      worker.current = { key, client: new RunClient(startWorker) };
    }
    const setup = createLabSetup(lab);
    const recording = new Recording({ client: worker.current.client, source, language, setup });
    await recording.record([], setup.startMs ?? 0);
    return recording;
  };
}
