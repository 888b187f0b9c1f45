import { MAJORITY_WARM_UP } from "@/islands/figures/majority/warm_up.ts";
import { playScene, stepUntil } from "../play_scene.ts";
import { runWarmUp } from "../run_warm_up.ts";

const player = await playScene({ section: "truth-is-negotiated", id: "figure-enough-votes" });

Deno.test("the figure runs the rule in the editor, and shows calls in the chosen language", () =>
  player.byKeyboard(async (figure, page) => {
    const warmUp = page.locator("#warm-up-majority");
    const { starter, solution } = MAJORITY_WARM_UP.code.typescript;
    const tooStrict = starter.replace("votes >= 1", 'console.log("v", votes) ?? votes === members');
    await runWarmUp(warmUp, tooStrict, /isEnough\(4, 5\) returned false/);
    await page.getByRole("group", { name: "Output", exact: true }).getByText("v 4").waitFor();
    await stepUntil(figure, figure.getByText("Ana has 4 of 5: no sale."));

    await runWarmUp(warmUp, solution, /That's right/);
    await stepUntil(figure, /Your rule is in charge/);

    await warmUp.getByRole("button", { name: "Python" }).click();
    await warmUp.locator(".cm-content", { hasText: "def is_enough" }).waitFor();
    await figure.getByRole("button", { name: /^Ana/ }).press("Enter");
    await stepUntil(figure, figure.getByText("is_enough(5, 5) → True"));
  }));
