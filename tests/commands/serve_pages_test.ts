import assert from "node:assert/strict";
import { servePages } from "@/tools/dev/serve_pages.ts";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";

Deno.test("deno task dev forwards requests unchanged, and reloads pages", async () => {
  const receivedRequests: Record<string, string | null>[] = [];
  const site = Deno.serve({ hostname: "127.0.0.1", port: 0, onListen() {} }, async (request) => {
    const { host, origin } = Object.fromEntries(request.headers);
    receivedRequests.push({ host, origin, body: await request.text() });
    const headers = [["Content-Type", "text/html"], ["Set-Cookie", "a=1"], ["Set-Cookie", "b=2"]];
    return new Response("<p>Page</p>", { status: 201, headers: headers as [string, string][] });
  });
  const address = Promise.resolve(`http://127.0.0.1:${site.addr.port}`);
  const pages = servePages({ hostname: "127.0.0.1", port: 0, getSiteUrl: () => address });
  try {
    const response = await fetch(`${pages.url}/a?b=c`, {
      method: "POST",
      body: "text",
      headers: { Origin: pages.url },
    });

    const host = new URL(pages.url).host;
    assert.deepEqual(receivedRequests, [{ host, origin: pages.url, body: "text" }]);
    assert.equal(response.status, 201);
    assert.deepEqual(response.headers.getSetCookie(), ["a=1", "b=2"]);
    const [, script] = (await response.text()).match(
      /^<p>Page<\/p><script src="(.+)"><\/script>$/,
    )!;
    const [, events] = (await (await fetch(pages.url + script)).text()).match(
      /EventSource\("(.+?)"/,
    )!;

    const signal = AbortSignal.timeout(PATIENCE_MS);
    const reader = (await fetch(pages.url + events, { signal })).body!.getReader();
    pages.reload();
    assert.match(new TextDecoder().decode((await reader.read()).value), /^data: /);
    await reader.cancel();
  } finally {
    await Promise.all([pages.close(), site.shutdown()]);
  }
});
