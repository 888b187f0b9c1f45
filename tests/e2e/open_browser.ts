import type { Browser } from "playwright-core";

/**
 * Chromium with all background requests disabled. This process starts it, and the driver connects
 * to it, since a driver that starts browsers needs all permissions.
 */
export interface OpenBrowser {
  readonly browser: Browser;
  close(): Promise<void>;
}

const FLAGS = [
  "--headless",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--disable-dev-shm-usage",
  // The headless shell would round the width of each character to whole pixels, unlike the full browser.
  "--font-render-hinting=none",
  "--remote-debugging-port=0",
];

/** Starts the browser that `tools/test/test_programs.ts` has chosen. */
export async function openBrowser(moreFlags: readonly string[] = []): Promise<OpenBrowser> {
  const profile = await Deno.makeTempDir({ prefix: "chromium-" });
  const process = new Deno.Command(Deno.env.get("CHROMIUM") ?? "chromium", {
    // Chromium's own sandbox does not work as root.
    args: [
      ...FLAGS,
      ...moreFlags,
      ...Deno.uid() === 0 ? ["--no-sandbox"] : [],
      `--user-data-dir=${profile}`,
      "about:blank",
    ],
    // Chromium also stores caches and settings in these folders.
    env: { HOME: profile, XDG_CONFIG_HOME: profile, XDG_CACHE_HOME: profile },
    stdin: "null",
    stdout: "null",
    stderr: "piped",
  }).spawn();
  const errors = process.stderr.pipeThrough(new TextDecoderStream()).getReader();
  const address = await readAddress(errors);
  const drained = drain(errors);
  const { chromium } = await importDriver();
  const browser = await chromium.connectOverCDP(address);
  return {
    browser,
    async close() {
      const session = await browser.newBrowserCDPSession();
      // Chromium writes its profile and then closes the connection.
      await session.send("Browser.close").catch(() => {});
      await process.status;
      await browser.close();
      await drained;
      await Deno.remove(profile, { recursive: true });
    },
  };
}

/** The driver reads /proc at import to detect Windows, unless this variable is set. */
async function importDriver(): Promise<typeof import("playwright-core")> {
  Deno.env.set("__IS_WSL_TEST__", "1");
  return await import("playwright-core");
}

async function readAddress(errors: ReadableStreamDefaultReader<string>): Promise<string> {
  let text = "";
  for (;;) {
    const { value, done } = await errors.read();
    if (done) throw new Error(`Chromium ended, and it said: ${text}`);
    text += value;
    const address = text.match(/ws:\/\/\S+(?=\s)/);
    if (address !== null) return address[0];
  }
}

/** Reads the error output, since Chromium would stop at a full pipe. */
async function drain(errors: ReadableStreamDefaultReader<string>): Promise<void> {
  while (!(await errors.read()).done);
}
