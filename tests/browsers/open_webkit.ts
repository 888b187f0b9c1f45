import { PATIENCE_MS } from "@/tests/support/wait_until.ts";
import type { Browser } from "./browser.ts";
import { type StartedProgram, startProgram } from "./start_program.ts";
import { limitWait, poll } from "./wait.ts";

/** Starts WebKitGTK on a virtual screen, and controls it with WebDriver. */
export async function openWebKit(home: string, proxyPort: number): Promise<Browser> {
  const screenArgs = ["-displayfd", "1", "-screen", "0", "1600x1200x24", "-nolisten", "tcp"];
  const screen = startProgram("XVFB", screenArgs, { HOME: home });
  let driver: StartedProgram | undefined;
  const stop = async () => {
    try {
      await driver?.stop();
    } finally {
      await screen.stop();
    }
  };
  try {
    const [, display] = await screen.find(/^(\d+)$/m);
    const port = findFreePort();
    driver = startProgram("WEBKIT_DRIVER", ["--host=127.0.0.1", `--port=${port}`], {
      HOME: home,
      DISPLAY: `:${display}`,
      // Without a graphics card, compositing is slow.
      WEBKIT_DISABLE_COMPOSITING_MODE: "1",
      // Use no services of a desktop.
      DBUS_SESSION_BUS_ADDRESS: "disabled:",
      NO_AT_BRIDGE: "1",
    });
    const url = `http://127.0.0.1:${port}`;
    await poll(() => request("GET", `${url}/status`), "WebKit's driver");
    const proxy = `127.0.0.1:${proxyPort}`;
    const { sessionId } = await request<{ sessionId: string }>("POST", `${url}/session`, {
      capabilities: {
        alwaysMatch: {
          timeouts: { script: PATIENCE_MS, pageLoad: PATIENCE_MS },
          proxy: { proxyType: "manual", httpProxy: proxy, sslProxy: proxy, noProxy: ["127.0.0.1"] },
        },
      },
    });
    return controlSession(`${url}/session/${sessionId}`, stop);
  } catch (error) {
    await stop();
    throw error;
  }
}

function controlSession(session: string, stop: () => Promise<void>): Browser {
  const evaluate = (expression: string) =>
    request<string>("POST", `${session}/execute/sync`, {
      script: `return ${expression}`,
      args: [],
    });
  return {
    goto: (url) => request("POST", `${session}/url`, { url }),
    evaluate,
    perform: (source) => request("POST", `${session}/actions`, { actions: [source] }),
    async resize(width, height) {
      // WebDriver sets the size of the window, which includes the toolbar.
      const toolbarHeight = Number(await evaluate("String(outerHeight - innerHeight)"));
      await request("POST", `${session}/window/rect`, { width, height: height + toolbarHeight });
      await poll(async () => await evaluate("String(innerWidth)") === `${width}`, "the new width");
    },
    close: () => request("DELETE", session).finally(stop),
  };
}

async function request<Value = void>(method: string, url: string, body?: object): Promise<Value> {
  const response = await limitWait(fetch(url, { method, body: JSON.stringify(body) }), url);
  const { value } = await response.json();
  if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
  return value;
}

/** Returns a port for the driver, which cannot choose one itself. */
function findFreePort(): number {
  using listener = Deno.listen({ hostname: "127.0.0.1", port: 0 });
  return listener.addr.port;
}
