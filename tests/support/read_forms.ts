import { FORM_KEY_FIELD } from "@/lib/form_key.ts";

/** A form of a page that is sent by POST. */
export interface PageForm {
  readonly html: string;
  /**
   * The fields that a browser would send if nobody edited them, without those of buttons. The key is
   * left out too, so that a form that is sent twice reaches its route twice.
   */
  readonly fields: Readonly<Record<string, string>>;
}

/** Reads the forms of a page that the site has rendered. */
export function readForms(page: string): PageForm[] {
  return [...page.matchAll(/<form[^>]* method="post".*?<\/form>/gs)].map(([html]) => {
    const inputs = [...html.matchAll(/<input(?:[^>"]|"[^"]*")*>/g)].map(([tag]) =>
      readAttributes(tag)
    )
      .filter((input) => !["checkbox", "radio"].includes(input.type) || "checked" in input)
      .map(({ name, type, value }) => [name, value ?? (type === "checkbox" ? "on" : "")]);
    const selects = [...html.matchAll(/(<select[^>]*>)(.*?)<\/select>/gs)].map(([, tag, body]) => {
      const options = [...body.matchAll(/<option[^>]*>/g)].map(([tag]) => readAttributes(tag));
      const chosen = options.find((option) => "selected" in option) ?? options[0];
      return [readAttributes(tag).name, chosen.value];
    });
    const fields = [...inputs, ...selects].filter(([name]) => name && name !== FORM_KEY_FIELD);
    return { html, fields: Object.fromEntries(fields) };
  });
}

/** Returns the fields of the first form that contains a text. */
export function readFormFields(page: string, text: string): PageForm["fields"] {
  const form = readForms(page).find(({ html }) => html.includes(text));
  if (form === undefined) throw new Error(`The page has no form with ${text}`);
  return form.fields;
}

/** Returns the attributes of an opening tag, by name. */
export function readAttributes(tag: string): Record<string, string> {
  const unescape = (text: string): string =>
    text.replaceAll("&quot;", '"').replaceAll("&lt;", "<").replaceAll("&amp;", "&");
  const attributes = [...tag.matchAll(/ ([\w-]+)(?:="([^"]*)")?/g)];
  return Object.fromEntries(attributes.map(([, name, value = ""]) => [name, unescape(value)]));
}
