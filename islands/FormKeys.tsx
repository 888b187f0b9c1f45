/** Adds a key to every form that posts to this site, whether the server or an island renders it. */
import { type ComponentChildren, options, type VNode } from "preact";
import { useState } from "preact/hooks";
import { FORM_KEY_FIELD } from "@/lib/form_key.ts";

interface FormProps {
  readonly method?: string;
  readonly action?: string;
  children: ComponentChildren;
}

const previousHook = options.vnode;
options.vnode = (vnode) => {
  if (vnode.type === "form") addKeyField((vnode as VNode<FormProps>).props);
  previousHook?.(vnode);
};

/** Renders nothing. As an island, it makes the browser load this file before it hydrates a form. */
export default function FormKeys() {
  return null;
}

function addKeyField(form: FormProps): void {
  const isForOtherSite = /^https?:/i.test(form.action ?? "");
  if (form.method !== "post" || isForOtherSite) return;
  // The key comes first, so that the server finds it without reading all of a large upload.
  form.children = [<KeyField key={FORM_KEY_FIELD} />, form.children];
}

function KeyField() {
  const [key] = useState(createKey);
  // With `hidden`, the styles that space a form's children skip this one.
  return <input type="hidden" hidden name={FORM_KEY_FIELD} value={key} />;
}

/** Returns 128 random bits. Browsers offer `crypto.randomUUID` only over TLS and on localhost. */
function createKey(): string {
  const numbers = crypto.getRandomValues(new Uint32Array(4));
  return Array.from(numbers, (number) => number.toString(16).padStart(8, "0")).join("");
}
