import { CookieJar } from "./cookie_jar.ts";
import { decodeHtml, type Form, readForm } from "./read_form.ts";

export interface Page {
  readonly url: string;
  readonly status: number;
  readonly headers: Headers;
  readonly text: string;
  /** URL of the page in the address bar, if this page is in a frame. */
  readonly frameOf?: string;
}

export interface VisitOptions {
  /** Opens the URL in a frame of this page, usually the platform's issuer. Default: a window. */
  readonly frameOf?: string;
  /** Stops at the page that would post a launch's token to the tool. `submit()` continues. */
  readonly stopsAtToken?: boolean;
}

export interface SubmitOptions {
  /** Text of the button to press. Default: the first form, without a button. */
  readonly button?: string | RegExp;
  /** Values that replace those of the form. */
  readonly fields?: Readonly<Record<string, string | readonly string[]>>;
  /** Sends the form from a frame to a new window. */
  readonly opensWindow?: boolean;
}

/** A browser without JavaScript, except that the platform's forms post themselves. */
export interface Browser {
  /** Opens a URL, follows redirects and the platform's forms, and returns the last page. */
  visit(url: string, options?: VisitOptions): Promise<Page>;
  /** Sends a form of a page, and continues like `visit()`. */
  submit(page: Page, options?: SubmitOptions): Promise<Page>;
  /** Sends one request as a page of the same site would, and follows no redirect. */
  fetch(url: string, init?: RequestInit): Promise<Response>;
  clearCookies(): void;
}

interface Navigation extends VisitOptions {
  readonly url: string;
  readonly body?: URLSearchParams;
  /** URL of the page that started the navigation. */
  readonly from?: string;
  /** True if a redirect has led through another site. */
  readonly hasCrossedSites?: boolean;
}

const STEPS_MAX = 20;

/** Returns a browser that sends all its requests through `send`, which may be `fetch`. */
export function createBrowser(send: (request: Request) => Promise<Response>): Browser {
  const cookies = new CookieJar();
  const exchange = async (request: Request, isCrossSite: boolean, frameOf?: string) => {
    const topHost = frameOf && new URL(frameOf).hostname;
    const context = { url: new URL(request.url), method: request.method, isCrossSite, topHost };
    const cookie = cookies.read(context);
    if (cookie) request.headers.set("cookie", cookie);
    const response = await send(request);
    for (const header of response.headers.getSetCookie()) cookies.write(context, header);
    return response;
  };
  const navigate = async (first: Navigation): Promise<Page> => {
    let navigation = first;
    for (let step = 0; step < STEPS_MAX; step++) {
      const { url, frameOf } = navigation;
      const response = await exchange(createRequest(navigation), crossesSites(navigation), frameOf);
      const { status, headers } = response;
      const page = { url, status, headers, text: await response.text(), frameOf };
      const next = findNextStep(navigation, page);
      if (!next) return page;
      navigation = next;
    }
    throw new Error(`${first.url} keeps redirecting, last to ${navigation.url}`);
  };
  return {
    visit: (url, options) => navigate({ ...options, url, from: options?.frameOf }),
    submit(page, { button, fields = {}, opensWindow } = {}) {
      const form = readForm(page, button);
      for (const [name, values] of Object.entries(fields)) {
        form.fields.delete(name);
        for (const value of [values].flat()) form.fields.append(name, value);
      }
      return navigate({ ...sendFrom(page, form), frameOf: opensWindow ? undefined : page.frameOf });
    },
    fetch(url, init) {
      const request = new Request(url, { redirect: "manual", ...init });
      request.headers.set("sec-fetch-site", "same-origin");
      if (request.method !== "GET") request.headers.set("origin", new URL(url).origin);
      return exchange(request, false);
    },
    clearCookies: () => cookies.clear(),
  };
}

function crossesSites({ url, from, hasCrossedSites }: Navigation): boolean {
  return hasCrossedSites ||
    (from !== undefined && new URL(from).hostname !== new URL(url).hostname);
}

function createRequest(navigation: Navigation): Request {
  const { url, body, from, frameOf } = navigation;
  const isSameOrigin = from !== undefined && new URL(from).origin === new URL(url).origin;
  const ownSite = from === undefined ? "none" : isSameOrigin ? "same-origin" : "same-site";
  const headers = {
    accept: "text/html",
    "sec-fetch-mode": "navigate",
    "sec-fetch-dest": frameOf ? "iframe" : "document",
    "sec-fetch-site": crossesSites(navigation) ? "cross-site" : ownSite,
    ...body && { origin: new URL(from!).origin },
  };
  return new Request(url, { method: body ? "POST" : "GET", headers, body, redirect: "manual" });
}

function sendFrom(page: Page, { method, action, fields }: Form): Navigation {
  if (method === "POST") return { url: action, body: fields, from: page.url };
  return { url: new URL(`?${fields}`, action).href, from: page.url };
}

function findNextStep(navigation: Navigation, page: Page): Navigation | undefined {
  const { frameOf, stopsAtToken } = navigation;
  const location = page.headers.get("location");
  if (location !== null && page.status >= 300 && page.status < 400) {
    return {
      ...navigation,
      url: new URL(location, page.url).href,
      body: page.status >= 307 ? navigation.body : undefined,
      hasCrossedSites: crossesSites(navigation),
    };
  }
  const refresh = page.text.match(/<meta http-equiv="refresh" content="0; ?url=([^"]*)"/i);
  if (refresh) {
    const { href } = new URL(decodeHtml(refresh[1]), page.url);
    return { url: href, from: page.url, frameOf, stopsAtToken };
  }
  if (!page.text.includes("document.forms[0].submit()")) return undefined;
  const form = readForm(page);
  if (stopsAtToken && form.fields.has("id_token")) return undefined;
  return { ...sendFrom(page, form), frameOf, stopsAtToken };
}
