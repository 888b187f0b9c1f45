import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { BottomNotice } from "@/components/BottomNotice.tsx";
import { cacheCourse } from "./cache_course.ts";

/** Keeps the course for offline use. Shows a banner without a network, and on an offline copy. */
export function OfflineNotice() {
  const [banner, setBanner] = useState<VNode>();
  useEffect(() => {
    cacheCourse();
    const needsBanner = () => !navigator.onLine || "kept" in document.documentElement.dataset;
    const update = async () => {
      const loaded = needsBanner() ? await loadBanner() : undefined;
      setBanner(needsBanner() ? loaded : undefined);
    };
    update();
    addEventListener("online", update);
    addEventListener("offline", update);
  }, []);
  return <div role="status">{banner}</div>;
}

/** The banner's script is kept with every page, so a browser that lacks it has no copy at all. */
async function loadBanner(): Promise<VNode> {
  const module = navigator.serviceWorker?.controller &&
    await import("./OfflineBanner.tsx").catch(() => {});
  if (module) return <module.OfflineBanner />;
  return (
    <BottomNotice>
      <strong class="font-semibold">No network.</strong>{" "}
      This browser has no offline copy, so keep this page open.
    </BottomNotice>
  );
}
