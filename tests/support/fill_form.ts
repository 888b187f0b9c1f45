import { type PageForm, readAttributes, readForms } from "./read_forms.ts";

type Fields = PageForm["fields"];

/** The pages with a form that sends what the page showed: see `SeenField`. */
const PAGES_WITH_SEEN_FIELD =
  /\/teach\/(people|platforms|cohorts\/[^/]+\/(settings|exercises|people|learners))/;
/** Fields whose values tell the forms of a page apart. */
const IDENTIFYING_FIELDS = ["deed", "action", "id", "course"];

/**
 * Opens a staff page, and returns what a browser would post from it after some changes. Returns
 * only the changes if their form has no `SeenField`, or if they come from a page loaded earlier.
 */
export async function fillForm(
  request: (url: string, init?: RequestInit) => Promise<Response>,
  url: string,
  changes: Fields,
  headers?: HeadersInit,
): Promise<URLSearchParams> {
  if ("seen" in changes || !PAGES_WITH_SEEN_FIELD.test(url)) return new URLSearchParams(changes);
  const { deed, ...firstStep } = changes;
  const read = async (url: string, init?: RequestInit) =>
    readForms(await (await request(url, { headers, ...init })).text())
      .filter(({ fields }) => "seen" in fields);

  if (/\/people\/(import|actions)/.test(url)) {
    if (deed === undefined) return new URLSearchParams(changes);
    const [form] = await read(url, { method: "POST", body: new URLSearchParams(firstStep) });
    return new URLSearchParams({ ...form?.fields, ...changes });
  }
  const query = "exercise" in changes ? `?exercise=${changes.exercise}` : "";
  const values = IDENTIFYING_FIELDS.flatMap((name) => changes[name] ?? []);
  const form = (await read(url + query))
    .findLast(({ html }) => values.every((value) => html.includes(`value="${value}"`)));
  return new URLSearchParams({ ...form?.fields, ...changes });
}

/** Returns what a browser would post to agree to the question about lowered or dropped scores. */
export function agreeToLosses(page: string): Fields {
  const form = readForms(page).find(({ fields }) => "asked" in fields);
  if (form === undefined) throw new Error("The page does not ask about lowered scores");
  const [button] = form.html.match(/<button[^>]*>(?=Save and (lower|drop|cut)|Remove and delete)/)!;
  const { name, value } = readAttributes(button);
  return name === undefined ? form.fields : { ...form.fields, [name]: value };
}
