import assert from "node:assert/strict";
import { createBrowserClient } from "./create_browser_client.ts";
import { startSite } from "./start_site.ts";

Deno.test("a new site grades its sample class, whose first page has stages and named mistakes", async () => {
  await using running = new AsyncDisposableStack();
  const { url, token } = running.adopt(await startSite(), async (site) => void await site.stop());
  const send = createBrowserClient(url);
  const read = async (path: string, init?: RequestInit): Promise<string> => {
    const response = await send(url + path, init);
    const [text, next] = [await response.text(), response.headers.get("location")];
    return next === null ? text : await read(next);
  };
  await read("/teach/open", { method: "POST", body: new URLSearchParams({ token }) });

  const overview = await read("/teach/sample", { method: "POST" });

  assert.match(overview, /Stage 3: Disk.*forgets its vote.*without progress.*checkoffs to hold/s);
  const [, id] = overview.match(/\/teach\/cohorts\/(\w+)/)!;
  const similar = await read(`/teach/similar?cohort=${id}&slug=raft-election`);
  assert.match(similar, /Close to one of ours: 3 programs/);
});
