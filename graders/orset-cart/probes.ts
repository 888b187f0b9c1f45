// hidden: truthlab-hidden-7f3a
import type { Probe } from "@/engine/mod.ts";
import { probeReplicas, probeSharing } from "@/engine/replicated/mod.ts";
import { cart, type Change, type Sku } from "@/exercises/orset-cart/replica.ts";

const add = (sku: Sku, quantity: number): Change => ({ add: sku, quantity });
const remove = (sku: Sku): Change => ({ remove: sku });
const holds = (quantities: Record<string, number>) => new Map(Object.entries(quantities));

// Adds that could get the same tag are equal, so it does not matter which of them a program keeps.
const MILK = add("milk", 2);
const NO_MILK = remove("milk");
const EMPTY = holds({});

export const PROBES: readonly Probe[] = [
  ...probeReplicas(cart, {
    "one add": [holds({ milk: 2 }), ({ n1 }) => n1.update(MILK)],
    "two items": [holds({ milk: 2, eggs: 3 }), ({ n1 }) => n1.update(MILK, add("eggs", 3))],
    "three adds": [
      holds({ milk: 10 }),
      ({ n1 }) => n1.update(MILK, add("milk", 5), add("milk", 3)),
    ],
    "a remove": [EMPTY, ({ n1 }) => n1.update(MILK, NO_MILK)],
    "a remove of two adds": [EMPTY, ({ n1 }) => n1.update(MILK, MILK, NO_MILK)],
    "a remove of three adds": [EMPTY, ({ n1 }) => n1.update(MILK, MILK, MILK, NO_MILK)],
    "a remove of one of two items": [
      holds({ eggs: 3 }),
      ({ n1 }) => n1.update(MILK, add("eggs", 3), NO_MILK),
    ],
    "an add after a remove": [holds({ milk: 2 }), ({ n1 }) => n1.update(MILK, NO_MILK, MILK)],
    "another item after a remove": [
      holds({ eggs: 3 }),
      ({ n1 }) => n1.update(MILK, NO_MILK, add("eggs", 3)),
    ],
    "an add after a remove of nothing": [holds({ milk: 2 }), ({ n1 }) => n1.update(NO_MILK, MILK)],
    "two adds arrive twice": [
      holds({ milk: 4 }),
      ({ n1, n2 }) => n2.merge(n1.update(MILK, MILK), n1),
    ],
    "a state arrives twice": [holds({ milk: 2 }), ({ n1, n2 }) => n2.merge(n1.update(MILK), n1)],
    "two adds arrive": [holds({ milk: 4 }), ({ n1, n2 }) => n2.merge(n1.update(MILK, MILK))],
    "two replicas add": [
      holds({ milk: 4 }),
      ({ n1, n2 }) => n2.update(MILK).merge(n1.update(MILK)),
    ],
    "the adds of two replicas arrive": [
      holds({ milk: 4 }),
      ({ n1, n2, n3 }) => n3.merge(n1.update(MILK), n2.update(MILK)),
    ],
    "an empty state arrives": [holds({ milk: 2 }), ({ n1, n2 }) => n1.update(MILK).merge(n2)],
    "an add comes back": [holds({ milk: 2 }), ({ n1, n2 }) => n1.merge(n2.merge(n1.update(MILK)))],
    "a remove of another replica's add": [
      EMPTY,
      ({ n1, n2 }) => n2.merge(n1.update(MILK)).update(NO_MILK),
    ],
    "a remove follows its add": [
      EMPTY,
      ({ n1, n2 }) => n2.merge(n1.update(MILK)).merge(n1.update(NO_MILK)),
    ],
    "a remove reaches the replica that added": [
      EMPTY,
      ({ n1, n2 }) => n1.merge(n2.merge(n1.update(MILK)).update(NO_MILK)),
    ],
    "a remove arrives with its add": [EMPTY, ({ n1, n2 }) => n2.merge(n1.update(MILK, NO_MILK))],
    "a removed add comes back": [EMPTY, ({ n1, n2 }) => {
      n2.merge(n1.update(MILK));
      return n1.update(NO_MILK).merge(n2);
    }],
    "an add arrives after its remove": [EMPTY, ({ n1, n2 }) => {
      const old = n1.update(MILK).send();
      return n2.merge(n1.update(NO_MILK), old);
    }],
    "two replicas remove one add": [holds({ milk: 2 }), ({ n1, n2 }) => {
      n2.merge(n1.update(MILK)).update(NO_MILK);
      return n1.update(NO_MILK).merge(n2).update(MILK);
    }],
    "a remove arrives after a concurrent add": [
      holds({ milk: 2 }),
      ({ n1, n2 }) => n2.update(MILK).merge(n1.update(MILK, NO_MILK)),
    ],
    "an add arrives after a concurrent remove": [
      holds({ milk: 2 }),
      ({ n1, n2 }) => n1.update(MILK, NO_MILK).merge(n2.update(MILK)),
    ],
    "a remove that has seen one of two adds": [holds({ milk: 2 }), ({ n1, n2 }) => {
      n2.merge(n1.update(MILK)).update(NO_MILK);
      return n1.update(MILK).merge(n2);
    }],
    "a restart": [holds({ milk: 2 }), ({ n1 }) => n1.update(MILK).restart()],
    "an add after a restart": [
      holds({ milk: 4 }),
      ({ n1, n2 }) => n2.merge(n1.update(MILK).restart().update(MILK)),
    ],
    "an add after a remove and a restart": [
      holds({ milk: 2 }),
      ({ n1, n2 }) => n2.merge(n1.update(MILK, NO_MILK).restart().update(MILK)),
    ],
    "a number and its text": [
      new Map<Sku, number>([[1, 2], ["1", 3]]),
      ({ n1 }) => n1.update(add(1, 2), add("1", 3)),
    ],
    "a remove of a number's text": [
      new Map([[1, 2]]),
      ({ n1 }) => n1.update(add(1, 2), remove("1")),
    ],
    "a remove of a text's number": [
      holds({ 1: 2 }),
      ({ n1 }) => n1.update(add("1", 2), remove(1)),
    ],
    "a quantity of 0": [EMPTY, ({ n1 }) => n1.update(add("milk", 0))],
    "a quantity of 0 after an add": [
      holds({ milk: 2 }),
      ({ n1 }) => n1.update(MILK, add("milk", 0)),
    ],
    "a negative quantity": [EMPTY, ({ n1 }) => n1.update(add("milk", -1))],
    "a half": [EMPTY, ({ n1 }) => n1.update(add("milk", 0.5))],
    "a fraction": [EMPTY, ({ n1 }) => n1.update(add("milk", 2.5))],
  }),
  ...probeSharing(cart),
];
