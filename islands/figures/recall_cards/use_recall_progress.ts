import { useEffect, useState } from "preact/hooks";
import { useSyncCount } from "../../sync/use_sync_count.ts";
import { RECALL_CARDS } from "./cards.ts";
import {
  answerCard,
  chooseNextCard,
  listDueCards,
  loadRecallProgress,
  NO_RECALL_PROGRESS,
  saveRecallProgress,
} from "./schedule.ts";

const CARD_KEYS = RECALL_CARDS.map(({ key }) => key);
const DAY_MS = 86_400_000;

/** Returns the current day in the reader's time zone, as a number of days since 1970. */
function currentDay(): number {
  const now = new Date();
  return Math.floor(Date.UTC(now.getFullYear(), now.getMonth(), now.getDate()) / DAY_MS);
}

/**
 * Loads and updates the reader's learning progress in this browser. Calls `onLoad` with the first
 * card that is due.
 */
export function useRecallProgress(onLoad: (next: string | undefined) => void) {
  const [progress, setProgress] = useState(NO_RECALL_PROGRESS);
  const [today, setToday] = useState(0);
  const syncCount = useSyncCount(loadRecallProgress, progress);
  useEffect(() => {
    const storedProgress = loadRecallProgress();
    setProgress(storedProgress);
    setToday(currentDay());
    onLoad(chooseNextCard(storedProgress, CARD_KEYS, currentDay()));
  }, [syncCount]);
  return {
    dueCount: listDueCards(progress, CARD_KEYS, today).length,
    /** The next card that is due. */
    next: chooseNextCard(progress, CARD_KEYS, today),
    /** Stores an answer. Returns the card's new box, and the next card. */
    answer(key: string, wasKnown: boolean) {
      const day = currentDay();
      // Another tab may have stored more answers.
      const stored = loadRecallProgress();
      const latest = stored.asked >= progress.asked ? stored : progress;
      const newProgress = answerCard(latest, { key, wasKnown, today: day });
      saveRecallProgress(newProgress);
      setProgress(newProgress);
      setToday(day);
      return {
        box: newProgress.recalls[key].box,
        next: chooseNextCard(newProgress, CARD_KEYS, day),
      };
    },
  };
}
