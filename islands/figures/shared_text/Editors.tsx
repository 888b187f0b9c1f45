import type { PendingEvent, World } from "@/engine/world/world.ts";
import type { MessageLook, Tone } from "@/lib/scene/looks.ts";
import { createSvgButtonProps } from "../kit/scene/button_props.ts";
import { Links } from "../kit/scene/Links.tsx";
import { Messages } from "../kit/scene/Messages.tsx";
import type { Scene } from "../kit/scene/use_scene.ts";
import { compareCopies, FIRST_TEXT, type Keystroke, listEditors } from "./editor.ts";
import { type Character, type Edit, spellText } from "./text_edits.ts";

/** The two ends of the link. Each is hidden behind an editor. */
export const EDITOR_PLACES = [{ x: 180, y: 84 }, { x: 180, y: 244 }];
export const EDITORS_HEIGHT = 328;

const [CARD_WIDTH, CARD_HEIGHT] = [344, 116];
const CARD_TOPS = [6, EDITORS_HEIGHT - CARD_HEIGHT - 6];
/** Distance between the middles of two characters. */
const CHARACTER_WIDTH = 42;
/** Colors of what each person has typed, by their initial. */
const TONES: Readonly<Record<string, Tone>> = { A: "accent", B: "warn" };

/** Two editors with their copies of one text, and the link between them. */
export function Editors({ scene }: { scene: Scene }) {
  return (
    <>
      <Links scene={scene} canCut />
      <Messages scene={scene} look={styleMessage} />
      <Editor scene={scene} node={0} />
      <Editor scene={scene} node={1} />
    </>
  );
}

function Editor({ scene: { simulation: { world }, act }, node }: { scene: Scene; node: number }) {
  const name = world.nodes[node];
  const editor = listEditors(world)[node];
  const { text, addressing, ownEdits, receivedEdits } = editor;
  const letter = editor.findNextLetter();
  const press = (body: Keystroke) => act({ kind: "command", node, body });
  const describeLast = (verb: string, edits: readonly Edit[]) =>
    edits.length > 0 && `${verb}: ${addressing.describe(edits.at(-1)!)}`;
  const gapX = (index: number) => (index - text.length / 2) * CHARACTER_WIDTH;
  return (
    <g
      class="scene-editor"
      transform={`translate(180 ${CARD_TOPS[node]})`}
      role="group"
      aria-label={`${name}'s copy: ${spellText(text)}`}
    >
      <rect
        class={`card ${compareCopies(world) === "different" ? "odd" : ""}`}
        x={-CARD_WIDTH / 2}
        width={CARD_WIDTH}
        height={CARD_HEIGHT}
        rx={12}
      />
      <text y={21} class={`scene-toned tone-${TONES[name[0]]} text-[14px]`}>{name}</text>
      <text x={-95} y={20} class="scene-aside text-[11px]">{describeLast("sent", ownEdits)}</text>
      <text x={95} y={20} class="scene-aside text-[11px]">
        {describeLast("got", receivedEdits)}
      </text>
      {letter === undefined && (
        <text y={48} class="scene-aside text-[11px]">No letters left to type</text>
      )}
      {[...text, undefined].map((character, index) => (
        <g key={index} transform={`translate(${gapX(index)} 0)`}>
          {letter !== undefined && (
            <Gap
              letter={letter}
              tone={TONES[name[0]]}
              label={`Type ${letter} ${character ? `before ${character.letter}` : "at the end"}`}
              onPress={() => press({ key: "letter", index })}
            />
          )}
          {character !== undefined && (
            <Tile
              character={character}
              place={addressing.placeCharacter(text, index)}
              onPress={() => press({ key: "delete", index })}
            />
          )}
        </g>
      ))}
    </g>
  );
}

/** A button that points at the gap between two characters, and types a letter there. */
function Gap({ letter, tone, label, onPress }: {
  letter: string;
  tone: Tone;
  label: string;
  onPress: () => void;
}) {
  return (
    <g {...createSvgButtonProps(label, onPress)} class={`gap tone-${tone}`}>
      <title>{label}</title>
      <rect class="grip" x={-CHARACTER_WIDTH / 2} y={24} width={CHARACTER_WIDTH} height={38} />
      <path d="M0 62l-8 -10a11.5 11.5 0 1 1 16 0z" />
      <text y={48}>+{letter}</text>
    </g>
  );
}

/** A character with its position or ID. A click deletes it. */
function Tile({ character, place, onPress }: {
  character: Character;
  place: Edit["place"];
  onPress: () => void;
}) {
  const { letter, author, counter, isDeleted } = character;
  const label = isDeleted ? `${letter} (${place}), deleted` : `Delete ${letter} (${place})`;
  const tone = counter > FIRST_TEXT.length ? TONES[author] : "ink";
  return (
    <g transform={`translate(${CHARACTER_WIDTH / 2} 64)`}>
      <g
        {
          // `tabindex` lets a character keep the focus after the reader has deleted it.
          ...isDeleted
            ? { role: "img", tabindex: -1, "aria-label": label } as const
            : createSvgButtonProps(label, onPress)
        }
        class={`tile ${isDeleted ? "deleted tone-muted" : `tone-${tone}`}`}
      >
        <title>{label}</title>
        <rect x={2 - CHARACTER_WIDTH / 2} width={CHARACTER_WIDTH - 4} height={45} rx={7} />
        <text y={24} class="letter">{letter}</text>
      </g>
      <text y={39} class="scene-aside text-[10.5px]" aria-hidden="true">{place}</text>
    </g>
  );
}

/** Returns the look of a message. It has a label only if it carries news for its receiver. */
function styleMessage({ payload, from, node }: PendingEvent, world: World): MessageLook {
  const edits = payload as unknown as readonly Edit[];
  return edits.length > listEditors(world)[node].receivedEdits.length
    ? { name: "edit", tone: TONES[world.nodes[from][0]] }
    : { tone: "muted" };
}
