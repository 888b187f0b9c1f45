// hidden: truthlab-hidden-7f3a
import type { Probe } from "@/engine/mod.ts";
import { probeReplicas, probeSharing } from "@/engine/replicated/mod.ts";
import { gcounter, type Increment } from "@/exercises/gcounter/replica.ts";

const add = (amount: number): Increment => ({ add: amount });

export const PROBES: readonly Probe[] = [
  ...probeReplicas(gcounter, {
    "no increment": [0, ({ n1 }) => n1],
    "one increment": [5, ({ n1 }) => n1.update(add(5))],
    "three increments": [14, ({ n1 }) => n1.update(add(2), add(9), add(3))],
    "a new replica merges": [5, ({ n1, n2 }) => n2.merge(n1.update(add(5)))],
    "a larger total arrives": [8, ({ n1, n2 }) => n2.update(add(3)).merge(n1.update(add(5)))],
    "a smaller total arrives": [8, ({ n1, n2 }) => n1.update(add(5)).merge(n2.update(add(3)))],
    "a state arrives twice": [5, ({ n1, n2 }) => n2.merge(n1.update(add(5)), n1)],
    "a newer state arrives": [
      7,
      ({ n1, n2 }) => n2.merge(n1.update(add(5))).merge(n1.update(add(2))),
    ],
    "an older state arrives": [7, ({ n1, n2 }) => {
      const old = n1.update(add(5)).send();
      return n2.merge(n1.update(add(2)), old);
    }],
    "an older state is passed on": [7, ({ n1, n2, n3 }) => {
      n3.merge(n1.update(add(5)));
      return n2.merge(n1.update(add(2)), n3);
    }],
    "an older state comes back": [7, ({ n1, n2 }) => {
      n2.merge(n1.update(add(5)));
      return n1.update(add(2)).merge(n2);
    }],
    "a state is passed on": [5, ({ n1, n2, n3 }) => n3.merge(n2.merge(n1.update(add(5))))],
    "a state is passed on with an increment": [
      8,
      ({ n1, n2, n3 }) => n3.merge(n2.merge(n1.update(add(5))).update(add(3))),
    ],
    "an increment after a merge": [8, ({ n1, n2 }) => n2.merge(n1.update(add(5))).update(add(3))],
    "a restart": [5, ({ n1 }) => n1.update(add(5)).restart()],
    "an increment after a restart": [7, ({ n1 }) => n1.update(add(5)).restart().update(add(2))],
    "a restart after a merge": [
      8,
      ({ n1, n2 }) => n2.update(add(3)).merge(n1.update(add(5))).restart(),
    ],
    "a restart from another replica's copy": [
      5,
      ({ n1, n2 }) => n1.restart(n2.merge(n1.update(add(5)))),
    ],
    "a replica merges its own state": [5, ({ n1 }) => n1.update(add(5)).merge(n1)],
    "ninety-nine, and then a hundred": [
      100,
      ({ n1, n2 }) => n2.merge(n1.update(add(99))).merge(n1.update(add(1))),
    ],
    "nine, and then ten": [
      10,
      ({ n1, n2 }) => n2.merge(n1.update(add(9))).merge(n1.update(add(1))),
    ],
    "n1 hears of n11": [8, ({ n1, n11 }) => n1.update(add(5)).merge(n11.update(add(3)))],
    "n11 hears of n1": [8, ({ n1, n11 }) => n11.update(add(3)).merge(n1.update(add(5)))],
    "minus one": [0, ({ n1 }) => n1.update(add(-1))],
    "a negative amount": [5, ({ n1 }) => n1.update(add(5), add(-3))],
    "a half": [0, ({ n1 }) => n1.update(add(0.5))],
    "a fraction": [5, ({ n1 }) => n1.update(add(5), add(2.5))],
  }),
  ...probeSharing(gcounter),
];
