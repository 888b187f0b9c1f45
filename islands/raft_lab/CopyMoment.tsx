import { useState } from "preact/hooks";
import { copyText } from "../copy_text.ts";
import type { Simulation } from "../figures/kit/scene/simulation.ts";
import { createLabUrl, type LabState } from "./lab.ts";
import { isProgramName } from "./programs.ts";

/** Puts a link to the current moment into the address bar and onto the clipboard. */
export function CopyMoment({ lab, simulation }: { lab: LabState; simulation: Simulation }) {
  const [status, setStatus] = useState("");
  const copy = async () => {
    const { pastActions, nowMs } = simulation;
    const path = createLabUrl({ ...lab, moment: { actions: pastActions, atMs: nowMs } });
    history.replaceState(null, "", path);
    const canOthersRunProgram = lab.path !== undefined || isProgramName(lab.program);
    const note = canOthersRunProgram ? "" : " It runs Raft without bugs, not your program.";
    const isCopied = await copyText(location.origin + path);
    setStatus((isCopied ? "Link copied." : "Copy the link from the address bar.") + note);
  };
  return (
    <span class="lab-choice">
      <button type="button" onClick={copy}>Link to this moment</button>
      <span role="status">{status}</span>
    </span>
  );
}
