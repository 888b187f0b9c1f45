import { useEffect, useRef } from "preact/hooks";
import { describeProgram, hasTour, type LabState } from "@/lib/raft_lab/lab.ts";
import { LAB_PRESETS, type Preset, type PresetName } from "@/lib/raft_lab/presets.ts";
import { LabScene } from "./raft_lab/LabScene.tsx";
import type { RaftExercise } from "./raft_lab/own_programs.ts";
import { ProgramChoice } from "./raft_lab/ProgramChoice.tsx";
import { ServerCount, ShareProgram } from "./raft_lab/LabControls.tsx";
import { ShortestRun } from "./raft_lab/ShortestRun.tsx";
import { type SharedProgram, useLab } from "./raft_lab/use_lab.ts";
import { ImageDownload } from "./run/ImageDownload.tsx";

/** Buttons that start a tour. On narrow screens, the list scrolls. */
function Tours({ preset, tours, choose }: {
  preset: PresetName;
  tours: readonly (readonly [string, Preset])[];
  choose: (change: Partial<LabState>) => void;
}) {
  const list = useRef<HTMLElement>(null);
  useEffect(() => {
    const pressedButton = list.current!.querySelector<HTMLElement>("[aria-pressed=true]");
    if (pressedButton !== null) {
      list.current!.scrollLeft = pressedButton.offsetLeft - list.current!.offsetLeft - 32;
    }
  }, [preset]);
  return (
    <nav ref={list} aria-label="Tours" class="lab-tours no-scrollbar">
      {tours.map(([name, { title, servers }]) => (
        <button
          key={name}
          type="button"
          aria-pressed={name === preset}
          onClick={() => choose({ preset: name as PresetName, servers })}
        >
          {title}
        </button>
      ))}
    </nav>
  );
}

const GUIDED_TOURS = Object.entries<Preset>(LAB_PRESETS).filter(([, { title }]) => title !== "");
const ATTACK_TOUR = ["attack", { ...LAB_PRESETS.attack, title: "Break it" }] as const;

/** The Raft lab: a cluster in which the reader controls everything, with guided tours. */
export default function RaftLab({ initialLab, exercises, shared }: {
  initialLab: LabState;
  exercises: readonly RaftExercise[];
  /** The program that a learner shares, if the page was opened by its link. */
  shared?: SharedProgram;
}) {
  const { shown, chosen, notice, own, choose } = useLab(initialLab, exercises, shared);
  const language = own.find(({ key }) => key === chosen.program)?.language;
  const note = (
    <>
      <p role="status" class="lab-note">{notice || describeProgram(chosen)}</p>
      {language !== undefined && <ImageDownload language={language} class="mb-3 max-w-md" />}
    </>
  );
  if (shown === undefined) return note;
  return (
    <>
      <div class="lab-setup">
        <Tours
          preset={chosen.preset}
          tours={(shared === undefined ? GUIDED_TOURS : [ATTACK_TOUR, ...GUIDED_TOURS])
            .filter(([name]) => hasTour(chosen, name as PresetName))}
          choose={choose}
        />
        {shared === undefined && <ProgramChoice lab={chosen} own={own} choose={choose} />}
      </div>
      {note}
      <LabScene
        {...shown}
        takesPageKeys
        renderProgress={shared &&
          (({ simulation }, isBroken) =>
            isBroken && (
              <ShortestRun
                lab={shown.lab}
                simulation={simulation}
                program={shown.recordedProgram!.program}
              />
            ))}
      >
        <ServerCount lab={chosen} choose={choose} />
        {shared === undefined && shown.recordedProgram !== undefined && (
          <ShareProgram
            key={shown.recordedProgram.program.key}
            program={shown.recordedProgram.program}
          />
        )}
      </LabScene>
    </>
  );
}
