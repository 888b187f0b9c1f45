import { type FormValues, SEEN_FIELD } from "./posted_form.ts";

/** Sends the stored values that a form would replace along with it, for `saveForm`. */
export function SeenField({ values }: { values: FormValues }) {
  return <input type="hidden" name={SEEN_FIELD} value={JSON.stringify(values)} />;
}
