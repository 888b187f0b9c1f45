import { asset } from "fresh/runtime";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { NO_PROGRESS, type StageRun } from "@/explanations/stages/stage_progress.ts";
import type { LanguageName } from "@/languages/languages.ts";
import type { ExerciseWork } from "@/lib/workspace/exercise_work.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { getStorageOf, LATEST_WORK_KEY, readJson } from "../owner/storage_keys.ts";
import { useSyncCount } from "../sync/use_sync_count.ts";
import { readStageProgress } from "./stored_stages.ts";
import type { TriedProgram } from "./use_opening.ts";
import type { RunStatus } from "./use_run_result.ts";

/** Maximum number of stored characters for all exercises together. A result has up to about 60,000. */
const STORED_LENGTH_MAX = 512 * 1024;

/** What the learner last did with an exercise in one language. A reload brings it back. */
export interface LatestWork {
  readonly status?: RunStatus;
  /** The attempt to show without a status. Default: the newest. */
  readonly attemptId?: string;
  /** The newest attempt at the time of `status`. A newer one from elsewhere replaces the status. */
  readonly newestAttemptId?: string;
  readonly run?: StageRun;
  readonly chosenStage?: number;
  /** Reading the whole task leaves the chosen stage, and so the next Run, as it was. */
  readonly showsWhole?: boolean;
  readonly tried?: TriedProgram;
}

interface StoredWork {
  /** Contains the build's id, since another build may not understand the result. */
  readonly id: string;
  readonly passedCount: number;
  readonly work: LatestWork;
}

export type WorkMemory = ReturnType<typeof useLatestWork>;

/** Keeps the learner's latest work, and reads their progress. */
export function useLatestWork(
  { slug, attempts }: Pick<ExerciseWork, "slug" | "attempts">,
  language: LanguageName,
) {
  const [isHydrated, setHydrated] = useState(false);
  useLayoutEffect(() => setHydrated(true), []);
  // A result can arrive after the learner has switched to another language.
  const changed = useRef(new Map<LanguageName, LatestWork>()).current;
  const [lastChange, setLastChange] = useState<LatestWork>();
  const syncCount = useSyncCount(() => [readStageProgress(slug), readStoredWork()[0]], lastChange);
  const readProgress = () => readStageProgress(slug)[language] ?? NO_PROGRESS;
  const id = asset(`/${slug}/${language}`);
  const restored = useRef(new Map<LanguageName, LatestWork>()).current;
  useMemo(() => {
    if (!isHydrated) return;
    const { passedCount } = readProgress();
    const stored = readStoredWork().find((each) => each.id === id);
    // With another count, the learner has run a program in another browser since.
    const { run } = changed.get(language) ?? {};
    const hasRunInOtherTab = stored?.work.status?.kind === "ran" &&
      JSON.stringify(stored.work) !== JSON.stringify(changed.get(language));
    if (hasRunInOtherTab || (run && run.passedCount !== passedCount)) changed.delete(language);
    const work = stored?.passedCount === passedCount ? stored.work : {};
    const { newestAttemptId = "" } = work;
    const isOutdated = attempts.some((each) =>
      each.language === language && each.id > newestAttemptId
    );
    restored.set(
      language,
      isOutdated ? { ...work, status: undefined, attemptId: undefined } : work,
    );
  }, [id, syncCount, isHydrated]);
  const read = (): LatestWork => changed.get(language) ?? restored.get(language) ?? {};
  return {
    read,
    readProgress: isHydrated ? readProgress : () => NO_PROGRESS,
    /** True until the learner works in this language on this page. */
    isRestored: !changed.has(language),
    change(changes: LatestWork): void {
      const work = { ...read(), ...changes };
      changed.set(language, work);
      setLastChange(work);
      const status = work.status && isLasting(work.status) ? work.status : undefined;
      const { passedCount } = work.run ?? readProgress();
      storeWork({ id, passedCount, work: { ...work, status } });
    },
  };
}

/** The other results come from the server, or end with the page. */
function isLasting(status: RunStatus): boolean {
  if (status.kind === "ran") return status.outcome.kind !== "our fault";
  return ["opening", "stopped", "too large"].includes(status.kind);
}

/** Returns the newest first. */
function readStoredWork(): StoredWork[] {
  return readJson(getStorageOf(getPageOwner().learnerId), LATEST_WORK_KEY) as StoredWork[] ?? [];
}

function storeWork(newest: StoredWork): void {
  const { learnerId, isCurrent } = getPageOwner();
  // A result contains the program, which has left the browser after a sign-out.
  if (!isCurrent) return;
  const all = [newest, ...readStoredWork().filter(({ id }) => id !== newest.id)];
  while (JSON.stringify(all).length > STORED_LENGTH_MAX) all.pop();
  const storage = getStorageOf(learnerId);
  try {
    // If the storage is full, an older result must not come back.
    storage.removeItem(LATEST_WORK_KEY);
    storage.setItem(LATEST_WORK_KEY, JSON.stringify(all));
  } catch {
    // A reload then shows the first stage that has not passed.
  }
}
