import assert from "node:assert/strict";
import { EditorState, type TransactionSpec } from "@codemirror/state";
import { keymap } from "@codemirror/view";
import { definitionExtension } from "./go_to_definition.ts";
import type { Definition } from "./protocol.ts";

/** Presses F12, types some text before the answer arrives, and returns what the editor shows. */
async function pressF12(definition: Definition | null, typed = ""): Promise<string> {
  const answer = Promise.resolve(definition);
  let apiText = "";
  const extensions = definitionExtension({ ask: () => answer } as never, () => apiText = "the API");
  const view = {
    state: EditorState.create({ doc: "let term; term++;", extensions }),
    dispatch: (spec: TransactionSpec) => void (view.state = view.state.update(spec).state),
    focus: () => {},
  };
  view.state.facet(keymap).flat().find(({ key }) => key === "F12")!.run!(view as never);
  view.dispatch({ changes: { from: 0, insert: typed } });
  await answer;
  const { from, to } = view.state.selection.main;
  return apiText + view.state.sliceDoc(from, to);
}

Deno.test("F12 goes to a definition, unless the program has changed in the meantime", async () => {
  const definition = { isInApi: false, from: 4, to: 8 };

  assert.equal(await pressF12(definition), "term");
  assert.equal(await pressF12({ ...definition, isInApi: true }), "the API");
  assert.equal(await pressF12(null), "");
  assert.equal(await pressF12(definition, "// "), "");
});
