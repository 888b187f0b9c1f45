import type { ComponentChildren } from "preact";
import { Alert } from "./Alert.tsx";
import { Button, ButtonLink } from "./Button.tsx";

/** Asks before a change is saved. Part of the form that makes the change. */
export function ConfirmChange({ question, saveLabel, cancelUrl, action, children }: {
  question: string;
  saveLabel: string;
  /** URL of the page without the change. */
  cancelUrl: string;
  /** Name and value of the button, if the form has several actions. */
  action?: { readonly name: string; readonly value: string };
  children: ComponentChildren;
}) {
  return (
    <section class="my-8 rounded-xl border border-warn px-5 py-4">
      <Alert>
        <h2 class="font-semibold">{question}</h2>
        <p class="mt-2 font-medium text-warn">Nothing was saved yet.</p>
      </Alert>
      {children}
      <div class="mt-4 flex flex-wrap gap-3">
        <Button {...action}>{saveLabel}</Button>
        <ButtonLink href={cancelUrl} kind="secondary">Change nothing</ButtonLink>
      </div>
    </section>
  );
}
