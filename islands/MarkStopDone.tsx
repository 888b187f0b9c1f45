import { useEffect } from "preact/hooks";
import type { StopId } from "@/lib/path.ts";
import { saveStopDone } from "./chapter/progress.ts";

/** Remembers in the browser that a stop is done, for a visitor whose work the server does not store. */
export default function MarkStopDone({ id }: { id: StopId }) {
  useEffect(() => saveStopDone(id), [id]);
  return null;
}
