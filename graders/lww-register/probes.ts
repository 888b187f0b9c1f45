// hidden: truthlab-hidden-7f3a
import type { Probe } from "@/engine/mod.ts";
import { probeReplicas, probeSharing } from "@/engine/replicated/mod.ts";
import { register, type Write } from "@/exercises/lww-register/replica.ts";

const set = (value: string, now: number): Write => ({ set: value, now });
const remove = (now: number): Write => ({ set: null, now });

export const PROBES: readonly Probe[] = [
  ...probeReplicas(register, {
    "two writes": ["b", ({ n1 }) => n1.update(set("a", 1000), set("b", 2000))],
    "a delete": [null, ({ n1 }) => n1.update(set("a", 1000), remove(2000))],
    "a write after a delete": ["a", ({ n1 }) => n1.update(remove(1000), set("a", 2000))],
    "the clock goes back": ["b", ({ n1 }) => n1.update(set("a", 9000), set("b", 1000))],
    "the clock goes back before a delete": [
      null,
      ({ n1 }) => n1.update(set("a", 9000), remove(1000)),
    ],
    "the empty string": ["", ({ n1 }) => n1.update(set("", 1000))],
    "the empty string arrives": [
      "",
      ({ n1, n2 }) => n2.update(set("a", 1000)).merge(n1.update(set("", 2000))),
    ],
    "a new replica merges": ["a", ({ n1, n2 }) => n2.merge(n1.update(set("a", 1000)))],
    "a later write arrives": [
      "a",
      ({ n1, n2 }) => n2.update(set("b", 1000)).merge(n1.update(set("a", 2000))),
    ],
    "an earlier write arrives": [
      "b",
      ({ n1, n2 }) => n2.update(set("b", 2000)).merge(n1.update(set("a", 1000))),
    ],
    "a slightly later write arrives after three merges": [
      "a",
      ({ n1, n2 }) => n2.update(set("b", 1000)).merge(n2, n2, n2, n1.update(set("a", 1002))),
    ],
    "two earlier writes arrive": [
      "c",
      ({ n1, n2 }) => n2.update(set("c", 3000)).merge(n1.update(set("a", 1000), set("b", 2000))),
    ],
    "the later of two writes arrives first": [
      "b",
      ({ n1, n2, n3 }) => n3.merge(n2.update(set("b", 2000)), n1.update(set("a", 1000))),
    ],
    "a write is passed on": [
      "b",
      ({ n1, n2, n3 }) => n1.update(set("a", 1000)).merge(n3.merge(n2.update(set("b", 2000)))),
    ],
    "a write with one more digit in its time": [
      "b",
      ({ n1, n2 }) => n1.update(set("a", 9000)).merge(n2.update(set("b", 10_000))),
    ],
    "a write with one digit less in its time": [
      "b",
      ({ n1, n2 }) => n2.update(set("b", 10_000)).merge(n1.update(set("a", 9000))),
    ],
    "a later delete arrives": [
      null,
      ({ n1, n2 }) => n2.update(set("b", 2000)).merge(n1.update(set("a", 1000), remove(3000))),
    ],
    "an earlier write arrives after a delete": [
      null,
      ({ n1, n2 }) => n1.update(set("a", 1000), remove(3000)).merge(n2.update(set("b", 2000))),
    ],
    "an earlier delete arrives": [
      "b",
      ({ n1, n2 }) => n2.update(set("b", 3000)).merge(n1.update(set("a", 1000), remove(2000))),
    ],
    "a later write arrives after a delete": [
      "b",
      ({ n1, n2 }) => n1.update(set("a", 1000), remove(2000)).merge(n2.update(set("b", 3000))),
    ],
    "a deleted write comes back": [null, ({ n1, n2 }) => {
      n2.merge(n1.update(set("a", 1000)));
      return n1.update(remove(2000)).merge(n2);
    }],
    "a delete follows its write": [
      null,
      ({ n1, n2 }) => n2.merge(n1.update(set("a", 1000))).merge(n1.update(remove(2000))),
    ],
    "two writes at one time arrive in order": [
      "a",
      ({ n1, n2 }) => n2.merge(n1.update(set("b", 1000))).merge(n1.update(set("a", 1000))),
    ],
    "a slow clock overwrites": [
      "a",
      ({ n1, n2 }) => n1.merge(n2.merge(n1.update(set("b", 9000))).update(set("a", 1000))),
    ],
    "a slow clock overwrites with a larger value": [
      "b",
      ({ n1, n2 }) => n1.merge(n2.merge(n1.update(set("a", 9000))).update(set("b", 1000))),
    ],
    "a slow clock deletes its own write, and the write comes back": [null, ({ n1, n2 }) => {
      n2.merge(n1.update(set("a", 9000)));
      return n1.update(remove(1000)).merge(n2);
    }],
    "a slow clock deletes": [
      null,
      ({ n1, n2 }) => n1.merge(n2.merge(n1.update(set("b", 9000))).update(remove(1000))),
    ],
    "a restart": ["a", ({ n1 }) => n1.update(set("a", 1000)).restart()],
    "an earlier write arrives after a restart": [
      "b",
      ({ n1, n2 }) => n2.update(set("b", 2000)).restart().merge(n1.update(set("a", 1000))),
    ],
    "two writes at one time cross": ({ n1, n2 }) => {
      const first = n1.update(set("a", 1000)).send();
      return [n1.merge(n2.update(set("b", 1000))), n2.merge(first)];
    },
    "a write and a delete at one time cross": ({ n1, n2 }) => {
      const first = n1.update(set("a", 1000)).send();
      return [n1.merge(n2.update(remove(1000))), n2.merge(first)];
    },
    "two writes at one time arrive in both orders": ({ n1, n2, n3, n4 }) => {
      n1.update(set("a", 1000));
      n2.update(set("b", 1000));
      return [n3.merge(n1, n2), n4.merge(n2, n1)];
    },
    "two writes at one time arrive in both orders, at smaller ids": ({ n1, n2, n3, n4 }) => {
      n3.update(set("a", 1000));
      n4.update(set("b", 1000));
      return [n1.merge(n3, n4), n2.merge(n4, n3)];
    },
    "two writes at one time are passed on to their writers": ({ n1, n2, n3, n4 }) => {
      n1.merge(n3.update(set("a", 1000)));
      n2.merge(n4.update(set("b", 1000)));
      return [n3.merge(n2), n4.merge(n1)];
    },
    "two writes at one time are passed on": ({ n1, n2, n3, n4, n5 }) => {
      n1.merge(n4.update(set("a", 1000)));
      n2.merge(n5.update(set("b", 1000)));
      return [n3.merge(n1, n2), n4.merge(n5)];
    },
  }),
  ...probeSharing(register),
];
