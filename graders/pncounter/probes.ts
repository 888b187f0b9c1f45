// hidden: truthlab-hidden-7f3a
import type { Probe } from "@/engine/mod.ts";
import { probeReplicas, probeSharing } from "@/engine/replicated/mod.ts";
import { type CounterUpdate, pncounter } from "@/exercises/pncounter/replica.ts";

const up = (increment: number): CounterUpdate => ({ increment });
const down = (decrement: number): CounterUpdate => ({ decrement });

export const PROBES: readonly Probe[] = [
  ...probeReplicas(pncounter, {
    "two increments": [11, ({ n1 }) => n1.update(up(9), up(2))],
    "up and down": [7, ({ n1 }) => n1.update(up(9), down(2))],
    "two decrements": [4, ({ n1 }) => n1.update(up(9), down(2), down(3))],
    "below zero": [-3, ({ n1 }) => n1.update(down(3))],
    "below zero and back": [6, ({ n1 }) => n1.update(down(3), up(9))],
    "up, and then below zero": [-5, ({ n1 }) => n1.update(up(2), down(7))],
    "an increment arrives": [9, ({ n1, n2 }) => n2.merge(n1.update(up(9)))],
    "a decrement arrives": [6, ({ n1, n2 }) => n2.update(up(9)).merge(n1.update(down(3)))],
    "a decrement arrives at a new replica": [-3, ({ n1, n2 }) => n2.merge(n1.update(down(3)))],
    "both arrive": [7, ({ n1, n2 }) => n2.merge(n1.update(up(9), down(2)))],
    "both arrive twice": [7, ({ n1, n2 }) => n2.merge(n1.update(up(9), down(2)), n1)],
    "two replicas count up and down": [
      24,
      ({ n1, n2 }) => n2.update(up(20), down(3)).merge(n1.update(up(9), down(2))),
    ],
    "a decrement follows an increment": [
      7,
      ({ n1, n2 }) => n2.merge(n1.update(up(9))).merge(n1.update(down(2))),
    ],
    "a decrement follows a decrement": [
      4,
      ({ n1, n2 }) => n2.merge(n1.update(up(9), down(2))).merge(n1.update(down(3))),
    ],
    "an increment follows a decrement": [
      12,
      ({ n1, n2 }) => n2.merge(n1.update(up(9), down(2))).merge(n1.update(up(5))),
    ],
    "a state from before a decrement arrives": [4, ({ n1, n2 }) => {
      const old = n1.update(up(9), down(2)).send();
      return n2.merge(n1.update(down(3)), old);
    }],
    "a state from before an increment arrives": [12, ({ n1, n2 }) => {
      const old = n1.update(up(9), down(2)).send();
      return n2.merge(n1.update(up(5)), old);
    }],
    "a state from before a decrement comes back": [4, ({ n1, n2 }) => {
      n2.merge(n1.update(up(9), down(2)));
      return n1.update(down(3)).merge(n2);
    }],
    "a decrement after a merge": [7, ({ n1, n2 }) => n2.merge(n1.update(up(9))).update(down(2))],
    "a state is passed on": [
      7,
      ({ n1, n2, n3 }) => n3.merge(n2.merge(n1.update(up(9), down(2)))),
    ],
    "a restart": [7, ({ n1 }) => n1.update(up(9), down(2)).restart()],
    "updates after a restart": [
      9,
      ({ n1 }) => n1.update(up(9), down(2)).restart().update(up(5), down(3)),
    ],
    "a restart from another replica's copy": [
      7,
      ({ n1, n2 }) => n1.restart(n2.merge(n1.update(up(9), down(2)))),
    ],
    "a negative increment": [0, ({ n1 }) => n1.update(up(-1))],
    "a negative decrement": [0, ({ n1 }) => n1.update(down(-1))],
    "a negative decrement after an increment": [9, ({ n1 }) => n1.update(up(9), down(-2))],
    "an increment by a fraction": [0, ({ n1 }) => n1.update(up(0.5))],
    "a decrement by a fraction": [9, ({ n1 }) => n1.update(up(9), down(2.5))],
  }),
  ...probeSharing(pncounter),
];
