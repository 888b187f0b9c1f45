import type { Command, Context, Data, Node, NodeId } from "@/engine/types.ts";
import type { World } from "@/engine/world/world.ts";
import { findProgram } from "@/lib/scene/moves.ts";
import { type Addressing, type Character, type Edit, spellText } from "./text_edits.ts";

export const FIRST_TEXT: readonly Character[] = [..."cat"].map((letter, index) => ({
  letter,
  author: "A",
  counter: index + 1,
}));

/** The letters that each person can type, in order. A longer text would not fit the picture. */
const LETTERS_BY_PERSON: Readonly<Record<NodeId, string>> = { Ana: "hr", Ben: "so" };
const PEOPLE = Object.keys(LETTERS_BY_PERSON);
const SYNC_INTERVAL_MS = 70;

/** A click of the reader: types a letter before the character at an index, or deletes that one. */
export type Keystroke = { readonly key: "letter" | "delete"; readonly index: number };

/** A person's editor with its copy of the text. It keeps sending all of that person's edits. */
export class EditorNode implements Node {
  text = FIRST_TEXT;
  ownEdits: readonly Edit[] = [];
  receivedEdits: readonly Edit[] = [];

  constructor(private readonly context: Context, readonly addressing: Addressing) {}

  /** Returns the letter that this person types next, if any is left. */
  findNextLetter(): string | undefined {
    const typedCount = this.ownEdits.filter(({ inserted }) => inserted !== undefined).length;
    return LETTERS_BY_PERSON[this.context.id][typedCount];
  }

  onStart(): void {
    this.sync();
  }

  onTimer(): void {
    this.sync();
  }

  onCommand({ body }: Command): void {
    const edit = this.createEdit(body as Keystroke);
    this.text = this.addressing.apply(this.text, edit);
    this.ownEdits = [...this.ownEdits, edit];
    this.sync();
  }

  onMessage(_from: NodeId, edits: readonly Edit[]): void {
    for (const edit of edits.slice(this.receivedEdits.length)) {
      this.text = this.addressing.apply(this.text, edit);
      this.receivedEdits = [...this.receivedEdits, edit];
    }
  }

  private createEdit({ key, index }: Keystroke): Edit {
    const { text, addressing } = this;
    if (key === "delete") return { place: addressing.placeCharacter(text, index) };
    const inserted = {
      letter: this.findNextLetter()!,
      author: this.context.id[0],
      counter: Math.max(FIRST_TEXT.length, ...text.map(({ counter }) => counter)) + 1,
    };
    return { place: addressing.placeGap(text, index), inserted };
  }

  private sync(): void {
    this.context.send(this.context.peers[0], this.ownEdits as unknown as Data);
    this.context.setTimer("sync", SYNC_INTERVAL_MS);
  }
}

/** Returns the engine options of two editors. */
export function createEditorsSetup(addressing: Addressing) {
  return {
    nodes: PEOPLE,
    spawn: (context: Context): Node => new EditorNode(context, addressing),
    seed: 1,
    faults: { delayMs: [30, 30] as const },
  };
}

export function listEditors(world: World): EditorNode[] {
  return PEOPLE.map((id) => findProgram<EditorNode>(world, id)!);
}

/** Returns the people who have made an edit that the other has not received. */
export function listPeopleAhead(world: World): NodeId[] {
  const editors = listEditors(world);
  return PEOPLE.filter((_, node) =>
    editors[node].ownEdits.length > editors[1 - node].receivedEdits.length
  );
}

/** Compares the two copies, unless an edit has yet to arrive. */
export function compareCopies(world: World): "same" | "different" | undefined {
  if (listPeopleAhead(world).length > 0) return undefined;
  const [one, other] = listEditors(world).map(({ text }) => spellText(text));
  return one === other ? "same" : "different";
}

/** Returns the caption of a figure with two editors. */
export function describeEditors(world: World): string {
  const editors = listEditors(world);
  const [ana, ben] = editors.map(({ text }) => `"${spellText(text)}"`);
  const peopleAhead = listPeopleAhead(world);
  const isCut = world.isCut(0, 1);
  if (peopleAhead.length > 0 && !isCut) return "An edit is on its way to the other copy.";
  if (peopleAhead.length === 2) return `Ana has ${ana}, and Ben has ${ben}. Mend the link.`;
  if (peopleAhead.length === 1) {
    const other = PEOPLE.find((id) => id !== peopleAhead[0]);
    return `${other} hasn't seen what ${peopleAhead[0]} did. Now edit ${other}'s copy.`;
  }
  if (ana !== ben) return `Every edit has arrived, but Ana has ${ana} and Ben has ${ben}.`;
  return editors.some(({ ownEdits }) => ownEdits.length > 0)
    ? `Every edit has arrived, and both have ${ana}.`
    : "Click a small letter to type it there, or a large one to delete it.";
}

/** True if a person can neither type nor delete any more. */
export function isOutOfEdits(world: World): boolean {
  return listEditors(world).some((editor) =>
    editor.findNextLetter() === undefined && spellText(editor.text) === ""
  );
}
