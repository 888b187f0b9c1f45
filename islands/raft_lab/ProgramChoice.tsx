import { getLabProgram, type LabState } from "@/lib/raft_lab/lab.ts";
import { LAB_PROGRAMS, type LabProgram } from "@/lib/raft_lab/programs.ts";
import { useHydration } from "../figures/kit/use_is_hydrated.ts";
import type { OwnProgram } from "./own_programs.ts";

const [REFERENCE, ...BUGS] = Object.entries<LabProgram>(LAB_PROGRAMS)
  .map(([key, { title }]) => ({ key, label: title }));

/** Chooses the program that all servers run. */
export function ProgramChoice({ lab: { program }, own, choose }: {
  lab: LabState;
  own: readonly OwnProgram[];
  choose: (change: Partial<LabState>) => void;
}) {
  const isHydrated = useHydration();
  /**
   * Changes the program. If it has a bug, the lab first shows a run in which this bug breaks a
   * property.
   */
  const changeProgram = (name: string) => {
    const { example } = getLabProgram(name);
    if (example !== undefined) choose({ program: name, preset: "bug" });
    else choose({ program: name });
  };
  return (
    <label class="lab-choice">
      <span>Program</span>
      <select
        disabled={!isHydrated}
        value={program}
        onChange={({ currentTarget }) => changeProgram(currentTarget.value)}
      >
        <option value={REFERENCE.key}>{REFERENCE.label}</option>
        <Group label="With a bug" programs={BUGS} />
        {own.length > 0 && <Group label="Your programs" programs={own} />}
      </select>
    </label>
  );
}

function Group({ label, programs }: {
  label: string;
  programs: readonly { readonly key: string; readonly label: string }[];
}) {
  return (
    <optgroup label={label}>
      {programs.map(({ key, label }) => <option key={key} value={key}>{label}</option>)}
    </optgroup>
  );
}
