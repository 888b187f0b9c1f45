import { useEffect, useState } from "preact/hooks";
import {
  createLabSetup,
  createLabUrl,
  explainUnshareable,
  type LabState,
} from "@/lib/raft_lab/lab.ts";
import type { Simulation } from "@/lib/scene/simulation.ts";
import { copyText } from "../copy_text.ts";
import { RunClient } from "../run/run_client.ts";
import type { ViolatingRun } from "../run/shorten_run.ts";
import { LabResult } from "./LabResult.tsx";
import type { OwnProgram } from "./own_programs.ts";

/** Finds the shortest run that breaks the same property of the program, and links to it. */
export function ShortestRun({ lab, program, simulation }: {
  lab: LabState;
  program: OwnProgram;
  /** A run in which a property has just broken. */
  simulation: Simulation;
}) {
  const [run, setRun] = useState<ViolatingRun>();
  const [copyStatus, setCopyStatus] = useState("");
  useEffect(() => {
    const client = new RunClient(program.startWorker);
    shorten({ lab, program, simulation, client }).then(setRun).finally(() => client.close());
    return () => client.close();
  }, []);
  if (run === undefined) {
    return (
      <LabResult isStatus scrollKey="">Looking for the shortest run that breaks it.</LabResult>
    );
  }
  const shared: LabState = { ...lab, preset: "attack", moment: run };
  const refusal = explainUnshareable(shared);
  if (refusal !== undefined) return <LabResult isStatus scrollKey="">{refusal}</LabResult>;
  const path = createLabUrl(shared);
  const copy = async () => {
    const isCopied = await copyText(location.origin + path);
    setCopyStatus(isCopied ? "Copied." : "Copy the address of the link.");
  };
  const actionCount = run.actions.length;
  return (
    <LabResult isStatus scrollKey={copyStatus || path}>
      <a href={path}>
        Shortest run that breaks it: {actionCount} {actionCount === 1 ? "action" : "actions"}
      </a>
      <button type="button" onClick={copy}>Copy link</button>
      {copyStatus}
    </LabResult>
  );
}

/** Shortens a run that breaks a property. Returns the run itself if that is not possible. */
async function shorten({ lab, program, simulation, client }: {
  readonly lab: LabState;
  readonly program: OwnProgram;
  readonly simulation: Simulation;
  readonly client: RunClient;
}): Promise<ViolatingRun> {
  const { nodes, seed, opening = [] } = createLabSetup(lab);
  const { nowMs, world } = simulation;
  const atMs = Math.ceil(nowMs);
  const actions = [...opening, ...simulation.actions].filter((action) => action.atMs <= atMs);
  const runOptions = { servers: nodes.length, seed, actions, untilMs: atMs };
  const propertyIndex = world.violations.findIndex((violation) => violation !== undefined);
  const ending = await client.shorten(await program.loadSource(), runOptions, propertyIndex);
  return ending.kind === "shortened" ? ending : { actions, atMs };
}
