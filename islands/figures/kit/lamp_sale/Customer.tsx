import { NodeDisk } from "../scene/NodeDisk.tsx";
import type { Scene } from "../scene/use_scene.ts";
import { readSaleAnswer } from "./customer_node.ts";

const ANSWER_TEXTS = { "asking": "asks", "sold": "has paid", "sold out": "sold out" };

/** A customer, who buys the lamp on a click. */
export function Customer({ scene, node }: { scene: Scene; node: number }) {
  const { simulation: { world }, act } = scene;
  const answer = readSaleAnswer(world, world.nodes[node]);
  return (
    <NodeDisk
      scene={scene}
      node={node}
      state={answer === undefined ? "has bought nothing" : ANSWER_TEXTS[answer]}
      note={answer === undefined ? "Buy" : ANSWER_TEXTS[answer]}
      tone={answer === undefined ? "accent" : answer === "sold" ? "good" : "ink"}
      isFilled={answer === undefined}
      isSquare
      action={answer === "sold" ? null : {
        verb: "Buy",
        onPress: () => act({ kind: "command", node }),
      }}
    />
  );
}
