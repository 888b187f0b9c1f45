import { assertMethods, type Data, type NodeId, type Violation } from "@/engine/mod.ts";
import {
  causeMonitor,
  type CauseRemoval,
  type DataType,
  describeAmountError,
  describeUpdates,
  listLastUpdates,
  type ObservedRead,
  replicasOf,
  type Replicated,
  shareResult,
  type Spec,
  type Update,
  violationAbout,
} from "@/engine/replicated/mod.ts";

export type Sku = string | number;

/** A client's update. A quantity that JSON cannot represent is a string, such as "NaN". */
export type Change =
  | {
    readonly add: Sku;
    readonly quantity: number | string;
    /** Number of times that the client adds this quantity. Default: 1. */
    readonly times?: number;
  }
  | { readonly remove: Sku };

interface Cart extends Replicated {
  add(sku: Sku, quantity: number): void;
  remove(sku: Sku): void;
  contents(): unknown;
}

type CartClass = new (id: NodeId, random: () => number) => Cart;

const METHODS = ["add", "remove", "contents", "state", "merge"] as const;

export const EXPORTS = { Cart: "class" } as const;

/** Defines how the grader calls the learner's cart, and how it describes updates to the learner. */
export const cart: DataType<Change> = {
  create: (program, id, random) =>
    assertMethods(new (program.Cart as CartClass)(id, random), "Cart", METHODS),
  perform: (replica, change) => {
    if ("remove" in change) {
      (replica as Cart).remove(change.remove);
      return;
    }
    for (let count = 0; count < (change.times ?? 1); count++) {
      (replica as Cart).add(change.add, Number(change.quantity));
    }
  },
  read: (replica) => (replica as Cart).contents(),
  show: formatContents,
  tell: (change) => {
    if ("remove" in change) return `remove(${formatSku(change.remove)})`;
    const { add, quantity, times } = change;
    const call = `add(${formatSku(add)}, ${quantity})`;
    const fault = describeAmountError(quantity, 1);
    if (fault !== undefined) return `${call}, whose quantity ${fault}`;
    return times === undefined ? call : `${times} calls of ${call}`;
  },
  isRefused: (change) => "add" in change && describeAmountError(change.quantity, 1) !== undefined,
  probes: [{ add: "milk", quantity: 7 }, { add: "probe", quantity: 1 }, { remove: "eggs" }],
};

export const spawn = replicasOf(cart);

/** Checks that an add stays in the cart unless a remove had seen it. */
export const noMissingAdds: Spec<Change> = (shown, known) => {
  if (!isContents(shown.value)) return reportInvalidContents(shown);
  for (const [sku, expected] of computeQuantities(known)) {
    const actual = readQuantity(shown, sku);
    if (actual >= expected) continue;
    const { validAdds, allRemoves } = analyzeArticle(sku, known);
    const reason = allRemoves.length === 0
      ? `It should hold ${describeUpdates(validAdds, cart.tell, shown.node)}`
      : `${describeUpdates(allRemoves, cart.tell)} had not seen ${
        describeUpdates(validAdds, cart.tell)
      }, ` +
        "which should stay";
    return violationAbout(`${describeQuantity(shown, sku, actual, expected)} ${reason}.`, [
      ...validAdds,
      ...allRemoves,
      shown,
    ]);
  }
};

/** Checks that the cart contains nothing but adds that no remove had seen. */
export const noExtraContents: Spec<Change> = (shown, known) => {
  if (!isContents(shown.value)) return reportInvalidContents(shown);
  const quantities = computeQuantities(known);
  for (const sku of shown.value.keys()) {
    const expected = quantities.get(sku) ?? 0;
    const actual = readQuantity(shown, sku);
    if (actual <= expected && expected > 0) continue;
    const { validAdds, removedAdds, removes } = analyzeArticle(sku, known);
    const quantityText = describeQuantity(shown, sku, actual, expected);
    if (removedAdds.length === 0) {
      const reason = validAdds.length === 0
        ? "No add of this article has reached this replica"
        : `It should hold ${describeUpdates(validAdds, cart.tell, shown.node)}`;
      return violationAbout(`${quantityText} ${reason}.`, [...validAdds, shown]);
    }
    const remainderText = validAdds.length === 0
      ? ""
      : ` What should be left is ${describeUpdates(validAdds, cart.tell)}.`;
    const message = `${quantityText} ${describeUpdates(removes, cart.tell)} had seen ` +
      `${describeUpdates(removedAdds, cart.tell)}, which should be gone.${remainderText}`;
    return violationAbout(message, [...removedAdds, ...removes, ...validAdds, shown]);
  }
};

/** Checks both rules: `noMissingAdds` and `noExtraContents`. */
export const exactContents: Spec<Change> = (shown, known) =>
  noMissingAdds(shown, known) ?? noExtraContents(shown, known);

type Changes = readonly Update<Change>[];

/**
 * Leaves out all removes, and the adds that they removed, when the grader repeats a run to find out
 * whether removes cause a mistake.
 */
export const withoutRemovedAdds: CauseRemoval<Change> = (known) => {
  const validAdds = findValidAdds(known);
  return (change, id) => validAdds.has(id) ? change : undefined;
};

const REMOVES_AS_CAUSE = {
  evidence: "With only the adds that should stay, the contents would be right.",
  remove: withoutRemovedAdds,
};

/**
 * Checks `noMissingAdds`, but reports missing adds only if removes cause the mistake: without the
 * removes, the contents are right.
 */
export const addsLostToRemoves = causeMonitor(cart, noMissingAdds, REMOVES_AS_CAUSE);

/** Checks `noExtraContents` in the same way, since a cart may also count an add twice. */
export const removedAddsThatStay = causeMonitor(cart, noExtraContents, {
  ...REMOVES_AS_CAUSE,
  isEvident: ({ value }, known) =>
    !isContents(value) || [...value.keys()].some((sku) => {
      const { validAdds, removedAdds } = analyzeArticle(sku, known);
      return validAdds.length === 0 && removedAdds.length > 0;
    }),
});

/** Returns the adds that no remove had seen, by id. */
function findValidAdds(known: Changes): ReadonlyMap<string, Update<Change>> {
  const validAdds = new Map<string, Update<Change>>();
  const removesBySku = new Map<Sku, Update<Change>[]>();
  for (const update of known) {
    const { id, body } = update;
    if ("add" in body) validAdds.set(id, update);
    else if (removesBySku.has(body.remove)) removesBySku.get(body.remove)!.push(update);
    else removesBySku.set(body.remove, [update]);
  }
  for (const [sku, removes] of removesBySku) {
    for (const { past } of listLastUpdates(removes)) {
      for (const id of past) {
        const add = validAdds.get(id);
        if (add !== undefined && skuOf(add.body) === sku) validAdds.delete(id);
      }
    }
  }
  return validAdds;
}

/** Returns the correct quantity of each article in the cart. */
const computeQuantities = shareResult((known: Changes): ReadonlyMap<Sku, number> => {
  const quantities = new Map<Sku, number>();
  for (const { body } of findValidAdds(known).values()) {
    quantities.set(skuOf(body), (quantities.get(skuOf(body)) ?? 0) + addedQuantity(body));
  }
  return quantities;
});

/** Returns the adds and removes that determine the quantity of an article. */
function analyzeArticle(sku: Sku, known: Changes) {
  const changes = known.filter(({ body }) => skuOf(body) === sku);
  const validAdds = findValidAdds(changes);
  const removedAdds = changes.filter(({ id, body }) => "add" in body && !validAdds.has(id));
  const removedIds = new Set(removedAdds.map(({ id }) => id));
  const allRemoves = changes.filter(({ body }) => "remove" in body);
  const removes = allRemoves.filter(({ past }) => past.some((id) => removedIds.has(id)));
  return { validAdds: [...validAdds.values()], removedAdds, allRemoves, removes };
}

function addedQuantity(change: Change): number {
  return "add" in change ? Number(change.quantity) * (change.times ?? 1) : 0;
}

function skuOf(change: Change): Sku {
  return "add" in change ? change.add : change.remove;
}

function isContents(value: Data): value is Map<Sku, number> {
  return value instanceof Map && [...value.values()].every((each) => typeof each === "number");
}

function readQuantity({ value }: ObservedRead, sku: Sku): number {
  return (value as Map<Sku, number>).get(sku) ?? 0;
}

function describeQuantity(
  { node, step }: ObservedRead,
  sku: Sku,
  actual: number,
  expected: number,
): string {
  const articleText = typeof sku === "number" ? `the number ${sku}` : formatSku(sku);
  const expectedText = actual === expected ? "leaving it out" : expected;
  return `At step ${step}, ${node} shows quantity ${actual} for ${articleText} instead of ${expectedText}.`;
}

function reportInvalidContents(shown: ObservedRead): Violation {
  const message =
    `At step ${shown.step}, contents() of ${shown.node} returned something other than a Map of numbers.`;
  return violationAbout(message, [shown]);
}

const ARTICLES_SHOWN_MAX = 4;

/** Formats the contents as a literal: `{"milk": 2, 1: 3}`. */
function formatContents(value: Data): string {
  if (!(value instanceof Map)) return "something that is not a Map";
  const parts = [...value].slice(0, ARTICLES_SHOWN_MAX).map(([sku, quantity]) =>
    `${formatSku(sku)}: ${String(quantity)}`
  );
  if (value.size > ARTICLES_SHOWN_MAX) parts.push(`${value.size - ARTICLES_SHOWN_MAX} more`);
  return `{${parts.join(", ")}}`;
}

const NAME_LENGTH_MAX = 30;

/**
 * Formats an article's name as a literal. Escapes combining accents, which would otherwise be
 * invisible.
 */
function formatSku(sku: unknown): string {
  if (typeof sku !== "string") return String(sku);
  const shortName = sku.length > NAME_LENGTH_MAX
    ? `${sku.slice(0, 10)}… (${sku.length} characters)`
    : sku;
  const escape = (mark: string) => `\\u${mark.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return JSON.stringify(shortName).replace(/\p{M}/gu, escape);
}
