import type { ComponentChildren } from "preact";
import { useMemo, useState } from "preact/hooks";
import { getLanguage } from "@/languages/languages.ts";
import { locateOwnProgram } from "@/lib/raft_lab/runs_in_lab.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import { useScene } from "../figures/kit/scene/use_scene.ts";
import type { Recording } from "../raft_lab/recording.ts";
import { useRecordedScene } from "../raft_lab/use_recorded_scene.ts";
import { ImageDownload } from "../run/ImageDownload.tsx";
import { ClusterFigure } from "./ClusterFigure.tsx";
import {
  COURSE_RAFT_SETUP,
  createOwnRaftSetup,
  IDLE_SETUP,
  RAFT_EXERCISE,
  RUN_MS_MAX,
} from "./own_raft_setup.ts";
import { type PassedProgram, useOwnRaft } from "./use_own_raft.ts";

const LINK_CLASS = "underline underline-offset-4 hover:text-ink";

/** Five servers that run the learner's passing program of a Raft exercise. */
export function OwnRaft({ slug = RAFT_EXERCISE }: { slug?: string }) {
  const [tryCount, setTryCount] = useState(0);
  return (
    <LoadedRaft
      key={`${slug} ${tryCount}`}
      slug={slug}
      retry={() => setTryCount(tryCount + 1)}
    />
  );
}

/** The same figure with the course's Raft, and a note that says so. */
export function CourseRaft() {
  return (
    <>
      <ClusterFigure scene={useScene(COURSE_RAFT_SETUP)} />
      <Note>
        These servers run our Raft. Once you{" "}
        <a href={`/exercises/${RAFT_EXERCISE}`} class={LINK_CLASS}>submit one that passes</a>,
        they'll run yours.
      </Note>
    </>
  );
}

function LoadedRaft({ slug, retry }: { slug: string; retry: () => void }) {
  const { program, recording, failure } = useOwnRaft(slug);
  if (program === null) return <CourseRaft />;
  return (
    <>
      <Cluster recording={recording} loadFailure={failure} retry={retry} />
      {program !== undefined && recording === undefined && (
        <ImageDownload language={program.language} class="mt-3" />
      )}
      <Note>{program !== undefined && <Origin slug={slug} program={program} />}</Note>
    </>
  );
}

function Cluster({ recording, loadFailure, retry }: {
  recording: Recording | undefined;
  loadFailure: string | undefined;
  retry: () => void;
}) {
  const setup = useMemo(
    () => recording?.failure === "" ? createOwnRaftSetup(recording) : IDLE_SETUP,
    [recording],
  );
  const scene = useRecordedScene(useScene(setup), recording);
  const failure = loadFailure ?? recording?.failure ?? "";
  if (failure !== "") return <Failure reason={failure} retry={retry} />;
  const notice = recording === undefined
    ? "Starting your program…"
    : describeEnd(scene.simulation, recording);
  return (
    <ClusterFigure
      scene={{
        ...scene,
        isHydrated: recording !== undefined,
        act: notice === undefined ? scene.act : () => {},
      }}
      notice={notice}
    />
  );
}

/** Says why the run cannot go on, if it has ended. */
function describeEnd({ world, nowMs }: Simulation, { options }: Recording): string | undefined {
  const thrown = world.exception?.exception;
  if (thrown !== undefined) {
    const verb = options.language === "python" ? "raised an exception" : "threw";
    return `The run has stopped, because your program ${verb} on ${thrown.node}: ${thrown.text}`;
  }
  return nowMs < RUN_MS_MAX ? undefined : "This run is over. Use the round arrow to start again.";
}

function Failure({ reason, retry }: { reason: string; retry: () => void }) {
  return (
    <div role="alert" class="rounded-xl border border-warn/60 bg-panel p-5">
      <p class="font-semibold">Your Raft can't run right now</p>
      <p class="mt-1 break-words">{reason}</p>
      <button type="button" onClick={retry} class={`touch mt-2 text-accent ${LINK_CLASS}`}>
        Try again
      </button>
    </div>
  );
}

function Origin({ slug, program }: { slug: string; program: PassedProgram }) {
  const { id, language, hasOtherDraft } = program;
  return (
    <>
      Each server runs{" "}
      <a href={`/submissions/${id}`} class={LINK_CLASS}>
        your {getLanguage(language).title} program that passed
      </a>{" "}
      the {slug.replace("raft-", "")} exercise.{hasOtherDraft &&
        " Your draft is different, and runs here once it passes, too."} You can also{" "}
      <a href={locateOwnProgram(slug)} class={LINK_CLASS}>cut links in the lab</a>.
    </>
  );
}

function Note({ children }: { children: ComponentChildren }) {
  return <p class="mt-3 min-h-[2.5rem] text-sm text-muted">{children}</p>;
}
