import { useState } from "preact/hooks";
import { copyText } from "../copy_text.ts";
import { shareProgram } from "../workspace/api_client.ts";
import type { OwnProgram } from "./own_programs.ts";

/** Shares the learner's program, so that others can try to break it in the lab. */
export function ShareProgram({ program: { slug, loadSource } }: { program: OwnProgram }) {
  const [url, setUrl] = useState("");
  const [status, setStatus] = useState("Anyone with the link can read it.");
  const share = async () => {
    const createLink = async () =>
      location.origin + (await shareProgram(slug, await loadSource())).url;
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
