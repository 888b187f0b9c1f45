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
import { BY_ID } from "./shared_text/text_edits.ts";

export const about: FigureDescription = {
  title: "Edits that name a character",
  inWords:
    'Ana and Ben each have a copy of the text "cat", whose characters have the IDs A1, A2 and A3. The reader cuts the link between them. Ana inserts an h after A1, and Ben inserts an s after A3. When the reader mends the link, both get "chats", because A3 is still the t in both copies. A deleted character stays in the text with its ID, crossed out, so that an edit next to it still finds its place.',
};

const SCENE_SETUP: SceneSetup = {
  ...createEditorsSetup(BY_ID),
  places: EDITOR_PLACES,
  goals: [
    {
      text: "Cut the link, and edit both copies. Try deleting, too.",
      isReached: ({ world }) => listPeopleAhead(world).length === 2,
      isStuck: ({ world }) => isOutOfEdits(world),
    },
    {
      text: "Now let the edits through. Will the copies match?",
      isReached: ({ world }) => compareCopies(world) === "same",
    },
    { text: "The same edits give the same text, because an ID never shifts." },
  ],
  describe: ({ world }) => describeEditors(world),
};

/** Figure: concurrent edits that name the IDs of characters leave two copies the same. */
export default function CharacterIds() {
  const scene = useScene(SCENE_SETUP);
  return (
    <SceneFrame id="figure-character-ids" about={about} scene={scene} height={EDITORS_HEIGHT}>
      <Editors scene={scene} />
    </SceneFrame>
  );
}
