import type { createBrowserClient } from "./create_browser_client.ts";
import type { PlatformLaunch, TestPlatform } from "./start_platform.ts";

type Visit = ReturnType<typeof createBrowserClient>;

/** A form with hidden fields only. */
export interface HiddenForm {
  readonly action: string;
  readonly fields: Readonly<Record<string, string>>;
}

/** Returns the first form of a page. */
export function readFirstForm(page: string): HiddenForm {
  const html = page.slice(page.indexOf("<form"), page.indexOf("</form>", page.indexOf("<form")));
  const inputs = [...html.matchAll(/<input type="hidden" name="(\w+)" value="([^"]*)"/g)];
  return {
    action: html.match(/<form[^>]* action="([^"]*)"/)![1].replaceAll("&amp;", "&"),
    fields: Object.fromEntries(inputs.map(([, name, value]) => [name, value])),
  };
}

/** Returns functions that open the site from a platform's course, as a browser does. */
export function createPlatformLauncher(platform: TestPlatform) {
  /** Follows a launch up to the platform's answer, without sending it. */
  const begin = async (visit: Visit, opening: PlatformLaunch): Promise<HiddenForm> => {
    let response = await visit(platform.open(opening));
    for (let count = 0; response.status < 400 && response.headers.has("location"); count++) {
      if (count === 10) throw new Error(`The launch keeps redirecting, last at ${response.url}`);
      await response.body?.cancel();
      response = await visit(response.headers.get("location")!);
    }
    return readFirstForm(await response.text());
  };
  /** Sends the platform's answer to the site. */
  const answer = (
    visit: Visit,
    { action, fields }: HiddenForm,
    headers: Readonly<Record<string, string>> = {},
  ): Promise<Response> => {
    const from = {
      origin: platform.issuer,
      "sec-fetch-site": "cross-site",
      "sec-fetch-dest": "document",
      ...headers,
    };
    return visit(action, { method: "POST", headers: from, body: new URLSearchParams(fields) });
  };
  const open = async (
    visit: Visit,
    opening: PlatformLaunch,
    headers?: Readonly<Record<string, string>>,
  ): Promise<Response> => await answer(visit, await begin(visit, opening), headers);
  return { begin, answer, open };
}
