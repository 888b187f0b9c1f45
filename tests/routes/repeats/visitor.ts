import assert from "node:assert/strict";
import { parseHTML } from "linkedom";
import { type Browser, createBrowser } from "@/tests/platform/create_browser.ts";

export const SITE = "https://truthlab.example";

export type Fields = Readonly<Record<string, string | File>>;

/** A page as it was received. */
interface ShownPage {
  readonly url: string;
  readonly text: string;
}

/** A person with a browser. Nothing follows a redirect, except `browser.visit`. */
export interface Visitor {
  readonly browser: Browser;
  /**
   * Sends a form as the site has rendered it, with some fields replaced.
   *
   * @param page a page, or the path of one to open.
   * @param button the button's text, or a CSS selector that starts with "form" or "button".
   */
  press(page: string | ShownPage, button: string, fields?: Fields): Promise<ShownPage>;
  /** Sends JSON with a new key, as the site's scripts do. */
  send(method: string, path: string, body: unknown, headers?: HeadersInit): Promise<Response>;
}

export function createVisitor(send: (request: Request) => Promise<Response>): Visitor {
  const browser = createBrowser(send);
  return {
    browser,
    async press(pathOrPage, button, fields = {}) {
      const page = typeof pathOrPage === "string"
        ? await browser.visit(SITE + pathOrPage)
        : pathOrPage;
      const { url, body } = fillInForm(page, button, fields);
      return { url, text: await (await browser.fetch(url, { method: "POST", body })).text() };
    },
    send(method, path, body, otherHeaders) {
      const headers = new Headers(otherHeaders);
      headers.set("Content-Type", "application/json");
      if (!headers.has("Idempotency-Key")) headers.set("Idempotency-Key", crypto.randomUUID());
      return browser.fetch(SITE + path, { method, headers, body: JSON.stringify(body) });
    },
  };
}

const SENT_CONTROLS = "input[name], select[name], textarea[name]";

function fillInForm(page: ShownPage, label: string, fields: Fields) {
  const { document } = parseHTML(page.text);
  const buttons = [...document.querySelectorAll("button")];
  const button = /^(?:form|button)\b/.test(label)
    ? document.querySelector(label)
    : buttons.find(({ textContent }) => textContent.trim() === label);
  const labels = buttons.map(({ textContent }) => textContent.trim());
  assert(button, `${page.url} has no button "${label}", only ${labels.join(", ")}`);
  const form = button.closest("form") ?? document.getElementById(button.getAttribute("form")!)!;
  const data = new FormData();
  for (const control of [...form.querySelectorAll(SENT_CONTROLS), button]) {
    const [name, value] = [control.getAttribute("name"), readValue(control)];
    if (name !== null && value !== undefined) data.append(name, value);
  }
  for (const [name, value] of Object.entries(fields)) data.set(name, value);
  const isMultipart = /enctype="multipart/i.test(form.outerHTML);
  return {
    url: new URL(form.getAttribute("action") ?? "", page.url).href,
    body: isMultipart ? data : new URLSearchParams([...data] as [string, string][]),
  };
}

/** Returns undefined for a control that a browser would not send. */
function readValue(control: Element): string | undefined {
  if (control.hasAttribute("disabled")) return undefined;
  if (control.tagName === "TEXTAREA") return control.textContent;
  if (control.tagName === "SELECT") {
    const option = control.querySelector("option[selected]") ?? control.querySelector("option");
    return option?.getAttribute("value") ?? option?.textContent;
  }
  const value = control.getAttribute("value");
  if (!control.matches("[type=checkbox], [type=radio]")) return value ?? "";
  return control.hasAttribute("checked") ? value ?? "on" : undefined;
}
