import { canonicalText } from "../monitors/canonical_text.ts";
import type { Probe } from "../suite.ts";
import type { Data, NodeId } from "../types.ts";
import { copyData } from "../world/copy_data.ts";
import { callGuest } from "../world/guest.ts";
import { Random } from "../world/random.ts";
import type { DataType, Replicated } from "./data_type.ts";

/** Creates probes for data that two replicas in one program share. */
export function probeSharing<Body>(type: DataType<Body>): Probe[] {
  /** Returns whether any update at a replica changes the result of `read`. */
  function affects(replica: Replicated, read: () => Data): boolean {
    const before = canonicalText(copyData(read()));
    return type.probes.some((update) => {
      type.perform(replica, update);
      return canonicalText(copyData(read())) !== before;
    });
  }

  // One failure is too little for a name, so each probe runs with two ids.
  return ["n1", "n2"].flatMap((id) => [
    createProbe(type, `an update at n1, beside a new ${id}`, (create) => {
      const idle = create(id);
      return affects(create("n1"), () => type.read(idle));
    }),
    createProbe(type, `updates after a new ${id} has merged a state without a copy`, (create) => {
      const [giver, taker] = [create("n1"), create(id)];
      for (const update of type.probes) type.perform(giver, update);
      const state = giver.state();
      taker.merge(state);
      return affects(taker, () => state) || affects(giver, () => type.read(taker));
    }),
  ]);
}

function createProbe<Body>(
  type: DataType<Body>,
  name: string,
  isShared: (create: (id: NodeId) => Replicated) => boolean,
): Probe {
  return {
    name,
    expected: "separate",
    run({ guest, seed }) {
      const numbers = new Random(seed, name);
      const random = Object.freeze(() => numbers.unit());
      const program = guest.instantiate(random);
      const create = (id: NodeId) => type.create(program, id, random);
      return callGuest(guest, () => isShared(create)) ? "shared" : "separate";
    },
  };
}
