import { useLayoutEffect } from "preact/hooks";
import { styleRaftMessage } from "@/lib/raft_lab/raft_cluster.ts";
import type { FigureDescription } from "@/lib/section.ts";
import type { Program } from "../warm_ups/program.ts";
import { useProgramScene } from "../warm_ups/use_program_scene.ts";
import { useWarmUp } from "../warm_ups/use_warm_up.ts";
import { WarmUpFrame } from "../warm_ups/WarmUpFrame.tsx";
import { Links } from "./kit/scene/Links.tsx";
import { Messages } from "./kit/scene/Messages.tsx";
import { RaftServer } from "./kit/scene/RaftServer.tsx";
import { SceneFrame } from "./kit/scene/SceneFrame.tsx";
import { createRaceSetup, findRivals } from "./may_vote/election.ts";
import { WARM_UP } from "./may_vote/warm_up.ts";

export const about: FigureDescription = {
  title: "Two candidates, and your rule for votes",
  inWords:
    "Three servers decide about their votes with a function that the reader writes. n2 and n3 become candidates for term 1 at the same moment. If a server says yes to every request that is not from an older term, both get a majority, and the term has two leaders. If it gives only one vote in each term, n1 says yes to the first request and no to the second, and only one candidate wins.",
};

/** Figure and warm-up: an election with the learner's rule for votes. */
export default function MayVote() {
  const state = useWarmUp(WARM_UP);
  return (
    <WarmUpFrame state={state}>
      <Election program={state.program} />
    </WarmUpFrame>
  );
}

function Election({ program }: { program: Program }) {
  const scene = useProgramScene(program, createRaceSetup);
  const { world } = scene.simulation;
  const hasRivals = findRivals(world).length > 0;
  // Rivals step down when they hear from each other, so the picture stops while they both lead.
  useLayoutEffect(() => {
    if (hasRivals) scene.pause(true);
  }, [hasRivals]);
  return (
    <SceneFrame id="figure-may-vote" about={about} scene={scene} height={270}>
      <Links scene={scene} canCut />
      {world.nodes.map((id, node) => <RaftServer key={id} scene={scene} node={node} showsVote />)}
      <Messages scene={scene} look={styleRaftMessage} />
    </SceneFrame>
  );
}
