import { useElementId } from "./id_prefix.ts";

const EDITOR_KEYS = [
  ["Ctrl Enter", "run"],
  ["Ctrl Shift Enter", "submit"],
  ["Alt Enter", "go to the result, and back to the program"],
  ["Tab", "accept a completion, or indent"],
  ["Esc, then Tab", "leave the editor"],
  ["F12", "go to the definition (or Ctrl-click)"],
  ["F2", "rename"],
  ["F8", "go to the next error"],
  ["F4", "go to the next line that ran (Shift: previous)"],
  ["F9", "go to the line's values and question (Esc: back)"],
  ["Ctrl F", "find and replace"],
  ["Ctrl D", "select the next occurrence too"],
  ["Ctrl /", "comment lines out"],
  ["Alt ↑ ↓", "move lines"],
] as const;
const FORMAT_KEY = ["Shift Alt F", "format"] as const;

/** Keys for a run. They work in its diagram, and on the buttons below it. */
const RUN_KEYS = [
  ["↑ ↓", "go to the previous or next step"],
  ["Home End", "go to the first or last step"],
] as const;

/** Says how to leave the editor, with a button that lists the keys of the editor and of a run. */
export function KeyboardHelp({ canFormat }: { canFormat: boolean }) {
  const id = useElementId("key-list");
  return (
    <span class="program-note keys ml-auto">
      <span class="max-sm:sr-only">
        <kbd>Esc</kbd>, then <kbd>Tab</kbd> leaves the editor.
      </span>{" "}
      <button type="button" popovertarget={id} class="underline underline-offset-4">
        Keys
      </button>
      <div
        id={id}
        popover="auto"
        class="m-auto rounded-xl border border-line bg-panel px-5 py-4 text-sm text-ink shadow-xl"
      >
        <Keys keys={canFormat ? [...EDITOR_KEYS, FORMAT_KEY] : EDITOR_KEYS} />
        <h3 class="mb-1.5 pt-4 font-semibold">In a run, after you click it</h3>
        <Keys keys={RUN_KEYS} />
      </div>
    </span>
  );
}

function Keys({ keys }: { keys: readonly (readonly [key: string, action: string])[] }) {
  return (
    <dl class="grid grid-cols-[8.5rem_1fr] gap-x-5 gap-y-1.5">
      {keys.map(([key, action]) => (
        <div key={key} class="contents">
          <dt>
            <kbd>{key}</kbd>
          </dt>
          <dd>{action}</dd>
        </div>
      ))}
    </dl>
  );
}
