import { useEffect, useState } from "preact/hooks";
import { createDailyLabState, createLabSetup } from "@/lib/raft_lab/lab.ts";
import { DAILY_RUN_END_MS } from "@/lib/raft_lab/task_outcome.ts";
import { encodeActions } from "@/lib/raft_lab/timed_actions.ts";
import { Recording } from "./raft_lab/recording.ts";
import { TaskLab } from "./raft_lab/TaskLab.tsx";
import type { RunClient } from "./run/run_client.ts";
import { recordTaskRun } from "./workspace/api_client.ts";

/**
 * The Raft lab with the task of the day. Its program runs on the server, so that learners cannot
 * read it.
 */
export default function DailyLab({ date, servers, query }: {
  /** Day in UTC: `2026-12-22`. */
  date: string;
  servers: number;
  /** Query of the page's URL, which may contain a run. */
  query: string;
}) {
  const [lab] = useState(() => createDailyLabState({ date, servers }, new URLSearchParams(query)));
  const [recording, setRecording] = useState<Recording>();
  const [status, setStatus] = useState("Starting the program");
  useEffect(() => {
    const setup = createLabSetup(lab);
    const client = createServerClient(date);
    const recording = new Recording({ client, source: "", setup, endMs: DAILY_RUN_END_MS });
    recording.record([], setup.startMs ?? 0).then(() => {
      if (recording.failure === "") setRecording(recording);
      else setStatus(`The task could not start, so reload the page. ${recording.failure}`);
    });
  }, []);
  if (recording === undefined) return <p role="status" class="lab-note">{status}</p>;
  return <TaskLab task={`day/${date}`} lab={lab} recording={recording} />;
}

function createServerClient(date: string): Pick<RunClient, "cluster"> {
  return {
    async cluster(_source, { actions, untilMs }) {
      try {
        const run = { actions: encodeActions(actions), untilMs };
        return { kind: "cluster", calls: await recordTaskRun(date, run) };
      } catch (error) {
        return { kind: "our fault", reason: (error as Error).message };
      }
    },
  };
}
