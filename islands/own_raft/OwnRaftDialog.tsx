import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { OwnRaft } from "./OwnRaft.tsx";

/** Shows the learner's Raft above the page, since a workspace has no room for the figure. */
export function OwnRaftDialog({ onClose, children }: {
  onClose: () => void;
  /** The way on, below the figure. */
  children: ComponentChildren;
}) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current!.showModal(), []);
  return (
    <dialog ref={dialog} aria-labelledby="own-raft-title" onClose={onClose} class="own-raft-dialog">
      <div class="mb-3 flex items-center justify-between gap-3">
        <h2 id="own-raft-title" class="text-xl tracking-tight sm:text-2xl">
          Your Raft, on five servers
        </h2>
        <button
          type="button"
          onClick={() => dialog.current!.close()}
          class="touch rounded-md px-2 py-1 text-sm font-semibold text-muted hover:text-ink"
        >
          Close
        </button>
      </div>
      <OwnRaft />
      <div class="mt-2">{children}</div>
    </dialog>
  );
}
