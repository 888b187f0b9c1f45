import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { BottomNotice } from "@/components/BottomNotice.tsx";
import { hasUnansweredChange, UNANSWERED_EVENT } from "./send_request.ts";

/** Says that the outcome of the learner's last action is unknown, until the server has answered. */
export function UnansweredNotice(): VNode {
  const [isShown, setShown] = useState(false);
  useEffect(() => addEventListener(UNANSWERED_EVENT, () => setShown(hasUnansweredChange())), []);
  return (
    <div role="status">
      {isShown && (
        <BottomNotice isWarning>
          <strong class="font-semibold">No answer from the server yet.</strong>{" "}
          Your last action may or may not have reached it. This page keeps asking, and nothing will
          happen twice.
        </BottomNotice>
      )}
    </div>
  );
}
