import type { SceneSetup } from "@/lib/scene/scene_setup.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { useScene } from "./kit/scene/use_scene.ts";
import {
  compareCopies,
  createEditorsSetup,
  describeEditors,
  isOutOfEdits,
  listPeopleAhead,
} from "./shared_text/editor.ts";
import { EDITOR_PLACES, Editors, EDITORS_HEIGHT } from "./shared_text/Editors.tsx";
import { BY_POSITION } from "./shared_text/text_edits.ts";

export const about: FigureDescription = {
  title: "Edits that name a position",
  inWords:
    'Ana and Ben each have a copy of the text "cat". The reader cuts the link between them. Ana inserts an h at position 1 and has "chat". Ben inserts an s at position 3 and has "cats". When the reader mends the link, each editor applies the other one\'s edit. Ben gets "chats". But Ana gets "chast", because her h has moved the t to position 3, and the s lands before it.',
};

const SCENE_SETUP: SceneSetup = {
  ...createEditorsSetup(BY_POSITION),
  places: EDITOR_PLACES,
  goals: [
    {
      text: 'Cut the link, and edit both copies. Try "chat" and "cats".',
      isReached: ({ world }) => listPeopleAhead(world).length === 2,
      isStuck: ({ world }) => isOutOfEdits(world),
    },
    {
      text: "Now let the edits through. Will the copies match?",
      isReached: ({ world }) => compareCopies(world) === "different",
      isUndone: ({ world }) => compareCopies(world) === "same",
    },
    { text: "The same edits gave two different texts, because positions shift." },
  ],
  describe: ({ world }) => describeEditors(world),
};

/** Figure: concurrent edits that name positions leave two copies different. */
export default function ShiftingPositions() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-shifting-positions" about={about} scene={scene} height={EDITORS_HEIGHT}>
      <Editors scene={scene} />
    </SceneFrame>
  );
}
