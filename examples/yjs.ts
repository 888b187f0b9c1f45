/**
 * Three editors type into one document of Yjs, a real CRDT library. Their texts converge however
 * the updates are reordered or duplicated, but only if each editor has its own client ID.
 */
import { check, type Context } from "truthlab/engine";
import * as Y from "yjs";
import { expectFailure, expectPass } from "./lib/report.ts";

class Editor {
  // A search copies a node's fields, but cannot copy a `Y.Doc`. So the editor keeps only bytes.
  saved = Y.encodeStateAsUpdate(new Y.Doc());
  text = "";
  constructor(readonly context: Context<Uint8Array>) {}
  onStart() {
    this.context.setTimer("type", 100);
  }
  onTimer() {
    this.edit((doc) => {
      // Yjs would choose a random ID, but a check must be repeatable.
      doc.clientID = this.chooseClientId();
      doc.on("update", (update: Uint8Array) => {
        for (const peer of this.context.peers) this.context.send(peer, update);
      });
      doc.getText().insert(0, this.context.id);
    });
  }
  onMessage(_from: string, update: Uint8Array) {
    this.edit((doc) => Y.applyUpdate(doc, update));
  }
  edit(change: (doc: Y.Doc) => void) {
    const doc = new Y.Doc();
    Y.applyUpdate(doc, this.saved);
    change(doc);
    this.saved = Y.encodeStateAsUpdate(doc);
    this.text = doc.getText().toString();
  }
  chooseClientId() {
    return this.context.id.charCodeAt(0);
  }
}

class ClonedEditor extends Editor {
  override chooseClientId() {
    return 1;
  }
}

function checkEditors(editor: typeof Editor) {
  return check({
    nodes: { a: editor, b: editor, c: editor },
    eventuallyAlways: {
      "all editors show the same three letters": ({ a, b, c }) =>
        a.text.length === 3 && a.text === b.text && b.text === c.text,
    },
    faults: { duplicates: 1 },
  });
}

expectFailure(
  "The editors share a client ID",
  "all editors show the same three letters",
  () => checkEditors(ClonedEditor),
);
expectPass("Each editor has its own client ID", () => checkEditors(Editor));
