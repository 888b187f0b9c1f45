import type { PendingEvent } from "@/engine/world/world.ts";
import type { MessageLook } from "@/lib/scene/looks.ts";
import type { FigureDescription } from "@/lib/section.ts";
import { useProgramScene } from "../warm_ups/use_program_scene.ts";
import { useWarmUp } from "../warm_ups/use_warm_up.ts";
import { WarmUpFrame } from "../warm_ups/WarmUpFrame.tsx";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { abbreviateNumber, PHONES } from "./like_counter/counts.ts";
import { createMergeSetup } from "./like_counter/merge_setup.ts";
import { MERGE_WARM_UP } from "./like_counter/merge_warm_up.ts";
import { createPhoneBox, Phone } from "./like_counter/Phone.tsx";
import type { LikesMessage } from "./like_counter/phone.ts";

export const about: FigureDescription = {
  title: "Three phones run your merge",
  inWords:
    "Three phones each keep a count of likes for Ana, for Ben and for Cem, and show the sum. They keep sending their counts to each other, and combine them with the reader's function. The first version overwrites a count with the one that arrives, so an old message erases a new like. A version that adds the counts multiplies the likes. With the right function, every like counts once, even if a phone was cut off for a while.",
};

function styleMessage({ payload }: PendingEvent): MessageLook {
  const { total, counts } = payload as LikesMessage;
  if (total === 0) return { tone: "muted" };
  const name = counts && PHONES.map((id) => abbreviateNumber(counts[id] ?? 0)).join(",");
  return { name: name ?? "state", tone: "accent" };
}

/** Warm-up: the learner's `merge`, or their whole G-Counter, counts the likes on three phones. */
export default function MergeLikes() {
  const state = useWarmUp(MERGE_WARM_UP);
  const scene = useProgramScene(
    state.program,
    (program) => createMergeSetup(program, state.isRight),
  );
  return (
    <WarmUpFrame state={state}>
      <SceneFrame id="figure-merge-likes" about={about} scene={scene} height={298}>
        <Links scene={scene} canCut />
        <Messages scene={scene} look={styleMessage} obstacles={scene.places.map(createPhoneBox)} />
        {PHONES.map((id, node) => <Phone key={id} scene={scene} node={node} />)}
      </SceneFrame>
    </WarmUpFrame>
  );
}
