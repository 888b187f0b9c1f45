import { useEffect, useRef, useState } from "preact/hooks";
import { FORM_KEY_FIELD } from "@/lib/form_key.ts";

type Control = HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement;

/**
 * Keeps the edits of the form around it when another form of the page is sent. They return, with a
 * note, the next time that this tab loads the page.
 *
 * @param props `name` tells the page's forms apart. `isEdited`: the form arrived with unsaved values.
 */
export default function KeepEdits({ name, isEdited }: { name: string; isEdited?: boolean }) {
  const anchor = useRef<HTMLDivElement>(null);
  const [isRestored, setRestored] = useState(false);
  useEffect(() => {
    const form = anchor.current!.closest("form")!;
    const key = `edits ${location.pathname} ${name}`;
    const kept = sessionStorage.getItem(key);
    sessionStorage.removeItem(key);
    if (kept !== null && !isEdited) {
      restoreValues(form, new URLSearchParams(kept));
      setRestored(true);
    }
    const keep = ({ target }: Event): void => {
      if (target === form) sessionStorage.removeItem(key);
      else if (isEdited || listControls(form).some(hasChanged)) {
        sessionStorage.setItem(key, readValues(form).toString());
      }
    };
    addEventListener("submit", keep);
    form.toggleAttribute("data-keeps-edits", true);
    return () => removeEventListener("submit", keep);
  }, []);
  return (
    <div ref={anchor} role="status" class="sticky top-16 z-10">
      {isRestored && (
        <p class="mb-4 rounded-lg border border-warn bg-panel px-4 py-2 font-medium">
          Your changes here are not saved yet.
        </p>
      )}
    </div>
  );
}

function listControls(form: HTMLFormElement): Control[] {
  return [...form.querySelectorAll<Control>("input, select, textarea")]
    .filter(({ name }) => name !== FORM_KEY_FIELD);
}

function isCheckable(control: Control): boolean {
  return control.type === "checkbox" || control.type === "radio";
}

function hasChanged(control: Control): boolean {
  if (control instanceof HTMLSelectElement) {
    const initialIndex = [...control.options].findIndex((option) => option.defaultSelected);
    return control.selectedIndex !== Math.max(initialIndex, 0);
  }
  if (isCheckable(control)) {
    return control.matches(":checked") !== control.hasAttribute("checked");
  }
  return control.value !== control.defaultValue;
}

function readValues(form: HTMLFormElement): URLSearchParams {
  return new URLSearchParams([...new FormData(form)] as [string, string][]);
}

/** Also restores hidden fields, so that saving still notices a colleague's change in between. */
function restoreValues(form: HTMLFormElement, values: URLSearchParams): void {
  for (const control of listControls(form)) {
    if (isCheckable(control)) {
      (control as HTMLInputElement).checked = values.has(control.name, control.value);
    } else control.value = values.get(control.name) ?? "";
  }
}
