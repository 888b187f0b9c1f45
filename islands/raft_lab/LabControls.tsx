import { useState } from "preact/hooks";
import {
  createLabUrl,
  explainUnshareable,
  type LabState,
  SERVER_COUNTS,
} from "@/lib/raft_lab/lab.ts";
import { LAB_PRESETS, type Preset, type Tool } from "@/lib/raft_lab/presets.ts";
import { isProgramName } from "@/lib/raft_lab/programs.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import { copyText } from "../copy_text.ts";
import type { Scene } from "../figures/kit/scene/use_scene.ts";
import { shareProgram } from "../workspace/api_client.ts";
import type { OwnProgram } from "./own_programs.ts";

const TOOLS: Readonly<Record<Tool, { readonly title: string; readonly about: string }>> = {
  crash: { title: "Crash", about: "Click a server to crash it, and again to restart it." },
  isolate: { title: "Isolate", about: "Click a server to cut all its links, or to mend them." },
  fire: { title: "Time out", about: "Click a server to make it ask for votes right now." },
  pause: { title: "Freeze", about: "Click a server to freeze it, and again to resume it." },
  rate: { title: "Change clock", about: "Click a server to run its clock at 2×, ½× or 1× speed." },
  inspect: { title: "Inspect", about: "Click a server or a message to look inside." },
};

/** Chooses the effect of a click on a server. */
export function ToolChoice({ isLive: isHydrated, hasClocks, tool, setTool }: {
  isLive: boolean;
  /** True if clocks can be changed. */
  hasClocks: boolean;
  tool: Tool;
  setTool: (tool: Tool) => void;
}) {
  const tools = (Object.keys(TOOLS) as Tool[]).filter((each) => each !== "rate" || hasClocks);
  return (
    <fieldset disabled={!isHydrated} class="lab-tool-choice">
      <OptionButtons
        label="Click a server to"
        options={tools.map((each) => [each, TOOLS[each].title])}
        value={tool}
        onChange={setTool}
      />
      <p>{TOOLS[tool].about}</p>
    </fieldset>
  );
}

/** Says what a click on a server does, where the reader has no choice. */
export function OnlyTool({ tool }: { tool: Tool }) {
  return <p class="lab-only-tool">{TOOLS[tool].about}</p>;
}

const SPEEDS = [0.25, 0.5, 1, 3];

/** Chooses how fast time passes, so that readers can act while a message is on its way. */
export function SpeedChoice({ isLive: isHydrated, speed, setSpeed }: {
  isLive: boolean;
  speed: number;
  setSpeed: (speed: number) => void;
}) {
  return (
    <label class="lab-speed">
      <span class="sr-only sm:not-sr-only">Speed</span>
      <select
        disabled={!isHydrated}
        value={speed}
        onChange={({ currentTarget }) => setSpeed(Number(currentTarget.value))}
      >
        {SPEEDS.map((each) => <option key={each} value={each}>{each}×</option>)}
      </select>
    </label>
  );
}

const LOSS_OPTIONS = [0, 0.1, 0.3];

/** Chooses the share of messages that get lost. */
export function LossChoice({ scene: { simulation, act } }: { scene: Scene }) {
  return (
    <OptionButtons
      label="Messages lost"
      options={LOSS_OPTIONS.map((share) => [share, `${share * 100}%`])}
      value={simulation.lossShare}
      onChange={(share) => {
        if (share !== simulation.lossShare) act({ kind: "loss", share });
      }}
    />
  );
}

const SERVER_COUNT_OPTIONS = SERVER_COUNTS.map((count) => [count, String(count)] as const);

/** Chooses the size of the cluster. If the current tour needs a certain size, the tour ends. */
export function ServerCount({ lab: { preset, servers }, choose }: {
  lab: LabState;
  choose: (change: Partial<LabState>) => void;
}) {
  const { hasFixedServerCount }: Preset = LAB_PRESETS[preset];
  return (
    <OptionButtons
      label="Servers"
      options={SERVER_COUNT_OPTIONS}
      value={servers}
      onChange={(count) =>
        choose({ servers: count, preset: hasFixedServerCount ? "calm" : preset })}
    />
  );
}

/** Puts a link to the current moment into the address bar and onto the clipboard. */
export function CopyMoment({ lab, simulation }: { lab: LabState; simulation: Simulation }) {
  const [status, setStatus] = useState("");
  const copy = async () => {
    const { pastActions, nowMs } = simulation;
    const shared = { ...lab, moment: { actions: pastActions, atMs: nowMs } };
    const refusal = explainUnshareable(shared);
    if (refusal !== undefined) return setStatus(refusal);
    const path = createLabUrl(shared);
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

/** Shares the learner's program, so that others can try to break it in the lab. */
export function ShareProgram({ program: { slug, language, loadSource } }: { program: OwnProgram }) {
  const [url, setUrl] = useState("");
  const [status, setStatus] = useState("Anyone with the link can read it.");
  const share = async () => {
    const createLink = async () =>
      location.origin + (await shareProgram({ slug, language, source: await loadSource() })).url;
    try {
      const link = createLink();
      const copying = copyText(link);
      setUrl(await link);
      const action = await copying ? "Link copied." : "Copy this link.";
      setStatus(`${action} Anyone with it can read your program.`);
    } catch (error) {
      setStatus((error as Error).message);
    }
  };
  return (
    <span class="lab-choice lab-share">
      <button type="button" onClick={share}>Let others break this program</button>
      <span role="status">{status}</span>
      {url !== "" && (
        <span>
          <a href={url}>{url}</a> <a href="/account/links">Stop sharing</a>
        </span>
      )}
    </span>
  );
}

/** A row of buttons for choosing one of a few options. */
function OptionButtons<Value extends string | number>({ label, options, value, onChange }: {
  label: string;
  options: readonly (readonly [value: Value, text: string])[];
  value: Value;
  onChange: (value: Value) => void;
}) {
  return (
    <span role="group" aria-label={label} class="lab-choice">
      <span aria-hidden="true">{label}</span>
      {options.map(([each, text]) => (
        <button
          key={each}
          type="button"
          aria-pressed={each === value}
          onClick={() => onChange(each)}
        >
          {text}
        </button>
      ))}
    </span>
  );
}
