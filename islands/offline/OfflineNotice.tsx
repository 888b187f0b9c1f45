import { useEffect, useState } from "preact/hooks";
import { BottomNotice } from "@/components/BottomNotice.tsx";
import { cacheCourse } from "./cache_course.ts";
import { type Connectivity, watchConnectivity } from "./watch_connectivity.ts";

/**
 * Caches the course for offline use. Without a network, shows which features work and which have to
 * wait.
 */
export function OfflineNotice() {
  const [connectivity, setConnectivity] = useState<Connectivity>("online");
  useEffect(() => {
    cacheCourse();
    return watchConnectivity(setConnectivity);
  }, []);
  return (
    <div role="status">
      {connectivity === "offline" && (
        <BottomNotice>
          <strong class="font-semibold">No network.</strong>{" "}
          The sections, their figures and Run still work. Your programs are saved here and sent
          later. You can submit when you are online again.
        </BottomNotice>
      )}
      {connectivity === "online again" && (
        <BottomNotice>
          <strong class="font-semibold">You are online again.</strong> This page is an offline copy.
          {" "}
          <a href="" class="font-medium text-accent underline underline-offset-4">Reload</a>
        </BottomNotice>
      )}
    </div>
  );
}
