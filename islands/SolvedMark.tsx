import { useEffect, useState } from "preact/hooks";
import type { StopId } from "@/lib/path.ts";
import { loadProgress, PROGRESS_EVENT } from "./chapter/progress.ts";

/** Says that the learner has won a game, if the server or the browser's progress has the win. */
export default function SolvedMark({ id, isSaved }: { id: StopId; isSaved: boolean }) {
  const [isMarked, setIsMarked] = useState(false);
  useEffect(() => {
    const update = () => setIsMarked(loadProgress().doneStops.includes(id));
    update();
    addEventListener(PROGRESS_EVENT, update);
    return () => removeEventListener(PROGRESS_EVENT, update);
  }, [id]);
  if (!isSaved && !isMarked) return null;
  return (
    <span class="solved ml-1 whitespace-nowrap text-base font-semibold tracking-normal text-good">
      ✓ Solved
    </span>
  );
}
