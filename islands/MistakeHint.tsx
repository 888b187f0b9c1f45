import { useEffect, useRef, useState } from "preact/hooks";
import type { MistakeHintState } from "@/lib/mistake_hint.ts";
import { requestMistakeHint } from "./workspace/api_client.ts";

const POLL_DELAY_MS_MIN = 1_000;
const POLL_DELAY_MS_MAX = 20_000;

export interface MistakeHintProps {
  readonly submissionId: string;
  /** Default: ask the server. */
  readonly initial?: MistakeHintState;
  readonly class?: string;
}

/** Offers the name of a failed submission's likely mistake, once the server has found one. */
export default function MistakeHint(
  { submissionId, initial = { state: "waiting" }, class: className = "" }: MistakeHintProps,
) {
  const [hint, setHint] = useState(initial);
  const [error, setError] = useState("");
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => hint.state === "waiting" ? pollHint(submissionId, setHint) : undefined, []);
  const open = (event: Event) => {
    event.preventDefault();
    requestMistakeHint(submissionId, "POST").then(
      (opened) => {
        // The button that has the focus is about to disappear.
        box.current?.focus({ preventScroll: true });
        setHint(opened);
      },
      (error: Error) => setError(error.message),
    );
  };
  return (
    <div
      ref={box}
      tabIndex={-1}
      aria-live="polite"
      class={`text-[0.9375rem] outline-none empty:hidden ${className}`}
    >
      {hint.state === "closed" && (
        <form method="post" action={`/api/submissions/${submissionId}/hint`} onSubmit={open}>
          <button type="submit" class="text-left text-sm font-semibold text-accent hover:underline">
            Show the likely mistake
          </button>
          {error !== "" && <p class="text-sm text-warn">{error}</p>}
        </form>
      )}
      {hint.state === "open" && (
        <p>
          <strong class="font-semibold">{hint.text}</strong>{" "}
          <span class="text-muted">
            Both go wrong in similar runs, but your mistake may be a different one.
          </span>
        </p>
      )}
    </div>
  );
}

/** Asks at growing intervals until the server has decided. Returns a function that stops it. */
function pollHint(submissionId: string, onHint: (hint: MistakeHintState) => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isStopped = false;
  const poll = async (delayMs: number) => {
    // The result is complete without a hint, so an error ends the polling quietly.
    const hint = await requestMistakeHint(submissionId, "GET").catch(() => undefined);
    if (isStopped || hint === undefined) return;
    if (hint.state !== "waiting") return onHint(hint);
    timer = setTimeout(() => poll(Math.min(delayMs * 1.5, POLL_DELAY_MS_MAX)), delayMs);
  };
  poll(POLL_DELAY_MS_MIN);
  return () => {
    isStopped = true;
    clearTimeout(timer);
  };
}
