import type { Browser } from "./browser.ts";
import { startProgram } from "./start_program.ts";
import { limitWait } from "./wait.ts";

/**
 * Settings in addition to those that Firefox itself uses under remote control, which switch off
 * updates, telemetry and the check for captive portals.
 */
function listPreferences(proxyPort: number): Readonly<Record<string, unknown>> {
  return {
    // Requests to other machines go to a proxy that refuses them. Those to this one never do.
    "network.proxy.type": 1,
    "network.proxy.http": "127.0.0.1",
    "network.proxy.http_port": proxyPort,
    "network.proxy.ssl": "127.0.0.1",
    "network.proxy.ssl_port": proxyPort,
    "network.proxy.failover_direct": false,
    "network.proxy.allow_bypass": false,
    "network.dns.disabled": true,
    "network.trr.mode": 5,
    "network.captive-portal-service.enabled": false,
    "network.connectivity-service.enabled": false,
    // Stay online on a machine without a network.
    "network.manage-offline-status": false,
    "services.settings.server": "data:,#remote-settings-dummy/v1",
    "datareporting.policy.dataSubmissionEnabled": false,
    "dom.push.connection.enabled": false,
    "media.gmp-manager.updateEnabled": false,
  };
}

/** Starts Firefox without a window, and controls it with WebDriver BiDi. */
export async function openFirefox(home: string, proxyPort: number): Promise<Browser> {
  const preferences = Object.entries(listPreferences(proxyPort))
    .map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`);
  await Deno.writeTextFile(`${home}/user.js`, preferences.join(""));
  const firefox = startProgram(
    "FIREFOX",
    ["--headless", "--no-remote", "--profile", home, "--remote-debugging-port=0"],
    // Without the last variable, Firefox ignores the setting `services.settings.server`.
    { HOME: home, MOZ_CRASHREPORTER_DISABLE: "1", MOZ_REMOTE_SETTINGS_DEVTOOLS: "1" },
  );
  try {
    const [, address] = await firefox.find(/WebDriver BiDi listening on (\S+)/);
    const { send, closed } = await connect(`${address}/session`);
    await send("session.new", { capabilities: {} });
    const { context } = await send<{ context: string }>("browsingContext.create", { type: "tab" });
    return {
      goto: (url) => send("browsingContext.navigate", { context, url, wait: "complete" }),
      async evaluate(expression) {
        const { result, exceptionDetails } = await send<Evaluation>("script.evaluate", {
          expression,
          target: { context },
          awaitPromise: true,
        });
        if (result === undefined) throw new Error(exceptionDetails?.text);
        return result.value;
      },
      perform: (source) => send("input.performActions", { context, actions: [source] }),
      resize: (width, height) =>
        send("browsingContext.setViewport", { context, viewport: { width, height } }),
      async close() {
        await firefox.stop();
        await closed;
      },
    };
  } catch (error) {
    await firefox.stop();
    throw error;
  }
}

interface Evaluation {
  readonly result?: { readonly value: string };
  readonly exceptionDetails?: { readonly text: string };
}

interface Connection {
  send<Result = void>(method: string, params: object): Promise<Result>;
  readonly closed: Promise<unknown>;
}

async function connect(url: string): Promise<Connection> {
  const socket = new WebSocket(url);
  const closed = new Promise((resolve) => socket.onclose = resolve);
  await limitWait(new Promise((resolve) => socket.onopen = resolve), "a connection to Firefox");
  const commands: PromiseWithResolvers<unknown>[] = [];
  socket.onmessage = ({ data }) => {
    const { id, type, result, message } = JSON.parse(data);
    if (type === "success") commands[id].resolve(result);
    else if (type === "error") commands[id].reject(new Error(message));
  };
  return {
    closed,
    send<Result>(method: string, params: object) {
      const id = commands.push(Promise.withResolvers()) - 1;
      socket.send(JSON.stringify({ id, method, params }));
      return limitWait(commands[id].promise as Promise<Result>, method);
    },
  };
}
