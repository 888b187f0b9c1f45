import { BottomNotice } from "@/components/BottomNotice.tsx";
import { describeOfflineState } from "./describe_offline_state.ts";
import { WAIT_FOR_SERVER } from "./protocol.ts";
import { useOfflineState } from "./use_offline_state.ts";

/** Says what this browser can do without the server, and when the server is back. */
export function OfflineBanner() {
  const state = useOfflineState();
  if (state === undefined) return null;
  const { title, text } = describeOfflineState(state);
  return (
    <BottomNotice>
      <strong class="font-semibold">{title}</strong> {text}{" "}
      {state.connectivity !== "no network" && (
        <button
          type="button"
          onClick={reloadFromServer}
          class="font-medium text-accent underline underline-offset-4"
        >
          Reload from the server
        </button>
      )}
    </BottomNotice>
  );
}

/** With a slow server, an ordinary reload would open the copy again and again. */
function reloadFromServer(): void {
  navigator.serviceWorker.controller?.postMessage(WAIT_FOR_SERVER);
  location.reload();
}
