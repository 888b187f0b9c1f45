/** Browsers with tabs, on a fake clock and a network that the test controls. */
import { parseHTML } from "linkedom";
import { NOBODY, OWNER_HEADER } from "@/lib/page_owner.ts";
import { FakeStorage } from "@/tests/support/fake_storage.ts";
import { createImporter } from "./load_modules.ts";

export const NETWORK_FAULTS = ["offline", "502", "lost answers", "late requests", "late answers"];

/** The time and the events that all browsers share. Events happen one at a time, in a fixed order. */
export class EventLoop {
  nowMs = Date.UTC(2027, 0, 1);
  readonly tasks: (() => unknown)[] = [];
  readonly timers = new Set<{ atMs: number; tab: Tab; run(): void }>();

  async wait(ms: number): Promise<void> {
    const endMs = this.nowMs + ms;
    for (let count = 0; count < 10_000; count++) {
      // Lets all promises settle.
      await new Promise((resolve) => setImmediate(resolve));
      const [timer] = [...this.timers].filter(({ atMs, tab }) => atMs <= endMs && tab.isActive)
        .sort((one, other) => one.atMs - other.atMs);
      if (this.tasks.length > 0) await this.tasks.shift()();
      else if (timer === undefined) return void (this.nowMs = endMs);
      else {
        this.timers.delete(timer);
        this.nowMs = Math.max(this.nowMs, timer.atMs);
        timer.run();
      }
    }
    throw new Error("The browsers never come to rest");
  }
}

export class Browser {
  readonly storage = new FakeStorage();
  readonly cookies = new Map<string, string>();
  /** The open tabs, oldest first. */
  readonly tabs = new Set<Tab>();
  /** Requests and answers that are held back. Each arrives when it is called. */
  readonly lateMessages: (() => unknown)[] = [];
  /** "working", or one of `NETWORK_FAULTS`. */
  network = "working";
  /** The page that a new tab shows, and the modules that it replaces, by their paths. */
  page = { show: (tab: Tab) => tab.import("tests/sync/CoursePage.tsx").showPage(), standIns: {} };

  constructor(readonly loop: EventLoop, readonly serve: typeof fetch) {}

  get cookieHeader(): string {
    return [...this.cookies].map((pair) => pair.join("=")).join("; ");
  }

  /** Sends a request of the browser itself, such as a form. It always arrives. */
  async request(path: string, init: RequestInit = {}, isAnswerLost = false): Promise<Response> {
    const response = await this.serve(path, this.#addCookies(init));
    if (!isAnswerLost) this.storeCookies(response.headers.getSetCookie());
    return response;
  }

  /** Returns the owner that the server would name in a page. */
  async readOwner(): Promise<string> {
    const response = await this.request("/api/owner", { headers: { [OWNER_HEADER]: NOBODY } });
    return response.headers.get(OWNER_HEADER);
  }

  /** Opens a page from the server, or its offline copy. */
  async open(isOffline: boolean): Promise<Tab> {
    const tab = new Tab(this, isOffline ? undefined : await this.readOwner());
    await this.loop.wait(0);
    return tab;
  }

  fetch(tab: Tab, path: string, init: RequestInit = {}): Promise<Response> {
    if (!path.startsWith("/api/")) return Promise.resolve(new Response("A file"));
    const { network, lateMessages, loop: { tasks } } = this;
    if (network === "offline") return Promise.reject(new TypeError("Failed to fetch"));
    if (network === "502") return Promise.resolve(new Response("Bad Gateway", { status: 502 }));
    const { promise, resolve, reject } = Promise.withResolvers<Response>();
    init.signal?.addEventListener("abort", reject);
    const request = this.#addCookies({ ...init, signal: undefined });
    (network === "late requests" ? lateMessages : tasks).push(async () => {
      const response = await this.serve(path, request);
      const answer = await response.text();
      (network === "late answers" ? lateMessages : tasks).push(() => {
        if (!tab.isActive || init.signal?.aborted) return;
        if (network === "lost answers") return reject(new TypeError("Failed to fetch"));
        this.storeCookies(response.headers.getSetCookie());
        resolve(new Response(answer || null, response));
      });
    });
    return promise;
  }

  #addCookies(init: RequestInit): RequestInit {
    const headers = new Headers(init.headers);
    headers.set("cookie", this.cookieHeader);
    return { ...init, headers };
  }

  storeCookies(lines: string[]): void {
    for (const line of lines) {
      const [, name, value] = line.match(/^([\w-]+)=([^;]*)/);
      if (line.includes("Max-Age=0")) this.cookies.delete(name);
      else this.cookies.set(name, value);
    }
  }
}

export class Tab {
  /** False while the page waits for the Back button, and after it has closed. */
  isActive = true;
  readonly #events = new EventTarget();
  readonly #window;
  readonly #importPath;

  /** @param owner the learner for whom the server has rendered the page. An offline copy has none. */
  constructor(readonly browser: Browser, owner: string | undefined) {
    const attribute = owner === undefined ? "data-kept" : `data-owner="${owner}"`;
    this.#window = parseHTML(
      `<html ${attribute}><body><main></main><aside></aside></body></html>`,
    );
    this.#importPath = createImporter(this.#createGlobals(), browser.page.standIns);
    browser.tabs.add(this);
    browser.page.show(this);
  }

  /** Imports one of the site's modules as this page has it. */
  import(path: string) {
    return this.#importPath(path);
  }

  get document(): Document {
    return this.#window.document;
  }

  get owner(): string {
    return this.#importPath("islands/owner/page_owner.ts").getPageOwner().learnerId;
  }

  /** Returns the text that a part of `CoursePage.tsx` shows, or undefined if it is not there. */
  read(part: string, tag = "textarea"): string | undefined {
    return this.#window.document.querySelector(`#${part} ${tag}`)?.textContent;
  }

  readAll(): string {
    return this.#window.document.body.textContent;
  }

  type(part: string, text: string): void {
    const area = this.#window.document.querySelector(`#${part} textarea`);
    area.value = text;
    for (const name of ["input", "change"]) area.dispatchEvent(new this.#window.Event(name));
  }

  /** Returns false if there is no such button. */
  click(label: string, within = "body"): boolean {
    const buttons = [...this.#window.document.querySelectorAll(`${within} button`)];
    const button = buttons.find(({ textContent }) => textContent === label);
    button?.click();
    return button !== undefined;
  }

  notify(name: string, fields = {}): void {
    if (this.isActive) this.#events.dispatchEvent(Object.assign(new Event(name), fields));
  }

  setHidden(isHidden: boolean): void {
    this.#window.document.hidden = isHidden;
    this.#window.document.dispatchEvent(new this.#window.Event("visibilitychange"));
  }

  /** Follows a link. The browser keeps the page for the Back button. */
  leave(): void {
    this.notify("pagehide", { persisted: true });
    if (this.isActive) this.setHidden(true);
    this.isActive = false;
  }

  comeBack(): void {
    const hasLeft = !this.isActive;
    this.isActive = true;
    this.setHidden(false);
    if (hasLeft) this.notify("pageshow", { persisted: true });
  }

  close(): void {
    this.leave();
    this.browser.tabs.delete(this);
  }

  #createGlobals() {
    const { loop } = this.browser;
    const { document, HTMLElement, HTMLTextAreaElement, MutationObserver } = this.#window;
    Object.defineProperty(document, "cookie", {
      get: () => this.browser.cookieHeader,
      set: (line) => this.browser.storeCookies([line]),
    });
    // Preact asks elements which events they know.
    Object.assign(HTMLElement.prototype, { oninput: null, onchange: null, scrollTo() {} });
    Object.defineProperty(HTMLTextAreaElement.prototype, "defaultValue", {
      configurable: true,
      set(text) {
        this.value = text;
      },
    });
    const setTimeout = (run, ms = 0) => {
      const timer = { atMs: loop.nowMs + ms, tab: this, run };
      loop.timers.add(timer);
      return timer;
    };
    const timeout = (ms) => {
      const controller = new AbortController();
      setTimeout(() => controller.abort(), ms);
      return controller.signal;
    };
    return {
      document,
      localStorage: this.#createStorage(),
      navigator: { onLine: true },
      // Only the old page matters: a test can open the new one.
      scrollTo() {},
      scrollBy() {},
      location: { pathname: "/lesson", search: "", hash: "", reload: () => this.close() },
      addEventListener: this.#events.addEventListener.bind(this.#events),
      removeEventListener: this.#events.removeEventListener.bind(this.#events),
      dispatchEvent: this.#events.dispatchEvent.bind(this.#events),
      fetch: (path, init) => this.browser.fetch(this, path, init),
      setTimeout,
      clearTimeout: (timer) => loop.timers.delete(timer),
      setInterval: () => {},
      requestAnimationFrame: setTimeout,
      cancelAnimationFrame: (timer) => loop.timers.delete(timer),
      getComputedStyle: (element) => element.style,
      MutationObserver,
      ...createLayoutObservers(loop, setTimeout),
      AbortSignal: { timeout, any: (signals) => AbortSignal.any(signals) },
      Math: Object.create(Math, { random: { value: () => 0.5 } }),
      Date: class extends Date {
        static now = () => loop.nowMs;
        constructor(time = loop.nowMs) {
          super(time);
        }
      },
    };
  }

  /** As the HTML standard says, each change sends an event to the other active pages, in a later task. */
  #createStorage(): Storage {
    const { storage, tabs, loop } = this.browser;
    const change = (key: string, newValue: string | null) => {
      if (storage.getItem(key) === newValue) return;
      if (newValue === null) storage.removeItem(key);
      else storage.setItem(key, newValue);
      const others = [...tabs].filter((tab) => tab !== this && tab.isActive);
      loop.tasks.push(() => others.forEach((tab) => tab.notify("storage", { key, newValue })));
    };
    return {
      get length() {
        return storage.length;
      },
      key: (index) => storage.key(index),
      getItem: (key) => storage.getItem(key),
      setItem: change,
      removeItem: (key) => change(key, null),
    };
  }
}

/** Nothing has a size, and everything is in view, unless it is in a hidden pane. */
function createLayoutObservers(loop: EventLoop, setTimeout) {
  return {
    ResizeObserver: class {
      observe() {}
      disconnect() {}
    },
    IntersectionObserver: class {
      constructor(readonly notify) {}
      observe = (element) => {
        const isIntersecting = element.isConnected && !element.closest(".hidden");
        if (this.timer) this.notify([{ isIntersecting }]);
        if (!this.timer || !isIntersecting) {
          this.timer = setTimeout(() => this.observe(element), 500);
        }
      };
      disconnect = () => loop.timers.delete(this.timer);
    },
  };
}
