import { Button } from "@/components/Button.tsx";
import { chooseMainButton } from "./choose_main_button.ts";
import type { Workspace } from "./use_workspace.ts";

const BUTTON_CLASS = "head-button !min-h-[2rem] !px-3.5 !text-sm";

/** Run, which becomes Stop while the program runs, and Submit. */
export function RunButtons({ workspace }: { workspace: Workspace }) {
  const { program, status, isSubmitting, run, stop } = workspace;
  const isRunning = status.kind === "running";
  const main = program.hasScript ? chooseMainButton(workspace) : "submit";
  return (
    <div data-awaits-language={!program.hasScript || undefined} class="flex shrink-0 gap-2">
      {program.hasScript && (
        <Button
          type="button"
          kind={main === "run" ? "primary" : "secondary"}
          class={BUTTON_CLASS}
          title="Ctrl Enter"
          onClick={isRunning ? stop : run}
        >
          {isRunning ? "Stop" : "Run"}
        </Button>
      )}
      {/* A disabled button would lose the keyboard focus. */}
      <Button
        form={program.formId}
        kind={main === "submit" ? "primary" : "secondary"}
        title="Ctrl Shift Enter"
        class={`${BUTTON_CLASS} ${isSubmitting ? "opacity-50" : ""}`}
        aria-disabled={isSubmitting}
        // A verdict can arrive between the two clicks of a double click.
        onClick={(click) => click.detail > 1 && click.preventDefault()}
      >
        Submit
      </Button>
    </div>
  );
}
