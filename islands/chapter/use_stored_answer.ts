import { useEffect, useState } from "preact/hooks";
import { type FollowedValue, followValue } from "../owner/watch_storage.ts";
import { loadProgress, saveAnswer, type StoredAnswer } from "./progress.ts";

/** Follows the stored answer to a question. One from before `sinceMs` counts as no answer. */
export function useStoredAnswer(key: string, sinceMs = 0): {
  readonly answer: StoredAnswer | undefined;
  readonly isScriptLoaded: boolean;
  save(answer: StoredAnswer | undefined): void;
} {
  const [answer, setAnswer] = useState<StoredAnswer>();
  const [stored, setStored] = useState<FollowedValue<StoredAnswer | undefined>>();
  useEffect(() => {
    const read = () => loadProgress().answers[key];
    const show = (found: StoredAnswer | undefined) =>
      setAnswer((found?.at ?? 0) >= sinceMs ? found : undefined);
    const followed = followValue({
      read,
      write: (value: StoredAnswer | undefined) => saveAnswer(key, value),
      show,
    });
    show(read());
    setStored(followed);
    return followed.stop;
  }, []);
  return {
    answer,
    isScriptLoaded: stored !== undefined,
    save(newAnswer) {
      setAnswer(newAnswer);
      stored!.save(newAnswer && { ...newAnswer, at: Date.now() });
    },
  };
}
