import { useEffect, useErrorBoundary, useState } from "preact/hooks";
import { ButtonLink } from "@/components/Button.tsx";
import { decodeSharedRun } from "@/lib/decode_shared_run.ts";
import { removeProgram, type SharedRun } from "@/lib/share_link.ts";
import { SharedProgram } from "./trace_viewer/use_replayer.ts";
import TraceViewer from "./TraceViewer.tsx";

type LoadedRun = SharedRun | "missing" | "broken" | undefined;

/**
 * Shows a shared counterexample. For a short link, the server has stored it. A long link contains
 * it in its fragment, which browsers do not send to the server.
 */
export default function SharedTraceViewer(
  { id, encodedRun }: { id?: string; encodedRun?: string },
) {
  const [loadedRun, setLoadedRun] = useState<LoadedRun>();
  // Anyone can edit a link. Even with the right shape, its contents may make no sense.
  const [error] = useErrorBoundary();
  useEffect(() => {
    const readLink = async () => setLoadedRun(await loadRun(encodedRun));
    readLink();
    addEventListener("hashchange", readLink);
    return () => removeEventListener("hashchange", readLink);
  }, []);
  if (loadedRun === undefined) {
    return <p class="px-4 text-muted sm:px-8">Reading the link needs JavaScript.</p>;
  }
  if (loadedRun === "missing") return <Notice>{NO_RUN_MESSAGE}</Notice>;
  if (loadedRun === "broken" || error !== undefined) return <Notice>{DAMAGED_LINK_MESSAGE}</Notice>;
  const source = loadedRun.counterexample.program;
  return (
    <SharedProgram.Provider value={id && source ? { id, source } : undefined}>
      <div class="trace-page-head">
        <h1>{loadedRun.promise}</h1>
        {source === "" && <p>The program is not shared, so you cannot see its lines or values.</p>}
      </div>
      <TraceViewer key={loadedRun} {...loadedRun} isOthers={source !== ""} />
    </SharedProgram.Provider>
  );
}

async function loadRun(encodedRun: string | undefined): Promise<LoadedRun> {
  if (encodedRun === undefined && location.hash.length < 2) return "missing";
  const decoded = await decodeSharedRun(encodedRun ?? location.hash);
  if (decoded === undefined) return "broken";
  const { promise, message, counterexample, language } = decoded;
  const run = { promise, message, counterexample, language };
  // A program in a fragment could only run in the visitor's browser.
  return encodedRun === undefined ? removeProgram(run) : run;
}

const NO_RUN_MESSAGE = "This page shows a shared run of a program, step by step. To create " +
  "a link, open a failed check step by step and choose “Copy link” under “More”.";
const DAMAGED_LINK_MESSAGE =
  "This link is incomplete, or was created by another version of this site. Ask for a new " +
  "link, and copy all of it.";

function Notice({ children }: { children: string }) {
  return (
    <div class="trace-page-head">
      <h1>A shared run</h1>
      <p class="max-w-[60ch]">{children}</p>
      <ButtonLink href="/exercises" kind="secondary" class="mt-4">Exercises</ButtonLink>
    </div>
  );
}
