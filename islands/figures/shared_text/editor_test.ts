import assert from "node:assert/strict";
import { Random } from "@/engine/world/random.ts";
import { Simulation } from "@/lib/scene/simulation.ts";
import { FigurePlayer } from "@/tests/support/figures/figure_player.ts";
import CharacterIds from "../CharacterIds.tsx";
import ShiftingPositions from "../ShiftingPositions.tsx";
import { compareCopies, createEditorsSetup, describeEditors, listEditors } from "./editor.ts";
import { type Addressing, BY_ID, BY_POSITION, spellText } from "./text_edits.ts";

function startApart(addressing: Addressing): Simulation {
  const simulation = new Simulation({
    ...createEditorsSetup(addressing),
    goals: [{ text: "" }],
    describe: ({ world }) => describeEditors(world),
  });
  simulation.act({ kind: "cut", from: 0, to: 1 });
  return simulation;
}

function exchangeEdits(simulation: Simulation): string[] {
  simulation.act({ kind: "heal", from: 0, to: 1 });
  simulation.advanceTo(simulation.nowMs + 200);
  return listEditors(simulation.world).map(({ text }) => spellText(text));
}

Deno.test("a deletion hits the wrong character by position, and the right one by ID", () => {
  const results = [BY_POSITION, BY_ID].map((addressing) => {
    const simulation = startApart(addressing);
    simulation.act({ kind: "command", node: 0, body: { key: "letter", index: 1 } });
    simulation.act({ kind: "command", node: 1, body: { key: "delete", index: 2 } });
    return exchangeEdits(simulation);
  });

  assert.deepEqual(results, [["cht", "cha"], ["cha", "cha"]]);
});

Deno.test("with IDs, a letter appears where it is typed, and the copies always converge", () => {
  for (let seed = 0; seed < 200; seed++) {
    const random = new Random(seed, "edits");
    const simulation = startApart(BY_ID);
    for (let click = 0; click < 8; click++) {
      const node = random.between(0, 1);
      const editor = listEditors(simulation.world)[node];
      const letter = random.chance(0.7) ? editor.findNextLetter() : undefined;
      const index = random.between(0, editor.text.length - (letter === undefined ? 1 : 0));
      const key = letter === undefined ? "delete" : "letter";
      simulation.act({ kind: "command", node, body: { key, index } });
      if (letter !== undefined) assert.equal(editor.text[index].letter, letter, `seed ${seed}`);
      if (random.chance(0.2)) exchangeEdits(simulation);
    }
    exchangeEdits(simulation);

    assert.equal(compareCopies(simulation.world), "same", `seed ${seed}`);
  }
});

Deno.test("edits that name positions leave the copies different", () => {
  const figure = new FigurePlayer(ShiftingPositions);
  figure.press("Cut the link");
  figure.pressInGroup("Ana's copy", "Type h before a");
  figure.pressInGroup("Ben's copy", "Type s at the end");
  figure.press("Mend the link");
  figure.reachGoal("two different texts", /Ana has "chast" and Ben has "chats"/);
});

Deno.test("edits that name IDs leave the copies the same, even next to a deletion", () => {
  const figure = new FigurePlayer(CharacterIds);
  figure.press("Cut the link");
  for (const key of ["Type h before a", "Delete t"]) figure.pressInGroup("Ana's copy", key);
  figure.pressInGroup("Ben's copy", "Type s at the end");
  figure.press("Mend the link");
  figure.reachGoal("give the same text", /both have "chas"/);
});
