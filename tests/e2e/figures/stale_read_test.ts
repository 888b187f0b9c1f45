import assert from "node:assert/strict";
import { playFor } from "../frame_clock.ts";
import { clickFigureButton, locateTask, playScene, stepUntil } from "../play_scene.ts";

const player = await playScene({ section: "leader-reads", id: "figure-stale-read" });

Deno.test("a leader that is cut off answers with an old value, unless it asks first", () =>
  player.byKeyboard(async (figure) => {
    const links = ["n2", "n3"].map((id) =>
      figure.getByRole("button", { name: `the link between n1 and ${id}` })
    );
    const letThemAsk = figure.getByRole("button", { name: /Let them ask/ });
    assert.equal(await letThemAsk.count(), 0);
    const status = figure.getByRole("status");
    await links[0].press("Enter");
    assert.match(
      await status.innerText(),
      /^n3 would tell n1 .* cut that link too\. Until then, time runs slowly\.$/,
    );
    await links[1].press("Enter");
    await stepUntil(figure, /An old value!/);
    assert.match(await status.innerText(), /n1 still answers/);
    await letThemAsk.press("Enter");
    await stepUntil(figure, /No answer, but no old value/);
    await stepUntil(figure, figure.getByRole("img", { name: "Ben: gets no answer" }));

    for (const link of links) await link.press("Enter");
    await stepUntil(figure, figure.getByRole("img", { name: /^Ben: has read x=\d+$/ }));
  }));

Deno.test("the reader has ten seconds to cut the second link", () =>
  player.byMouse(async (figure, page) => {
    const linkTo = (id: string) =>
      figure.getByRole("button", { name: `the link between n1 and ${id}` });
    await clickFigureButton(figure, linkTo("n2"));
    await playFor(page, 10_000);
    assert.match(await figure.getByRole("status").innerText(), /cut that link too/);
    await clickFigureButton(figure, linkTo("n3"));
    await playFor(page, 15_000);
    assert.match(await locateTask(figure).innerText(), /An old value!/);
  }));
