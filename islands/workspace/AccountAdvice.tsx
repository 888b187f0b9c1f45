import { useEffect, useRef, useState } from "preact/hooks";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";

const SEEN_KEY = "truthlab:account-advice";

/** Decided once for each page, so that the advice does not vanish when the result is drawn again. */
let isDue: boolean | undefined;

/** Tells a learner without an account where their work is kept, until they have seen it once. */
export function AccountAdvice() {
  const [isShown, setShown] = useState(false);
  const advice = useRef<HTMLParagraphElement>(null);
  useEffect(() => setShown(isDue ??= !hasBeenSeen()), []);
  useEffect(() => {
    if (!isShown) return;
    const observer = new IntersectionObserver(([entry]) => entry.isIntersecting && markAsSeen());
    observer.observe(advice.current!);
    return () => observer.disconnect();
  }, [isShown]);
  if (!isShown) return null;
  return (
    <p ref={advice} class="mt-3 text-[0.9375rem]">
      Your work depends on this browser: if it clears its data, you lose your programs and your
      progress. To keep them on any device,{" "}
      <a href="/account/sign-up" class="underline underline-offset-4">create an account</a>.
    </p>
  );
}

function hasBeenSeen(): boolean {
  try {
    return getLearnerStorage().getItem(SEEN_KEY) !== null;
  } catch {
    return false;
  }
}

function markAsSeen(): void {
  try {
    getLearnerStorage().setItem(SEEN_KEY, "true");
  } catch {
    // A browser that stores nothing needs the advice every time.
  }
}
